/** Rewrites fixtures/logs by running its tests, and says what changed. */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { PROJECT_ROOT } from "../../src/cli/oracles/local_oracle.ts";
import { describeLogChanges } from "./log_changes.ts";
import { readLogs } from "./log_files.ts";

const VITEST = "node_modules/vitest/vitest.mjs";
const TESTS = "test/cli/logs/";

const before = readLogs();
const vitest = spawn(process.execPath, [VITEST, "run", "--project=shells", TESTS, "--update"], {
  cwd: PROJECT_ROOT,
  stdio: "inherit",
});
process.on("SIGTERM", () => vitest.kill());
const [code] = await once(vitest, "exit");
// Print the summary even after a failure, because the other files have been rewritten.
console.log(describeLogChanges(before, readLogs()).join("\n"));
process.exitCode = code ?? 1;
