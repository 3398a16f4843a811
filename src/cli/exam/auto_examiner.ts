import {
  type AutoCase,
  type AutoSuite,
  chooseCases,
  isOpening,
  planOf,
} from "../../front_door/auto_suite.ts";
import { type Offers, offersAfter } from "../../front_door/verdict/offers.ts";
import { ownFlagsOf } from "../../front_door/verdict/scenario_flags.ts";
import type { SuiteCase } from "./cases.ts";
import { type CaseRun, type Examiner, type ExamSchedule, inParallel } from "./examine.ts";

export function autoCases({ lab, cases }: AutoSuite): SuiteCase[] {
  return cases.map((auto) => ({
    name: `${lab.id}/${auto.listed.id}`,
    scenario: auto.scenario,
    auto,
  }));
}

export interface AutoExaminer extends Examiner<SuiteCase> {
  readonly offers: Offers;
  readonly chosen: readonly AutoCase[];
}

/** Runs the opening cases of `auto`, and returns an examiner for the cases that they choose. */
export async function openAutoExam(
  suite: AutoSuite,
  examiner: Examiner<SuiteCase>,
  required: readonly string[],
  { jobs, interruption }: ExamSchedule,
): Promise<AutoExaminer> {
  let offers: Offers = {};
  const runs = new Map<string, CaseRun>();
  const run = async (one: SuiteCase): Promise<CaseRun> =>
    runs.get(one.name) ?? examiner.run(one.auto ? { ...one, plan: planOf(one.auto, offers) } : one);
  const opening = autoCases(suite).filter(({ auto }) => auto && isOpening(auto));
  await inParallel(opening, jobs, async (one) => {
    if (!interruption?.isOver) runs.set(one.name, await run(one));
  });
  for (const { outputs } of runs.values()) offers = offersAfter(offers, outputs);
  const chosen = chooseCases(suite.cases, offers, required);
  const takes = ({ auto, scenario }: SuiteCase): boolean =>
    auto ? chosen.includes(auto) : ownFlagsOf(scenario).every((flag) => offers[flag] === "offered");
  return { ...examiner, run, takes, offers, chosen };
}
