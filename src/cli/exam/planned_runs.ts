import {
  type CasePlan,
  candidatesOf,
  EVERY_OUTPUT,
  planOpening,
  planSuite,
  type SuitePlan,
  type SuiteRequest,
} from "../../front_door/plan/plan_suite.ts";
import type { LabCase } from "../../front_door/plan/suite_case.ts";
import { type SuiteTally, startTally } from "../../front_door/verdict/decide_suite.ts";
import { type FlagSettings, NO_SETTINGS, type Offers } from "../../front_door/verdict/offers.ts";
import type { CaseOutputs } from "../../front_door/verdict/outputs.ts";
import { TimeoutLimit } from "../../front_door/verdict/timeouts.ts";
import { inParallel } from "../in_parallel.ts";
import type { Interruption } from "../interruption.ts";
import { DeadlineError } from "../oracles/request_deadline.ts";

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

export class PlannedRuns<One, Run extends { readonly outputs: CaseOutputs }> {
  private readonly planner: Planner<One>;
  private readonly start: (one: One, plan: CasePlan) => Promise<Run>;
  private readonly opened = new Map<One, Run>();
  private readonly timeouts = new TimeoutLimit();

  constructor(planner: Planner<One>, start: (one: One, plan: CasePlan) => Promise<Run>) {
    this.planner = planner;
    this.start = start;
  }

  get isStopped(): boolean {
    return this.planner.limitsTimeouts && this.timeouts.isReached;
  }

  /** Runs the opening cases, and returns the tally to begin with. */
  async open(jobs: number, interruption?: Interruption): Promise<SuiteTally> {
    await inParallel([...this.planner.opening], jobs, async ([one, plan]) => {
      const run = interruption?.isOver ? null : await this.run(one, plan);
      if (run !== null) this.opened.set(one, run);
    });
    return startTally(
      this.planner.settings,
      [...this.opened.values()].map(({ outputs }) => outputs),
    );
  }

  /** An opening case doesn't run again. null once too many cases have timed out, or if Ctrl-C has cut off its oracle. */
  async run(one: One, plan: CasePlan): Promise<Run | null> {
    if (this.opened.has(one) || this.isStopped) return this.opened.get(one) ?? null;
    const run = await this.start(one, plan).catch((error) => {
      if (error instanceof DeadlineError) return null;
      throw error;
    });
    if (run !== null) this.timeouts.add(run.outputs);
    return run;
  }
}
