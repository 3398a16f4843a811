import { compareByCut } from "../../labs/healed.ts";
import type { Scenario } from "../../labs/lab.ts";
import { assayFlagsOf } from "../../labs/scenario_flags.ts";
import { loadAutoSuite } from "../auto_suite.ts";
import { expectedHash } from "../expected.ts";
import { type Capabilities, lacks } from "../verdict/capabilities.ts";
import type { HashProbe } from "./wrong_length.ts";

/** Chooses failing runs that can be shortened. */

/** Several runs tell apart the events that share a wrong step. More than this many add little. */
const MAX_RUNS = 4;
/** The {@link scenarioSize} of all runs together, unless the first alone is larger. It keeps a job's search short. */
const MAX_TOTAL_SIZE = 1_500;
/** How many failing runs lend their faults to similar ones, and the longest that gets a command in each step. */
const VARIED_RUNS = 3;
const MAX_VARIED_STEPS = 1_000;

/**
 * Chooses the smallest of `failing` that can be shortened, preferring runs without a cut. If there
 * are none, looks for one other run that fails and can be shortened.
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

/** Steps times nodes: few of both make a step easy to read. */
export function scenarioSize({ steps, parameters }: Scenario): number {
  return steps * Number(parameters["nodes"] ?? 1);
}

function canShorten(scenario: Scenario, capabilities: Capabilities): boolean {
  const assayFlags = assayFlagsOf(scenario);
  const isUsable = (flag: string) => assayFlags.includes(flag) || capabilities[flag] === "offered";
  // One length may keep the commands' ticks by chance.
  return [scenario.steps - 1, scenario.steps - 2, scenario.steps >> 1].every((steps) => {
    const shorter = scenario.shortened(Math.max(0, steps));
    return shorter !== null && assayFlagsOf(shorter).every(isUsable);
  });
}

/** A run that may fail. If it has flags that the program wasn't seen to take, it must give the same hash as `original`. */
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

/** The same runs with their schedule spelled out, similar runs with a steady one, and the short runs of `auto`; the smallest first. */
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

/** A run that has healed is wrong if it ends in the step that its digests name. null if the program can't take that run. */
export function endedInStep(
  scenario: Scenario,
  step: number | null,
  capabilities: Capabilities,
): Scenario | null {
  const run = step === null ? null : scenario.shortened(step + 1);
  return run && assayFlagsOf(run).every((flag) => capabilities[flag] === "offered") ? run : null;
}
