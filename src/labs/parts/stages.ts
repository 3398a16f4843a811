/**
 * A step in building a node's final state. A node that hasn't reached a stage still has the initial
 * values in that stage's fields, and in those of all later stages.
 */
export interface RunStage {
  /** The node fields that the step sets. A list, such as `history[]`, includes its count. */
  readonly fields: readonly string[];
  /** The step's name, as the subject of "… didn't finish". */
  readonly step: string;
  /** The specification section that describes the step. */
  readonly section: string;
  /** The phrase that follows "no node has", such as "accepted an epoch". */
  readonly action: string;
  /** Names the values that are correct after this step, such as "roles and epochs". */
  readonly correct: string;
  /** The runbook rows whose advice is about this step, so it needs the earlier steps done. */
  readonly rows?: readonly string[];
  /** Runbook rows whose advice is about followers, and assumes that the leader did this step. */
  readonly follower_rows?: readonly string[];
  /** What sets off the step, if it isn't the previous one. Cited if no node has done the step. */
  readonly trigger?: { readonly name: string; readonly section: string };
}
