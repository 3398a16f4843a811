/**
 * The search for a single cause: finds the hypotheses (known bugs and mutations) that reproduce all
 * of a program's hashes.
 *
 * Each hypothesis is first checked against the cause index and its precomputed outcomes, which need
 * no run. Survivors are simulated case by case until the first mismatch, starting with a cheap
 * failing case, which rules out most of them. Hypotheses that match every state are then filtered
 * by the event logs and by any extra runs. If the budget runs out, the result says what was
 * skipped.
 */

import { LIMITS } from "../../base/limits.ts";
import { hasSmallBudget, type RunContext, runInSlices } from "../../base/run_context.ts";
import type { StateKind } from "../../labs/digests/search.ts";
import { digestListSha256, StateHashes } from "../../labs/digests/state_hashes.ts";
import { runScenario, workOf } from "../../labs/expected.ts";
import type { Run, Scenario } from "../../labs/lab.ts";
import { isRunAborted } from "../../labs/mutations/run.ts";
import type { Bug } from "../../labs/parts/bug.ts";
import type { SkippedSearch } from "../dump/budget.ts";
import { REQUIRED_PREDICTIONS } from "../findings.ts";
import { type Hypothesis, hypothesesOf, timerHypotheses } from "../hypotheses/hypotheses.ts";
import {
  HIGH_BUDGET_FACTOR,
  MIN_RUNS,
  type MutationRunOptions,
  scaledLimits,
  unmeasuredLimits,
} from "../hypotheses/mutation_runs.ts";
import { type EventsMatch, reproducesEvents } from "./certainty.ts";
import {
  type CaseEvidence,
  coversAllSuites,
  type Evidence,
  hasWrongHash,
  showsEvents,
} from "./evidence.ts";

/** The hypotheses that reproduce all of some evidence, and how many were tried. */
export interface Reproduction {
  readonly reproducing: readonly Hypothesis[];
  /** The evidence that was checked: all of it, unless the budget ran out. */
  readonly on: Evidence;
  /** The numbers of known bugs and mutations that were tried. */
  readonly tried: { readonly bugs: number; readonly changes: number };
  readonly left_out: readonly SkippedSearch[];
  /**
   * `other` if the hypotheses reproduce every state but not the events. They then stay in
   * `reproducing`.
   */
  readonly messages: EventsMatch;
  /** Whether mutations were only compared by final dumps, although digests are known. */
  readonly hasUncheckedDigests?: boolean;
}

/** Cached, because each round of new scenarios repeats the diagnosis with all earlier scenarios. */
const workByScenario = new WeakMap<Scenario, number>();

/** Caches the work of a correct run that the caller has finished, to avoid a rerun. */
export function cacheWorkOfCorrectRun(scenario: Scenario, work: number): void {
  if (scenario.after === null) workByScenario.set(scenario, work);
}

export async function workOfCorrectRun(
  scenario: Scenario,
  runContext: RunContext | undefined,
): Promise<number> {
  const known = workByScenario.get(scenario);
  if (known !== undefined) return known;
  const run = await runInSlices(runScenario(scenario), runContext);
  const work = workOf(run);
  workByScenario.set(scenario, work);
  run.release?.();
  if (runContext?.counter.shouldYieldAfter(UNITS_PER_RUN + work)) await runContext.pause();
  return work;
}

/**
 * The cost multiplier for a run that must hash every state, because only the hash of all digests is
 * known to be wrong.
 */
const HASHING_COST_FACTOR = 8;

/** The cost multiplier for a run whose events are formatted and hashed. */
const EVENTS_COST_FACTOR = 4;

/**
 * An alias (a mutation equivalent to a confirmed bug) is compared in full in only this many fresh
 * scenarios. The most discriminating ones are run first.
 */
const FULL_ALIAS_CHECKS = 20;

/** The fixed cost of a run: its setup, and a final step that may abort without being counted. */
export const UNITS_PER_RUN = 500;

export interface ReproductionOptions {
  readonly runContext?: RunContext | undefined;
  /** Messages and steps that may be simulated; LIMITS.changed_work by default. */
  readonly work?: number;
  readonly bytes?: number;
  /** The results of earlier calls. Evidence only grows, so most cases needn't run again. */
  readonly memory?: ReproductionCache | undefined;
  /** The hypotheses that the cause index hasn't ruled out (see `lookUpSuite`). */
  readonly indexed?: readonly Hypothesis[] | null;
}

/** Caches whether a hypothesis reproduces a case, by case and hypothesis. */
export type ReproductionCache = WeakMap<CaseEvidence, Map<string, CachedMatch>>;

/** The result and cost of a comparison. */
interface CachedMatch {
  readonly matches: boolean;
  readonly work: number;
  readonly bytes: number;
  /**
   * False for a result copied by {@link inheritMatches}. It is charged once, like a new run, so
   * that inheriting it doesn't stretch the budget.
   */
  readonly isCharged: boolean;
}

/** Copies the cached results to a rerun of the same case, if the rerun only added events. */
export function inheritMatches(
  memory: ReproductionCache | undefined,
  earlier: CaseEvidence,
  later: CaseEvidence,
): void {
  const known = memory?.get(earlier);
  const isSame =
    (earlier.events ?? null) === null &&
    earlier.states.length + later.states.length === 0 &&
    earlier.final?.sha256 === later.final?.sha256 &&
    earlier.digestsHash?.sha256 === later.digestsHash?.sha256;
  if (known === undefined || !isSame) return;
  memory?.set(
    later,
    new Map([...known].map(([key, cached]) => [key, { ...cached, isCharged: false }])),
  );
}

interface CostedCase {
  readonly caseEvidence: CaseEvidence;
  readonly work: number;
}

/** Tries every hypothesis of the lab on all evidence, at least one case of which must be wrong. */
export async function reproduceEvidence(
  evidence: Evidence,
  options: ReproductionOptions = {},
): Promise<Reproduction> {
  const reproduction =
    (await reproduceByIndex(evidence, options)) ??
    (await new Reproducer(evidence, options).run(options.indexed));
  return new Reproducer(evidence, options).narrowByFurtherRuns(reproduction);
}

/**
 * Answers from the cause index alone. Returns null if simulating could improve the result, for
 * example because the index has no digests for mutations.
 */
async function reproduceByIndex(
  evidence: Evidence,
  { indexed, runContext }: ReproductionOptions,
): Promise<Reproduction | null> {
  if (!indexed) return null;
  const { lab, cases } = evidence;
  const fitting = indexed.filter(
    (hypothesis) => !cases.some((caseEvidence) => isContradicted(hypothesis, caseEvidence)),
  );
  const known = new Set(
    fitting.flatMap((hypothesis) => (hypothesis.changes === 0 ? hypothesis.bugs : [])),
  );
  const hasDigests = cases.some(({ digestsHash }) => digestsHash !== null);
  const certain = fitting.filter(
    (hypothesis) => !hasDigests || hypothesis.bugs.some((bug) => known.has(bug)),
  );
  const { bugs, changes } = await hypothesesOf(lab);
  const tried = {
    bugs: new Set(bugs.map((hypothesis) => hypothesis.bugs[0])).size,
    changes: changes.reduce((sum, hypothesis) => sum + hypothesis.changes, 0),
  };
  const answer = {
    reproducing: certain,
    on: evidence,
    tried,
    left_out: [],
    messages: "unseen",
  } as const;
  if (certain.length === fitting.length && !evidence.timer_fits?.length) return answer;
  if (!hasSmallBudget(runContext)) return null;
  // If no final dump is wrong, only precomputed outcomes support a mutation. Keep it as a rival to
  // a known bug, but not as a cause by itself.
  const hasWrongDump = cases.some(({ final }) => final?.agrees === false);
  const isRival = (hypothesis: Hypothesis) =>
    known.size > 0 && (certain.includes(hypothesis) || hypothesis.part.of === "simulation");
  return {
    ...answer,
    reproducing: hasWrongDump ? fitting : fitting.filter(isRival),
    left_out: [{ what: "more-hypotheses", why: "small-budget" }],
    hasUncheckedDigests: hasDigests,
  };
}

/** The result on a reduced budget, which can't afford the hundreds of runs that a search takes. */
const NOT_TRIED: Omit<Reproduction, "on"> = {
  reproducing: [],
  tried: { bugs: 0, changes: 0 },
  messages: "unseen",
  left_out: [{ what: "every-hypothesis", why: "small-budget" }],
};

/** A hypothesis, and how many cases it reproduced before the budget ran out. */
interface HypothesisMatch {
  readonly hypothesis: Hypothesis;
  readonly cases: number;
}

class Reproducer {
  private readonly evidence: Evidence;
  private readonly runContext: RunContext | undefined;
  private work: number;
  private bytes: number;
  private readonly leftOut: SkippedSearch[] = [];
  private readonly memory: ReproductionCache;
  /**
   * The known bugs that reproduce all states and events. A mutation that is equivalent to one of
   * them in all suites is its alias.
   */
  private readonly confirmedBugs = new Set<Bug>();
  /** The cases in which an alias is only compared by its final dump. */
  private readonly skimmed: ReadonlySet<CaseEvidence>;

  constructor(evidence: Evidence, { runContext, work, bytes, memory }: ReproductionOptions) {
    this.memory = memory ?? new WeakMap();
    this.evidence = evidence;
    const fresh = evidence.cases.filter(({ scenario }) => scenario.listed === null);
    const late = fresh.slice(FULL_ALIAS_CHECKS, REQUIRED_PREDICTIONS.runs);
    this.skimmed = new Set(late.length > 0 && coversAllSuites(evidence) ? late : []);
    this.runContext = runContext;
    this.work = work ?? LIMITS.changed_work;
    this.bytes = bytes ?? LIMITS.changed_bytes;
  }

  async run(indexed?: readonly Hypothesis[] | null): Promise<Reproduction> {
    if (hasSmallBudget(this.runContext)) {
      return { ...NOT_TRIED, on: this.evidence };
    }
    const { bugs, changes } = await hypothesesOf(this.evidence.lab);
    const timers = await timerHypotheses(this.evidence.lab, this.evidence.timer_fits ?? []);
    const cases = await this.sortCases(this.evidence.cases);
    const reproducing: Hypothesis[] = [];
    const tried = { bugs: new Set<string>(), changes: 0 };
    const indexedBugs = new Set(
      indexed?.flatMap((hypothesis) => (hypothesis.changes === 0 ? hypothesis.bugs : [])),
    );
    let on = this.evidence;
    const suites = cases.filter(({ caseEvidence }) => caseEvidence.scenario.listed !== null).length;
    // Estimate the cost from the first case, because most hypotheses run on no other.
    const isTooLarge = (cases[0]?.work ?? 0) * MIN_RUNS > this.work;
    if (isTooLarge) this.leftOut.push({ what: "every-hypothesis", why: "large-run" });
    for (const hypothesis of isTooLarge ? [] : [...bugs, ...timers, ...changes]) {
      const isExcluded = indexed?.includes(hypothesis) === false && !timers.includes(hypothesis);
      const isIndexedBug = indexed && hypothesis.bugs.some((bug) => indexedBugs.has(bug));
      const isKnown =
        isIndexedBug && !cases.some(({ caseEvidence }) => isContradicted(hypothesis, caseEvidence));
      const matching = isExcluded
        ? null
        : isKnown
          ? { hypothesis, cases: cases.length }
          : await this.matchAllCases(hypothesis, cases);
      const isSpent = matching !== null && matching.cases < cases.length;
      if (isSpent) {
        this.leftOut.push({ what: "more-hypotheses", why: "work-spent" });
        // The budget is spent. If nothing else was found, report a hypothesis that reproduced at
        // least half of the suites' cases.
        const matchesFailedCase = cases
          .slice(0, matching.cases)
          .some(({ caseEvidence }) => hasWrongHash(caseEvidence));
        const isWorthReporting = matchesFailedCase && 2 * matching.cases >= suites;
        if (reproducing.length > 0 || !isWorthReporting) break;
        this.leftOut.push({ what: "more-observations", why: "work-spent" });
        const matchedCases = new Set(
          cases.slice(0, matching.cases).map(({ caseEvidence }) => caseEvidence),
        );
        on = { ...on, cases: on.cases.filter((caseEvidence) => matchedCases.has(caseEvidence)) };
      }
      if (hypothesis.changes > 0) tried.changes += hypothesis.changes;
      else for (const { id } of hypothesis.bugs) tried.bugs.add(id);
      if (matching !== null) reproducing.push(matching.hypothesis);
      if (isSpent) break;
      if (matching !== null) await this.confirmKnownBug(hypothesis, cases);
    }
    const byEvents = await this.filterByEvents(reproducing, cases);
    // Drop the fitted timer constants if another hypothesis also matches all suites, because they
    // are then the same cause.
    const listed = byEvents.reproducing.filter((hypothesis) => !timers.includes(hypothesis));
    return {
      ...byEvents,
      ...(listed.length > 0 && coversAllSuites(on) && { reproducing: listed }),
      on,
      tried: { bugs: tried.bugs.size, changes: tried.changes },
      left_out: this.leftOut,
    };
  }

  /**
   * Drops the hypotheses that `evidence.further` refutes. If the budget can't cover those runs,
   * removes them from the result's evidence instead.
   */
  async narrowByFurtherRuns(reproduction: Reproduction): Promise<Reproduction> {
    const { further = [] } = this.evidence;
    if (further.length === 0 || reproduction.reproducing.length === 0) return reproduction;
    const on = { ...reproduction.on, further: [] };
    if (hasSmallBudget(this.runContext)) return { ...reproduction, on };
    const cases = await this.sortCases(further);
    const reproducing: Hypothesis[] = [];
    const confirmed = new Set<Bug>();
    let isSpent = false;
    for (const hypothesis of reproduction.reproducing) {
      const { changes, bugs } = hypothesis;
      // Keep a confirmed bug's equivalent mutations without running them. They are only listed
      // beside that bug.
      if (changes > 0 && bugs.some((bug) => confirmed.has(bug))) {
        reproducing.push(hypothesis);
        continue;
      }
      const matching = await this.matchAllCases(hypothesis, cases, HIGH_BUDGET_FACTOR);
      if (matching === null) continue;
      reproducing.push(matching.hypothesis);
      isSpent ||= matching.cases < cases.length;
      if (changes === 0) for (const bug of bugs) confirmed.add(bug);
    }
    return { ...reproduction, reproducing, ...(isSpent && { on }) };
  }

  /** Adds a known bug that matched all states to `confirmedBugs`, if it matches the events too. */
  private async confirmKnownBug(
    hypothesis: Hypothesis,
    cases: readonly CostedCase[],
  ): Promise<void> {
    if (hypothesis.changes > 0 || this.skimmed.size === 0) return;
    if (!(await this.matchesEvents(hypothesis, cases.filter(hasEvents)))) return;
    for (const bug of hypothesis.bugs) this.confirmedBugs.add(bug);
  }

  private isSkimmed({ changes, bugs }: Hypothesis, caseEvidence: CaseEvidence): boolean {
    const isAlias = changes > 0 && bugs.length === 1 && this.confirmedBugs.has(bugs[0] as Bug);
    return isAlias && this.skimmed.has(caseEvidence);
  }

  /**
   * Keeps the hypotheses that also reproduce the program's events, or all of them if none does. If
   * the budget runs out, unchecked hypotheses stay, and `messages` is "unseen".
   */
  private async filterByEvents(
    reproducing: readonly Hypothesis[],
    cases: readonly CostedCase[],
  ): Promise<Pick<Reproduction, "reproducing" | "messages">> {
    const listed = cases.filter(hasEvents);
    const isLogged = listed.some(({ caseEvidence }) => showsEvents(caseEvidence));
    if (!isLogged || reproducing.length === 0) return { reproducing, messages: "unseen" };
    const wrong = listed.filter(({ caseEvidence }) => hasWrongHash(caseEvidence));
    const matching: Hypothesis[] = [];
    let isSpent = false;
    for (const hypothesis of reproducing) {
      const { each, only } = hypothesis.members ?? { each: [hypothesis], only: () => hypothesis };
      const remaining: Hypothesis[] = [];
      // Once one mutation in the class reproduces all runs' events, compare the others only in
      // failing runs, to save time.
      for (const member of each) {
        const hasSameEvents = await this.matchesEvents(
          member,
          remaining.length === 0 ? listed : wrong,
        );
        isSpent ||= hasSameEvents === null;
        if (hasSameEvents !== false) remaining.push(member);
      }
      if (remaining.length > 0)
        matching.push(remaining.length < each.length ? only(remaining) : hypothesis);
    }
    if (matching.length === 0) return { reproducing, messages: "other" };
    if (isSpent) this.leftOut.push({ what: "more-events", why: "work-spent" });
    return { reproducing: matching, messages: isSpent ? "unseen" : "same" };
  }

  /** Whether a hypothesis reproduces the events of all `cases`; null if the budget runs out. */
  private async matchesEvents(
    hypothesis: Hypothesis,
    cases: readonly CostedCase[],
  ): Promise<boolean | null> {
    for (const costedCase of cases) {
      const { caseEvidence, work } = costedCase;
      if (this.isSkimmed(hypothesis, caseEvidence)) continue;
      const matches = (options: MutationRunOptions): Promise<boolean> =>
        reproducesEvents(
          (scenario) => hypothesis.start(scenario, options),
          caseEvidence,
          this.runContext,
        );
      const key = `${hypothesis.id} events`;
      const isKnown = this.memory.get(caseEvidence)?.has(key) === true;
      if (!isKnown && this.work < EVENTS_COST_FACTOR * work) return null;
      const isReproduced = await this.memoise(caseEvidence, key, async () => {
        this.work -= EVENTS_COST_FACTOR * work;
        return this.matchesLikely(hypothesis, costedCase, matches);
      });
      if (!isReproduced) return false;
    }
    return true;
  }

  private async memoise(
    caseEvidence: CaseEvidence,
    key: string,
    find: () => Promise<boolean>,
  ): Promise<boolean> {
    const known = this.memory.get(caseEvidence) ?? new Map<string, CachedMatch>();
    this.memory.set(caseEvidence, known);
    const cached = known.get(key);
    if (cached?.isCharged) return cached.matches;
    const { work, bytes } = this;
    this.work -= cached?.work ?? 0;
    this.bytes -= cached?.bytes ?? 0;
    const matches = cached?.matches ?? (await find());
    known.set(key, { matches, work: work - this.work, bytes: bytes - this.bytes, isCharged: true });
    return matches;
  }

  /**
   * Sorts the cases for testing. Suite scenarios come first, because there one run covers a whole
   * class of mutations. Then failed cases precede passed ones, and cheap cases precede expensive
   * ones, because the first case rules out most hypotheses.
   */
  private async sortCases(all: readonly CaseEvidence[]): Promise<CostedCase[]> {
    const cases: CostedCase[] = [];
    for (const caseEvidence of all) {
      cases.push({
        caseEvidence,
        work: await workOfCorrectRun(caseEvidence.scenario, this.runContext),
      });
    }
    const cost = ({ caseEvidence, work }: CostedCase): number =>
      (firstWrong(caseEvidence) === null ? HASHING_COST_FACTOR : 1) * work;
    // Cases that are too expensive to run for every hypothesis come last.
    const isExpensive = (costedCase: CostedCase): boolean => costedCase.work * MIN_RUNS > this.work;
    const rank = (costedCase: CostedCase): number => {
      if (isExpensive(costedCase)) return 4;
      return (
        (costedCase.caseEvidence.scenario.listed === null ? 2 : 0) +
        (hasWrongHash(costedCase.caseEvidence) ? 0 : 1)
      );
    };
    return cases.toSorted((a, b) => rank(a) - rank(b) || cost(a) - cost(b));
  }

  /**
   * Narrows a hypothesis to the mutations that reproduce every case that the budget allows; null if
   * none does.
   */
  private async matchAllCases(
    hypothesis: Hypothesis,
    cases: readonly CostedCase[],
    firstBudgetFactor = 1,
  ): Promise<HypothesisMatch | null> {
    if (cases.some(({ caseEvidence }) => isContradicted(hypothesis, caseEvidence))) return null;
    let remaining = hypothesis;
    for (const [index, costedCase] of cases.entries()) {
      // Run a class's mutations separately unless precomputed outcomes show that they're
      // equivalent.
      const { listed } = costedCase.caseEvidence.scenario;
      const isPrecomputed = listed !== null && remaining.precomputedOutcome(listed.id) !== null;
      const members = isPrecomputed ? undefined : remaining.members;
      const matching: Hypothesis[] = [];
      for (const member of members?.each ?? [remaining]) {
        if (this.work < costedCase.work || this.bytes < 0)
          return { hypothesis: remaining, cases: index };
        // A hypothesis gets higher limits once it has reproduced a case.
        const budgetFactor = index === 0 ? firstBudgetFactor : HIGH_BUDGET_FACTOR;
        const isSkimmed = this.isSkimmed(member, costedCase.caseEvidence);
        const key = `${member.id} ${budgetFactor} ${isSkimmed}`;
        const find = () =>
          this.matchesCase(
            member,
            isSkimmed
              ? { ...costedCase, caseEvidence: onlyFinal(costedCase.caseEvidence) }
              : costedCase,
            budgetFactor,
          );
        if (await this.memoise(costedCase.caseEvidence, key, find)) matching.push(member);
      }
      if (matching.length === 0) return null;
      if (members !== undefined && matching.length < members.each.length)
        remaining = members.only(matching);
    }
    return { hypothesis: remaining, cases: cases.length };
  }

  /** Compares the first wrong state, and only if that matches, reruns to compare everything. */
  private async matchesCase(
    hypothesis: Hypothesis,
    { caseEvidence, work }: CostedCase,
    budgetFactor: number,
  ): Promise<boolean> {
    // Skip the quick check outside the suites: those cases come late, when hypotheses nearly always
    // match.
    const isLikely = budgetFactor === HIGH_BUDGET_FACTOR && caseEvidence.scenario.listed === null;
    if (isLikely) {
      const matches = (options: MutationRunOptions) =>
        this.matchesPart(hypothesis, caseEvidence, options);
      return this.matchesLikely(hypothesis, { caseEvidence, work }, matches);
    }
    const first = firstWrong(caseEvidence);
    const options = scaledLimits(work, budgetFactor);
    for (const part of first === null ? [caseEvidence] : [first, caseEvidence]) {
      if (!(await this.matchesPart(hypothesis, part, options))) return false;
    }
    return true;
  }

  /**
   * Runs a comparison that will probably succeed. For a mutation in a failing case outside the
   * suites, first skips measuring the correct run, since a match proves that the mutated code ran
   * and had enough fuel. If that attempt fails, refunds it and retries with measured limits.
   */
  private async matchesLikely(
    hypothesis: Hypothesis,
    { caseEvidence, work }: CostedCase,
    matches: (options: MutationRunOptions) => Promise<boolean>,
  ): Promise<boolean> {
    if (
      hypothesis.part.of === "simulation" &&
      caseEvidence.scenario.listed === null &&
      hasWrongHash(caseEvidence)
    ) {
      const before = [this.work, this.bytes] as const;
      if (await matches(unmeasuredLimits(work))) return true;
      [this.work, this.bytes] = before;
    }
    return matches(scaledLimits(work, HIGH_BUDGET_FACTOR));
  }

  private async matchesPart(
    hypothesis: Hypothesis,
    part: CaseEvidence,
    options: MutationRunOptions,
  ): Promise<boolean> {
    if (!options.assumesReach) await hypothesis.prepare?.(part.scenario, this.runContext);
    let run: Run | null = null;
    try {
      run = hypothesis.start(part.scenario, options);
      return run === null ? !hasWrongHash(part) : await this.matchesHashes(run, part);
    } catch (error) {
      // The simulated run crashed or hung, but the program did neither.
      if (isRunAborted(error)) return false;
      throw error;
    } finally {
      this.work -= run === null ? 0 : workOf(run);
      run?.release?.();
      // Yield between runs: there are thousands, and most are too short to reach a yield point.
      if (this.runContext?.counter.shouldYieldAfter(UNITS_PER_RUN)) await this.runContext.pause();
    }
  }

  private async matchesHashes(
    run: Run,
    { scenario, states, final, digestsHash }: CaseEvidence,
  ): Promise<boolean> {
    const hashes: Readonly<Record<StateKind, StateHashes>> = {
      dump: this.hashes(run, (state) => state.dump()),
      digest: this.hashes(run, (state) => state.digestInput()),
    };
    const digests: string[] = [];
    const list = async (until: number): Promise<void> => {
      if (digestsHash === null) return;
      for (const hash of await hashes.digest.between(digests.length, until)) digests.push(hash);
    };
    const end = scenario.after ?? run.steps - 1;
    const finalStates = final === null ? [] : [{ ...final, step: end, of: "dump" as const }];
    for (const { step, of, sha256 } of [...states, ...finalStates].toSorted(
      (a, b) => a.step - b.step,
    )) {
      await list(step + 1);
      if ((await hashes[of].after(step)) !== sha256) return false;
    }
    if (digestsHash === null) return true;
    await list(run.steps);
    return (await digestListSha256(digests)) === digestsHash.sha256;
  }

  private hashes(run: Run, bytesOf: (run: Run) => Uint8Array): StateHashes {
    const spend = (size: number): void => {
      this.bytes -= size;
    };
    return new StateHashes(run, { runContext: this.runContext, bytesOf, spend });
  }
}

/** Whether the precomputed outcomes already rule out a hypothesis for this case. */
function isContradicted(hypothesis: Hypothesis, caseEvidence: CaseEvidence): boolean {
  const { listed, after } = caseEvidence.scenario;
  const known = listed === null ? null : hypothesis.precomputedOutcome(listed.id);
  if (known === null) return false;
  const { final, digestsHash, states } = caseEvidence;
  // The hypothesis makes no difference in this scenario.
  if (known === ".") return hasWrongHash(caseEvidence);
  // The run hangs or crashes, so it has neither a final dump nor complete digests.
  if (known === "e" || known === "c")
    return (final !== null && after === null) || digestsHash !== null;
  if (digestsHash?.agrees === true) return true;
  if (final === null || after !== null) return false;
  if (final.agrees || known !== "d") return final.agrees === (known === "d");
  // Only use the precomputed hash if the case, like the recorded run, has just a final dump.
  const isAlone = states.length === 0 && digestsHash === null;
  return isAlone && hypothesis.mayGive?.(listed?.id ?? "", final.sha256) === false;
}

function hasEvents({ caseEvidence }: CostedCase): boolean {
  return (caseEvidence.events ?? null) !== null;
}

function onlyFinal(caseEvidence: CaseEvidence): CaseEvidence {
  return { ...caseEvidence, digestsHash: null, states: [] };
}

/**
 * Reduces a case to its first wrong state and the state before, or to its wrong final dump. Returns
 * null if it has neither.
 */
function firstWrong(caseEvidence: CaseEvidence): CaseEvidence | null {
  const { states, final } = caseEvidence;
  const at = states.findIndex(({ agrees }) => !agrees);
  if (at >= 0) {
    return {
      ...caseEvidence,
      final: null,
      digestsHash: null,
      states: states.slice(Math.max(0, at - 1), at + 1),
    };
  }
  if (final !== null && !final.agrees) return onlyFinal(caseEvidence);
  return null;
}
