import { plural } from "../../../base/text/plural.ts";
import { visible } from "../../../report/text_parts/visible.ts";
import { addCleanUp } from "../../system/clean_up.ts";
import { displayWidth, screenOf } from "./screen.ts";

/**
 * One line on a terminal's stderr that says what Assay is doing. It appears when a command first
 * runs a program. Code that prints anything else must erase it first.
 */

const REDRAW_MILLISECONDS = 250;
/** A case or run is named once it has taken this long. */
const SLOW_SECONDS = 2;
/** Keeps the line and the terminal's `^C` on one row, because only one row can be erased. */
const MARGIN = 3;

interface Phase {
  readonly name: "running" | "shrinking" | "finding the cause";
  /** Such as "3 of 8 done". Null if the total is unknown. */
  count: string | null;
  /** How many runs of a program have ended in this phase. */
  runs: number;
}

interface Task {
  readonly name: string;
  readonly start: number;
}

class StatusLine {
  /** The unfinished phases. The last one is shown. */
  phases: readonly Phase[] = [{ name: "running", count: null, runs: 0 }];
  /** The unfinished cases and runs, oldest first. */
  readonly tasks = new Set<Task>();
  private readonly start = performance.now();
  private timer: NodeJS.Timeout | undefined;
  private removeCleanUp: (() => Promise<void>) | undefined;
  private shown = "";

  get phase(): Phase {
    return this.phases.at(-1) as Phase;
  }

  open(): void {
    if (this.timer !== undefined) return;
    this.removeCleanUp = addCleanUp(() => this.show(""));
    this.timer = setInterval(() => this.draw(), REDRAW_MILLISECONDS).unref();
    this.draw();
  }

  async close(): Promise<void> {
    clearInterval(this.timer);
    this.show("");
    await this.removeCleanUp?.();
  }

  draw(): void {
    if (this.timer === undefined) return;
    const width = Math.max(0, process.stderr.columns - MARGIN);
    const characters = [...visible(this.describe())].slice(0, width);
    while (displayWidth(characters.join("")) > width) characters.pop();
    this.show(characters.join(""));
  }

  show(text: string): void {
    if (text !== this.shown) process.stderr.write(`\r${text}\u001b[K`);
    this.shown = text;
  }

  private describe(): string {
    const { name, count, runs } = this.phase;
    const done = count ?? (runs > 0 ? `${plural(runs, "run")} done` : null);
    const progress = `[${secondsSince(this.start)} s] ${name}${done === null ? "" : `, ${done}`}`;
    const [oldest] = this.tasks;
    if (oldest === undefined || secondsSince(oldest.start) < SLOW_SECONDS) return progress;
    return `${progress}; waiting ${secondsSince(oldest.start)} s for ${oldest.name}`;
  }
}

function secondsSince(time: number): number {
  return Math.floor((performance.now() - time) / 1000);
}

/** Null unless a command is running and a person is watching stderr. */
let line: StatusLine | null = null;

/** Runs a command, and erases the line afterwards. */
export async function withStatusLine<T>(run: () => Promise<T>): Promise<T> {
  line = screenOf(process.stderr) && new StatusLine();
  try {
    return await run();
  } finally {
    await endStatus();
  }
}

/** Erases the line at once, and for the rest of the command. */
export async function endStatus(): Promise<void> {
  const closing = line?.close();
  line = null;
  await closing;
}

/** Erases the line until its next update. */
export function eraseStatus(): void {
  line?.show("");
}

export function showCount(count: string | null): void {
  if (line === null) return;
  line.phase.count = count;
  line.draw();
}

/** Draws the line before `work` starts, since no timer fires while Assay computes. */
export async function inPhase<T>(name: Phase["name"], work: () => Promise<T>): Promise<T> {
  const status = line;
  if (status === null) return work();
  const phase = { name, count: null, runs: 0 };
  status.phases = [...status.phases, phase];
  status.draw();
  try {
    return await work();
  } finally {
    status.phases = status.phases.filter((other) => other !== phase);
  }
}

/** Names a case while its `work` is slow. */
export async function watchCase<T>(name: string, work: () => Promise<T>): Promise<T> {
  const task = { name, start: performance.now() };
  line?.tasks.add(task);
  try {
    return await work();
  } finally {
    line?.tasks.delete(task);
  }
}

/** Counts a program's run. If it is slow and belongs to no case, shows its command. */
export async function watchRun<T>(command: string, ended: Promise<T>): Promise<T> {
  line?.open();
  const ending = await watchCase(command, () => ended);
  if (line !== null) line.phase.runs++;
  return ending;
}
