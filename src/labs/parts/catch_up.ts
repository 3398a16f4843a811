/** How partitioned followers catch up, in a lab whose dump is a single replica's snapshot. */
export interface CatchUp {
  /** The procedure that ends a cut, such as `heal()`. */
  readonly procedure: string;
  /** The parameters that select the replica, stop the run after `procedure`, and set the cut. */
  readonly parameters: {
    readonly replica: string;
    readonly stop: string;
    readonly cut: readonly string[];
  };
  /** The most followers that a program may cut off by default, which leaves the leader a quorum. */
  readonly maxCut: number;
  /** The field that shows how far a replica has got, such as `commit_index`. */
  readonly progress: string;
  /** The ids of the known catch-up bugs, which affect only followers. */
  readonly bugs: readonly string[];
  /** What to check if a follower hasn't converged. */
  readonly advice: string;
  /** What to check if a follower is correct when `procedure` returns, but wrong later. */
  readonly laterAdvice: string;
  /** What to check before that, if the follower was only seen to be correct in other workloads. */
  readonly replayAdvice: string;
  /** What to check if the leader is wrong only in runs that stop when `procedure` returns. */
  readonly stopAdvice: string;
  /** What to check if a state stops changing when `procedure` runs. */
  readonly stuckAdvice: string;
  /** What to check if only followers are wrong, even in a run that cuts off none of them. */
  readonly replicationAdvice: string;
  /** The specification section for `procedure` and replication. */
  readonly section: string;
  /** Whether the run cuts off any replica. Takes `Scenario.parameters`. */
  hasCut(parameters: Readonly<Record<string, unknown>>): boolean;
  /** Whether the run's dump is a follower's snapshot. Takes `Scenario.parameters`. */
  dumpsFollower(parameters: Readonly<Record<string, unknown>>): boolean;
  /** Describes the run's heal, or returns null if it never heals. Takes `Scenario.parameters`. */
  healOf(parameters: Readonly<Record<string, unknown>>): Heal | null;
  /** Lists the outputs in which a correct run has a follower behind the leader. */
  outputsWithLag(parameters: Readonly<Record<string, unknown>>): readonly ("dump" | "digests")[];
}

export interface Heal {
  /** The step in which the heal happens. */
  readonly step: number;
  /** The follower whose snapshot is dumped; null for the leader. */
  readonly follower: number | null;
  /** Whether the run stops right after the heal. */
  readonly stops: boolean;
  /** Whether the parameters cut off the dumped replica or its leader. */
  readonly isCutOff: boolean;
  /** Whether the run has the default cut. The course lets a program choose other followers. */
  readonly isCutOpen: boolean;
}

/** The id of the runbook row for a follower that hasn't converged. */
export const CATCH_UP_ROW = "catch-up";
