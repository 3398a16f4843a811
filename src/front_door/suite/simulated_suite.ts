import { Problem } from "../../base/errors.ts";
import { scoreOf } from "../../diagnose/check/check_suite.ts";
import type { Lab } from "../../labs/lab.ts";
import { AUTO_NEEDS_PROGRAM } from "../../labs/parts/auto_data.ts";
import type { Suite } from "../../labs/parts/suite.ts";
import { ENGINE_VERSION, suiteSha256, type Versions, versionsOf } from "../../labs/version.ts";
import { queryOf } from "../../report/build.ts";
import { concludedCases } from "../../report/exam/conclusion.ts";
import type { Exam } from "../../report/exam/exam.ts";
import { examOf } from "../../report/exam/exam_of.ts";
import { scoreDocument, verdictsOf } from "../../report/exam/score.ts";
import { postCommand } from "../../report/words/curl_command.ts";
import { programLines } from "../../report/words/local_commands.ts";
import {
  type AutoSuite,
  chooseCases,
  describeChoice,
  isOpening,
  suiteOfChoice,
} from "../auto_suite.ts";
import type { CaseVerdict } from "../verdict/decide_case.ts";
import { caseOf, commandForVerdict } from "../verdict/decide_case.ts";
import { decideSuite, EMPTY_TALLY, findingsOf, suiteOutcome } from "../verdict/decide_suite.ts";
import { offersAfter } from "../verdict/offers.ts";
import { type CaseOutputs, type Output, withReport } from "../verdict/outputs.ts";
import { scenariosForRequired } from "../verdict/requirements.ts";
import { hashReport, subjectOfScenario } from "./hash_report.ts";
import { commandOf } from "./posted_starts.ts";
import type { ScenarioResult } from "./scenario_outputs.ts";
import {
  casesOfSuite,
  readScenarios,
  type ScenarioCase,
  ScenarioReader,
} from "./scenario_outputs.ts";
import { requireSameSuite, type SimulatedContext } from "./suite_exam.ts";

/** The cases of a suite, and those that its required flags need. */
export async function casesToRun(
  lab: Lab,
  suite: Suite,
  required: readonly string[],
): Promise<ScenarioCase[]> {
  const own = casesOfSuite(lab, suite.scenarios);
  const added = await scenariosForRequired(
    lab,
    required,
    own.map(({ scenario }) => scenario),
  );
  return added.length === 0 ? own : casesOfSuite(lab, [...suite.scenarios, ...added]);
}

/** The exam of a posted suite in a built-in lab; null if it needs another request. */
export async function verifySimulatedSuite(
  lab: Lab,
  suite: Suite,
  all: readonly ScenarioCase[],
  context: SimulatedContext,
): Promise<Exam | null> {
  requireSameSuite(context.posted, await suiteSha256(suite));
  return decideScenarios(lab, suite, all, await readScenarios(context.posted, all), context);
}

/** Like {@link verifySimulatedSuite}, for the suite `auto`. A pass takes one request more. */
export async function verifyAutoSuite(
  auto: AutoSuite,
  context: SimulatedContext,
): Promise<Exam | null> {
  const { posted, required } = context;
  if (!posted.isJob)
    throw new Problem("invalid-parameters", [{ parameter: "suite", detail: AUTO_NEEDS_PROGRAM }]);
  requireSameSuite(posted, `${ENGINE_VERSION}-${auto.version}`);
  const all = auto.cases.map((one, index) => ({
    index,
    flags: one.scenario.flags,
    listed: one.listed,
    scenario: one.scenario,
    auto: one,
  }));
  const reader = new ScenarioReader(posted);
  const offers = (await reader.readAll(all.filter((one) => isOpening(one.auto)))).reduce(
    offersAfter,
    {},
  );
  // A part has only some outputs, which show nothing about the program.
  const chosen = posted.isPart ? auto.cases : chooseCases(auto.cases, offers, required);
  const isChosen = new Set(chosen);
  const cases = all.filter((one) => isChosen.has(one.auto));
  const read = await reader.readAll(
    cases.filter((one) => !isOpening(one.auto)),
    offers,
  );
  if (posted.isPending) return null;
  const exam = await decideScenarios(auto.lab, suiteOfChoice(auto, chosen), cases, read, context);
  return exam && { ...exam, auto: describeChoice(auto, chosen, offers) };
}

async function decideScenarios(
  lab: Lab,
  suite: Suite,
  all: readonly ScenarioCase[],
  read: readonly CaseOutputs[],
  context: SimulatedContext,
): Promise<Exam | null> {
  const { posted, required } = context;
  if (posted.isPending) return null;
  const sha256 = await suiteSha256(suite);
  const versions = await versionsOf(lab);
  const outputs = all.map((one) =>
    withReports(read[one.index] as CaseOutputs, one, versions, context),
  );
  const { verdicts, tally } = decideSuite(outputs, { ...EMPTY_TALLY, required });
  const results = all.map((one, i): ScenarioResult => {
    const verdict = verdicts[i] as CaseVerdict;
    const { shownBy } = verdict;
    const command = commandForVerdict(commandOf(posted, one), verdict);
    const result = caseOf(`${lab.id}/${one.listed.id}`, command, verdict);
    return { ...one, outputs: outputs[i] as CaseOutputs, shownBy, result };
  });
  const cases = results.map(({ result }) => result);
  const exam = examOf({ program: "", lab: lab.id, suite: suite.id, versions }, cases, [], {
    ...findingsOf(tally, lab.large !== undefined),
    score: scoreDocument(scoreOf(suite, lab.bugs, verdictsOf(lab.id, suite, cases)), sha256),
  });
  if (suiteOutcome(exam.totals) === "passed") return exam;

  const { explainSuite } = await import("./explain_suite.ts");
  const found = await explainSuite(lab, results, tally.offers, context);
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
  const { lab } = scenario;
  const curl = postCommand("dump.bin", `${origin}/v1/labs/${lab.id}/verify?${queryOf(scenario)}`);
  const subject = {
    ...subjectOfScenario(scenario),
    versions,
    reproduce: {
      ...programLines(commandOf(posted, one), null),
      curl,
      expected_dump: null,
      page: null,
    },
  } as const;
  const reported = (output: Output | undefined) =>
    output?.kind === "given"
      ? withReport(output, hashReport(subject, listed, output.sha256))
      : output;
  return { ...outputs, hash: reported(outputs.hash), dump: reported(outputs.dump) };
}
