import { cloudflareTest } from "@cloudflare/vitest-plugin";
import { defineConfig } from "vitest/config";

/** Generates the instrumented simulations; building the page does it too. */
const MUTANTS = "./test/labs/mutations/global_setup.ts";

const COMMANDS = "test/cli/**/*.test.ts";

/** Replaces a module, so it has a process of its own. */
const ALONE = "test/cli/ring.node.test.ts";

/** Needs a browser. */
const PAGES = "test/web/**/*.node.test.ts";

/** Gives all properties the same samples in every run. */
const SEED = "./test/support/seed.ts";

const IN_WORKERD = [
  "test/worker/**/*.test.ts",
  // What depends on a runtime: arithmetic, hashing, streams and texts.
  "test/labs/kernel/splitmix64.test.ts",
  "test/formats/dump/numbers.test.ts",
  "test/formats/binary/gzip.test.ts",
  "test/formats/binary/pem.test.ts",
  "test/base/hash_text.test.ts",
  "test/base/text/*.test.ts",
  "test/api/http/json_body.test.ts",
];

/** Node loads the sources itself: a module runner reads every import as a property, which the simulation feels threefold. */
const NATIVE = { viteModuleRunner: false };

/** Only a test that hangs should run out of time. A hook may be the first to load the Worker or to start a browser. */
const PATIENCE = { testTimeout: 180_000, hookTimeout: 180_000 };

/** The command line. */
const SHELLS = {
  include: [COMMANDS],
  ...PATIENCE,
  globalSetup: "./test/cli/global_setup.ts",
  experimental: NATIVE,
};

/**
 * The projects. `core` runs the pure core under Node. `shells` runs the command line, `page` the page in Chromium. `worker`
 * runs the HTTP API in workerd, the runtime that is deployed.
 */
export default defineConfig({
  test: {
    tags: [
      { name: "deep", description: "Slow and worth it: `npm run deep` runs it, verify.sh not." },
    ],
    projects: [
      {
        test: {
          name: "core",
          include: ["test/**/*.test.ts"],
          exclude: [COMMANDS, PAGES, "test/worker/**"],
          ...PATIENCE,
          globalSetup: MUTANTS,
          setupFiles: SEED,
          isolate: false,
          experimental: NATIVE,
        },
      },
      { test: { ...SHELLS, name: "shells", exclude: [ALONE], isolate: false } },
      { test: { ...SHELLS, name: "alone", include: [ALONE] } },
      {
        test: {
          name: "page",
          include: [PAGES],
          ...PATIENCE,
          // What a page shows comes when it comes: later on a machine that has other work.
          expect: { poll: { timeout: 30_000 } },
          globalSetup: "./test/web/browser_setup.ts",
          setupFiles: "./test/web/hooks.ts",
          isolate: false,
          experimental: NATIVE,
        },
      },
      {
        plugins: [
          cloudflareTest({
            // Without the limits of a plan.
            main: "./build/worker_tested/worker.js",
            wrangler: { configPath: "./wrangler.toml", environment: "local" },
            miniflare: { cf: false },
          }),
        ],
        test: {
          name: "worker",
          include: IN_WORKERD,
          isolate: false,
          // What compiles code from text (ajv), which workerd forbids.
          exclude: ["test/**/*.node.test.ts"],
          ...PATIENCE,
          globalSetup: "./test/worker/global_setup.ts",
          setupFiles: SEED,
        },
      },
    ],
  },
});
