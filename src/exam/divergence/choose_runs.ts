import { expectedHash } from "../../engine/expected.ts";
import { compareByCut } from "../../labs/healed.ts";
import type { Scenario } from "../../labs/lab.ts";
import { assayFlagsOf } from "../../labs/scenario_flags.ts";
import { type Capabilities, lacks } from "../executions/capabilities.ts";
import { loadAutoSuite } from "../plan/auto_suite.ts";
import type { HashProbe } from "./wrong_length.ts";

/**
 * Searching several runs helps to tell apart events in the same wrong step. More than this add
 * little.
 */
const MAX_RUNS = 4;
/**
 * Limits the total {@link scenarioSize} of the chosen runs, to keep a job's search short. The first
 * run may exceed it.
 */
const MAX_TOTAL_SIZE = 1_500;
/**
 * Similar runs are derived from at most this many failing runs, each of at most `MAX_VARIED_STEPS`.
 */
const VARIED_RUNS = 3;
const MAX_VARIED_STEPS = 1_000;

/**
 * Chooses the smallest of `failing` that can be shortened, ordered first by {@link compareByCut}.
 * If there are none, looks for another run that fails and can be shortened.
 */
export async function chooseRuns(
  failing: readonly Scenario[],
  capabilities: Capabilities,
  probe: HashProbe,
): Promise<Scenario[]> {
  const sorted = failing.toSorted(
    (a, b) => compareByCut(a, b) || scenarioSize(a) - scenarioSize(b),
  );
  const chosen: Scenario[] = [];
  let total = 0;
  for (const scenario of sorted) {
    if (
      chosen.length === MAX_RUNS ||
      (total > 0 && total + scenarioSize(scenario) > MAX_TOTAL_SIZE)
    )
      break;
    if (!canShorten(scenario, capabilities)) continue;
    chosen.push(scenario);
    total += scenarioSize(scenario);
  }
  return chosen.length > 0 ? chosen : findOtherRun(sorted, capabilities, probe);
}

/** Steps times nodes. The smaller a run, the easier its wrong step is to read. */
export function scenarioSize({ steps, parameters }: Scenario): number {
  return steps * Number(parameters["nodes"] ?? 1);
}

export function canShorten(scenario: Scenario, capabilities: Capabilities): boolean {
  const assayFlags = assayFlagsOf(scenario);
  const isUsable = (flag: string) => assayFlags.includes(flag) || capabilities[flag] === "offered";
  // Try three lengths, because one might by chance need no extra flag to keep the commands' ticks.
  return [scenario.steps - 1, scenario.steps - 2, scenario.steps >> 1].every((steps) => {
    const shorter = scenario.shortened(Math.max(0, steps));
    return shorter !== null && assayFlagsOf(shorter).every(isUsable);
  });
}

/**
 * A run that may fail. If `original` is set, the run restates it with flags that the program may
 * not support, so it counts only if both give the same hash.
 */
interface Candidate {
  readonly scenario: Scenario;
  readonly expected?: string;
  readonly original?: Scenario;
}

async function findOtherRun(
  failing: readonly Scenario[],
  capabilities: Capabilities,
  probe: HashProbe,
): Promise<Scenario[]> {
  const candidates = await candidatesFor(failing.slice(0, VARIED_RUNS), capabilities);
  const find = async (): Promise<number | null> => {
    const needed = candidates.flatMap(({ scenario, original }) =>
      original ? [scenario, original] : scenario,
    );
    if (!probe.prepare(needed)) return null;
    for (const [index, candidate] of candidates.entries()) {
      if (!probe.prepare([])) return null;
      if ((await fails(candidate, probe)) && canShorten(candidate.scenario, capabilities))
        return index;
    }
    return candidates.length;
  };
  const chosen = candidates[(await (probe.remember?.("other run", find) ?? find())) ?? -1];
  return chosen === undefined ? [] : [chosen.scenario];
}

async function fails(
  { scenario, expected, original }: Candidate,
  probe: HashProbe,
): Promise<boolean> {
  const actual = await probe.hash(scenario);
  if (actual === null) return false;
  const { peerHash } = probe;
  if (original !== undefined) {
    const keepsPeer = async () => (await peerHash?.(scenario)) === (await peerHash?.(original));
    return actual === (await probe.hash(original)) && keepsPeer();
  }
  const other = await (peerHash ? peerHash(scenario) : (expected ?? expectedHash(scenario)));
  if (other === null) return false;
  probe.onRun?.(scenario, actual, actual === other);
  return actual !== other;
}

/**
 * Lists runs that may fail and can be shortened, smallest first: the failing runs with an explicit
 * schedule, similar runs with a steady schedule, and the short runs of `auto`.
 */
async function candidatesFor(
  failing: readonly Scenario[],
  capabilities: Capabilities,
): Promise<Candidate[]> {
  const pinned = failing.flatMap((original) => {
    const scenario = original.pinned();
    const isUsable =
      scenario !== null && !assayFlagsOf(scenario).some((flag) => lacks(capabilities, flag));
    return isUsable ? { scenario, original } : [];
  });
  const similar = failing
    .filter(({ steps }) => steps <= MAX_VARIED_STEPS)
    .flatMap((base) => base.steadyVariants().map((scenario) => ({ scenario })));
  const auto = failing[0] && (await loadAutoSuite(failing[0].lab));
  const short = (auto?.cases ?? [])
    .filter(({ part }) => part === "short" || part === "recovery")
    .filter(({ scenario }) =>
      assayFlagsOf(scenario).every((flag) => capabilities[flag] === "offered"),
    )
    .map(({ scenario, listed }) => ({ scenario, expected: listed.sha256 }));
  return [...pinned, ...similar, ...short].sort(
    (a, b) => scenarioSize(a.scenario) - scenarioSize(b.scenario),
  );
}

/**
 * Shortens a run to end at `step`, its first wrong digest, so that a run that later recovers has a
 * wrong hash. Returns null if the program doesn't support the shortened run.
 */
export function endedInStep(
  scenario: Scenario,
  step: number | null,
  capabilities: Capabilities,
): Scenario | null {
  const run = step === null ? null : scenario.shortened(step + 1);
  return run && assayFlagsOf(run).every((flag) => capabilities[flag] === "offered") ? run : null;
}
