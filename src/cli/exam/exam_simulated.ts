import { scoreOf } from "../../diagnose/check/check_suite.ts";
import { readRequirements, scenariosForRequired } from "../../front_door/verdict/requirements.ts";
import type { Lab } from "../../labs/lab.ts";
import { suiteSha256 } from "../../labs/version.ts";
import type { Case, Score } from "../../report/exam/exam.ts";
import { scoreDocument, verdictsOf } from "../../report/exam/score.ts";
import { jobsOf, labOf, type OptionName, readCommandLine } from "../options.ts";
import { checkerOf } from "../oracles/oracles.ts";
import { checkOutputs } from "../output.ts";
import type { Invocation } from "../usage.ts";
import {
  casesOf,
  defaultSuite,
  largeCaseOf,
  namedSuite,
  type SuiteCase,
  suiteCases,
} from "./cases.ts";
import type { ExamContext, Results } from "./exam_cause.ts";
import type { ExamFindings, ExaminedLab } from "./examine.ts";
import { commandOf, examinationOf, examinerOf, oracleVersions } from "./examine_scenario.ts";

/** Parses the command line of an exam in a simulated lab. `optionNames` are the options that the command accepts. */
export async function simulatedExam(
  call: Invocation,
  optionNames: readonly OptionName[],
): Promise<ExaminedLab<SuiteCase>> {
  const line = readCommandLine(call, optionNames, { repeated: ["program"] });
  checkOutputs(line);
  const lab = await labOf(line);
  const suite = line.text("suite") ?? defaultSuite(lab, line.text("scenario"));
  const required = readRequirements(line.texts("require"), lab);
  return {
    line,
    id: lab.id,
    suite,
    cases: suiteCases(lab, suite),
    large: lab.large && (suite === "thorough" ? largeCaseOf(lab) : null),
    required,
    async casesForRequired(selected) {
      const scenarios = selected.map(({ scenario }) => scenario);
      return casesOf(lab, { scenarios: await scenariosForRequired(lab, required, scenarios) });
    },
    commandOf: (program, { scenario }) => commandOf(program, scenario),
    crossLab: async () =>
      (await import("../cross/cross_simulated.ts")).simulatedCrossLab(lab, line),
    async examinersOf(programs) {
      const checker = await checkerOf(line);
      return programs.map((program) => {
        const examination = examinationOf(line, program, checker);
        return {
          ...examinerOf(examination),
          conclude: (results, interruption, offers) =>
            concludeExam(
              { lab, suite, examination, offers, jobs: jobsOf(line), interruption },
              results,
            ),
        };
      });
    },
  };
}

/** Summarises one program's results: the bugs that they rule out, and a common cause of the failures. */
export async function concludeExam(context: ExamContext, results: Results): Promise<ExamFindings> {
  const { lab, suite } = context;
  const cases = results.map(({ result }) => result);
  const versions = await oracleVersions(cases, lab);
  const score = await scoreOfExam(lab, suite, cases);
  if (cases.every(({ outcome }) => outcome === "passed")) return { versions, score };
  const { findCause } = await import("./exam_cause.ts");
  return { versions, score, ...(await findCause(context, results)) };
}

/** The known bugs that the exam rules out; null for a suite file, as nobody has measured what it catches. */
async function scoreOfExam(lab: Lab, name: string, cases: readonly Case[]): Promise<Score | null> {
  const suite = namedSuite(lab, name);
  if (suite === null) return null;
  const score = scoreOf(suite, lab.bugs, verdictsOf(lab.id, suite, cases));
  return scoreDocument(score, await suiteSha256(suite));
}
