import type { Case } from "../report/exam/exam.ts";
import { caseSummary, formatName, isBad } from "../report/exam/summary.ts";
import { warn } from "./usage.ts";

/**
 * Prints progress on stderr. A terminal gets one line that updates. A log gets separate lines,
 * which survive if the job is killed.
 */

/** Such as "3 of 8 done". Null in uncounted phases, such as the cause search. */
let count: string | null = null;

export function showProgress(done: number, total: number): void {
  count = done === total ? null : `${done} of ${total} done`;
  if (process.stderr.isTTY !== true) return;
  process.stderr.write(done === total ? "\r\u001b[K" : `\r${done}/${total}\u001b[K`);
}

/** Runs a task that calls `advance` after each step, and shows its progress towards `total`. */
export async function countProgress<T>(
  total: number,
  run: (advance: () => void) => Promise<T>,
): Promise<T> {
  let done = 0;
  try {
    return await run(() => showProgress(++done, total));
  } finally {
    showProgress(total, total);
  }
}

/** Runs a command, logging its progress every `seconds` unless stderr is a terminal. */
export async function withLoggedProgress<T>(
  command: string,
  seconds: number,
  run: () => Promise<T>,
): Promise<T> {
  if (process.stderr.isTTY || !Number.isFinite(seconds)) return run();
  const start = performance.now();
  const timer = setInterval(() => {
    const elapsed = Math.round((performance.now() - start) / 1000);
    logProgress(command, `${count ?? "still running"} after ${elapsed} s`);
  }, 1000 * seconds);
  try {
    return await run();
  } finally {
    clearInterval(timer);
  }
}

/**
 * Returns a function that logs the first failure it sees, except on a terminal. A row has one case
 * per program; `names` is empty for a single program.
 */
export function createFirstFailureLogger(
  command: string,
  names: readonly string[] = [],
): (row: readonly (Case | null)[]) => void {
  let isDone = process.stderr.isTTY === true;
  return (row) => {
    const at = row.findIndex((result) => result !== null && isBad(result.outcome));
    const failure = row[at];
    if (isDone || !failure) return;
    isDone = true;
    const name = [names[at] ?? [], formatName(failure.name)].flat().join(":");
    logProgress(command, `first failure: ${name}: ${caseSummary(failure) || failure.outcome}`);
  };
}

/** Returns ". Press Ctrl-C to …" on a terminal, and "" in a log, where nobody can press it. */
export function suggestInterrupt(purpose: string): string {
  return process.stderr.isTTY ? `. Press Ctrl-C to ${purpose}` : "";
}

export function logProgress(command: string, text: string): void {
  warn(`assay ${command}: ${text}`);
}

/** Prints a line of progress. `step` identifies the step, whose text may vary. */
export type StepLogger = (step: string, text: string) => void;

/** Returns a logger that prints each step once, even if a search repeats it. */
export function createStepLogger(command: string): StepLogger {
  const logged = new Set<string>();
  return (step, text) => {
    if (!logged.has(step)) logProgress(command, text);
    logged.add(step);
  };
}
