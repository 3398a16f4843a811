import { LIMITS } from "../../base/limits.ts";
import type { Findings, Stage } from "../../diagnose/check/check_submission.ts";
import { type Violation, violationsOf } from "../../diagnose/check/violations.ts";
import { type Finding, isReproducing } from "../../diagnose/findings.ts";
import { WRONG_LAB, WRONG_SCENARIO, WRONG_STEP } from "../../diagnose/transport/transports.ts";
import type { Lab } from "../../labs/lab.ts";
import { courseMarkOfInvariant } from "../../labs/parts/course.ts";
import { isRuledOut } from "../../labs/parts/suite.ts";
import { chooseAnswer } from "../../report/answer/choose_answer.ts";
import { rankFailures } from "../../report/answer/rank_failures.ts";
import { diagnosisDocument } from "../../report/diagnosis/diagnosis_words.ts";
import type { Case, Exam } from "../../report/exam/exam.ts";
import { isDigestsFailure } from "../../report/exam/summary.ts";
import type { DiagnosisDocument } from "../../report/schema.ts";
import { programLines } from "../../report/words/local_commands.ts";
import { type Cause, chooseCause, type Inquiry, membersOfCause } from "../choose_cause.ts";
import type { Offers } from "../verdict/offers.ts";
import { givenOutput } from "../verdict/outputs.ts";
import { mayBeUninitialised } from "../verdict/perturbation.ts";
import { verifyWithFindings } from "../verify.ts";
import { commandOf, dumpRequest, findDifferingRuns, requestFor } from "./posted_starts.ts";
import {
  byLength,
  decidingDump,
  decidingDumpSize,
  hashRequest,
  type ScenarioResult,
} from "./scenario_outputs.ts";
import type { SimulatedContext } from "./suite_exam.ts";

/** Finds where and why a posted suite fails. It adds to the reports of the cases, and never changes an outcome. */

type Explanation = Partial<Pick<Exam, "conclusion" | "differing_runs" | "ignored_flags">>;

/** A job's note that no known bug fits, so that the search isn't repeated while the job collects more. */
const UNEXPLAINED = "unexplained";

/** `exam` has the verdicts of `results`, and no conclusion yet. */
export async function explainSuite(
  lab: Lab,
  exam: Exam,
  results: readonly ScenarioResult[],
  offers: Offers,
  context: SimulatedContext,
): Promise<Explanation> {
  const { posted, diagnoses } = context;
  const sorted = results.toSorted(byLength);
  // Digests show more than a short run does, users know the published scenarios, and a cause's effect needs a listed one.
  const rank = ({ result, scenario }: ScenarioResult) =>
    Number(!result.listing) + Number(!scenario.listed) + Number(!scenario.published);
  const failed = sorted
    .filter(({ result }) => result.outcome === "failed")
    .sort((a, b) => rank(a) - rank(b));
  const first = failed.find(({ result }) => !isDigestsFailure(result)) ?? failed[0];
  if (first === undefined) return diagnoses ? repeatSuspect(sorted, context) : {};
  const others = results.filter((one) => one !== first);
  const found: Cause = diagnoses
    ? await chooseCause(lab, [first, ...others], inquiryOf(sorted, offers, context))
    : {};
  const { diagnosis, divergence } = found;
  // The further observations that it suggests are those of a proof, which only `assay exam` makes.
  const unproven = { ...found, diagnosis: diagnosis && { ...diagnosis, next: null } };
  const explanation = () =>
    membersOfCause(lab, exam.cases, unproven, exam.untested_heal === undefined);

  const draft = { ...exam, ...explanation() };
  const mayBeExcused = diagnoses && !posted.isPending && chooseAnswer(draft).lead.mayFollowCourse;
  const shown = shownFailure(draft, failed);
  const wrong = [shown, ...failed.filter((one) => one !== shown)]
    .filter(({ result }) => !isDigestsFailure(result))
    .slice(0, context.located);
  for (const one of wrong) dumpOf(one, context);
  const broken = mayBeExcused ? findBrokenDump(lab, failed, context) : undefined;
  if (diagnoses && isDigestsFailure(shown.result)) {
    const { addFirstWrongStep } = await import("./posted_divergence.ts");
    await addFirstWrongStep(shown, shown.result, context);
  }
  if (mayBeExcused && lab.catch_up !== undefined) {
    const { compareHealedDigests } = await import("./posted_divergence.ts");
    await compareHealedDigests(failed, context);
  }
  posted.deliverFindings();
  if (posted.isPending) return {};

  const cause = diagnosis?.findings.find(isReproducing);
  const stage = cause?.bugs[0]?.kind === "protocol" || !diagnoses ? "place" : "alignment";
  const hasWrongStep = !!divergence?.shorter_runs?.step && !found.isPublishedExam;
  for (const one of new Set([...wrong, ...(broken ? [broken] : [])])) {
    // Damage in transport and patterns in the bytes only show in a dump's own diagnosis.
    const needsOwnCause = diagnoses && cause === undefined && one === shown && !hasWrongStep;
    await locate(one, needsOwnCause ? "bugs" : stage, results, context);
  }
  return explanation();
}

/** The failure that the answer will show once its dump is there. */
function shownFailure(exam: Exam, failed: readonly ScenarioResult[]) {
  const byCase = new Map(failed.map((one) => [one.result, one]));
  const [shown] = rankFailures(exam.cases, exam, (one) => byCase.get(one)?.shownBy === "dump");
  return byCase.get(shown as Case) as ScenarioResult;
}

/** A failure whose dump breaks an invariant that the course keeps too. Fetches the dumps in the order given, up to a limit. */
function findBrokenDump(
  lab: Lab,
  failed: readonly ScenarioResult[],
  context: SimulatedContext,
): ScenarioResult | undefined {
  let total = 0;
  const dumps = failed
    .filter((one) => {
      const size = one.shownBy === "dump" ? decidingDumpSize(context.posted, one) : null;
      if (size === null || total + size > LIMITS.invariant_dump_bytes) return false;
      total += size;
      return true;
    })
    .map((one) => ({ one, dump: dumpOf(one, context) }));
  if (context.posted.isPending) return undefined;
  const isUnexcused = ({ invariant }: Violation) =>
    !courseMarkOfInvariant(lab, invariant).course_may_break;
  return dumps.find(({ dump }) => violationsOf(lab, dump).some(isUnexcused))?.one;
}

/** A job repeats only one start to see whether runs differ, and makes no proof. */
function inquiryOf(
  sorted: readonly ScenarioResult[],
  offers: Offers,
  context: SimulatedContext,
): Inquiry {
  const { posted, runContext } = context;
  return {
    program: commandOf(posted, { flags: "" }),
    runContext,
    required: context.required,
    hashProbe: async () =>
      (await import("./posted_divergence.ts")).probeOf(sorted, offers, context),
    isUnexplained: posted.note(UNEXPLAINED) !== undefined,
    isOver: () => posted.isPending,
    findDifferingRuns: async () => repeatSuspect(sorted, context).differing_runs,
    async findDivergences() {
      posted.keepNote(UNEXPLAINED, "1");
      const { findDivergence } = await import("./posted_divergence.ts");
      return findDivergence(sorted, offers, context);
    },
  };
}

function dumpOf(one: ScenarioResult, { posted }: SimulatedContext): Uint8Array | null {
  return one.shownBy === "dump" ? decidingDump(posted, one) : null;
}

/** Replaces the report on a hash with one that has the first wrong field. */
async function locate(
  one: ScenarioResult,
  until: Stage,
  results: readonly ScenarioResult[],
  context: SimulatedContext,
): Promise<void> {
  const { scenario, result } = one;
  const given =
    dumpOf(one, context) ?? (until === "bugs" ? result.report?.actual.sha256 : undefined);
  if (given === undefined) return;
  const expected = await context.expectedOf(scenario);
  const { report, findings } = await verifyWithFindings(expected, given, { ...context, until });
  result.report = {
    ...report,
    diagnosis: narrowedDiagnosis(findings, results),
    reproduce: { ...report.reproduce, ...programLines(result.command, null) },
  };
}

/** Repeats the shortest bad case in which no two starts are known to agree. */
function repeatSuspect(
  sorted: readonly ScenarioResult[],
  { posted }: SimulatedContext,
): Explanation {
  for (const one of sorted) {
    const [hash, dump] = [givenOutput(one.outputs, "hash"), givenOutput(one.outputs, "dump")];
    const isConfirmed = hash !== undefined && hash.sha256 === dump?.sha256;
    if (one.shownBy === null) continue;
    if (isConfirmed && one.shownBy !== "digests") continue;
    const requests = {
      hash: hashRequest(one),
      dump: dumpRequest(posted, one),
      digests: requestFor(one, "digests"),
    };
    const request = requests[one.shownBy];
    if (mayBeUninitialised(one.result)) return findDifferingRuns(posted, request);
  }
  return {};
}

/** One dump's diagnosis without what the suite rules out. If that is everything, the pattern of its differences is left. */
function narrowedDiagnosis(
  { expected, diagnosis, shape }: Findings,
  results: readonly ScenarioResult[],
): DiagnosisDocument | null {
  if (diagnosis === null) return null;
  const { lab } = expected.scenario;
  const correct = results.filter(({ result }) => result.report?.verdict === "match");
  const passed = new Set(correct.map(({ listed }) => listed.id));
  const findings = diagnosis.findings.filter((finding) => fitsSuite(lab, finding, passed));
  if (findings.length === 0 && shape !== null) {
    const unnamed = { bugs: [], changes: [], changes_total: 0, confirm: [] };
    findings.push({ certainty: "likely", ...unnamed, support: { kind: "shape", shape } });
  }
  return diagnosisDocument(lab, { ...diagnosis, findings });
}

/** Whether a finding about one dump may hold for the suite. The suite's diagnosis has already excluded single bugs and mutations. */
function fitsSuite(lab: Lab, finding: Finding, passed: ReadonlySet<string>): boolean {
  const { certainty, bugs } = finding;
  if (certainty === "likely") return true;
  if (!isReproducing(finding) || (bugs.length < 2 && bugs[0]?.kind !== "transport")) return false;
  // One dump may be that of another run or tick by chance.
  if ([WRONG_LAB, WRONG_SCENARIO, WRONG_STEP].some((bug) => bugs.includes(bug)))
    return passed.size === 0;
  return bugs.every((bug) => !lab.suites.some((suite) => isRuledOut(suite, bug, passed)));
}
