import { concatenated } from "../../base/bytes.ts";
import { Problem, WorkLimitError } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import { releaseLarge } from "../../base/memory.ts";
import { type RunContext, runInSlices } from "../../base/run_context.ts";
import { sha256Hex } from "../../base/sha256.ts";
import { utf8Bytes } from "../../base/utf8_bytes.ts";
import { type Work, YieldCounter } from "../../base/work.ts";
import { advance } from "../../labs/expected.ts";
import type { Lab, Run, RunOptions, Scenario } from "../../labs/lab.ts";
import { eventLine, type LoggedEvent } from "./event_lines.ts";

/** The steps `from` .. `until` - 1. */
export interface EventRange {
  readonly from: number;
  readonly until: number;
}

interface EventOptions {
  /** The maximum number of events to list; unlimited by default. */
  readonly max?: number;
  /** The maximum number of events to list for one step; unlimited by default. */
  readonly maxInStep?: number;
  readonly options?: RunOptions;
}

/** Formatting an event takes as long as simulating this many messages. */
export const UNITS_PER_EVENT = 4;

/**
 * Yields a run's event log for `range`, in chunks of whole lines. An empty chunk is a chance to
 * pause. Throws a Problem if a limit is exceeded. Always releases the run, even if the caller stops
 * early.
 */
export function* streamEventLog(
  scenario: Scenario,
  { from, until }: EventRange,
  {
    max = Number.POSITIVE_INFINITY,
    maxInStep = Number.POSITIVE_INFINITY,
    options = {},
  }: EventOptions = {},
): Generator<string> {
  const { lab } = scenario;
  const run = scenario.start(options);
  try {
    for (const _ of advance(run, from)) yield "";
    let count = 0;
    let before = 0;
    let text = "";
    observeAll(run, (event) => {
      // Counted here rather than after the step, because a single step may have a million events.
      if (++count > max) throw tooMany(max, run.step_index);
      if (count - before > maxInStep) throw tooManyInStep(maxInStep, run.step_index);
      text += eventLine(lab, event);
    });
    const counter = new YieldCounter();
    while (run.step_index < until) {
      before = count;
      run.step();
      if (!counter.shouldYieldAfter((count - before) * UNITS_PER_EVENT + 1)) continue;
      yield text;
      text = "";
      yield "";
    }
    if (text !== "") yield text;
  } finally {
    run.release?.();
  }
}

/** Subscribes `observer` to the run's events, including sent messages. */
export function observeAll(run: Run, observer: (event: LoggedEvent) => void): void {
  run.observe(observer);
  run.observeSends?.(observer);
}

export function tooManyInStep(max: number, step: number): Problem {
  return new WorkLimitError("events in one step", max, `step ${step}`);
}

function tooMany(max: number, step: number): Problem {
  return new Problem("work-limit-exceeded", [
    {
      parameter: "until",
      detail: `the range exceeds ${max} events at step ${step}; set until to at most ${step} and request the rest separately`,
    },
  ]);
}

/** Hashes a fresh run's event log. Returns null beyond LIMITS.verified_events lines. */
export async function eventsSha256(
  lab: Lab,
  run: Run,
  runContext: RunContext | undefined,
): Promise<string | null> {
  const log = await runInSlices(writeEventLog(lab, run), runContext);
  if (log === null) return null;
  const hash = await sha256Hex(log);
  releaseLarge(log);
  return hash;
}

/** Keeps the log as bytes, which can be freed immediately, unlike strings. */
function* writeEventLog(lab: Lab, run: Run): Work<Uint8Array | null> {
  const chunks: Uint8Array[] = [];
  let [text, count] = ["", 0];
  observeAll(run, (event) => {
    text += eventLine(lab, event);
    count++;
  });
  const counter = new YieldCounter();
  while (run.step_index < run.steps) {
    const before = count;
    run.step();
    if (count > LIMITS.verified_events) return null;
    if (!counter.shouldYieldAfter((count - before) * UNITS_PER_EVENT + 1)) continue;
    chunks.push(utf8Bytes(text));
    text = "";
    yield;
  }
  const log = concatenated([...chunks, utf8Bytes(text)]);
  releaseLarge(...chunks);
  return log;
}
