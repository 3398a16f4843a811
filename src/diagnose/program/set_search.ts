/**
 * The search for several causes: a best-first search for up to three changes that together
 * reproduce a program's hashes.
 *
 * It starts from the empty set. To expand a set, it adds each hypothesis in turn, and keeps the new
 * sets that match more states before their first mismatch. Sets are scored on a small sample of
 * failing cases, and the best is expanded next. A set that reproduces the sample is checked against
 * all cases. Only minimal sets are reported.
 *
 * It misses two changes that only help together, unless one is an encoding change; three changes
 * that all affect the first state; and two mutations of the same code.
 */

import { LIMITS } from "../../base/limits.ts";
import type { RunContext } from "../../base/run_context.ts";
import type { Scenario } from "../../labs/lab.ts";
import type { SkippedSearch } from "../dump/budget.ts";
import type { Certainty, Predictions } from "../findings.ts";
import { combinableHypotheses, type Hypothesis } from "../hypotheses/hypotheses.ts";
import {
  type InjectedChange,
  isEncodingChange,
  MutationRuns,
} from "../hypotheses/mutation_runs.ts";
import {
  type Agreement,
  type AgreementProfile,
  CaseMatcher,
  type WorkBudget,
} from "./case_matcher.ts";
import { certaintyOf, type EventsMatch, reproducesEvents } from "./certainty.ts";
import { allRunsOf, type Evidence, showsEvents } from "./evidence.ts";
import { countPredictions } from "./fresh_scenarios.ts";
import { type Candidate, candidateKey } from "./outcome.ts";
import { workOfCorrectRun } from "./reproduction.ts";

/** A minimal set of changes that together reproduce every observed state. */
export interface FoundSet {
  /** `consistent` if the set doesn't reproduce the program's events. */
  readonly certainty: Certainty;
  readonly foretold: Predictions;
  /** One hypothesis per change. Each may represent several equivalent mutations. */
  readonly members: Candidate;
}

/** The set that reproduces the most evidence, if no set reproduces all of it. */
export interface ClosestSet {
  readonly members: Candidate;
  /** A failing scenario that the set doesn't reproduce. */
  readonly scenario: Scenario;
  /** How far the set matches in that scenario. */
  readonly agreement: Agreement;
  /** The number of failing scenarios that the set reproduces. */
  readonly reproducedCount: number;
  /** The number of failing scenarios in which the set was run. */
  readonly of: number;
}

export interface SetSearchResult {
  /** The smallest sets, all of one size, the likeliest first. */
  readonly sets: readonly FoundSet[];
  /**
   * Null if a set was found, or if the best one reproduces no failing scenario or fails one that
   * the program passes.
   */
  readonly closest: ClosestSet | null;
  /** How many sets were run, including single changes. */
  readonly tried: { readonly sets: number };
  readonly left_out: readonly SkippedSearch[];
}

export interface SetSearchOptions {
  readonly runContext?: RunContext | undefined;
  /** Messages, steps and states that may be simulated; LIMITS.several_work by default. */
  readonly work?: number | undefined;
  /** Polled during the search. If it returns true, the search stops with its results so far. */
  readonly isOver?: (() => boolean) | undefined;
  /**
   * What the search for a single cause skipped. It rules out a proof, because one skipped mutation
   * might explain everything.
   */
  readonly untried?: readonly SkippedSearch[];
}

const MAX_SET_SIZE = 3;
/** The number of failing scenarios in which every set is run and scored. */
const SAMPLE_SIZE = 5;
/** The number of sampled scenarios in which a set is extended by every mutation. */
const CASES_PER_EXPANSION = 2;
/** Scenarios with fewer steps rank last, because a wrong set can match them by chance. */
const MIN_INFORMATIVE_STEPS = 8;

export function isInformative({ steps }: Scenario): boolean {
  return steps >= MIN_INFORMATIVE_STEPS;
}

export async function searchChangeSets(
  evidence: Evidence,
  options: SetSearchOptions = {},
): Promise<SetSearchResult> {
  const singles = await combinableHypotheses(evidence.lab, evidence.timer_fits);
  const runs = await MutationRuns.of(evidence.lab);
  return new SetSearch(evidence, singles, runs, options).run();
}

interface SearchNode {
  readonly members: Candidate;
  readonly parts: readonly InjectedChange[];
  /** How far the set matches in each case that was run. */
  readonly agreements: Map<CaseMatcher, Agreement>;
  /** The share of matching states in thousandths, summed over the sampled cases. */
  score: number;
  /** A case that the set doesn't reproduce, if one is known. */
  unexplainedCase: CaseMatcher | null;
}

function nodeOf(members: Candidate): SearchNode {
  const parts = members.map(({ part }) => part);
  return { members, parts, agreements: new Map(), score: 0, unexplainedCase: null };
}

class SetSearch {
  private readonly evidence: Evidence;
  private readonly singles: readonly Hypothesis[];
  private readonly runs: MutationRuns;
  private readonly runContext: RunContext | undefined;
  private readonly isOver: () => boolean;
  private readonly untried: readonly SkippedSearch[];
  private readonly budget: WorkBudget;
  private readonly leftOut: SkippedSearch[] = [];
  private readonly seen = new Set<string>();
  private readonly queue: SearchNode[] = [];
  private readonly reproducingSets = new Map<string, SearchNode>();
  private readonly expanded = new Set<string>();
  /** One matcher per case: failing cases first, then by cost. */
  private matchers: readonly CaseMatcher[] = [];
  private sample: CaseMatcher[] = [];
  private best: SearchNode | null = null;
  private size = MAX_SET_SIZE;
  private sets = 0;

  constructor(
    evidence: Evidence,
    singles: readonly Hypothesis[],
    runs: MutationRuns,
    {
      runContext,
      work = LIMITS.several_work,
      isOver = () => false,
      untried = [],
    }: SetSearchOptions,
  ) {
    this.evidence = evidence;
    this.singles = singles;
    this.runs = runs;
    this.runContext = runContext;
    this.isOver = isOver;
    this.untried = untried;
    this.budget = { left: work };
  }

  async run(): Promise<SetSearchResult> {
    const root = nodeOf([]);
    await this.prepare(root);
    this.queue.push(root);
    for (let next = this.next(); next !== null; next = this.next()) {
      if (this.isSpent()) break;
      await this.expand(next);
    }
    const minimal = await this.keepMinimalSets();
    for (const node of minimal.length === 1 ? minimal : []) await this.findAlternatives(node);
    if (this.reproducingSets.size > 1) await this.keepMinimalSets();
    const all = [...this.reproducingSets.values()].filter(
      ({ members }) => members.length === this.size,
    );
    const sets: FoundSet[] = [];
    for (const { members } of all) sets.push(await this.foundSet(members, all.length === 1));
    if (sets.length === 0 && this.leftOut.length === 0) {
      this.leftOut.push({ what: "more-sets", why: "not-closer" });
    }
    return {
      sets,
      closest: all.length > 0 ? null : this.closest(),
      tried: { sets: this.sets },
      left_out: this.leftOut,
    };
  }

  private async foundSet(members: Candidate, is_alone: boolean): Promise<FoundSet> {
    const { evidence } = this;
    const foretold = await countPredictions(evidence, members, this.runContext);
    const messages = await this.compareEvents(members);
    const left_out = [...this.untried, ...this.leftOut];
    const certainty = certaintyOf({ evidence, messages, is_alone, left_out, foretold });
    return { certainty, foretold, members };
  }

  private async compareEvents(members: Candidate): Promise<EventsMatch> {
    const parts = members.map(({ part }) => part);
    const listed = this.evidence.cases.filter(({ events = null }) => events !== null);
    if (!listed.some(showsEvents)) return "unseen";
    for (const caseEvidence of listed) {
      const start = (scenario: Scenario) => this.runs.start(parts, scenario);
      if (!(await reproducesEvents(start, caseEvidence, this.runContext))) return "other";
    }
    return "same";
  }

  private async prepare(root: SearchNode): Promise<void> {
    const { runs, budget, runContext } = this;
    const made: { matcher: CaseMatcher; cost: number }[] = [];
    for (const caseEvidence of allRunsOf(this.evidence)) {
      const work = await workOfCorrectRun(caseEvidence.scenario, runContext);
      budget.left -= work;
      const matcher = new CaseMatcher(caseEvidence, work, { runs, budget, runContext });
      // Rank passed cases and extra runs last: they can check a set, but don't guide the search.
      if (!matcher.isWrong || !this.evidence.cases.includes(caseEvidence)) {
        made.push({ matcher, cost: Number.MAX_SAFE_INTEGER / 2 + work });
        continue;
      }
      const cost = costOf(matcher, await this.agreementOf(root, matcher));
      made.push({ matcher, cost });
    }
    this.matchers = made.toSorted((a, b) => a.cost - b.cost).map(({ matcher }) => matcher);
    this.sample = this.matchers.filter((matcher) => matcher.isWrong).slice(0, SAMPLE_SIZE);
  }

  /**
   * Extends the sample with the cheapest failing cases that the set doesn't reproduce. This is
   * needed when the sample shows only one of the bugs, such as a wrongly encoded field.
   */
  private async extendSample(node: SearchNode): Promise<void> {
    const unexplained: { matcher: CaseMatcher; cost: number }[] = [];
    for (const matcher of this.matchers) {
      if (!matcher.isWrong || this.sample.includes(matcher)) continue;
      const agreement = await this.agreementOf(node, matcher);
      if (agreement.step !== null) unexplained.push({ matcher, cost: costOf(matcher, agreement) });
    }
    const cheapest = unexplained.toSorted((a, b) => a.cost - b.cost).slice(0, SAMPLE_SIZE);
    this.sample.push(...cheapest.map(({ matcher }) => matcher));
  }

  /**
   * Removes the best-scoring set from the queue. Skips sets that are already as large as a known
   * solution.
   */
  private next(): SearchNode | null {
    let best: SearchNode | null = null;
    for (const node of this.queue) {
      if (node.members.length >= this.size) continue;
      if (best === null || this.isBefore(node, best)) best = node;
    }
    if (best !== null) this.queue.splice(this.queue.indexOf(best), 1);
    return best;
  }

  private isBefore(a: SearchNode, b: SearchNode): boolean {
    return a.score > b.score || (a.score === b.score && a.members.length < b.members.length);
  }

  private isSpent(): boolean {
    const why = this.budget.left <= 0 ? "work-spent" : this.isOver() ? "ended" : null;
    if (why === null) return false;
    if (this.leftOut.length === 0) this.leftOut.push({ what: "more-sets", why });
    return true;
  }

  /** Adds each hypothesis to a set in turn, and accepts the new sets that match more states. */
  private async expand(node: SearchNode): Promise<void> {
    this.expanded.add(candidateKey(node.members));
    const accepted = new Set<Hypothesis>();
    for (const matcher of await this.unexplainedCases(node)) {
      const base = await matcher.profile(node.parts);
      const reached = this.reachedMutations(node, matcher, base);
      for (const hypothesis of this.singles) {
        if (accepted.has(hypothesis) || !this.isWorthTrying(node, hypothesis, matcher, reached))
          continue;
        if (this.isSpent()) return;
        this.sets++;
        const parts = [...node.parts, hypothesis.part];
        if (!(await matcher.improvesOn(parts, base))) continue;
        accepted.add(hypothesis);
        await this.accept([...node.members, hypothesis]);
      }
    }
    if (accepted.size === 0 && node.members.length + 2 <= this.size) await this.expandByTwo(node);
  }

  /**
   * Adds two changes at once, one of them an encoding change. Used when no single change helps,
   * because a wrong encoding affects every state and so masks other changes.
   */
  private async expandByTwo(node: SearchNode): Promise<void> {
    const [matcher] = await this.unexplainedCases(node);
    if (matcher === undefined) return;
    const base = await matcher.profile(node.parts);
    const reached = this.reachedMutations(node, matcher, base);
    const encodings = this.singles.filter(({ part }) => isEncodingChange(part));
    for (const hypothesis of this.singles) {
      if (!this.isWorthTrying(node, hypothesis, matcher, reached)) continue;
      if (this.isSpent()) return;
      const parts = [...node.parts, hypothesis.part];
      const fit = await matcher.matchingEncodings(
        parts,
        encodings.filter((encoding) => !isSameBug(hypothesis, encoding)).map(({ part }) => part),
        base,
      );
      this.sets += encodings.length;
      for (const encoding of encodings.filter(({ part }) => fit.includes(part))) {
        await this.accept([...node.members, hypothesis, encoding]);
      }
    }
  }

  private reachedMutations(
    node: SearchNode,
    matcher: CaseMatcher,
    base: AgreementProfile,
  ): ReadonlySet<number> | null {
    const until = (base.step ?? matcher.scenario.steps - 1) + 1;
    this.budget.left -= Math.ceil((matcher.work * until) / Math.max(1, matcher.scenario.steps));
    return this.runs.reachedMutations(node.parts, matcher.scenario, until);
  }

  private isWorthTrying(
    { members, parts }: SearchNode,
    hypothesis: Hypothesis,
    { scenario: { listed } }: CaseMatcher,
    reached: ReadonlySet<number> | null,
  ): boolean {
    if (members.some((member) => isSameBug(member, hypothesis))) return false;
    const { part } = hypothesis;
    if (part.of === "simulation") {
      if (reached?.has(part.number) === false) return false;
      const known =
        listed === null || members.length > 0 ? null : hypothesis.precomputedOutcome(listed.id);
      if (known === ".") return false;
    }
    return members.length === 0 || this.runs.canCombine([...parts, part]);
  }

  /** Picks a few cases that the set doesn't reproduce yet, for testing its extensions. */
  private async unexplainedCases(node: SearchNode): Promise<readonly CaseMatcher[]> {
    const unexplained: CaseMatcher[] = [];
    for (const matcher of this.sample) {
      if ((await this.agreementOf(node, matcher)).step !== null) unexplained.push(matcher);
      if (unexplained.length === CASES_PER_EXPANSION) break;
    }
    return unexplained.length > 0 || node.unexplainedCase === null
      ? unexplained
      : [node.unexplainedCase];
  }

  /**
   * Measures how far a set matches in a case. Caches the result without its fingerprints, to save
   * memory.
   */
  private async agreementOf(node: SearchNode, matcher: CaseMatcher): Promise<Agreement> {
    const cached = node.agreements.get(matcher);
    if (cached !== undefined) return cached;
    const { agreeing, total, step } = await matcher.profile(node.parts);
    const made = { agreeing, total, step };
    node.agreements.set(matcher, made);
    return made;
  }

  /** Scores a new set, and either queues it or records it as a solution. */
  private async accept(members: Candidate): Promise<void> {
    const key = candidateKey(members);
    if (this.seen.has(key)) return;
    this.seen.add(key);
    const node = nodeOf(members);
    let isReproduced = await this.rate(node);
    if (isReproduced) node.unexplainedCase = await this.firstUnexplainedCase(node.parts);
    if (node.unexplainedCase?.isWrong) {
      await this.extendSample(node);
      isReproduced = await this.rate(node);
    }
    if (this.best === null || this.isBefore(node, this.best)) this.best = node;
    if (!isReproduced || node.unexplainedCase !== null) {
      if (members.length < MAX_SET_SIZE) this.queue.push(node);
      return;
    }
    this.size = Math.min(this.size, members.length);
    const name = nameOfSet(members);
    if (!this.reproducingSets.has(name)) this.reproducingSets.set(name, node);
  }

  /** Scores a set on the sample. Returns whether it reproduces the whole sample. */
  private async rate(node: SearchNode): Promise<boolean> {
    let isReproduced = true;
    node.score = 0;
    for (const matcher of this.sample) {
      const { agreeing, total, step } = await this.agreementOf(node, matcher);
      node.score += Math.floor((1000 * agreeing) / Math.max(1, total));
      if (step !== null) isReproduced = false;
    }
    return isReproduced;
  }

  private async firstUnexplainedCase(
    parts: readonly InjectedChange[],
  ): Promise<CaseMatcher | null> {
    for (const matcher of this.matchers) if (!(await matcher.reproduces(parts))) return matcher;
    return null;
  }

  /** Drops the solutions that are too large or not minimal, and returns the rest. */
  private async keepMinimalSets(): Promise<readonly SearchNode[]> {
    for (const [name, node] of this.reproducingSets) {
      if (node.members.length > this.size) this.reproducingSets.delete(name);
      else if (!(await this.isMinimal(node))) this.reproducingSets.delete(name);
    }
    return [...this.reproducingSets.values()];
  }

  private async isMinimal({ parts }: SearchNode): Promise<boolean> {
    if (parts.length < 2) return true;
    for (const part of parts) {
      const rest = parts.filter((otherPart) => otherPart !== part);
      if ((await this.firstUnexplainedCase(rest)) === null) return false;
    }
    return true;
  }

  /** Looks for other solutions by replacing each change in a set with every other hypothesis. */
  private async findAlternatives({ members }: SearchNode): Promise<void> {
    for (const member of members) {
      const rest = members.filter((otherMember) => otherMember !== member);
      if (this.expanded.has(candidateKey(rest))) continue;
      const node = nodeOf(rest);
      node.unexplainedCase = await this.firstUnexplainedCase(node.parts);
      if (node.unexplainedCase === null || this.isSpent()) return;
      await this.expand(node);
    }
  }

  private closest(): ClosestSet | null {
    const { best } = this;
    if (best === null) return null;
    const compared = this.sample.flatMap((matcher) => {
      const agreement = best.agreements.get(matcher);
      return agreement === undefined ? [] : [{ matcher, agreement }];
    });
    const unexplained = compared.find(({ agreement }) => agreement.step !== null);
    const counterexample = unexplained?.matcher ?? best.unexplainedCase;
    // If the program passes this scenario, the set is wrong rather than incomplete.
    if (!counterexample?.isWrong) return null;
    const { agreeing = 0, total = 0, step = null } = unexplained?.agreement ?? {};
    const reproducedCount = compared.filter(({ agreement }) => agreement.step === null).length;
    // Require one fully reproduced scenario, because a partial match may be chance.
    if (reproducedCount === 0) return null;
    return {
      members: best.members,
      scenario: counterexample.scenario,
      agreement: { agreeing, total, step },
      reproducedCount,
      of: compared.length,
    };
  }
}

/** Estimates the cost of testing a change in a case: the work up to the set's first mismatch. */
function costOf(matcher: CaseMatcher, { step }: Agreement): number {
  const { work, scenario, hasIntermediateStates } = matcher;
  const until = Math.ceil((work * ((step ?? 0) + 1)) / Math.max(1, scenario.steps));
  // Prefer cases with intermediate states, because they show where a run diverges.
  return (
    until * (hasIntermediateStates ? 1 : 8) +
    (isInformative(scenario) ? 0 : Number.MAX_SAFE_INTEGER / 4)
  );
}

function isSameBug(a: Hypothesis, b: Hypothesis): boolean {
  return a === b || a.bugs.some((bug) => b.bugs.includes(bug));
}

/** Builds a set's key. Variants of one bug count as equal, because their fix is the same. */
function nameOfSet(members: Candidate): string {
  return members
    .map(({ id, bugs: [bug] }) => bug?.id ?? id)
    .toSorted()
    .join(" ");
}
