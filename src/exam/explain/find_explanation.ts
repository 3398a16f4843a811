import { LIMITS } from "../../base/limits.ts";
import { hasSmallBudget, type RunContext, runInSlices } from "../../base/run_context.ts";
import { checkProgram, examineFirstFailure } from "../../diagnose/check/check_program.ts";
import { distinguishEquivalents, findDecidingScenario } from "../../diagnose/explain/decide.ts";
import {
  type CheckedRunOutput,
  evidenceOf,
  type RunOutput,
  RunOutputChecker,
  type RunOutputLimits,
  UNLIMITED,
} from "../../diagnose/explain/run_outputs.ts";
import {
  type CauseDescription,
  type Diagnosis,
  type Finding,
  isReproducing,
} from "../../diagnose/findings.ts";
import { describeClass } from "../../diagnose/hypotheses/equivalence_classes.ts";
import { type Hypothesis, hypothesesOf } from "../../diagnose/hypotheses/hypotheses.ts";
import { MutationRuns } from "../../diagnose/hypotheses/mutation_runs.ts";
import type { EvidenceDiagnosis } from "../../diagnose/program/diagnose_evidence.ts";
import {
  courseMarksOf,
  type Evidence,
  type EvidenceExtent,
  extentOf,
} from "../../diagnose/program/evidence.ts";
import { freshScenarios } from "../../diagnose/program/fresh_scenarios.ts";
import type { ReproductionCache } from "../../diagnose/program/reproduction.ts";
import {
  isInformative,
  type SetSearchResult,
  searchChangeSets,
} from "../../diagnose/program/set_search.ts";
import { runKeyOf } from "../../labs/default_values.ts";
import { instantiateScenario, listedScenarios } from "../../labs/define.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import { mutationsOf } from "../../labs/mutations/index.ts";
import type { CourseMarks } from "../../labs/parts/course.ts";
import { type StepSummary, summariseStep } from "../../labs/trace/step_summary.ts";
import type { ExplainResponse } from "../explain_schema.ts";

export interface RunRequest {
  /** Whether to get the hashes of the dump and of the digests, or all digests. */
  readonly kind: "hashes" | "listings";
  readonly scenarios: readonly Scenario[];
  /** Describes the scenarios and their purpose, as the object of a sentence. */
  readonly why: string;
  /** Whether the cause is known, and only has to predict the program's hashes. */
  readonly isOnlyProof?: true;
}

const FOR_FIRST_WRONG_STEP = "failing scenarios with --digests, to find where they first go wrong";

/** Where a program first goes wrong, in the smallest wrong scenario. */
export interface FirstWrongStep {
  readonly scenario: Scenario;
  /** The first step after which its state is wrong; null if its states are unknown. */
  readonly step: number | null;
  /** What the correct run does in that step, if it is known. */
  readonly account: StepSummary | null;
  readonly rules: readonly ActiveRule[];
}

/** The conclusions from all run outputs of a program. */
export interface ProgramExplanation {
  readonly lab: Lab;
  readonly extent: EvidenceExtent;
  readonly course: CourseMarks;
  /** Null if all run outputs are correct. */
  readonly first_wrong: FirstWrongStep | null;
  /**
   * Known bugs and mutations that explain all run outputs; null if nothing is wrong, or more must
   * be run first.
   */
  readonly diagnosis: Diagnosis | null;
  /** Sets of several changes; null if one change explains everything, or if no sets were tried. */
  readonly several: SetSearchResult | null;
  /** The known bug, if any, and the equivalent mutations behind each finding or set member. */
  readonly named: ReadonlyMap<Finding | Hypothesis, CauseDescription>;
  readonly next: RunRequest | null;
}

export interface ExplainOptions extends Pick<Evidence, "timer_fits" | "further"> {
  readonly runContext?: RunContext | undefined;
  /** The limits for the single-cause search and the set search. Default: a request's limits. */
  readonly single?: { readonly work: number; readonly bytes: number };
  readonly several_work?: number;
  /** The maximum number of steps to simulate when choosing new scenarios. Default: unlimited. */
  readonly fresh_work?: number;
  /** The limits for simulating the correct runs. Default: unlimited. */
  readonly limits?: RunOutputLimits;
  /** Returns true when the search for sets should stop. */
  readonly isOver?: () => boolean;
  /** Called before the search for sets. */
  readonly onSeveral?: () => void;
  /** Caches results between calls for the same program. */
  readonly memory?: ExplainCache;
}

export interface ExplainCache {
  readonly observed: Map<string, CheckedRunOutput>;
  readonly reproductions: ReproductionCache;
}

/** The number of failed scenarios whose full digests are requested. */
const MAX_DIGEST_REQUESTS = 5;

/**
 * Finds the causes that explain all of a program's run outputs, and what to run next. The result is
 * deterministic. May throw a WorkLimitError.
 */
export async function explainRunOutputs(
  lab: Lab,
  runOutputs: readonly RunOutput[],
  options: ExplainOptions = {},
): Promise<ProgramExplanation> {
  const { runContext } = options;
  const observed: CheckedRunOutput[] = [];
  const checker = new RunOutputChecker(runContext, options.limits ?? UNLIMITED);
  const { memory } = options;
  for (const runOutput of runOutputs) {
    const key = keyOfRunOutput(runOutput);
    const known = memory?.observed.get(key) ?? (await checker.of(runOutput));
    memory?.observed.set(key, known);
    observed.push(known);
  }
  const { timer_fits, further } = options;
  const evidence = { ...evidenceOf(lab, observed), timer_fits, further };
  const wrong = observed.filter(({ isWrong }) => isWrong).toSorted(bySize);
  const [smallest] = wrong;
  const first_wrong = smallest
    ? await describeWrongStep(smallest.runOutput.scenario, smallest.first_wrong_step, runContext)
    : null;
  const base = {
    lab,
    extent: extentOf(evidence),
    course: courseMarksOf(evidence),
    first_wrong,
    diagnosis: null,
    several: null,
    named: new Map(),
  };
  // A program that supports no scenario must not be called correct.
  const answered = evidence.cases.length > 0 ? runOutputs : [];
  const unseen = requestMissingScenarios(lab, answered) ?? requestMissingDigests(wrong);
  if (wrong.length === 0 || unseen !== null) return { ...base, next: unseen };

  const checked = await checkProgram(evidence, {
    runContext,
    memory: memory?.reproductions,
    ...options.single,
  });
  // Prefer listed scenarios, because the report can refer to them by id.
  const cases = wrong.map(({ caseEvidence }) => caseEvidence);
  const listed = cases.filter(({ scenario }) => scenario.listed !== null);
  const diagnosis =
    checked && (await examineFirstFailure({ cases: [...listed, ...cases] }, checked, runContext));
  // Skip the set search if a cause reproduces every state but not the events: a second cause
  // wouldn't fix those.
  const isExplained = (diagnosis?.findings.length ?? 0) > 0 || diagnosis?.messages === "other";
  const { isOver, several_work: work } = options;
  // A budget too small for single mutations is also too small for sets.
  const isTriable = !hasSmallBudget(runContext);
  const areTried = !isExplained && isTriable;
  if (areTried && isOver?.() !== true) options.onSeveral?.();
  const untried = diagnosis?.left_out ?? [];
  const several = areTried
    ? await searchChangeSets(evidence, { runContext, work, isOver, untried })
    : null;
  const explanation = { ...base, diagnosis, several };
  return {
    ...explanation,
    named: await describeCauses(lab, explanation),
    next: await chooseNextRequest(evidence, explanation, observed, options),
  };
}

/** Converts an explanation to a diagnosis. Each fully reproducing set becomes a finding. */
export function toDiagnosis(explanation: ProgramExplanation): Diagnosis | null {
  const { diagnosis, several, named, extent } = explanation;
  const sets = several?.sets.filter(isReproducing) ?? [];
  if (diagnosis === null || sets[0] === undefined) return diagnosis;
  const observedCount = extent.scenarios;
  const support = { kind: "evidence", extent, observedCount, hasShorterRuns: false } as const;
  const findings = sets.map((set): Finding => {
    const members = set.members.flatMap((member) => named.get(member) ?? []);
    const isKnown = members.every(({ bugs }) => bugs.length > 0);
    const bugs = isKnown ? members.flatMap((member) => member.bugs) : [];
    const { certainty } = set;
    return { certainty, bugs, changes: [], changes_total: 0, members, support, confirm: [] };
  });
  const shared = { ...diagnosis.shared, classes: sets.length };
  return { ...diagnosis, findings, shared, foretold: sets[0].foretold };
}

/** A cache key that covers the whole run output. */
function keyOfRunOutput(runOutput: RunOutput): string {
  const { scenario, sha256, digests_sha256, digests, events_sha256 } = runOutput;
  // Digests are identified by their hash, or by their contents if the hash is unknown.
  const digestsKey =
    digests === null ? digests_sha256 : `${digests_sha256 ?? digests.join()} lines`;
  return [scenario.flags, sha256, digestsKey, events_sha256].join(" ");
}

function bySize(a: CheckedRunOutput, b: CheckedRunOutput): number {
  // Sort runs with a known first wrong step first, whatever their size.
  const rank = ({ first_wrong_step: step }: CheckedRunOutput): number => (step === null ? 1 : 0);
  const length = ({ runOutput }: CheckedRunOutput): number => runOutput.scenario.flags.length;
  return rank(a) - rank(b) || a.work - b.work || length(a) - length(b);
}

/** Describes what the correct run does in a scenario's first wrong step, if that step is known. */
export async function describeWrongStep(
  scenario: Scenario,
  step: number | null,
  runContext?: RunContext,
): Promise<FirstWrongStep> {
  if (step === null) return { scenario, step, account: null, rules: [] };
  return {
    scenario,
    step,
    account: await runInSlices(summariseStep(scenario, step, "digest"), runContext),
    rules: await activeRules(scenario, step),
  };
}

/** Requests the suite scenarios that haven't been run. Returns null if there are none. */
export function requestMissingScenarios(
  lab: Lab,
  observed: readonly { readonly scenario: Scenario }[],
): RunRequest | null {
  const observedIds = new Set(observed.flatMap(({ scenario }) => scenario.listed?.id ?? []));
  const scenarios = listedScenarios(lab).filter(({ id }) => !observedIds.has(id));
  const all = lab.suites.at(-1);
  if (scenarios.length === 0 || all === undefined) return null;
  return {
    kind: "hashes",
    scenarios: scenarios.map((listed) => instantiateScenario(lab, listed)),
    why: `all scenarios in the ${all.id} suite`,
  };
}

/** Asks for the missing digests of the smallest wrong scenarios; null if there are none. */
function requestMissingDigests(wrong: readonly CheckedRunOutput[]): RunRequest | null {
  const whole = wrong.filter(({ runOutput }) => runOutput.digests !== null);
  let lines = whole.reduce((sum, { runOutput }) => sum + runOutput.scenario.steps, 0);
  const scenarios = wrong
    .map(({ runOutput }) => runOutput)
    .filter(canRequestDigests)
    .toSorted((a, b) => Number(isInformative(b.scenario)) - Number(isInformative(a.scenario)))
    .slice(0, Math.max(0, MAX_DIGEST_REQUESTS - whole.length))
    .map(({ scenario }) => scenario)
    // Cap the total number of lines, because every request resends all run outputs.
    .filter(({ steps }) => {
      lines += steps;
      return lines <= LIMITS.kept_lines;
    });
  if (scenarios.length === 0) return null;
  return { kind: "listings", scenarios, why: FOR_FIRST_WRONG_STEP };
}

/** Whether the digests are missing, but their known hash shows that the program prints them. */
function canRequestDigests({ scenario, digests, digests_sha256 }: RunOutput): boolean {
  return digests === null && digests_sha256 !== null && scenario.steps <= LIMITS.kept_lines;
}

export async function describeCauses(
  lab: Lab,
  { diagnosis, several }: Pick<ProgramExplanation, "diagnosis" | "several">,
): Promise<ProgramExplanation["named"]> {
  const findings = diagnosis?.findings ?? [];
  const members = [
    ...(several?.sets.flatMap((set) => set.members) ?? []),
    ...(several?.closest?.members ?? []),
  ];
  const named = new Map<Finding | Hypothesis, CauseDescription>(
    findings.map((finding) => [finding, finding]),
  );
  for (const hypothesis of members) {
    const description = await describeClass({ bugs: [], hypotheses: [hypothesis] });
    named.set(hypothesis, { ...description, bugs: hypothesis.bugs.slice(0, 1) });
  }
  for (const [key, { bugs, changes, changes_total }] of named) {
    if (changes.length > 0) continue;
    // Add a known bug's equivalent mutations, which identify its specification section.
    const all = (await hypothesesOf(lab)).changes;
    const hypotheses = all.filter((hypothesis) =>
      hypothesis.bugs.some((bug) => bugs.includes(bug)),
    );
    const same = (await describeClass({ bugs, hypotheses })).changes;
    named.set(key, { bugs, changes: same, changes_total: Math.max(changes_total, same.length) });
  }
  return named;
}

/**
 * Chooses what to run next, in this order: missing digests for the closest set, a scenario in which
 * explanations differ, or new scenarios to test the predictions of the first explanation.
 */
async function chooseNextRequest(
  evidence: Evidence,
  { diagnosis, several }: { diagnosis: EvidenceDiagnosis | null; several: SetSearchResult | null },
  observed: readonly CheckedRunOutput[],
  { runContext, fresh_work: work }: ExplainOptions,
): Promise<RunRequest | null> {
  const scenario = several?.closest?.scenario;
  const open = observed.find(({ runOutput }) => runOutput.scenario === scenario);
  if (open !== undefined && canRequestDigests(open.runOutput)) {
    const scenarios = [open.runOutput.scenario];
    return { kind: "listings", scenarios, why: FOR_FIRST_WRONG_STEP };
  }
  const sets = several?.sets.filter(isReproducing);
  const candidates = sets?.map(({ members }) => members) ?? diagnosis?.candidates ?? [];
  if (candidates.length === 0) return null;
  const runs = await MutationRuns.of(evidence.lab);
  const asked = new Set(observed.map(({ runOutput }) => runKeyOf(runOutput.scenario)));
  const hasDigests = observed.some(({ runOutput }) => runOutput.digests_sha256 !== null);
  const known = { observedIds: asked, of: hasDigests ? "states" : "end" } as const;
  const requestDecision = (scenario: Scenario, causes: number): RunRequest => ({
    kind: "hashes",
    scenarios: [scenario],
    why: `scenarios that tell the ${causes} possible causes apart`,
  });
  if (candidates.length > 1) {
    const decider = await findDecidingScenario(runs, candidates, known, runContext);
    if (decider !== null) return requestDecision(decider.scenario, candidates.length);
  }
  if (diagnosis !== null && several === null) {
    const decider = await distinguishEquivalents(runs, diagnosis, known, runContext);
    if (decider !== null) return requestDecision(decider.scenario, decider.parts);
  }
  const scenarios = await freshScenarios(evidence, candidates, runs, { runContext, work, asked });
  const why = "new scenarios, to prove the cause by predicting their output";
  return scenarios.length === 0 ? null : { kind: "hashes", scenarios, why, isOnlyProof: true };
}

/** A rule of the simulation that the correct run uses in a step. */
type ActiveRule = NonNullable<ExplainResponse["first_wrong"]>["rules"][number];

/**
 * The rules that the correct run uses in a step. New rules come first, then rules from the lab's
 * own specification. Empty if the lab has no mutations.
 */
async function activeRules(scenario: Scenario, step: number): Promise<ActiveRule[]> {
  const mutations = await mutationsOf(scenario.lab);
  if (mutations === null) return [];
  const descriptions = await mutations.describe();
  const passed = (at: number): ReadonlySet<number> =>
    at < 0
      ? new Set()
      : mutations.coveredInSteps(scenario, [], { from: at, until: at + 1, includesStart: false });
  const before = new Set(
    [...passed(step - 1)].flatMap((number) => descriptions[number - 1]?.where ?? []),
  );
  const rules = new Map<string, ActiveRule>();
  for (const number of passed(step)) {
    const { where, section } = descriptions[number - 1] ?? {};
    if (where === undefined || section === undefined) continue;
    rules.set(where, { where, section, is_new: !before.has(where) });
  }
  const isOwn = ({ section }: ActiveRule): boolean =>
    section?.startsWith(`${scenario.lab.id}.md`) ?? false;
  const rank = (rule: ActiveRule): number => (rule.is_new ? 0 : 2) + (isOwn(rule) ? 0 : 1);
  return [...rules.values()].toSorted((a, b) => rank(a) - rank(b));
}
