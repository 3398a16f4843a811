import { missingFlags } from "../../engine/verdict/capabilities.ts";
import { wrongRunOf } from "../../engine/wrong_runs.ts";
import { DivergenceSearch } from "../exam/divergence_search.ts";
import type { ProgramObserver } from "../program/program_observer.ts";
import { contractScenario } from "./contract_scenario.ts";
import { diagnoseDump } from "./dump_diagnosis.ts";
import type { ExplainInput } from "./explain_input.ts";
import { wrongRunOutputs } from "./observed_runs.ts";

/** The reports on programs whose cause can't be searched for. */

/** How many failing scenarios are rerun to detect nondeterminism. */
export const RERUN_SCENARIOS = 3;

/** The report on a program that can't be examined. */
export const EMPTY_REPORT = {
  spent_budget: null,
  beyond_suites: 0,
  unweighed: 0,
  faults: [],
  rules: {},
  smallest: null,
  first_event: null,
  differing_runs: null,
  crash: null,
  has_other_events: false,
  rule: null,
  answer: null,
};

/** Reports on a nondeterministic program. The divergences and the dump of single runs hint at what varies. */
export async function reportNondeterminism(input: ExplainInput, observer: ProgramObserver) {
  const { lab, examConfig, interruption } = input;
  await observer.observe([contractScenario(lab)], 1);
  const wrong = wrongRunOutputs(observer)
    .slice(0, RERUN_SCENARIOS)
    .flatMap(({ scenario }) => observer.fullRunOutput(scenario) ?? []);
  const finder = new DivergenceSearch(examConfig, observer.capabilities);
  const shouldContinue = (): boolean => !interruption.isOver;
  await finder.search(wrong.map(wrongRunOf), { jobs: 1, shouldContinue, shortens: false });
  const dump = await diagnoseDump(input, observer);
  return {
    is_ended: false,
    trouble: [],
    ...EMPTY_REPORT,
    faults: [...finder.divergences],
    ...dump,
    lacks: missingFlags(observer.capabilities, examConfig.without).lacks,
  };
}
