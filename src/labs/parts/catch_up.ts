/** How followers that were cut off catch up with the leader, in a lab whose dump is the snapshot of one replica. */
export interface CatchUp {
  /** The procedure that ends a cut, such as `heal()`. */
  readonly procedure: string;
  /** The parameter that chooses the replica, and the one that ends a run when the procedure returns. */
  readonly parameters: { readonly replica: string; readonly stop: string };
  /** The kind of field that says how far a replica has come. */
  readonly progress: string;
  /** The ids of the known bugs in the catch-up, which change only followers. */
  readonly bugs: readonly string[];
  /** What to check if a follower hasn't converged. */
  readonly advice: string;
  /** What to check if a follower is correct when the procedure returns, and wrong later. */
  readonly laterAdvice: string;
  /** What to add if the follower was seen to be correct only in other runs than those that fail. */
  readonly replayAdvice: string;
  /** What to check if the leader is wrong only in runs that end when the procedure returns. */
  readonly stopAdvice: string;
  /** Whether a run cuts any replica off. `parameters` are those of a scenario, as JSON. */
  hasCut(parameters: Readonly<Record<string, unknown>>): boolean;
  /** `parameters` are those of a scenario, as JSON. null for a run that never heals. */
  healOf(parameters: Readonly<Record<string, unknown>>): Heal | null;
}

export interface Heal {
  /** The step that heals. */
  readonly step: number;
  /** The follower whose snapshot is dumped; null for the leader. */
  readonly follower: number | null;
  /** Whether the run ends when the procedure returns. */
  readonly stops: boolean;
}

/** The id of the runbook's row for a follower that hasn't converged. */
export const CATCH_UP_ROW = "catch-up";
