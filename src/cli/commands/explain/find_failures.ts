import { LIMITS } from "../../../base/limits.ts";
import type { Case, Compared, Exam } from "../../../exam/exam.ts";
import { lacks } from "../../../exam/executions/capabilities.ts";
import { describeChoice, loadAutoSuite } from "../../../exam/plan/auto_suite.ts";
import { EVERY_OUTPUT, HASH_AND_DUMP, takesParameters } from "../../../exam/plan/plan_suite.ts";
import { casesOf } from "../../../exam/plan/suite_case.ts";
import { requestSuite } from "../../../exam/plan/suite_request.ts";
import { classifyLargeRun, type SuiteTally } from "../../../exam/verdict/decide_suite.ts";
import { listedScenarios } from "../../../labs/define.ts";
import { Draws } from "../../../labs/kernel/draws.ts";
import { assayFlagsOf } from "../../../labs/scenario_flags.ts";
import { largeCaseOf, nameScenario, type SuiteCase } from "../../examiner/cases.ts";
import {
  examineAfter,
  examineAll,
  type ProgramResults,
  planProgram,
} from "../../examiner/examine.ts";
import { plannerOf, withEveryOutput } from "../../examiner/planned_runs.ts";
import { batchedExaminer } from "../../examiner/simulated/batched_examiner.ts";
import type { Results } from "../../examiner/simulated/exam_cause.ts";
import { type ExamConfig, examinerOf } from "../../examiner/simulated/examine_scenario.ts";
import type { ExplainInput } from "./explain_input.ts";

/** Runs the exam of `assay explain`: the `auto` suite, then more scenarios if it passes. */

/** Heavier random scenarios are skipped: small ones reveal protocol bugs as well, and faster. */
const MAX_WEIGHT = 50_000;

export interface ExaminedProgram extends Pick<Exam, "auto">, Pick<Compared, "large_run"> {
  /** The checkers to use from now on, which may be local ones despite --endpoint. */
  readonly examConfig: ExamConfig;
  readonly results: Results;
  readonly tally: SuiteTally;
  /** How many results come from random scenarios. */
  readonly randomCount: number;
}

/** Whether to keep searching. A timeout in the large run says nothing about the program's rules. */
export function hasNoFinding(results: Results): boolean {
  return results.every((run) => run.result.outcome === "passed" || isSlowLargeRun(run));
}

function isSlowLargeRun({ testCase, result }: Results[number]): boolean {
  return testCase.is_large === true && result.trouble?.kind === "timed-out";
}

function isUnchecked(result: Case | null): boolean {
  return result?.trouble?.kind === "oracle";
}

export async function findFailures(input: ExplainInput): Promise<ExaminedProgram> {
  const { lab, examConfig, batchOracle, userScenario, interruption, log } = input;
  const auto = await loadAutoSuite(lab);
  const suite: readonly SuiteCase[] =
    auto?.cases ?? casesOf(lab, { scenarios: listedScenarios(lab) });
  const large = largeCaseOf(lab);
  const planner = plannerOf(await requestSuite(lab, auto, suite.concat(large ?? []), examConfig));
  const batched = batchOracle && batchedExaminer(examConfig, batchOracle, input);
  log("exam", "running the auto suite");
  const planned = await planProgram(batched ?? examinerOf(examConfig), planner, input);
  const results: Results[number][] = [];
  let tally = planned.before;
  const hasPassed = () => hasNoFinding(results);
  const run = async (plan: typeof planned.plan, shouldStop = isUnchecked) => {
    const cases = [...plan.keys()].filter((testCase) => testCase !== large);
    const schedule = {
      ...input,
      shouldStopAfter: (row: readonly (Case | null)[]) => row.some(shouldStop),
    };
    const [examined] = await examineAll([{ ...planned, plan, before: tally }], cases, schedule);
    const added = examined as ProgramResults<SuiteCase>;
    results.push(...added.results);
    tally = added.tally;
    return added.results;
  };
  const ran = (await run(planned.plan)).map(({ testCase }) => testCase);

  if (userScenario !== null && !ran.some(({ scenario }) => scenario.flags === userScenario.flags)) {
    const missing = assayFlagsOf(userScenario).find((flag) => lacks(tally.probeResults, flag));
    const cases = missing ? [] : [{ name: nameScenario(userScenario), scenario: userScenario }];
    // A long run's digests take quadratic time, and shorter failures already show the first step.
    const skipsDigests = userScenario.steps > LIMITS.kept_lines && !hasPassed();
    const plan = skipsDigests ? HASH_AND_DUMP : EVERY_OUTPUT;
    const [added] = await run(new Map(cases.map((testCase) => [testCase, plan])));
    if (missing)
      log("scenario", `skipping your scenario: the program doesn't support --${missing}`);
    const verdict = skipsDigests ? "has the correct final state in" : "passes";
    if (added?.result.outcome === "passed") log("scenario", `the program ${verdict} your scenario`);
  }
  const isLargeDue = large !== null && planned.plan.has(large) && hasPassed();
  const result = isLargeDue ? await examineAfter(planned, tally, large, interruption) : null;
  const large_run = classifyLargeRun(result);
  if (large && result && large_run === "compared") results.push({ testCase: large, result });
  if (results.some(isSlowLargeRun)) log("large", "the large run timed out; continuing");
  const suiteCount = results.length;
  if (hasPassed() && !interruption.isOver) {
    log("random", "no failure so far; running random scenarios");
    const isInTime = interruption.startTimeLimit(input.seconds / 2);
    const plan = withEveryOutput(drawCases(input, tally));
    await run(plan, (result) => result?.outcome !== "passed" || !isInTime());
  }
  return {
    examConfig: batched?.examConfig() ?? examConfig,
    results,
    tally,
    ...(large && { large_run }),
    randomCount: results.length - suiteCount,
    ...(auto && { auto: describeChoice(auto, ran, tally.probeResults, tally.without) }),
  };
}

/** Draws small scenarios that the program supports. The seed is fixed. */
function drawCases({ lab, examConfig }: ExplainInput, { probeResults }: SuiteTally): SuiteCase[] {
  const draws = new Draws({ hi: 0, lo: 1 });
  return Array.from({ length: examConfig.effort.extraScenarios }, (_, i) =>
    (i % 2 === 0 ? (lab.directed ?? lab.random) : lab.random)(draws),
  )
    .filter((parameters) => takesParameters(lab, parameters, probeResults))
    .map((parameters) => lab.scenario(parameters))
    .filter(({ steps, weight }) => steps > 0 && weight <= MAX_WEIGHT)
    .map((scenario) => ({ name: nameScenario(scenario), scenario }));
}
