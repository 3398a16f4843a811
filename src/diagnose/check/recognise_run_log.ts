import { InputText } from "../../base/text/input_text.ts";
import { instantiateScenario, listedScenarios } from "../../labs/define.ts";
import { computeDigests, type StepDigest } from "../../labs/digests/digests.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import { loadLabs, type Registry } from "../../labs/lab_entry.ts";
import type { SuiteScenario } from "../../labs/parts/suite.ts";
import { eventLine } from "../events/event_lines.ts";
import { observeAll } from "../events/events_of_run.ts";
import { inferParametersFromDigests } from "../recognition/inferred_parameters.ts";
import type { Recognition } from "../recognition/recognise.ts";

/** Digests and event logs are recognised by this many leading lines. */
const COMPARED_LINES = 200;
/** The first event is just a timer, which several labs share, so it identifies nothing. */
const MIN_SHARED_EVENTS = 2;
const MAX_BYTES = 64 * 1024;
const MAX_LINE_LENGTH = 256;
const GUESS = { is_certain: true, is_right: false, is_guess: true };

/** A scenario, and how many of its first lines the submission contains. */
interface ScenarioMatch {
  readonly lab: Lab;
  readonly scenario: SuiteScenario;
  readonly count: number;
}

/**
 * Recognises the scenario of digests or an event log by its first lines, or returns null. Scenarios
 * with equally many nodes start alike, so digests must also have the expected length or be
 * truncated.
 */
export async function recogniseRunLog(
  runLog: Uint8Array,
  of: "digests" | "events",
  registry: Registry,
): Promise<Recognition | null> {
  const lines = [...new InputText(runLog.subarray(0, MAX_BYTES)).lines()];
  const actualLines = new Set(
    lines.map(({ text }) => (of === "digests" ? normaliseDigestLine(text) : text)),
  );
  if (of === "events") return recogniseEvents(registry, actualLines);
  const candidates = await candidatesFor(registry, actualLines, digestLines);
  const last = lastDigest(runLog);
  const steps = last === null ? actualLines.size : last.step + 1;
  // Tolerate one step too many or too few.
  const hasLength = (run: Scenario) => run.steps - steps <= 1 && steps - run.steps <= 1;
  for (const { lab, scenario, count } of candidates) {
    const run = instantiateScenario(lab, scenario);
    const allLinesMatch = count >= Math.min(steps, COMPARED_LINES);
    const isAsLong = hasLength(run);
    const mayBeTruncated = !isAsLong && last !== null && allLinesMatch;
    if (isAsLong || (mayBeTruncated && (await hasDigest(run, last)))) {
      const shown = inferParametersFromDigests(lab, scenario, steps);
      return { ...GUESS, lab, scenario, shown };
    }
  }
  const [best] = candidates;
  if (best === undefined) return null;
  const shown = inferParametersFromDigests(best.lab, best.scenario, steps);
  return { ...GUESS, lab: best.lab, scenario: null, shown };
}

/** The scenarios whose first expected lines are in `actualLines`, the best match first. */
async function candidatesFor(
  registry: Registry,
  actualLines: ReadonlySet<string>,
  linesOf: (run: Scenario) => AsyncIterable<string> | Iterable<string>,
): Promise<ScenarioMatch[]> {
  const candidates: ScenarioMatch[] = [];
  for (const lab of await loadLabs(registry)) {
    for (const scenario of listedScenarios(lab)) {
      const count = await sharedLines(actualLines, linesOf(instantiateScenario(lab, scenario)));
      if (count > 0) candidates.push({ lab, scenario, count });
    }
  }
  return candidates.sort((a, b) => b.count - a.count);
}

/**
 * Finds the scenario whose first events match best. Failing that, ignores the ticks, because a
 * wrong timer shifts even the first event.
 */
async function recogniseEvents(
  registry: Registry,
  actualLines: ReadonlySet<string>,
): Promise<Recognition | null> {
  const withTicks = (lines: Iterable<string>) => lines;
  const withoutTicks = (lines: Iterable<string>) =>
    [...lines].map((line) => line.replace(/"(tick|sent)":\d+/g, ""));
  for (const read of [withTicks, withoutTicks]) {
    const lines = new Set(read(actualLines));
    const [best] = await candidatesFor(registry, lines, (run) => read(eventLines(run)));
    if (best !== undefined && best.count >= MIN_SHARED_EVENTS)
      return { ...GUESS, lab: best.lab, scenario: best.scenario, shown: [] };
  }
  return null;
}

/** The last line of the digests; null if it is invalid. */
function lastDigest(digests: Uint8Array): StepDigest | null {
  const end = new InputText(digests.subarray(-MAX_LINE_LENGTH)).text.trimEnd();
  const [step = "", sha256] = normaliseDigestLine(
    end.slice(end.lastIndexOf("\n") + 1).trim(),
  ).split(" ");
  return /^\d+$/.test(step) && sha256 !== undefined ? { step: Number(step), sha256 } : null;
}

async function hasDigest(scenario: Scenario, { step, sha256 }: StepDigest): Promise<boolean> {
  if (step >= scenario.steps) return false;
  const range = { from: step, until: step + 1, stride: 1 };
  for await (const expected of computeDigests(scenario, range)) return expected.sha256 === sha256;
  return false;
}

/** Counts the expected lines that are in `actualLines`, up to the first missing line. */
async function sharedLines(
  actualLines: ReadonlySet<string>,
  expected: AsyncIterable<string> | Iterable<string>,
): Promise<number> {
  let count = 0;
  for await (const line of expected) {
    if (!actualLines.has(line)) break;
    count++;
  }
  return count;
}

async function* digestLines(scenario: Scenario): AsyncGenerator<string> {
  const until = Math.min(scenario.steps, COMPARED_LINES);
  for await (const { step, sha256 } of computeDigests(scenario, { from: 0, until, stride: 1 })) {
    yield `${step} ${sha256}`;
  }
}

/**
 * Yields the first expected events. Steps until it has enough, because a cluster is silent until
 * its first timer expires.
 */
function* eventLines(scenario: Scenario): Generator<string> {
  const run = scenario.start();
  let lines: string[] = [];
  observeAll(run, (event) => lines.push(eventLine(scenario.lab, event).trim()));
  try {
    for (
      let count = 0;
      count < COMPARED_LINES && run.step_index < run.steps;
      count += lines.length
    ) {
      lines = [];
      run.step();
      yield* lines;
    }
  } finally {
    run.release?.();
  }
}

/** Normalises a digest line: converts JSON to plain text, in lower case. */
function normaliseDigestLine(line: string): string {
  const [, step, sha256] = /^\{\s*"step"\s*:\s*(\d+).*"sha256"\s*:\s*"(\w+)"/.exec(line) ?? [];
  return (step === undefined ? line : `${step} ${sha256}`).toLowerCase();
}
