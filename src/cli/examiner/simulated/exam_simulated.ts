import { summarizeCaseOutcomes } from "../../../exam/cause/case_findings.ts";
import { buildChosenSuite, describeChoice } from "../../../exam/plan/auto_suite.ts";
import { shortName } from "../../../exam/plan/case_names.ts";
import { followsOnlyCourse, planSuite } from "../../../exam/plan/plan_suite.ts";
import { requestSuite } from "../../../exam/plan/suite_request.ts";
import { knownCapabilities } from "../../../exam/verdict/decide_suite.ts";
import { LARGE, SUITE_WITH_LARGE_RUN } from "../../../labs/expand_scenario.ts";
import { lookUpScenario } from "../../../labs/named_scenarios.ts";
import { suiteById } from "../../../labs/parts/suite.ts";
import {
  loadLabOption,
  type OptionName,
  parseJobs,
  readCommandLine,
} from "../../arguments/options.ts";
import { type Invocation, notice, UsageError } from "../../arguments/usage.ts";
import { batchOracleOf, checkerOf } from "../../oracles/oracles.ts";
import { checkOutputs } from "../../output/output.ts";
import { settingsOf } from "../../program/program_settings.ts";
import {
  autoSuiteIn,
  defaultSuite,
  largeCaseOf,
  listAllCases,
  type SuiteCase,
  suiteCases,
} from "../cases.ts";
import type { ConcludingExaminer, ExaminedLab } from "../examine.ts";
import { plannerOf } from "../planned_runs.ts";
import { batchedExaminer } from "./batched_examiner.ts";
import { concludeExam } from "./conclude_exam.ts";
import { buildExamConfig, examinerOf, formatScenarioCommand } from "./examine_scenario.ts";

/** Parses the command line of an exam in a built-in lab. */
export async function prepareSimulatedExam(
  call: Invocation,
  optionNames: readonly OptionName[],
): Promise<ExaminedLab<SuiteCase>> {
  const commandLine = readCommandLine(call, optionNames, { repeated: ["program"] });
  await checkOutputs(call, commandLine);
  const lab = await loadLabOption(commandLine);
  const typed = commandLine.text("scenario");
  const suite = commandLine.text("suite") ?? (await defaultSuite(lab, typed));
  const settings = settingsOf(commandLine, lab);
  const auto = await autoSuiteIn(lab, suite);
  const casesInSuite = auto?.cases ?? suiteCases(lab, suite);
  const isBuiltInSuite = auto !== null || suiteById(lab.suites, suite) !== null;
  // A suite file names its own cases, and those names are exact.
  const named = typed !== undefined && isBuiltInSuite ? await lookUpScenario(lab, typed) : null;
  const large = lab.large && (auto || suite === SUITE_WITH_LARGE_RUN ? largeCaseOf(lab) : null);
  // If the user asks for the large run, the program must not refuse it.
  const asked = named?.id === LARGE && large;
  const cases = asked ? [...casesInSuite, asked] : casesInSuite;
  if (named !== null && !cases.some((testCase) => shortName(testCase) === named.id)) {
    const other = await defaultSuite(lab, typed);
    throw new UsageError(`--scenario ${typed} isn't in the ${suite} suite; use --suite ${other}`);
  }
  // --list doesn't run the program, so its capabilities are unknown.
  if (auto && commandLine.has("list"))
    notice("assay exam: to also list the cases for optional flags, pass those flags in --require");
  return {
    commandLine: {
      ...commandLine,
      text: (name) => (name === "scenario" && named ? named.id : commandLine.text(name)),
    },
    id: lab.id,
    suite,
    cases,
    large: asked ? undefined : large,
    listAllCases: () => listAllCases(lab),
    async createPlanner(selected) {
      const isCourseOnly =
        !commandLine.has("cross") && followsOnlyCourse(lab, suiteById(lab.suites, suite), settings);
      return plannerOf({ ...(await requestSuite(lab, auto, selected, settings)), isCourseOnly });
    },
    commandOf: (program, { scenario }) => formatScenarioCommand(program, scenario),
    crossLab: async () =>
      (await import("../cross/cross_simulated.ts")).simulatedCrossLab(
        lab,
        commandLine,
        settings,
        auto,
      ),
    async createExaminers(programs, interruption) {
      const checker = await checkerOf(commandLine);
      const oracle = await batchOracleOf(commandLine, lab);
      const jobs = parseJobs(commandLine);
      return programs.map(({ command: program }): ConcludingExaminer<SuiteCase> => {
        const examConfig = buildExamConfig(commandLine, { ...settings, program }, checker);
        const batched = oracle && batchedExaminer(examConfig, oracle, { jobs, interruption });
        return {
          ...(batched ?? examinerOf(examConfig)),
          async conclude(results, _, tally) {
            const findings = summarizeCaseOutcomes(lab, results, tally.probeResults);
            const context = {
              lab,
              examConfig: batched?.examConfig() ?? examConfig,
              capabilities: knownCapabilities(tally),
              jobs,
              interruption,
              isHealTested: findings.untested_heal === undefined,
            };
            if (auto === null)
              return {
                ...(await concludeExam(context, results, suiteById(lab.suites, suite))),
                ...findings,
              };
            // Score against the whole suite, even if only some cases were selected.
            const whole = planSuite(
              await requestSuite(lab, auto, casesInSuite, settings),
              tally.probeResults,
            );
            const ran = results.map(({ testCase }) => testCase);
            const scored = buildChosenSuite(
              auto,
              [...new Set([...whole.keys(), ...ran])],
              tally.probeResults,
            );
            return {
              ...(await concludeExam(context, results, scored)),
              auto: describeChoice(auto, ran, tally.probeResults, tally.without),
              ...findings,
            };
          },
        };
      });
    },
  };
}
