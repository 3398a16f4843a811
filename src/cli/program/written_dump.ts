import { lstatSync, statSync } from "node:fs";
import { setImmediate } from "node:timers/promises";
import { LIMITS } from "../../base/limits.ts";
import { type Work, YieldCounter } from "../../base/work.ts";
import { EntryError, withEntryErrors } from "../../build/walk_folder.ts";
import { DUMP_PLACEHOLDER } from "../../custom_labs/cases/case_output.ts";
import type { RunFailure } from "../../exam/exam.ts";
import { badOutput } from "../../exam/executions/outputs.ts";
import { isOutOfDescriptors } from "../arguments/usage.ts";
import { describeEntryError, readRegularFile } from "../system/files.ts";
import { readFolderDump } from "../system/folder_dump.ts";
import { areProgramsStopped } from "./process/launcher.ts";
import { TimeLimit } from "./process/time_limit.ts";

/** The work of listing or reading one entry of a folder. */
const ENTRY_UNITS = 100;

/**
 * Reads the file or folder that a program left at {dump}. Gives up after the time limit or a
 * signal, because links can make a small folder take for ever to list.
 */
export async function readWrittenDump(
  path: string,
  timeoutMilliseconds: number,
): Promise<Buffer | RunFailure> {
  const work = readFileOrFolder(path);
  const counter = new YieldCounter();
  const timeLimit = new TimeLimit(timeoutMilliseconds);
  try {
    for (;;) {
      const { done, value } = work.next();
      if (done) return value ?? badOutput(`the program wrote more than ${LIMITS.file_bytes} bytes`);
      if (!counter.shouldYieldAfter(ENTRY_UNITS)) continue;
      await setImmediate();
      if (!timeLimit.hasPassed && !areProgramsStopped()) continue;
      const message = `the folder at ${DUMP_PLACEHOLDER} wasn't read within ${timeoutMilliseconds / 1000} s; use --timeout to raise the limit`;
      return { kind: "timed-out", message, stderr: "" };
    }
  } catch (error) {
    if (!(error instanceof EntryError)) throw error;
    if (isOutOfDescriptors(error.cause)) throw error.cause;
    return badOutput(describeEntryError(DUMP_PLACEHOLDER, error));
  } finally {
    timeLimit.cancel();
  }
}

/** Returns null if the dump is too large. */
function* readFileOrFolder(path: string): Work<Buffer | RunFailure | null> {
  if (withEntryErrors("", () => lstatSync(path, { throwIfNoEntry: false })) === undefined) {
    return badOutput(`the program didn't write its dump to ${DUMP_PLACEHOLDER}`);
  }
  const stats = withEntryErrors("", () => statSync(path));
  if (stats.isDirectory()) return yield* readFolderDump(path);
  if (!stats.isFile()) {
    return badOutput(`${DUMP_PLACEHOLDER} is a pipe, socket or device; expected a file or folder`);
  }
  if (stats.size > LIMITS.file_bytes) return null;
  return withEntryErrors("", () => readRegularFile(path, stats.size));
}
