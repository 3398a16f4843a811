import { scoreOf } from "../../diagnose/check/check_suite.ts";
import type { Lab } from "../../labs/lab.ts";
import type { Suite } from "../../labs/parts/suite.ts";
import { suiteSha256, type Versions, versionsOf } from "../../labs/version.ts";
import { concludedCases } from "../../report/exam/conclusion.ts";
import type { Exam } from "../../report/exam/exam.ts";
import { examOf } from "../../report/exam/exam_of.ts";
import { scoreDocument, verdictsOf } from "../../report/exam/score.ts";
import { postCommand } from "../../report/words/curl_command.ts";
import { programLines } from "../../report/words/local_commands.ts";
import type { CaseVerdict } from "../verdict/decide_case.ts";
import { decideSuite, findingsOf, suiteOutcome } from "../verdict/decide_suite.ts";
import { findRefusedFlags } from "../verdict/missing_flags.ts";
import { type CaseOutputs, type Output, withReport } from "../verdict/outputs.ts";
import type { ScenarioResult } from "./explain_suite.ts";
import { hashReport } from "./hash_report.ts";
import { commandOf } from "./posted_starts.ts";
import { casesOfSuite, readScenarios, type ScenarioCase } from "./scenario_outputs.ts";
import { caseOf, requireSameSuite, type SimulatedContext } from "./suite_exam.ts";

/** The exam of a posted suite in a built-in lab; null if it needs another request. */
export async function verifySimulatedSuite(
  lab: Lab,
  suite: Suite,
  context: SimulatedContext,
): Promise<Exam | null> {
  const { posted } = context;
  const sha256 = await suiteSha256(suite);
  requireSameSuite(posted, sha256);
  const all = casesOfSuite(lab, suite);
  const read = await readScenarios(posted, all);
  if (posted.isPending) return null;

  const versions = await versionsOf(lab);
  const outputs = all.map((one) =>
    withReports(read[one.index] as CaseOutputs, one, versions, context),
  );
  const { verdicts, tally } = decideSuite(outputs);
  const results = all.map((one): ScenarioResult => {
    const verdict = verdicts[one.index] as CaseVerdict;
    const { trouble, shownBy } = verdict;
    const flag = trouble === null || shownBy === "hash" ? "" : ` --${shownBy}`;
    const result = caseOf(`${lab.id}/${one.listed.id}`, commandOf(posted, one) + flag, verdict);
    return { ...one, outputs: outputs[one.index] as CaseOutputs, shownBy, result };
  });
  const cases = results.map(({ result }) => result);
  const { refused = [], accepted = [] } = Object.groupBy(
    all.map(({ scenario }) => scenario),
    (_, i) => (cases[i]?.trouble?.kind === "refused" ? "refused" : "accepted"),
  );
  const exam = examOf({ program: "", lab: lab.id, suite: suite.id, versions }, cases, [], {
    ...findingsOf(tally, lab.large !== undefined),
    ...findRefusedFlags(lab, refused, accepted),
    score: scoreDocument(scoreOf(suite, lab.bugs, verdictsOf(lab.id, suite, cases)), sha256),
  });
  if (suiteOutcome(exam.totals) === "passed") return exam;

  const { explainSuite } = await import("./explain_suite.ts");
  const found = await explainSuite(lab, results, context);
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
  const { lab, parameters, published } = scenario;
  const curl = postCommand("dump.bin", `${origin}/v1/labs/${lab.id}/verify?scenario=${listed.id}`);
  const subject = {
    lab: lab.id,
    scenario: listed.id,
    parameters,
    step_name: lab.step_name,
    provenance: published === null ? "computed" : "published",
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
