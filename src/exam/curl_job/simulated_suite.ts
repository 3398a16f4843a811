import { Problem } from "../../base/errors.ts";
import type { Lab } from "../../labs/lab.ts";
import type { Suite } from "../../labs/parts/suite.ts";
import { computeVersions, ENGINE_VERSION, suiteSha256, type Versions } from "../../labs/version.ts";
import { buildHashFields, subjectOfScenario } from "../../report/common_fields.ts";
import { buildDumpCommands, withProgramCommand } from "../../report/text_parts/dump_commands.ts";
import { dumpFileField } from "../../report/text_parts/printed_files.ts";
import { summarizeCaseOutcomes } from "../cause/case_findings.ts";
import { concludedCases } from "../cause/conclusion.ts";
import type { Exam } from "../exam.ts";
import { type CaseOutputs, type Output, withReport } from "../executions/outputs.ts";
import {
  type AutoSuite,
  buildChosenSuite,
  describeAutoRefusal,
  describeChoice,
} from "../plan/auto_suite.ts";
import {
  countLeftOut,
  EVERY_OUTPUT,
  followsOnlyCourse,
  listCandidateCases,
  planProbes,
  planSuite,
  type SuiteRequest,
} from "../plan/plan_suite.ts";
import type { ListedCase } from "../plan/suite_case.ts";
import { scoreVerdicts } from "../verdict/check_suite.ts";
import type { CaseVerdict } from "../verdict/decide_case.ts";
import { commandForVerdict, verdictToCase } from "../verdict/decide_case.ts";
import {
  createTally,
  decideSuite,
  knownCapabilities,
  type SuiteTally,
  suiteOutcome,
  summarizeTally,
} from "../verdict/decide_suite.ts";
import { buildExam, leftOutOf } from "../verdict/exam_of.ts";
import { verdictsOf } from "../verdict/score.ts";
import { formatExecutionCommand, withPostedFlags } from "./posted_executions.ts";
import type { ScenarioResult } from "./scenario_outputs.ts";
import { type ReadCase, type ScenarioCase, ScenarioReader } from "./scenario_outputs.ts";
import { requireSameSuite, type SimulatedContext } from "./suite_exam.ts";

/**
 * Runs the exam on the results posted for a built-in lab. Returns null if another request is
 * needed. The `auto` suite takes one more request than a fixed suite.
 */
export async function verifySimulatedSuite(
  lab: Lab,
  suite: Suite | AutoSuite,
  request: SuiteRequest<ListedCase>,
  context: SimulatedContext,
): Promise<Exam | null> {
  const { posted } = context;
  const isAuto = "cases" in suite;
  if (isAuto && !posted.isJob)
    throw new Problem("invalid-parameters", [
      { parameter: "suite", detail: describeAutoRefusal(lab) },
    ]);
  requireSameSuite(
    posted,
    isAuto ? `${ENGINE_VERSION}-${suite.version}` : await suiteSha256(suite),
  );
  const allCases = [...new Set([...listCandidateCases(request), ...request.probes])];
  const reader = new ScenarioReader(context, allCases, request.without);
  if (posted.isPart) {
    // A partial post has too few outputs to show the program's capabilities, so only compare them.
    await reader.readAll(new Map(allCases.map((testCase) => [testCase, EVERY_OUTPUT])));
    return null;
  }
  const probeCases = await reader.readAll(planProbes(request));
  const initialTally = createTally(
    request,
    probeCases.map(({ outputs }) => outputs),
  );
  // Other clients choose what to post, and all of it is compared.
  const isCourseOnly = posted.isJob && !isAuto && followsOnlyCourse(lab, suite, request);
  const plan = planSuite({ ...request, isCourseOnly }, initialTally.probeResults);
  const readCases = await reader.readAll(plan);
  if (posted.isPending) return null;

  const scored = isAuto
    ? buildChosenSuite(suite, [...plan.keys()], initialTally.probeResults)
    : suite;
  const isStopped = reader.timeouts.isReached;
  const exam = await decideScenarios(
    lab,
    scored,
    readCases,
    { ...initialTally, isStopped },
    context,
  );
  const auto = isAuto && {
    auto: describeChoice(suite, readCases, initialTally.probeResults, request.without),
  };
  const leftOut = leftOutOf({ leftOut: countLeftOut(request) });
  return exam && { ...exam, not_run: plan.size - readCases.length, ...leftOut, ...auto };
}

async function decideScenarios(
  lab: Lab,
  suite: Suite,
  readCases: readonly ReadCase[],
  initialTally: SuiteTally,
  context: SimulatedContext,
): Promise<Exam | null> {
  const { posted } = context;
  const sha256 = await suiteSha256(suite);
  const versions = await computeVersions(lab);
  const outputs = readCases.map((testCase) =>
    attachReports(testCase.outputs, testCase, versions, context),
  );
  const { verdicts, tally } = decideSuite(outputs, initialTally);
  const results = readCases.map((testCase, i): ScenarioResult => {
    const verdict = verdicts[i] as CaseVerdict;
    const { shownBy } = verdict;
    const command = commandForVerdict(formatExecutionCommand(posted, testCase), verdict);
    const result = verdictToCase(testCase.name, command, verdict);
    return { ...testCase, outputs: outputs[i] as CaseOutputs, shownBy, result };
  });
  const cases = results.map(({ result }) => result);
  const exam = buildExam({ program: "", lab: lab.id, suite: suite.id, versions }, cases, [], {
    ...(posted.isJob && { is_curl_job: true }),
    ...dumpFileField(posted.namedFiles),
    ...summarizeTally(withPostedFlags(posted, tally), lab.large && "not-run"),
    ...summarizeCaseOutcomes(
      lab,
      results.map((testCase) => ({ testCase, result: testCase.result })),
      tally.probeResults,
    ),
    score: scoreVerdicts(suite, lab.bugs, verdictsOf(lab.id, suite, cases), sha256),
  });
  if (suiteOutcome(exam.totals) === "passed") return exam;

  const { explainSuite } = await import("./explain_suite.ts");
  const explanation = await explainSuite(lab, exam, results, knownCapabilities(tally), context);
  if (posted.isPending) return null;
  return { ...exam, ...explanation, cases: concludedCases(cases, explanation.conclusion ?? null) };
}

function attachReports(
  outputs: CaseOutputs,
  testCase: ScenarioCase,
  versions: Versions,
  { posted, origin }: SimulatedContext,
): CaseOutputs {
  const { listed, scenario } = testCase;
  const subject = subjectOfScenario(scenario, versions);
  const { reproduce: commands } = withProgramCommand(
    { lab: scenario.lab.id, after: null, reproduce: buildDumpCommands(scenario, origin) },
    formatExecutionCommand(posted, testCase),
    posted.namedFiles,
  );
  const reproduce = { ...commands, expected_dump: null };
  const attachReport = (output: Output | undefined) =>
    output?.kind === "given"
      ? withReport(output, { ...buildHashFields(subject, listed, output.sha256), reproduce })
      : output;
  return { ...outputs, hash: attachReport(outputs.hash), dump: attachReport(outputs.dump) };
}
