import { open } from "node:fs/promises";
import { LIMITS } from "../../../base/limits.ts";
import type { CustomCase } from "../../../custom_labs/cases/read_cases.ts";
import type { LogDifference } from "../../../exam/exam.ts";
import { answersAsWithoutFlag } from "../../../exam/executions/unsupported_flags.ts";
import { firstDifferentLine } from "../../../files/compare/first_different_line.ts";
import { UsageError } from "../../arguments/usage.ts";
import { RunFolder } from "../../program/run_folder.ts";
import type { UserProgram } from "../../program/user_program.ts";
import { longText } from "../../system/long_files.ts";

/** Compares two programs' --events output as plain text. This never changes a verdict. */

const FLAG = "--events";

export interface LoggingProgram {
  readonly name: string;
  readonly program: UserProgram;
}

export interface LogFindings {
  readonly difference?: LogDifference;
  /** The programs that don't support --events. */
  readonly lacking: readonly string[];
  readonly note?: string;
}

type SavedLog =
  | { readonly kind: "saved"; readonly file: string; readonly isWhole: boolean }
  | { readonly kind: "lacking" }
  | { readonly kind: "failed"; readonly note: string };

/**
 * Compares the log of `odd` with the first available log among `peers`. Logs are saved to files to
 * limit memory use.
 */
export async function compareEventLogs(
  peers: readonly LoggingProgram[],
  odd: LoggingProgram,
  testCase: CustomCase,
): Promise<LogFindings> {
  const folder = new RunFolder("assay-events-");
  try {
    const oddLog = await saveLog(odd, testCase, folder.pathOf("odd"));
    const lacking = oddLog.kind === "lacking" ? [odd.name] : [];
    if (oddLog.kind === "failed") return { lacking, note: oddLog.note };
    for (const peer of peers) {
      const peerLog = await saveLog(peer, testCase, folder.pathOf("peer"));
      if (peerLog.kind === "failed") return { lacking, note: peerLog.note };
      if (peerLog.kind === "lacking") continue;
      if (oddLog.kind === "lacking") return { lacking };
      return compareFiles([peer, odd], [peerLog, oddLog], testCase);
    }
    return { lacking: [...peers.slice(0, 1).map(({ name }) => name), ...lacking] };
  } finally {
    await folder.remove();
  }
}

function compareFiles(
  [from, odd]: readonly [LoggingProgram, LoggingProgram],
  logs: readonly Extract<SavedLog, { kind: "saved" }>[],
  testCase: CustomCase,
): LogFindings {
  const texts = [];
  try {
    for (const { file } of logs) texts.push(longText(file).open());
    const [a, b] = texts;
    const differentLine = a && b && firstDifferentLine(a, b);
    const difference = {
      from: from.name,
      name: odd.name,
      commands: [from, odd].map(({ program }) => program.commandWith(testCase, FLAG)),
      flags: testCase.flags,
      line: differentLine?.line ?? null,
      before: differentLine?.before ?? [],
      lines: differentLine?.sides ?? [],
      is_whole: logs.every(({ isWhole }) => isWhole),
    };
    return { difference, lacking: [] };
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    const note = `the logs of ${from.name} and ${odd.name} weren't compared: ${FLAG} must print lines of text`;
    return { lacking: [], note };
  } finally {
    for (const text of texts) text.close();
  }
}

/** Thrown to kill a program whose log reaches the size limit. */
class LogIsFull extends Error {}

async function saveLog(
  { name, program }: LoggingProgram,
  testCase: CustomCase,
  file: string,
): Promise<SavedLog> {
  const handle = await open(file, "w");
  let left: number = LIMITS.compared_log_bytes;
  try {
    const execution = await program.stream(testCase, FLAG, async (chunk) => {
      await handle.appendFile(chunk.subarray(0, left));
      left -= chunk.length;
      if (left < 0) throw new LogIsFull();
    });
    const failure = execution.kind === "trouble" ? execution.trouble : null;
    const runWith = (more: string) => program.executeWith(testCase, more);
    if (await answersAsWithoutFlag(runWith, FLAG, execution)) return { kind: "lacking" };
    if (failure === null) return { kind: "saved", file, isWhole: true };
    return { kind: "failed", note: `${name}: with ${FLAG}, ${failure.message}` };
  } catch (error) {
    if (error instanceof LogIsFull) return { kind: "saved", file, isWhole: false };
    throw error;
  } finally {
    await handle.close();
  }
}
