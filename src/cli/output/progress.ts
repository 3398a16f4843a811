import { caseSummary } from "../../exam/answer/case_summary.ts";
import { formatName, isBad } from "../../exam/case_facts.ts";
import type { Case } from "../../exam/exam.ts";
import { type Block, renderBlocks } from "../../report/text_parts/block.ts";
import { type Paint, UNPAINTED } from "../../report/text_parts/labelled.ts";
import { warn } from "../arguments/usage.ts";
import { wrapText } from "./terminal/layout.ts";
import { screenOf } from "./terminal/screen.ts";
import { showCount } from "./terminal/status_line.ts";

/**
 * Prints progress on stderr. A terminal gets the status line. A log gets separate lines, which
 * survive if the job is killed.
 */

/** Such as "3 of 8 done". Null before the first case ends, and in uncounted phases. */
let count: string | null = null;

function describeDone(done: number, total: number): string {
  return `${done} of ${total} done`;
}

export function showProgress(done: number, total: number, describe = describeDone): void {
  const text = done === total ? null : describe(done, total);
  count = done === 0 ? null : text;
  showCount(text);
}

/** Runs a task that calls `advance` after each step, and shows its progress towards `total`. */
export async function countProgress<T>(
  total: number,
  run: (advance: () => void) => Promise<T>,
  describe = describeDone,
): Promise<T> {
  let done = 0;
  showProgress(done, total, describe);
  try {
    return await run(() => showProgress(++done, total, describe));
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
  if (screenOf(process.stderr) || !Number.isFinite(seconds)) return run();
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
  let isDone = screenOf(process.stderr) !== null;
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
  return screenOf(process.stderr) ? `. Press Ctrl-C to ${purpose}` : "";
}

/** Leaves room for the `#` and the indent that `warn` adds. */
const COMMENT_WIDTH = 4;

export function logProgress(command: string, text: string, blocks: readonly Block[] = []): void {
  const render = (paint: Paint) =>
    [paint("prose", `assay ${command}: ${text}`), ...renderBlocks(blocks, { paint })].join("\n");
  const screen = screenOf(process.stderr);
  warn(screen === null ? render(UNPAINTED) : wrapText(render, screen.columns - COMMENT_WIDTH));
}

/** Prints a line of progress. `step` identifies the step, whose text may vary. */
export type StepLogger = (step: string, text: string, blocks?: readonly Block[]) => void;

/** Returns a logger that prints each step once, even if a search repeats it. */
export function createStepLogger(command: string): StepLogger {
  const logged = new Set<string>();
  return (step, text, blocks) => {
    if (!logged.has(step)) logProgress(command, text, blocks);
    logged.add(step);
  };
}
