import { LIMITS } from "../../base/limits.ts";
import { hasSmallBudget, workBudgetOf } from "../../base/run_context.ts";

/** A part of the search that was skipped or cut short. */
export type SearchPart =
  | "every-bug"
  | "pairs"
  | "states"
  | "near-states"
  | "more-states"
  | "extra-step"
  | "more-scenarios"
  | "more-pairs"
  | "more-carriers"
  | "more-hashes"
  | "every-change"
  | "more-changes"
  | "every-hypothesis"
  | "more-hypotheses"
  | "more-observations"
  | "more-events"
  | "more-sets"
  | "more-lines"
  | "effects"
  /** A bug or pair of bugs, by id. `reading` is the variant's index, if there are several. */
  | { readonly bugs: readonly string[]; readonly reading: number | null }
  /** A related scenario, as the lab describes it. */
  | { readonly scenario: string };

export type SkipReason =
  | "work-spent"
  | "bytes-spent"
  | "beyond-limit"
  | "large-dump"
  | "unkept-submission"
  | "many-steps"
  | "large-run"
  /** This oracle has a smaller budget than the usual limits. */
  | "small-budget"
  /** The search adds one change to a set at a time, and no addition matched the program better. */
  | "not-closer"
  /** The user ended the search. */
  | "ended";

export interface SkippedSearch {
  readonly what: SearchPart;
  readonly why: SkipReason;
}

/**
 * The causes of one kind that reproduce a submission, the likeliest first, with what the search
 * tried and skipped.
 */
export interface Matches<T> {
  readonly matching: readonly T[];
  readonly tried: number;
  readonly leftOut: readonly SkippedSearch[];
}

/**
 * A diagnosis's budget: simulated messages and steps, and bytes encoded, compared or hashed. It
 * doesn't count time, so that a submission always gets the same result.
 */
export class Budget {
  work: number;
  bytes: number;
  private readonly isSmall: boolean;
  readonly leftOut: SkippedSearch[] = [];
  private readonly cutShort = new Set<string>();

  /** `work` counts messages and steps. The byte budget is proportional to it. */
  constructor(work?: number) {
    const share = workBudgetOf({ diagnosis_work: work }) / LIMITS.diagnosis_work;
    this.isSmall = hasSmallBudget({ diagnosis_work: work });
    this.work = Math.floor(LIMITS.diagnosis_work * share);
    this.bytes = Math.floor(LIMITS.diagnosis_bytes * share);
  }

  /** Charges `amount` bytes. If over budget, records `what` as skipped and returns false. */
  spendBytes(amount: number, what: SearchPart): boolean {
    this.bytes -= amount;
    if (this.bytes >= 0) return true;
    const key = JSON.stringify(what);
    if (!this.cutShort.has(key)) {
      this.cutShort.add(key);
      this.skip(what, "bytes-spent");
    }
    return false;
  }

  skip(what: SearchPart, why: SkipReason): void {
    const isSpent = why === "work-spent" || why === "bytes-spent";
    this.leftOut.push({ what, why: isSpent && this.isSmall ? "small-budget" : why });
  }
}
