import { join } from "node:path";
import { expect } from "vitest";
import { formatLogs, LOGS_FOLDER } from "../../../scripts/logs/log_files.ts";

/**
 * Compares whole logs with fixtures/logs, which records behaviour and isn't known to be right. If a
 * test fails, run `npm run generate` and read the diff ("Pinned logs" in CONTRIBUTING.md).
 */
export const expectPinned = (file: string, logs) =>
  expect(formatLogs(logs)).toMatchFileSnapshot(join(LOGS_FOLDER, `${file}.txt`));
