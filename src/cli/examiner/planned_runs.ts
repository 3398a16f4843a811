import type { Exam } from "../../exam/exam.ts";
import {
  type Capabilities,
  type FlagSettings,
  NO_SETTINGS,
} from "../../exam/executions/capabilities.ts";
import type { CaseOutputs } from "../../exam/executions/outputs.ts";
import type { NamedCase } from "../../exam/plan/case_names.ts";
import {
  type CasePlan,
  countLeftOut,
  EVERY_OUTPUT,
  listCandidateCases,
  planProbes,
  planSuite,
  type SuitePlan,
  type SuiteRequest,
} from "../../exam/plan/plan_suite.ts";
import type { LabCase } from "../../exam/plan/suite_case.ts";
import { createTally, type SuiteTally } from "../../exam/verdict/decide_suite.ts";
import { TimeoutLimit } from "../../exam/verdict/timeouts.ts";
import { DeadlineError } from "../oracles/request_deadline.ts";
import { watchCase } from "../output/terminal/status_line.ts";
import { inParallel } from "../system/in_parallel.ts";
import type { Interruption } from "../system/interruption.ts";

/** Runs one program according to a suite's plan, alone or for --cross. */

/** A suite whose cases may depend on the results of its probes. */
export interface Planner<TCase> {
  readonly settings: FlagSettings;
  readonly probes: SuitePlan<TCase>;
  /**
   * Whether a few timeouts stop the exam. False in a custom lab, where some inputs may hang a
   * parser.
   */
  readonly limitsTimeouts: boolean;
  plan(capabilities: Capabilities): SuitePlan<TCase>;
}

/** The planner of an exam, whose cases are known beforehand. */
export interface ExamPlanner<TCase> extends Planner<TCase> {
  /** Every case that any plan may include. */
  readonly candidates: readonly TCase[];
  /** How many selected cases --without drops. */
  readonly leftOut: number;
}

export function plannerOf<TCase extends LabCase>(request: SuiteRequest<TCase>): ExamPlanner<TCase> {
  return {
    settings: request,
    candidates: listCandidateCases(request),
    leftOut: countLeftOut(request),
    probes: planProbes(request),
    limitsTimeouts: true,
    plan: (capabilities) => planSuite(request, capabilities),
  };
}

/** In a custom lab, every program gets every case. */
export function customLabPlanner<TCase>(
  cases: readonly TCase[],
  settings = NO_SETTINGS,
): ExamPlanner<TCase> {
  return {
    settings,
    candidates: cases,
    leftOut: 0,
    probes: new Map(),
    limitsTimeouts: false,
    plan: () => withEveryOutput(cases),
  };
}

export function withEveryOutput<TCase>(cases: readonly TCase[]): SuitePlan<TCase> {
  return new Map(cases.map((testCase) => [testCase, EVERY_OUTPUT]));
}

export class PlannedRuns<TCase extends NamedCase, Run extends { readonly outputs: CaseOutputs }> {
  private readonly planner: Planner<TCase>;
  private readonly start: (testCase: TCase, plan: CasePlan) => Promise<Run>;
  private readonly interruption: Interruption | undefined;
  private readonly opened = new Map<TCase, Run>();
  private readonly timeouts = new TimeoutLimit();
  /** The names of the cases that were running when a signal ended the exam. */
  readonly cutOff = new Set<string>();

  constructor(
    planner: Planner<TCase>,
    start: (testCase: TCase, plan: CasePlan) => Promise<Run>,
    interruption?: Interruption,
  ) {
    this.planner = planner;
    this.start = start;
    this.interruption = interruption;
  }

  get isStopped(): boolean {
    return this.planner.limitsTimeouts && this.timeouts.isReached;
  }

  /** Runs the probes and returns the initial tally. */
  async open(jobs: number): Promise<SuiteTally> {
    await inParallel([...this.planner.probes], jobs, async ([testCase, plan]) => {
      const run = await this.run(testCase, plan);
      if (run !== null) this.opened.set(testCase, run);
    });
    return createTally(
      this.planner.settings,
      [...this.opened.values()].map(({ outputs }) => outputs),
    );
  }

  /**
   * Runs a case, or reuses its result if it already ran as a probe. Returns null once too many
   * cases have timed out, or if a signal arrived before the run finished.
   */
  async run(testCase: TCase, plan: CasePlan): Promise<Run | null> {
    if (this.opened.has(testCase) || this.isStopped || this.interruption?.isOver)
      return this.opened.get(testCase) ?? null;
    const running = watchCase(testCase.name, () => this.start(testCase, plan));
    const run = await this.watch(testCase, running).catch((error) => {
      if (error instanceof DeadlineError) return null;
      throw error;
    });
    // Discard an interrupted run: the signal killed the program, so its output may be truncated.
    if (run === null || this.cutOff.has(testCase.name)) return null;
    this.timeouts.add(run.outputs);
    return run;
  }

  /** Awaits a run, and records the case in `cutOff` if a signal has arrived. */
  watch<T>(testCase: TCase, run: Promise<T>): Promise<T> {
    return run.finally(() => {
      if (this.interruption?.isOver) this.cutOff.add(testCase.name);
    });
  }
}

/** Returns the report's `interrupted` field if a signal stopped the exam. */
export function interruptionFields(
  { isOver }: Interruption,
  ...runners: readonly { readonly cutOff: ReadonlySet<string> }[]
): Pick<Exam, "interrupted"> {
  const running = [...new Set(runners.flatMap(({ cutOff }) => [...cutOff]))].sort();
  return isOver ? { interrupted: { running } } : {};
}
