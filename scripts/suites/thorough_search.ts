import { Draws } from "../../src/labs/kernel/draws.ts";
import type { Lab, Scenario } from "../../src/labs/lab.ts";
import type { Mutations } from "../../src/labs/mutations/index.ts";
import { MutationRunner } from "../mutants/mutation_runner.ts";
import { ResultCache } from "../mutants/result_cache.ts";

/**
 * Searches for a lab's `thorough` suite. Together with the other suites, it reveals every mutation
 * that any candidate reveals: by a final dump if possible, otherwise by digests. The search picks a
 * greedy set cover, then removes redundant scenarios.
 */

export interface ThoroughOptions {
  /** Scenarios that are in the suite anyway. */
  readonly base: readonly Scenario[];
  /**
   * How many candidates to try. Two in three are directed scenarios if the lab has them, and the
   * rest are random.
   */
  readonly candidates: number;
  readonly seed: number;
  /** The time limit for trying candidates. Results are cached, so the next call resumes. */
  readonly seconds: number;
  readonly max: number;
  readonly progress: (text: string) => void;
}

export interface ThoroughResult {
  readonly scenarios: readonly Scenario[];
  readonly candidates: number;
  /** How many mutations the base and all candidates reveal, and how many the suite reveals. */
  readonly seen: Counts;
  readonly shown: Counts;
}

export interface Counts {
  readonly dump: number;
  readonly all: number;
}

/** Candidates can't be longer than this, because a suite is run often. */
const MAX_STEPS = 1700;
const MAX_FLAGS_LENGTH = 1500;
/** Once this many candidates reveal a mutation by their dumps, later candidates skip it. */
const ENOUGH_DETECTIONS = 6;

/** The mutations that a scenario reveals, by the final dump or only by the digests. */
interface Detections {
  readonly dump: readonly number[];
  readonly digests: readonly number[];
}

interface Candidate {
  readonly scenario: Scenario;
  readonly targets: ReadonlySet<string>;
}

export function searchThorough(
  lab: Lab,
  mutations: Mutations,
  options: ThoroughOptions,
): ThoroughResult {
  const flagsOfBase = options.base.map(({ flags }) => flags);
  const cache = new ResultCache<Detections>(lab, "thorough", { seed: options.seed, flagsOfBase });
  const end = performance.now() + options.seconds * 1000;
  const all = Array.from({ length: mutations.count }, (_, i) => i + 1);

  const byDump = new Set<number>();
  const byDigests = new Set<number>();
  options.base.forEach((scenario, i) => {
    options.progress(`${lab.id}: scenario ${i + 1} of ${options.base.length} of the other suites`);
    const shown = cache.getOrCompute(scenario.flags, () =>
      detectionsIn(
        scenario,
        mutations,
        all.filter((number) => !byDump.has(number)),
      ),
    );
    for (const number of shown.dump) byDump.add(number);
    for (const number of shown.digests) byDigests.add(number);
  });
  const baseByDump = new Set(byDump);
  const baseByDigests = new Set(byDigests);

  const open = all.filter((number) => !baseByDump.has(number));
  const times = new Map<number, number>();
  const tried: (Detections & { readonly scenario: Scenario })[] = [];
  const draws = new Draws({ hi: 0, lo: options.seed });
  for (let i = 0; i < options.candidates && performance.now() < end; i++) {
    const scenario = candidateOf(lab, draws, i, options.base);
    const shown = cache.getOrCompute(scenario.flags, () =>
      detectionsIn(
        scenario,
        mutations,
        open.filter((number) => (times.get(number) ?? 0) < ENOUGH_DETECTIONS),
      ),
    );
    tried.push({ scenario, ...shown });
    for (const number of shown.dump) {
      byDump.add(number);
      times.set(number, (times.get(number) ?? 0) + 1);
    }
    for (const number of shown.digests) byDigests.add(number);
    if (i % 20 === 0) {
      const left = open.filter((number) => !byDump.has(number)).length;
      options.progress(
        `${lab.id}: candidate ${i} of ${options.candidates}; ${left} mutations in no dump, ${byDump.size + onlyIn(byDigests, byDump)} seen`,
      );
    }
  }

  const isTarget = (number: number, shows: "dump" | "digests"): boolean =>
    shows === "dump" ? !baseByDump.has(number) : !byDump.has(number) && !baseByDigests.has(number);
  const candidates = tried.map(
    ({ scenario, dump, digests }): Candidate => ({
      scenario,
      targets: new Set([
        ...dump.filter((number) => isTarget(number, "dump")).map((number) => `d${number}`),
        ...digests.filter((number) => isTarget(number, "digests")).map((number) => `l${number}`),
      ]),
    }),
  );
  const chosen = withoutSuperfluous(greedy(candidates, options.max));
  const shownBy = new Set(chosen.flatMap(({ targets }) => [...targets]));
  const dump = baseByDump.size + [...shownBy].filter((target) => target.startsWith("d")).length;
  const shownByDigests = [...byDigests].filter(
    (number) => !byDump.has(number) && (baseByDigests.has(number) || shownBy.has(`l${number}`)),
  ).length;
  return {
    scenarios: chosen.map(({ scenario }) => scenario),
    candidates: tried.length,
    seen: { dump: byDump.size, all: byDump.size + onlyIn(byDigests, byDump) },
    shown: { dump, all: dump + shownByDigests },
  };
}

function onlyIn(some: ReadonlySet<number>, others: ReadonlySet<number>): number {
  return [...some].filter((number) => !others.has(number)).length;
}

function candidateOf(lab: Lab, draws: Draws, index: number, base: readonly Scenario[]): Scenario {
  for (;;) {
    const isDirected = lab.directed !== undefined && index % 3 > 0;
    const given = isDirected ? lab.directed?.(draws) : lab.random(draws);
    const scenario = lab.scenario(given ?? new Map());
    const isSmall = scenario.steps <= MAX_STEPS && scenario.flags.length <= MAX_FLAGS_LENGTH;
    const isNew = base.every(({ flags }) => flags !== scenario.flags);
    if (isSmall && isNew && scenario.steps > 0) return scenario;
  }
}

function costOf({ steps, flags }: Scenario): number {
  return steps + 2 * flags.length;
}

/**
 * Repeatedly picks the candidate that reveals the most remaining mutations, or the cheapest in a
 * tie.
 */
function greedy(candidates: readonly Candidate[], max: number): Candidate[] {
  const left = new Set(candidates.flatMap(({ targets }) => [...targets]));
  const chosen: Candidate[] = [];
  const gain = ({ targets }: Candidate): number => {
    let count = 0;
    for (const target of targets) if (left.has(target)) count++;
    return count;
  };
  while (left.size > 0 && chosen.length < max) {
    const [best] = candidates
      .map((candidate) => ({ candidate, shows: gain(candidate) }))
      .toSorted(
        (a, b) => b.shows - a.shows || costOf(a.candidate.scenario) - costOf(b.candidate.scenario),
      );
    if (best === undefined || best.shows === 0) break;
    chosen.push(best.candidate);
    for (const target of best.candidate.targets) left.delete(target);
  }
  return chosen;
}

/** Removes superfluous scenarios, trying the most expensive ones first. */
function withoutSuperfluous(chosen: readonly Candidate[]): Candidate[] {
  let retained = [...chosen];
  for (const candidate of chosen.toSorted((a, b) => costOf(b.scenario) - costOf(a.scenario))) {
    const others = retained.filter((otherCandidate) => otherCandidate !== candidate);
    const shown = new Set(others.flatMap(({ targets }) => [...targets]));
    if ([...candidate.targets].every((target) => shown.has(target))) retained = others;
  }
  return retained.toSorted((a, b) => costOf(a.scenario) - costOf(b.scenario));
}

function detectionsIn(
  scenario: Scenario,
  mutations: Mutations,
  numbers: readonly number[],
): Detections {
  const runner = new MutationRunner(scenario, mutations);
  const outcomes = numbers.map((number) => [number, runner.outcomeOf(number)] as const);
  const withOutcome = (what: string): number[] =>
    outcomes.flatMap(([number, outcome]) => (outcome === what ? [number] : []));
  return { dump: withOutcome("dump"), digests: withOutcome("digests") };
}
