import { WorkLimitError } from "../../src/base/errors.ts";
import { simplifyScenario } from "../../src/cli/examiner/simulated/shrink.ts";
import { runScenarioSync } from "../../src/labs/expected.ts";
import { Draws } from "../../src/labs/kernel/draws.ts";
import type { Lab, Scenario } from "../../src/labs/lab.ts";
import { SURVIVES } from "../../src/labs/parts/suite.ts";
import { killColumn, type VariantOfBug } from "./bug_kills.ts";
import { smallestCovers } from "./cover.ts";

/**
 * Searches for a lab's `catalogue` suite: the fewest and smallest scenarios that catch every
 * variant of every known bug. It tries the given and random scenarios, shrinks those that catch
 * rare variants, finds a minimum set cover, then shrinks the cover's scenarios. The result depends
 * only on the lab, the seed and the given scenarios.
 */

/** How many random scenarios to try besides the given ones. */
const RANDOM_SCENARIOS = 1000;
/**
 * A variant that at most this many candidates reveal is rare. The search simplifies scenarios that
 * reveal it.
 */
const RARE_THRESHOLD = 40;
/**
 * How many candidates to simplify for each rare variant, and how many scenarios to try for each.
 */
const CANDIDATES_TO_SHRINK = 4;
const SHRINK_ATTEMPTS = 300;
/** The highest cost of a scenario in the suite: a few milliseconds. */
const MAX_COST = 40_000;
const BOUNDS = { branches: 1_000_000, covers: 20_000 };
/** A scenario is rejected if a cluster with a bug sends more messages than this. */
const MESSAGE_LIMIT = 300_000;
/**
 * The cost of one character of a command line, in steps, messages or bytes. Short command lines are
 * easier to read.
 */
const COST_PER_CHARACTER = 20;
const MAX_SCENARIOS = 12;

interface Candidate {
  readonly scenario: Scenario;
  /** Adds up steps, messages, bytes of the dump and the length of the command line. */
  readonly cost: number;
  /** The result of every target; see {@link killColumn}. */
  readonly column: string;
  /** A bit mask of the bug variants that fail this scenario. */
  readonly mask: bigint;
}

export interface SearchResult {
  readonly scenarios: readonly Scenario[];
  readonly candidates: number;
  /** Pairs of variants of different bugs with the same dumps in all scenarios of the suite. */
  readonly confused: number;
}

/** Throws if no candidate reveals a variant that is supposed to be visible. */
export function searchSuite(
  lab: Lab,
  variants: readonly VariantOfBug[],
  given: readonly Scenario[],
  seed: number,
): SearchResult {
  const search = new Search(variants.filter(({ bug }) => bug.is_observable && !bug.auto_flags));
  const draws = new Draws({ hi: 0, lo: seed });
  for (const scenario of given) search.add(scenario);
  for (let i = 0; i < RANDOM_SCENARIOS; i++) search.add(lab.scenario(lab.random(draws)));
  search.simplifyRare();
  const cover = search.simplifyAll(search.smallestCover());
  const byCost = cover.toSorted((a, b) => a.cost - b.cost);
  return {
    scenarios: byCost.map(({ scenario }) => scenario),
    candidates: search.candidates.length,
    confused: search.confused(cover),
  };
}

class Search {
  readonly candidates: Candidate[] = [];
  private readonly targets: readonly VariantOfBug[];
  private readonly everything: bigint;
  private readonly seen = new Set<string>();

  constructor(targets: readonly VariantOfBug[]) {
    this.targets = targets;
    this.everything = (1n << BigInt(targets.length)) - 1n;
  }

  /**
   * Adds a scenario as a candidate. Returns null if it is published, was tried before, exceeds the
   * work limit, or misses one of the targets whose indices are in `must`. Those targets run first.
   */
  add(scenario: Scenario, must: readonly number[] = []): Candidate | null {
    if (scenario.published !== null || this.seen.has(scenario.command)) return null;
    this.seen.add(scenario.command);
    const candidate = this.examine(scenario, must);
    if (candidate !== null) this.candidates.push(candidate);
    return candidate;
  }

  private examine(scenario: Scenario, must: readonly number[]): Candidate | null {
    const limits = { message_limit: MESSAGE_LIMIT };
    try {
      const correct = runScenarioSync(scenario, limits);
      const required = must.map((index) => this.targets[index] as VariantOfBug);
      if (killColumn(correct, scenario, required, limits).includes(SURVIVES)) return null;
      const column = killColumn(correct, scenario, this.targets, limits);
      const work = correct.messages + scenario.steps + correct.dump().length;
      const cost = work + COST_PER_CHARACTER * scenario.flags.length;
      return { scenario, cost, column, mask: maskOf(column) };
    } catch (error) {
      if (error instanceof WorkLimitError) return null;
      throw error;
    }
  }

  /** Adds simple scenarios for bugs that few candidates reveal. */
  simplifyRare(): void {
    const pool = [...this.candidates];
    const killers = this.targets.map((_, index) => pool.filter(({ mask }) => hasBit(mask, index)));
    const rare = killers.flatMap(({ length }, index) => (length <= RARE_THRESHOLD ? [index] : []));
    const rareOf = ({ mask }: Candidate): number[] => rare.filter((index) => hasBit(mask, index));
    for (const index of rare) {
      const { variant } = this.targets[index] as VariantOfBug;
      const cheapestFirst = (killers[index] ?? []).toSorted((a, b) => a.cost - b.cost);
      if (cheapestFirst.length === 0) {
        throw new Error(`${variant.bug}, variant ${variant.variant}: no scenario found shows it`);
      }
      for (const killer of cheapestFirst.slice(0, CANDIDATES_TO_SHRINK))
        this.simplify(killer, () => true, [index]);
      // Begin with candidates that reveal the most rare variants.
      const best = cheapestFirst.toSorted((a, b) => rareOf(b).length - rareOf(a).length);
      for (const killer of best.slice(0, CANDIDATES_TO_SHRINK))
        this.simplify(killer, () => true, rareOf(killer));
    }
  }

  /**
   * Shrinks the candidate greedily while it satisfies `isGood` and catches the targets in `must`.
   */
  private simplify(
    candidate: Candidate,
    isGood: (simpler: Candidate) => boolean,
    must: readonly number[] = [],
  ): Candidate {
    let current = candidate;
    let attempts = 0;
    for (let hasShrunk = true; hasShrunk;) {
      hasShrunk = false;
      for (const scenario of simplifyScenario(current.scenario)) {
        if (attempts++ === SHRINK_ATTEMPTS) return current;
        const simpler = this.add(scenario, must);
        if (simpler === null || simpler.cost >= current.cost || !isGood(simpler)) continue;
        current = simpler;
        hasShrunk = true;
        break;
      }
    }
    return current;
  }

  /**
   * Simplifies each scenario of a cover, as long as the cover stays complete and confuses no more
   * pairs of bugs.
   */
  simplifyAll(cover: readonly Candidate[]): Candidate[] {
    const current = [...cover];
    for (const [index, candidate] of cover.entries()) {
      const others = current.filter((_, i) => i !== index);
      const max = this.confused(current);
      current[index] = this.simplify(candidate, (simpler) => {
        const changed = [...others, simpler];
        return this.covers(changed) && this.confused(changed) <= max;
      });
    }
    return current;
  }

  private covers(candidates: readonly Candidate[]): boolean {
    return candidates.reduce((mask, candidate) => mask | candidate.mask, 0n) === this.everything;
  }

  /** How many pairs of targets of different bugs have the same dumps in all these scenarios. */
  confused(candidates: readonly Candidate[]): number {
    const groups = new Map<string, string[]>();
    this.targets.forEach(({ bug }, index) => {
      const signature = candidates.map(({ column }) => column[index]).join("");
      const group = groups.get(signature) ?? [];
      group.push(bug.id);
      groups.set(signature, group);
    });
    let pairs = 0;
    for (const group of groups.values()) {
      group.forEach((bug, index) => {
        pairs += group.slice(index + 1).filter((other) => other !== bug).length;
      });
    }
    return pairs;
  }

  /**
   * Among the covers with the fewest scenarios, the one that confuses the fewest bugs, then the
   * cheapest.
   */
  smallestCover(): Candidate[] {
    const pool = undominated(this.candidates.filter(({ cost }) => cost <= MAX_COST));
    const masks = pool.map(({ mask }) => mask);
    const [best] = smallestCovers(masks, this.everything, MAX_SCENARIOS, BOUNDS)
      .map((indices) => indices.map((index) => pool[index] as Candidate))
      .map((cover) => ({
        cover,
        confused: this.confused(cover),
        cost: cover.reduce((sum, candidate) => sum + candidate.cost, 0),
      }))
      .toSorted((a, b) => a.confused - b.confused || a.cost - b.cost);
    if (best !== undefined) return best.cover;
    throw new Error(`no suite of ${MAX_SCENARIOS} scenarios was found`);
  }
}

function maskOf(column: string): bigint {
  let mask = 0n;
  for (let i = 0; i < column.length; i++) if (column[i] !== SURVIVES) mask |= 1n << BigInt(i);
  return mask;
}

function hasBit(mask: bigint, index: number): boolean {
  return ((mask >> BigInt(index)) & 1n) === 1n;
}

/** Removes each candidate whose targets are all caught by a single cheaper one. */
function undominated(candidates: readonly Candidate[]): Candidate[] {
  const retained: Candidate[] = [];
  for (const candidate of candidates.toSorted((a, b) => a.cost - b.cost)) {
    if (!retained.some(({ mask }) => (mask | candidate.mask) === mask)) retained.push(candidate);
  }
  return retained;
}

/**
 * Describes a scenario in a few words: `3 nodes, 400 rounds, 1 proposal, 2 cuts`. Counts cuts as
 * the web UI and reports do.
 */
export function titleOf(scenario: Scenario): string {
  const { lab, query, parameters } = scenario;
  const isLinks = (value: unknown) => Array.isArray(value) && Array.isArray(value[0]);
  const parts = query.flatMap(([name, text]) => {
    const value = parameters[name];
    // Omit the seed, which means nothing to a reader. It is the only string parameter without a
    // list of allowed values.
    if (typeof value === "string") return lab.parameters[name]?.type.values ? [text] : [];
    if (isLinks(value))
      return lab.cuts?.parameters.includes(name)
        ? []
        : [counted((value as unknown[]).length, name)];
    if (typeof value === "number" && name.endsWith("s")) {
      return [counted(value, name.slice(0, -1))];
    }
    return [`${name.replaceAll("_", " ")} ${text}`];
  });
  const cuts = Object.values(parameters).some(isLinks)
    ? (lab.cuts?.cutsIn(scenario).length ?? 0)
    : 0;
  return [...parts, ...(cuts > 0 ? [counted(cuts, "cut")] : [])].join(", ");
}

function counted(number: number, noun: string): string {
  return `${number} ${noun}${number === 1 ? "" : "s"}`;
}
