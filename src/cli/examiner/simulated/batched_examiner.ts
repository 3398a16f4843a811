import { isBad } from "../../../exam/case_facts.ts";
import type { CaseOutputs } from "../../../exam/executions/outputs.ts";
import type { CasePlan } from "../../../exam/plan/plan_suite.ts";
import { decideCase } from "../../../exam/verdict/decide_case.ts";
import type { BatchOracle } from "../../oracles/batch_oracle.ts";
import { stateOracleOf } from "../../oracles/oracles.ts";
import { DigestChecker } from "../../program/digest_checker.ts";
import { inParallel } from "../../system/in_parallel.ts";
import type { SuiteCase } from "../cases.ts";
import type { Examiner, ExamSchedule } from "../examine.ts";
import { type ExamConfig, examinerOf } from "./examine_scenario.ts";

export interface BatchedExaminer extends Examiner<SuiteCase> {
  /** The current config: local checks until the oracle fails to confirm a case, then direct. */
  examConfig(): ExamConfig;
}

/**
 * Creates an examiner that compares outputs locally and has the oracle confirm them in batches.
 * Unconfirmed cases, and all later ones, run with `direct`, which sends one request per output.
 */
export function batchedExaminer(
  direct: ExamConfig,
  oracle: BatchOracle,
  { jobs, interruption }: ExamSchedule,
): BatchedExaminer {
  const digestChecker = new DigestChecker(direct, stateOracleOf(undefined));
  const local = { ...direct, checker: oracle.checker, digestChecker };
  const [here, remote] = [examinerOf(local), examinerOf(direct)];
  const undecided = new WeakMap<CaseOutputs, { testCase: SuiteCase; plan: CasePlan | undefined }>();
  let isDirect = false;
  return {
    examConfig: () => (isDirect ? direct : local),
    async run(testCase, plan) {
      if (isDirect) return remote.run(testCase, plan);
      const run = await here.run(testCase, plan);
      undecided.set(run.outputs, { testCase, plan });
      return run;
    },
    diagnose: (...args) => (isDirect ? remote : here).diagnose(...args),
    async settle(runs) {
      const asked = runs.flatMap(({ outputs }) => {
        const known = undecided.get(outputs);
        undecided.delete(outputs);
        return known ? { ...known, scenario: known.testCase.scenario, outputs } : [];
      });
      const confirmed = await oracle.confirm(asked);
      const doubted = new Map(
        asked.filter((_, at) => !confirmed[at]).map((pending) => [pending.outputs, pending]),
      );
      isDirect ||= doubted.size > 0;
      return inParallel(runs, jobs, async (run) => {
        const again = doubted.get(run.outputs);
        if (again === undefined) return run;
        const rerun = interruption?.isOver ? null : await remote.run(again.testCase, again.plan);
        if (!interruption?.isOver) return rerun;
        // Interrupted: keep a local failure, but drop a pass, which only the oracle can grant.
        return isBad(decideCase(run.outputs).outcome) ? run : null;
      });
    },
  };
}
