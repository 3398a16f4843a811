import { join } from "node:path";
import { cloudflareTest } from "@cloudflare/vitest-plugin";
import { defineConfig } from "vitest/config";
import { WITHOUT_CONFIG_FILES } from "./src/build/vite_settings.ts";
import { clearRunnerVariables } from "./test/support/runner_variables.ts";
import { SlowestFirst } from "./test/support/slowest_first.ts";

// Clear them here, so that every project and global setup inherits the clean environment.
clearRunnerVariables();

/** Generates the instrumented simulations. Building the web UI does that too. */
const INSTRUMENT = "./test/labs/mutations/global_setup.ts";

const COMMANDS = "test/cli/**/*.test.ts";

/** Tests of the main path of each command, and of the curl job. */
const MAIN_PATHS = [
  "test/cli/main.node.test.ts",
  "test/cli/commands/serve/serve.node.test.ts",
  "test/cli/commands/serve/serve_host.node.test.ts",
  "test/cli/job_exit_code.node.test.ts",
  "test/cli/formats/formats_agree.node.test.ts",
];

/** This test replaces a module, so it needs its own process. */
const ISOLATED = "test/cli/ring.node.test.ts";

/** These tests install the packed tarball. */
const INSTALLING =
  "test/cli/packaged/{package,guide,miniflare,git_install,old_node,pasted_hash}.node.test.ts";

/** These tests need a browser. */
const PAGES = "test/web/**/*.node.test.ts";

/** Seeds the property tests, so that every run uses the same samples. */
const SEED = "./test/support/seed.ts";

const IN_WORKERD = [
  "test/worker/**/*.test.ts",
  // Code that depends on the runtime: arithmetic, hashing, streams and strings.
  "test/labs/kernel/splitmix64.test.ts",
  "test/dumps/layout/numbers.test.ts",
  "test/files/formats/binary/gzip.test.ts",
  "test/files/formats/binary/pem.test.ts",
  "test/base/hash_text.test.ts",
  "test/base/text/*.test.ts",
  "test/api/bodies/json_body.test.ts",
];

/**
 * Lets Node load the sources. Vite's module runner turns imports into property reads, which makes
 * simulations three times slower. Only `vi.mock` needs Vitest's own loader.
 */
const NATIVE = { viteModuleRunner: false, nodeLoader: false };

/**
 * Simulations create many short-lived objects, so collect them less often. Helper threads would
 * only compete with the other test processes.
 */
const GC_FLAGS = ["--min-semi-space-size=64", "--single-threaded-gc"];

/**
 * Generous, so that only a hang times out. A hook may have to load the Worker or start a browser.
 */
const TIMEOUTS = { testTimeout: 600_000, hookTimeout: 600_000 };

const COMMAND_LINE = {
  include: [COMMANDS],
  ...TIMEOUTS,
  globalSetup: "./test/cli/global_setup.ts",
  experimental: NATIVE,
};

/**
 * `core` tests the engine under Node, `commands` and `shells` the CLI, `page` the web UI in
 * Chromium, and `package` the tarball. `worker` tests the HTTP API in workerd, the deployed
 * runtime.
 */
export default defineConfig({
  // If the clone is part of a workspace, the defaults for these two settings are in that project.
  css: WITHOUT_CONFIG_FILES.css,
  test: {
    fsModuleCachePath: join(import.meta.dirname, "node_modules/.vitest-cache"),
    // Fail if a file of pinned logs is missing. Outside CI, Vitest would write it and pass.
    update: "none",
    sequence: { sequencer: SlowestFirst },
    tags: [
      {
        name: "integration",
        description: "A test that is too slow for verify.sh. integration.sh runs it.",
      },
      {
        name: "deep",
        description:
          "A slow test. Only npm run deep and .ci/run --all run it, whatever its other tags.",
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
          execArgv: GC_FLAGS,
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
      {
        test: {
          ...COMMAND_LINE,
          name: "alone",
          include: [ISOLATED],
          experimental: { ...NATIVE, nodeLoader: true },
        },
      },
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
          // Rendering can be slow on a busy machine.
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
            // The `local` environment has no plan limits.
            wrangler: { configPath: "./wrangler.toml", environment: "local" },
            miniflare: {
              cf: false,
              // Let workerd load the bundle: Vite's transform would take as long as most tests.
              modulesRules: [{ type: "ESModule", include: ["**/build/worker/worker.js"] }],
            },
          }),
        ],
        test: {
          name: "worker",
          include: IN_WORKERD,
          isolate: false,
          // These tests compile code from strings (ajv), which workerd forbids.
          exclude: ["test/**/*.node.test.ts"],
          ...TIMEOUTS,
          globalSetup: "./test/worker/global_setup.ts",
          setupFiles: SEED,
        },
      },
    ],
  },
});
