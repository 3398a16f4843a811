import { Problem } from "../../base/errors.ts";
import { scoreOf } from "../../diagnose/check/check_suite.ts";
import type { Lab } from "../../labs/lab.ts";
import { AUTO_NEEDS_PROGRAM } from "../../labs/parts/auto_data.ts";
import type { Suite } from "../../labs/parts/suite.ts";
import { ENGINE_VERSION, suiteSha256, type Versions, versionsOf } from "../../labs/version.ts";
import { concludedCases } from "../../report/exam/conclusion.ts";
import type { Exam } from "../../report/exam/exam.ts";
import { examOf } from "../../report/exam/exam_of.ts";
import { scoreDocument, verdictsOf } from "../../report/exam/score.ts";
import { buildDumpCommands } from "../../report/words/dump_commands.ts";
import { programLines } from "../../report/words/local_commands.ts";
import { type AutoSuite, describeChoice, suiteOfChoice } from "../auto_suite.ts";
import { findingsOfCases } from "../case_findings.ts";
import {
  candidatesOf,
  EVERY_OUTPUT,
  planOpening,
  planSuite,
  type SuiteRequest,
} from "../plan/plan_suite.ts";
import type { ListedCase } from "../plan/suite_case.ts";
import type { CaseVerdict } from "../verdict/decide_case.ts";
import { caseOf, commandForVerdict } from "../verdict/decide_case.ts";
import {
  decideSuite,
  findingsOf,
  knownOffers,
  type SuiteTally,
  startTally,
  suiteOutcome,
} from "../verdict/decide_suite.ts";
import { type CaseOutputs, type Output, withReport } from "../verdict/outputs.ts";
import { hashReport, subjectOfScenario } from "./hash_report.ts";
import { commandOf } from "./posted_starts.ts";
import type { ScenarioResult } from "./scenario_outputs.ts";
import { type ReadCase, type ScenarioCase, ScenarioReader } from "./scenario_outputs.ts";
import { requireSameSuite, type SimulatedContext } from "./suite_exam.ts";

/** The exam of a posted suite in a built-in lab; null if it needs another request. `auto` takes one request more than a fixed suite. */
export async function verifySimulatedSuite(
  lab: Lab,
  suite: Suite | AutoSuite,
  request: SuiteRequest<ListedCase>,
  context: SimulatedContext,
): Promise<Exam | null> {
  const { posted } = context;
  const isAuto = "cases" in suite;
  if (isAuto && !posted.isJob)
    throw new Problem("invalid-parameters", [{ parameter: "suite", detail: AUTO_NEEDS_PROGRAM }]);
  requireSameSuite(
    posted,
    isAuto ? `${ENGINE_VERSION}-${suite.version}` : await suiteSha256(suite),
  );
  const all = [...new Set([...candidatesOf(request), ...request.opening])];
  const reader = new ScenarioReader(posted, all, request.without);
  if (posted.isPart) {
    // A part has only some outputs, which show nothing about the program.
    await reader.readAll(new Map(all.map((one) => [one, EVERY_OUTPUT])));
    return null;
  }
  const opened = await reader.readAll(planOpening(request));
  const before = startTally(
    request,
    opened.map(({ outputs }) => outputs),
  );
  const plan = planSuite(request, before.opening);
  const read = await reader.readAll(plan);
  if (posted.isPending) return null;

  const scored = isAuto ? suiteOfChoice(suite, [...plan.keys()], before.opening) : suite;
  const isStopped = reader.timeouts.isReached;
  const exam = await decideScenarios(lab, scored, read, { ...before, isStopped }, context);
  const auto = isAuto && { auto: describeChoice(suite, read, before.opening, request.without) };
  return exam && { ...exam, not_run: plan.size - read.length, ...auto };
}

async function decideScenarios(
  lab: Lab,
  suite: Suite,
  all: readonly ReadCase[],
  before: SuiteTally,
  context: SimulatedContext,
): Promise<Exam | null> {
  const { posted } = context;
  const sha256 = await suiteSha256(suite);
  const versions = await versionsOf(lab);
  const outputs = all.map((one) => withReports(one.outputs, one, versions, context));
  const { verdicts, tally } = decideSuite(outputs, before);
  const results = all.map((one, i): ScenarioResult => {
    const verdict = verdicts[i] as CaseVerdict;
    const { shownBy } = verdict;
    const command = commandForVerdict(commandOf(posted, one), verdict);
    const result = caseOf(one.name, command, verdict);
    return { ...one, outputs: outputs[i] as CaseOutputs, shownBy, result };
  });
  const cases = results.map(({ result }) => result);
  const exam = examOf({ program: "", lab: lab.id, suite: suite.id, versions }, cases, [], {
    ...findingsOf(tally, lab.large !== undefined),
    ...findingsOfCases(
      lab,
      results.map((one) => [one, one.result]),
      tally.opening,
    ),
    score: scoreDocument(scoreOf(suite, lab.bugs, verdictsOf(lab.id, suite, cases)), sha256),
  });
  if (suiteOutcome(exam.totals) === "passed") return exam;

  const { explainSuite } = await import("./explain_suite.ts");
  const found = await explainSuite(lab, exam, results, knownOffers(tally), context);
  if (posted.isPending) return null;
  return { ...exam, ...found, cases: concludedCases(cases, found.conclusion ?? null) };
}

function withReports(
  outputs: CaseOutputs,
  one: ScenarioCase,
  versions: Versions,
  { posted, origin }: SimulatedContext,
): CaseOutputs {
  const { listed, scenario } = one;
  const subject = {
    ...subjectOfScenario(scenario),
    versions,
    reproduce: {
      ...buildDumpCommands(scenario, origin),
      ...programLines(commandOf(posted, one), null),
      expected_dump: null,
    },
  } as const;
  const reported = (output: Output | undefined) =>
    output?.kind === "given"
      ? withReport(output, hashReport(subject, listed, output.sha256))
      : output;
  return { ...outputs, hash: reported(outputs.hash), dump: reported(outputs.dump) };
}
