import {
  type CasePlan,
  candidatesOf,
  EVERY_OUTPUT,
  planOpening,
  planSuite,
  type SuitePlan,
  type SuiteRequest,
} from "../../engine/plan/plan_suite.ts";
import type { LabCase } from "../../engine/plan/suite_case.ts";
import { type SuiteTally, startTally } from "../../engine/verdict/decide_suite.ts";
import { type FlagSettings, NO_SETTINGS, type Offers } from "../../engine/verdict/offers.ts";
import type { CaseOutputs } from "../../engine/verdict/outputs.ts";
import { TimeoutLimit } from "../../engine/verdict/timeouts.ts";
import type { Exam } from "../../report/exam/exam.ts";
import { inParallel } from "../in_parallel.ts";
import type { Interruption } from "../interruption.ts";
import { DeadlineError } from "../oracles/request_deadline.ts";
import type { NamedCase } from "./cases.ts";

/** Runs one program by the plan of a suite, alone or for --cross. */

/** A suite whose cases may depend on what its opening shows. */
export interface Planner<One> {
  readonly settings: FlagSettings;
  readonly opening: SuitePlan<One>;
  /** Whether a few timeouts end the exam. In a user's own lab, single inputs may well hang a parser. */
  readonly limitsTimeouts: boolean;
  plan(offers: Offers): SuitePlan<One>;
}

/** The planner of an exam, whose cases are known beforehand. */
export interface ExamPlanner<One> extends Planner<One> {
  /** Every case that some program gets. */
  readonly candidates: readonly One[];
}

export function plannerOf<One extends LabCase>(request: SuiteRequest<One>): ExamPlanner<One> {
  return {
    settings: request,
    candidates: candidatesOf(request),
    opening: planOpening(request),
    limitsTimeouts: true,
    plan: (offers) => planSuite(request, offers),
  };
}

/** In a user's own lab, every program gets every case. */
export function ownLabPlanner<One>(
  cases: readonly One[],
  settings = NO_SETTINGS,
): ExamPlanner<One> {
  return {
    settings,
    candidates: cases,
    opening: new Map(),
    limitsTimeouts: false,
    plan: () => withEveryOutput(cases),
  };
}

export function withEveryOutput<One>(cases: readonly One[]): SuitePlan<One> {
  return new Map(cases.map((one) => [one, EVERY_OUTPUT]));
}

export class PlannedRuns<One extends NamedCase, Run extends { readonly outputs: CaseOutputs }> {
  private readonly planner: Planner<One>;
  private readonly start: (one: One, plan: CasePlan) => Promise<Run>;
  private readonly interruption: Interruption | undefined;
  private readonly opened = new Map<One, Run>();
  private readonly timeouts = new TimeoutLimit();
  /** The names of the cases that were running when a signal ended the exam. */
  readonly cutOff = new Set<string>();

  constructor(
    planner: Planner<One>,
    start: (one: One, plan: CasePlan) => Promise<Run>,
    interruption?: Interruption,
  ) {
    this.planner = planner;
    this.start = start;
    this.interruption = interruption;
  }

  get isStopped(): boolean {
    return this.planner.limitsTimeouts && this.timeouts.isReached;
  }

  /** Runs the opening cases, and returns the tally to begin with. */
  async open(jobs: number): Promise<SuiteTally> {
    await inParallel([...this.planner.opening], jobs, async ([one, plan]) => {
      const run = await this.run(one, plan);
      if (run !== null) this.opened.set(one, run);
    });
    return startTally(
      this.planner.settings,
      [...this.opened.values()].map(({ outputs }) => outputs),
    );
  }

  /** An opening case doesn't run again. null once too many cases have timed out, or if a signal came before the run had finished. */
  async run(one: One, plan: CasePlan): Promise<Run | null> {
    if (this.opened.has(one) || this.isStopped || this.interruption?.isOver)
      return this.opened.get(one) ?? null;
    const run = await this.watch(one, this.start(one, plan)).catch((error) => {
      if (error instanceof DeadlineError) return null;
      throw error;
    });
    // The signal has ended the program too, and may have cut its output short.
    if (run === null || this.cutOff.has(one.name)) return null;
    this.timeouts.add(run.outputs);
    return run;
  }

  /** Waits for a run of a case, and notes if a signal comes meanwhile. */
  watch<T>(one: One, run: Promise<T>): Promise<T> {
    return run.finally(() => {
      if (this.interruption?.isOver) this.cutOff.add(one.name);
    });
  }
}

/** The member of an exam that a signal has ended; none otherwise. */
export function interruptedOf(
  { isOver }: Interruption,
  ...runners: readonly { readonly cutOff: ReadonlySet<string> }[]
): Pick<Exam, "interrupted"> {
  const running = [...new Set(runners.flatMap(({ cutOff }) => [...cutOff]))].sort();
  return isOver ? { interrupted: { running } } : {};
}
