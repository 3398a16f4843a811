import type { Effort } from "../effort.ts";
import type { ExplainInput } from "./explain_input.ts";

/** The searches for divergences and crashes each get extra time: the budget divided by this. */
const EXTRA_TIME_DIVISOR = 4;

/** The time of --budget. It is unlimited until {@link begin}. */
export class ExplainBudget {
  private readonly input: ExplainInput;
  private readonly effort: Effort;
  private deadline = Number.POSITIVE_INFINITY;
  private hasTimeForProof = false;

  constructor(input: ExplainInput) {
    this.input = input;
    this.effort = input.examConfig.effort;
  }

  get hasBegun(): boolean {
    return this.deadline !== Number.POSITIVE_INFINITY;
  }

  get isOver(): boolean {
    return this.input.interruption.isOver || this.effort.now() > this.deadline;
  }

  get secondsLeft(): number {
    return Math.ceil((this.deadline - this.effort.now()) / 1000);
  }

  begin(): void {
    this.deadline = this.effort.now() + 1000 * this.input.seconds;
  }

  /** Gives the whole budget again from now on, but only once. */
  giveTimeForProof(): void {
    if (this.hasTimeForProof) return;
    this.hasTimeForProof = true;
    this.deadline = Math.max(this.deadline, this.effort.now() + 1000 * this.input.seconds);
  }

  /** Returns a function that is true for half of the remaining time. */
  startHalfOfRest(): () => boolean {
    const end = (this.effort.now() + this.deadline) / 2;
    return () => this.effort.now() < end;
  }

  /** Returns a function that is true until the extra time is spent, or the user interrupts. */
  startExtraTime(): () => boolean {
    return this.input.interruption.startTimeLimit(this.input.seconds / EXTRA_TIME_DIVISOR);
  }
}
