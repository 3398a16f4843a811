import { LIMITS } from "../../base/limits.ts";
import type { CheckStage, Findings } from "../../diagnose/check/check_submission.ts";
import { differencesByKind } from "../../diagnose/check/runbook_row.ts";
import { findDumpViolations, type Violation } from "../../diagnose/check/violations.ts";
import { type Finding, isReproducing } from "../../diagnose/findings.ts";
import { WRONG_LAB, WRONG_SCENARIO, WRONG_STEP } from "../../diagnose/transport/transports.ts";
import { verifyWithFindings } from "../../engine/verify.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import { courseMarkOfInvariant } from "../../labs/parts/course.ts";
import { isRuledOut } from "../../labs/parts/suite.ts";
import { diagnosisDocument } from "../../report/diagnosis/diagnosis_messages.ts";
import { hasProtocolCause } from "../../report/diagnosis/findings.ts";
import type { DiagnosisDocument } from "../../report/schema.ts";
import { withProgramCommand } from "../../report/text_parts/dump_commands.ts";
import { chooseAnswer } from "../answer/choose_answer.ts";
import { isDigestsFailure } from "../case_facts.ts";
import {
  buildCauseFields,
  type CauseFields,
  chooseCause,
  type ExamCause,
  type ProgramDriver,
} from "../cause/choose_cause.ts";
import {
  addHealProgress,
  addProgress,
  markStalledRuns,
  rebuildOneFailure,
} from "../cause/exam_dump_facts.ts";
import { narrowAdvice } from "../cause/narrow_advice.ts";
import { hasWrongPublishedHash, rankFailures } from "../cause/rank_failures.ts";
import { withWrongKind } from "../cause/wrong_kind.ts";
import type { Case, Exam } from "../exam.ts";
import type { Capabilities } from "../executions/capabilities.ts";
import { givenOutput } from "../executions/outputs.ts";
import { pickMemorySuspect } from "../verdict/perturbation.ts";
import {
  dumpRequest,
  findDifferingJobRuns,
  formatExecutionCommand,
  requestFor,
} from "./posted_executions.ts";
import {
  byLength,
  decidingDumpSize,
  requestDump,
  type ScenarioResult,
} from "./scenario_outputs.ts";
import type { SimulatedContext } from "./suite_exam.ts";

/**
 * Finds where and why a posted suite fails. It adds to the cases' reports, but never changes an
 * outcome.
 */

/** This note records that no known bug fits, so that later requests skip that search. */
const UNEXPLAINED = "unexplained";

/** Diagnoses a suite that didn't pass. `exam` has the verdicts for `results`, but no conclusion. */
export async function explainSuite(
  lab: Lab,
  exam: Exam,
  results: readonly ScenarioResult[],
  capabilities: Capabilities,
  context: SimulatedContext,
): Promise<CauseFields> {
  const { posted, diagnoses } = context;
  const sorted = results.toSorted(byLength);
  // Prefer cases with digests (more informative than a short run), listed scenarios (needed to show
  // a cause's effect) and published scenarios (familiar to users).
  const rank = ({ result, scenario }: ScenarioResult) =>
    Number(!result.listing) + Number(!scenario.listed) + Number(!scenario.published);
  const failed = sorted
    .filter(({ result }) => result.outcome === "failed")
    .sort((a, b) => rank(a) - rank(b));
  const first = failed.find(({ result }) => !isDigestsFailure(result)) ?? failed[0];
  if (first === undefined) return diagnoses ? checkDeterminism(sorted, context) : {};
  const others = results.filter((caseResult) => caseResult !== first);
  const chosenCause: ExamCause = diagnoses
    ? await chooseCause(lab, [first, ...others], createProgramDriver(sorted, capabilities, context))
    : {};
  const { diagnosis, divergence } = chosenCause;
  // Drop the suggested follow-up runs. They serve a proof, which only the command line attempts.
  const unproven = { ...chosenCause, diagnosis: diagnosis && { ...diagnosis, next: null } };
  const buildExplanation = () =>
    buildCauseFields(lab, exam.cases, unproven, exam.untested_heal === undefined);

  const dumped = failed.filter(({ shownBy }) => shownBy === "dump");
  if (diagnoses) {
    await addHealProgress(results, context);
    await addProgress(dumped, context);
  }
  const draft = { ...exam, ...buildExplanation() };
  const mayBeExcused = diagnoses && !posted.isPending && chooseAnswer(draft).lead.mayFollowCourse;
  const leadingFailure = pickLeadingFailure(draft, failed);
  const wrong = [leadingFailure, ...failed.filter((caseResult) => caseResult !== leadingFailure)]
    .filter(({ result }) => !isDigestsFailure(result))
    .slice(0, context.located);
  const cause = diagnosis?.findings.find(isReproducing);
  if (diagnoses && cause === undefined && (await hasOneWrongKind(leadingFailure, context)))
    wrong.push(...dumped.filter(({ result }) => hasWrongPublishedHash(result)));
  for (const caseResult of wrong) requestDump(context.posted, caseResult);
  const broken = mayBeExcused ? findBrokenDump(lab, failed, context) : undefined;
  if (diagnoses && isDigestsFailure(leadingFailure.result)) {
    const { addFirstWrongStep } = await import("./posted_divergence.ts");
    await addFirstWrongStep(leadingFailure, leadingFailure.result, context);
  }
  if (mayBeExcused && lab.catch_up !== undefined) {
    const { compareHealedDigests } = await import("./posted_divergence.ts");
    await compareHealedDigests(failed, context);
  }
  posted.deliverFindings();
  if (posted.isPending) return {};

  const stage = cause?.bugs[0]?.kind === "protocol" || !diagnoses ? "place" : "alignment";
  const hasWrongStep = !!divergence?.shorter_runs?.step && !chosenCause.isPublishedExam;
  for (const caseResult of new Set([...wrong, ...(broken ? [broken] : [])])) {
    // Corruption in transit and byte patterns are only detected by diagnosing the dump itself.
    const needsOwnCause =
      diagnoses && cause === undefined && caseResult === leadingFailure && !hasWrongStep;
    await locateWrongField(caseResult, needsOwnCause ? "bugs" : stage, results, context);
  }
  const explanation = buildExplanation();
  if (diagnoses && dumped.length === 0)
    await rebuildOneFailure(results, explanation, diagnosis?.findings ?? [], context);
  await markStalledRuns(results, context);
  narrowAdvice(results);
  return withWrongKind(explanation, results, context.expectedOf);
}

/**
 * Whether a published dump has arrived, and differs in only one kind of field. Only then are the
 * other published dumps worth uploading (wrong_kind.ts).
 */
async function hasOneWrongKind(
  caseResult: ScenarioResult,
  context: SimulatedContext,
): Promise<boolean> {
  const { scenario, result } = caseResult;
  const actual = hasWrongPublishedHash(result) ? requestDump(context.posted, caseResult) : null;
  if (actual === null) return false;
  const { dump } = await context.expectedOf(scenario);
  return differencesByKind(scenario.lab, dump, actual)?.length === 1;
}

/** Picks the failure that the answer will lead with once its dump has been uploaded. */
function pickLeadingFailure(exam: Exam, failed: readonly ScenarioResult[]) {
  const byCase = new Map(failed.map((caseResult) => [caseResult.result, caseResult]));
  const [shown] = rankFailures(
    exam.cases,
    exam,
    (testCase) => byCase.get(testCase)?.shownBy === "dump",
  );
  return byCase.get(shown as Case) as ScenarioResult;
}

/**
 * Finds a failure whose dump breaks an invariant that also holds under the course's rules. Requests
 * the dumps in order, up to a size limit.
 */
function findBrokenDump(
  lab: Lab,
  failed: readonly ScenarioResult[],
  context: SimulatedContext,
): ScenarioResult | undefined {
  let total = 0;
  const dumps = failed
    .filter((caseResult) => {
      const size =
        caseResult.shownBy === "dump" ? decidingDumpSize(context.posted, caseResult) : null;
      if (size === null || total + size > LIMITS.invariant_dump_bytes) return false;
      total += size;
      return true;
    })
    .map((caseResult) => ({ caseResult, dump: requestDump(context.posted, caseResult) }));
  if (context.posted.isPending) return undefined;
  const violatesCourse = ({ invariant }: Violation) =>
    !courseMarkOfInvariant(lab, invariant).course_may_break;
  return dumps.find(({ dump }) => findDumpViolations(lab, dump).some(violatesCourse))?.caseResult;
}

/** The driver for a job. It checks determinism on just one execution, and can't prove a cause. */
function createProgramDriver(
  sorted: readonly ScenarioResult[],
  capabilities: Capabilities,
  context: SimulatedContext,
): ProgramDriver {
  const { posted, runContext } = context;
  return {
    program: formatExecutionCommand(posted, { flags: "" }),
    runContext,
    required: context.required,
    hashProbe: async () =>
      (await import("./posted_divergence.ts")).createPostedProbe(sorted, capabilities, context),
    isUnexplained: posted.note(UNEXPLAINED) !== undefined,
    isOver: () => posted.isPending,
    findDifferingRuns: async () => checkDeterminism(sorted, context).differing_runs,
    async findDivergences() {
      posted.keepNote(UNEXPLAINED, "1");
      const { findDivergence } = await import("./posted_divergence.ts");
      return findDivergence(sorted, capabilities, context);
    },
  };
}

/** Replaces a case's hash-only report with one that identifies the first wrong field. */
async function locateWrongField(
  caseResult: ScenarioResult,
  until: CheckStage,
  results: readonly ScenarioResult[],
  context: SimulatedContext,
): Promise<void> {
  const { scenario, result } = caseResult;
  const actual =
    requestDump(context.posted, caseResult) ??
    (until === "bugs" ? result.report?.actual.sha256 : undefined);
  if (actual === undefined) return;
  const expected = await context.expectedOf(scenario);
  const { report, findings } = await verifyWithFindings(expected, actual, { ...context, until });
  // Check this first, because narrowing the diagnosis drops such causes.
  if (hasProtocolCause(report)) delete result.is_only_dump_wrong;
  result.report = {
    ...withProgramCommand(report, result.command, context.posted.namedFiles),
    ...(result.report?.progress && { progress: result.report.progress }),
    diagnosis: narrowDiagnosis(findings, results),
  };
}

/**
 * Checks for nondeterminism by rerunning the shortest failing case that doesn't already have two
 * matching executions.
 */
function checkDeterminism(
  sorted: readonly ScenarioResult[],
  { posted }: SimulatedContext,
): CauseFields {
  const unconfirmed = sorted.filter(({ outputs, shownBy }) => {
    const [hash, dump] = [givenOutput(outputs, "hash"), givenOutput(outputs, "dump")];
    const isConfirmed = hash !== undefined && hash.sha256 === dump?.sha256;
    return shownBy !== null && (!isConfirmed || shownBy === "digests");
  });
  const suspect = pickMemorySuspect(unconfirmed);
  if (!suspect?.shownBy) return {};
  const requests = {
    hash: requestFor(suspect, "hash", ""),
    dump: dumpRequest(posted, suspect),
    digests: requestFor(suspect, "digests"),
  };
  return findDifferingJobRuns(posted, requests[suspect.shownBy]);
}

/**
 * Removes the findings that the rest of the suite rules out from one dump's diagnosis. If none
 * remain, falls back to the pattern of the dump's differences.
 */
function narrowDiagnosis(
  { expected, diagnosis, shape }: Findings,
  results: readonly ScenarioResult[],
): DiagnosisDocument | null {
  if (diagnosis === null) return null;
  const { lab } = expected.scenario;
  const correct = results.filter(({ result }) => result.report?.verdict === "match");
  const passed = new Set(correct.map(({ listed }) => listed.id));
  const findings = diagnosis.findings.filter(
    (finding) =>
      fitsSuite(lab, finding, passed) &&
      !(finding.bugs.includes(WRONG_STEP) && hasStalledAlone(expected.scenario, results)),
  );
  if (findings.length === 0 && shape !== null) {
    const unnamed = { bugs: [], changes: [], changes_total: 0, confirm: [] };
    findings.push({ certainty: "likely", ...unnamed, support: { kind: "shape", shape } });
  }
  return diagnosisDocument(lab, { ...diagnosis, findings });
}

/**
 * Whether this run is unfinished, while another published one went wrong in a different way. Its
 * dump may then equal an earlier state, but not because the program stops early.
 */
function hasStalledAlone({ published }: Scenario, results: readonly ScenarioResult[]): boolean {
  const failures = results.filter(({ result }) => hasWrongPublishedHash(result));
  const unfinished = failures.filter(({ result }) => result.report?.progress !== undefined);
  const isUnfinished = unfinished.some(({ scenario }) => scenario.published === published);
  return isUnfinished && unfinished.length < failures.length;
}

/**
 * Whether a finding about one dump could hold for the whole suite. Single bugs and mutations can't,
 * because the suite's diagnosis has ruled them out.
 */
function fitsSuite(lab: Lab, finding: Finding, passed: ReadonlySet<string>): boolean {
  const { certainty, bugs } = finding;
  if (certainty === "likely") return true;
  if (!isReproducing(finding) || (bugs.length < 2 && bugs[0]?.kind !== "transport")) return false;
  // A single dump may match another run or tick by chance, so trust that only if no case passed.
  if ([WRONG_LAB, WRONG_SCENARIO, WRONG_STEP].some((bug) => bugs.includes(bug)))
    return passed.size === 0;
  return bugs.every((bug) => !lab.suites.some((suite) => isRuledOut(suite, bug, passed)));
}
