import { scoreOf } from "../../diagnose/check/check_suite.ts";
import {
  casesAssuming,
  describeChoice,
  loadAutoSuite,
  suiteOfChoice,
} from "../../front_door/auto_suite.ts";
import { readRequirements, scenariosForRequired } from "../../front_door/verdict/requirements.ts";
import type { Lab } from "../../labs/lab.ts";
import type { Suite } from "../../labs/parts/suite.ts";
import { suiteSha256 } from "../../labs/version.ts";
import type { Case, Score } from "../../report/exam/exam.ts";
import { scoreDocument, verdictsOf } from "../../report/exam/score.ts";
import { jobsOf, labOf, type OptionName, readCommandLine } from "../options.ts";
import { checkerOf } from "../oracles/oracles.ts";
import { checkOutputs } from "../output.ts";
import type { Invocation } from "../usage.ts";
import { notice } from "../usage.ts";
import { autoCases, openAutoExam } from "./auto_examiner.ts";
import {
  casesOf,
  defaultSuite,
  isAutoSuite,
  largeCaseOf,
  namedSuite,
  type SuiteCase,
  suiteCases,
} from "./cases.ts";
import type { ExamContext, Results } from "./exam_cause.ts";
import type { ExamFindings, ExaminedLab } from "./examine.ts";
import { type ConcludingExaminer, inParallel } from "./examine.ts";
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
  const auto = isAutoSuite(suite) && !line.has("cross") ? await loadAutoSuite(lab) : null;
  // --list runs nothing, so it can't find out what the program offers.
  const listed =
    auto && line.has("list") ? { ...auto, cases: casesAssuming(auto, required) } : null;
  if (listed)
    notice("assay exam: auto adds cases for optional flags; to list them, name those in --require");
  return {
    line,
    id: lab.id,
    suite,
    cases: auto ? autoCases(listed ?? auto) : suiteCases(lab, suite),
    large: lab.large && (auto || suite === "thorough" ? largeCaseOf(lab) : null),
    required,
    async casesForRequired(selected) {
      const scenarios = selected.map(({ scenario }) => scenario);
      return casesOf(lab, { scenarios: await scenariosForRequired(lab, required, scenarios) });
    },
    commandOf: (program, { scenario }) => commandOf(program, scenario),
    crossLab: async () =>
      (await import("../cross/cross_simulated.ts")).simulatedCrossLab(lab, line),
    async examinersOf(programs, interruption) {
      const checker = await checkerOf(line);
      const schedule = { jobs: jobsOf(line), interruption };
      return inParallel(programs, 1, async (program): Promise<ConcludingExaminer<SuiteCase>> => {
        const examination = examinationOf(line, program, checker);
        const context = { lab, examination, ...schedule };
        const examiner = examinerOf(examination);
        if (auto === null) {
          return {
            ...examiner,
            conclude: (results, _, offers) =>
              concludeExam({ ...context, offers }, results, namedSuite(lab, suite)),
          };
        }
        const { offers, chosen, ...adapted } = await openAutoExam(
          auto,
          examiner,
          required,
          schedule,
        );
        return {
          ...adapted,
          conclude: async (results) => ({
            ...(await concludeExam({ ...context, offers }, results, suiteOfChoice(auto, chosen))),
            auto: describeChoice(
              auto,
              results.flatMap(({ one }) => one.auto ?? []),
              offers,
            ),
          }),
        };
      });
    },
  };
}

/** Summarises one program's results: the bugs that they rule out, and a common cause of the failures. */
export async function concludeExam(
  context: ExamContext,
  results: Results,
  suite: Suite | null = null,
): Promise<ExamFindings> {
  const { lab } = context;
  const cases = results.map(({ result }) => result);
  const versions = await oracleVersions(cases, lab);
  const score = await scoreOfExam(lab, suite, cases);
  if (cases.every(({ outcome }) => outcome === "passed")) return { versions, score };
  const { findCause } = await import("./exam_cause.ts");
  return { versions, score, ...(await findCause(context, results)) };
}

/** The known bugs that the exam rules out; null for a suite file, as nobody has measured what it catches. */
async function scoreOfExam(
  lab: Lab,
  suite: Suite | null,
  cases: readonly Case[],
): Promise<Score | null> {
  if (suite === null) return null;
  const score = scoreOf(suite, lab.bugs, verdictsOf(lab.id, suite, cases));
  return scoreDocument(score, await suiteSha256(suite));
}
