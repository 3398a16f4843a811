import { cloudflareTest } from "@cloudflare/vitest-plugin";
import { defineConfig } from "vitest/config";
import { clearRunnerVariables } from "./test/support/runner_variables.ts";
import { SlowestFirst } from "./test/support/slowest_first.ts";

// Here, so that every project and its global setup inherit the result.
clearRunnerVariables();

/** Generates the instrumented simulations; building the page does it too. */
const INSTRUMENT = "./test/labs/mutations/global_setup.ts";

const COMMANDS = "test/cli/**/*.test.ts";

/** The main path of each command. */
const MAIN_PATHS = ["test/cli/main.node.test.ts", "test/cli/commands/serve.node.test.ts"];

/** Replaces a module, so it has a process of its own. */
const ISOLATED = "test/cli/ring.node.test.ts";

/** These install the packed tarball. */
const INSTALLING = "test/cli/packaged/{package,guide,miniflare,git_install,old_node}.node.test.ts";

/** Needs a browser. */
const PAGES = "test/web/**/*.node.test.ts";

/** Gives all properties the same samples in every run. */
const SEED = "./test/support/seed.ts";

const IN_WORKERD = [
  "test/worker/**/*.test.ts",
  // Code that depends on the runtime: arithmetic, hashing, streams and texts.
  "test/labs/kernel/splitmix64.test.ts",
  "test/dumps/layout/numbers.test.ts",
  "test/files/formats/binary/gzip.test.ts",
  "test/files/formats/binary/pem.test.ts",
  "test/base/hash_text.test.ts",
  "test/base/text/*.test.ts",
  "test/api/http/json_body.test.ts",
];

/** Node loads the sources itself: a module runner reads every import as a property, which makes simulations three times slower. */
const NATIVE = { viteModuleRunner: false };

/** Only a test that hangs should run out of time. A hook may be the first to load the Worker or to start a browser. */
const TIMEOUTS = { testTimeout: 600_000, hookTimeout: 600_000 };

const COMMAND_LINE = {
  include: [COMMANDS],
  ...TIMEOUTS,
  globalSetup: "./test/cli/global_setup.ts",
  experimental: NATIVE,
};

/**
 * The projects. `core` runs the pure core under Node. `commands` and `shells` run the command line, `page` the page in Chromium.
 * `package` installs the tarball. `worker` runs the HTTP API in workerd, the runtime that is deployed.
 */
export default defineConfig({
  test: {
    sequence: { sequencer: SlowestFirst },
    tags: [
      {
        name: "deep",
        description: "A slow test. Only npm run deep and .ci/run --all run it.",
      },
      {
        name: "exhaustive",
        description: "Checks a sample of generated data. npm run nightly checks all of it.",
      },
    ],
    projects: [
      {
        test: {
          name: "core",
          include: ["test/**/*.test.ts"],
          exclude: [COMMANDS, PAGES, "test/worker/**"],
          ...TIMEOUTS,
          globalSetup: INSTRUMENT,
          setupFiles: SEED,
          isolate: false,
          experimental: NATIVE,
        },
      },
      { test: { ...COMMAND_LINE, name: "commands", include: MAIN_PATHS, isolate: false } },
      {
        test: {
          ...COMMAND_LINE,
          name: "shells",
          exclude: [ISOLATED, INSTALLING, ...MAIN_PATHS],
          isolate: false,
        },
      },
      { test: { ...COMMAND_LINE, name: "alone", include: [ISOLATED] } },
      {
        test: {
          ...COMMAND_LINE,
          name: "package",
          include: [INSTALLING],
          globalSetup: [COMMAND_LINE.globalSetup, "./test/cli/packaged/global_setup.ts"],
          isolate: false,
        },
      },
      {
        test: {
          name: "page",
          include: [PAGES],
          ...TIMEOUTS,
          // Pages render late on a busy machine.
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
            main: "./test/worker/main.js",
            // This environment doesn't have the limits of a plan.
            wrangler: { configPath: "./wrangler.toml", environment: "local" },
            miniflare: {
              cf: false,
              // workerd loads the deployed bundle itself. Vite would take as long to transform it as most of the tests take.
              modulesRules: [{ type: "ESModule", include: ["**/build/worker/worker.js"] }],
            },
          }),
        ],
        test: {
          name: "worker",
          include: IN_WORKERD,
          isolate: false,
          // These tests compile code from text (ajv), which workerd forbids.
          exclude: ["test/**/*.node.test.ts"],
          ...TIMEOUTS,
          globalSetup: "./test/worker/global_setup.ts",
          setupFiles: SEED,
        },
      },
    ],
  },
});
