import { join } from "node:path";
import { expect } from "vitest";
import { formatLogs, LOGS_FOLDER } from "../../../scripts/logs/log_files.ts";
import { ENGINE_VERSION } from "../../../src/labs/version.ts";

/**
 * Compares whole logs with fixtures/logs, which records behaviour and isn't known to be right. If a
 * test fails, run `npm run generate` and read the diff ("Pinned logs" in CONTRIBUTING.md).
 */
export function expectPinned(file: string, logs) {
  // Mask the version, so that a release changes no log.
  const text = formatLogs(logs).replaceAll(`engine ${ENGINE_VERSION}`, "engine VERSION");
  return expect(text).toMatchFileSnapshot(join(LOGS_FOLDER, `${file}.txt`));
}
