import { isBad } from "../../../exam/case_facts.ts";
import type { Case, OddProgram } from "../../../exam/exam.ts";
import { knownCapabilities, summarizeTally } from "../../../exam/verdict/decide_suite.ts";
import { buildExam } from "../../../exam/verdict/exam_of.ts";
import type { Lab } from "../../../labs/lab.ts";
import { type CommandLine, parseJobs } from "../../arguments/options.ts";
import { checkerOf } from "../../oracles/oracles.ts";
import type { Interruption } from "../../system/interruption.ts";
import type { ShrunkFailure, SuiteCase } from "../cases.ts";
import { examineAll, type ProgramResults, planProgram } from "../examine.ts";
import { shrinkAndConclude } from "../simulated/conclude_shrunk.ts";
import { buildExamConfig, examinerOf } from "../simulated/examine_scenario.ts";
import { createShrinker } from "../simulated/shrink.ts";
import type { CrossRunner } from "./cross_lab.ts";

/**
 * If one program matches Assay's specification in every case, runs a plain exam on the programs
 * that differ from it, to find their bugs. Skips a group that outnumbers the matching programs: it
 * may have changed a rule on purpose.
 */
export async function examineOddPrograms(
  lab: Lab,
  commandLine: CommandLine,
  runner: CrossRunner<SuiteCase>,
  results: ReadonlyMap<SuiteCase, Case>,
  shrunk: readonly ShrunkFailure<SuiteCase>[],
  interruption: Interruption,
): Promise<OddProgram[]> {
  const rows = [...results].filter(([{ is_large }]) => !is_large);
  const isSpecified = (name: string, { cross }: Case) => cross?.baseline?.agreeing.includes(name);
  const runs = [...rows.map(([, result]) => result), ...shrunk.map(({ result }) => result)];
  const like = runner.programs.find(({ name }) => runs.every((run) => isSpecified(name, run)));
  if (like === undefined) return [];
  const differs = (name: string, result: Case) =>
    result.outcome === "failed" &&
    result.cross?.groups.flat().includes(name) &&
    !isSpecified(name, result);
  /**
   * The programs that always agree with `name`, including itself. Only the first of such a group is
   * examined.
   */
  const alliesOf = (name: string) =>
    runner.programs.filter(
      (other) => other.name === name || rows.every(([, result]) => agree(result, name, other.name)),
    );
  const cases = rows.map(([testCase]) => testCase);
  const oddPrograms: OddProgram[] = [];
  for (const { name, command } of runner.programs) {
    if (interruption.isOver || !rows.some(([, result]) => differs(name, result))) continue;
    const allies = alliesOf(name);
    if (allies.length > alliesOf(like.name).length || allies[0]?.name !== name) continue;
    const plain = await examineAlone(
      lab,
      commandLine,
      runner,
      command,
      cases,
      shrunk,
      interruption,
    );
    oddPrograms.push({ name, like: like.name, ...plain });
  }
  return oddPrograms;
}

function agree({ cross }: Case, a: string, b: string): boolean {
  return cross?.groups.some((group) => group.includes(a) && group.includes(b)) === true;
}

async function examineAlone(
  lab: Lab,
  commandLine: CommandLine,
  { lab: { settings }, plannedAlone }: CrossRunner<SuiteCase>,
  program: string,
  cases: readonly SuiteCase[],
  shrunk: readonly ShrunkFailure<SuiteCase>[],
  interruption: Interruption,
): Promise<Omit<OddProgram, "name" | "like">> {
  const examConfig = buildExamConfig(
    commandLine,
    { ...settings, program },
    await checkerOf(commandLine),
  );
  const schedule = { jobs: parseJobs(commandLine), interruption };
  const planned = await planProgram(examinerOf(examConfig), plannedAlone, schedule);
  const [examined] = await examineAll([planned], cases, schedule);
  const { results, tally } = examined as ProgramResults<SuiteCase>;
  const context = { lab, examConfig, capabilities: knownCapabilities(tally), ...schedule };
  // Reuse the cases that the cross exam shrank, so that both explain the same run.
  const simplest = new Map(shrunk.map(({ original, testCase }) => [original, testCase]));
  const {
    versions,
    conclusion = null,
    cases: all,
    ...findings
  } = await shrinkAndConclude(
    context,
    results,
    createShrinker(
      examConfig,
      interruption,
      async ({ testCase }) => simplest.get(testCase) ?? testCase,
    ),
    results.filter(({ testCase }) => simplest.has(testCase)),
  );
  return {
    totals: buildExam({ program, lab: lab.id, suite: "", versions }, all).totals,
    cases: all.filter(({ outcome }) => isBad(outcome)),
    conclusion,
    lacks: summarizeTally(tally).lacks,
    differing_runs: findings.differing_runs,
    ignored_flags: findings.ignored_flags,
  };
}
