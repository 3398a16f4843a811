import type { Link } from "../kernel/links.ts";

/** The scenario fields that a {@link CutPlan} needs. */
export interface CutScenario {
  /** The parsed parameters by name. */
  readonly values: object;
  /** The parameters as strings, without defaults. */
  readonly query: readonly (readonly [name: string, text: string])[];
  readonly steps: number;
  /** {@link EditedScenario.unplugged}, carried over from the last edit. */
  readonly unplugged?: string | null;
}

/** A cut in a scenario, lasting for the steps from <= step < until. */
export interface PlannedCut {
  readonly from: number;
  readonly until: number;
  /** The nodes at which a diagram shows the cut. */
  readonly nodes: readonly number[];
  /** The links that lose all messages. */
  readonly links: readonly Link[];
  /** The nodes that lose all messages in both directions. Empty for a split or a single link. */
  readonly unplugged: readonly number[];
  /** A description without a full stop, such as `node 4 is cut off from all others`. */
  readonly words: string;
}

/** A cut that a user adds at a node, lasting for the steps from <= step < until. */
export interface NewCut {
  readonly node: number;
  readonly from: number;
  readonly until: number;
}

/**
 * An edit that disconnects or reconnects something from step `at` to the end of the run. Earlier
 * steps are unaffected.
 */
export type CutSwitch =
  /**
   * Toggles a node, or only its link to `other`. A reconnected node still can't reach nodes that
   * remain unplugged.
   */
  | {
      readonly node: number;
      readonly other: number | null;
      readonly at: number;
      readonly isCut: boolean;
    }
  /** Cuts off a group of nodes from the others. */
  | { readonly side: readonly number[]; readonly at: number }
  /** Ends the cut with index `place`. */
  | { readonly place: number; readonly at: number };

export interface EditedScenario {
  readonly parameters: Readonly<Record<string, string>>;
  /**
   * Unplugged nodes as `tick,node,…`. Set only when every link is cut, because the links then don't
   * identify the nodes.
   */
  readonly unplugged: string | null;
}

/** Reads and edits the cuts in a lab's scenarios. */
export interface CutPlan {
  /**
   * What can be cut. With `nodes`, a scenario has only one cut, and a new one must cover the same
   * steps.
   */
  readonly of: "links" | "nodes";
  /** The parameters that only configure cuts. */
  readonly parameters: readonly string[];
  /** Lists the scenario's cuts, sorted by start. */
  cutsIn(scenario: CutScenario): readonly PlannedCut[];
  /** Drops all messages to the node. Only a plan `of` links can do this. */
  silenced?(scenario: CutScenario, added: NewCut): EditedScenario;
  switched(scenario: CutScenario, change: CutSwitch): EditedScenario;
}
