import { type RunOutput, RunOutputChecker, UNLIMITED } from "../../diagnose/explain/run_outputs.ts";
import { loadAutoSuite } from "../../engine/auto_suite.ts";
import { usesAnyFlag } from "../../engine/plan/plan_suite.ts";
import { type Capabilities, missingFlags } from "../../engine/verdict/capabilities.ts";
import { classifyLargeRun } from "../../engine/verdict/decide_suite.ts";
import { Draws } from "../../labs/kernel/draws.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import type { AutoPart } from "../../report/exam/exam.ts";
import type { ProgramObserver } from "../program/program_observer.ts";
import { notice } from "../usage.ts";
import { largeCaseOf } from "./cases.ts";
import { type ExamConfig, examine } from "./examine_scenario.ts";

/** How many scenarios run before the results are checked. */
const BATCH_SIZE = 8;
/** Heavier scenarios are skipped: small ones reveal protocol bugs just as well, and faster. */
const MAX_WEIGHT = 50_000;

/** How many extra scenarios were run, and which of them failed. */
export interface ExtraScenarioResults {
  readonly scenarios: number;
  readonly wrong: readonly Scenario[];
}

interface ExtraScenarioOptions {
  /** How many scenarios are drawn. */
  readonly count: number;
  readonly jobs: number;
  readonly shouldContinue: () => boolean;
  readonly first?: Scenario | null;
  /** If there are any, these run instead of random ones. */
  readonly instead?: readonly Scenario[];
}

/** A part of the suite `auto`, for a program that refuses flags of `thorough` and of random scenarios; none for any other. */
export async function substitutesFor(
  lab: Lab,
  capabilities: Capabilities,
  wanted: AutoPart,
): Promise<Scenario[]> {
  const auto = missingFlags(capabilities).refused_flags && (await loadAutoSuite(lab));
  return (auto?.cases ?? []).flatMap(({ part, scenario }) => (part === wanted ? scenario : []));
}

/** Runs a program on `first`, then on random scenarios, until some fail or `shouldContinue` returns false. The seed is fixed. */
export async function runExtraScenarios(
  lab: Lab,
  observer: Pick<ProgramObserver, "observe" | "fullRunOutput">,
  { count, jobs, shouldContinue, first = null, instead = [] }: ExtraScenarioOptions,
): Promise<ExtraScenarioResults> {
  if (first !== null) {
    await observer.observe([first], jobs);
    const runOutput = observer.fullRunOutput(first);
    if (runOutput !== null && (await isWrongOutput(runOutput)))
      return { scenarios: 1, wrong: [first] };
  }
  const draws = new Draws({ hi: 0, lo: 1 });
  const drawn = Array.from({ length: count }, (_, i) => {
    const draw = i % 2 === 0 ? (lab.directed ?? lab.random) : lab.random;
    return lab.scenario(draw(draws));
  });
  const small =
    instead.length > 0
      ? instead
      : drawn.filter(({ steps, weight }) => steps > 0 && weight <= MAX_WEIGHT);
  let scenarios = 0;
  for (let i = 0; i < small.length && shouldContinue(); i += BATCH_SIZE) {
    const batch = small.slice(i, i + BATCH_SIZE);
    await observer.observe(batch, jobs);
    const wrong: Scenario[] = [];
    for (const scenario of batch) {
      const runOutput = observer.fullRunOutput(scenario);
      if (runOutput === null) continue;
      scenarios++;
      if (await isWrongOutput(runOutput)) wrong.push(scenario);
    }
    if (wrong.length > 0) return { scenarios, wrong };
  }
  return { scenarios, wrong: [] };
}

/** Examines the large run as an exam does. null unless the program fails it. */
export async function failedLargeRun(lab: Lab, examConfig: ExamConfig): Promise<Scenario | null> {
  const large = largeCaseOf(lab);
  if (large === null || usesAnyFlag(examConfig.without, large)) return null;
  const result = await examine(examConfig, large);
  if (classifyLargeRun(result) === "compared")
    return result.outcome === "passed" ? null : large.scenario;
  const why = classifyLargeRun(result) === "refused" ? "the program refused" : "took too long";
  notice(`assay explain: skips the large run, which ${why}`);
  return null;
}

export async function isWrongOutput(runOutput: RunOutput): Promise<boolean> {
  return (await new RunOutputChecker(undefined, UNLIMITED).of(runOutput)).isWrong;
}
