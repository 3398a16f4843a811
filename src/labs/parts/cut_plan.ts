import type { Link } from "../kernel/links.ts";

/** The members of a scenario that a plan needs. */
export interface CutScenario {
  /** The parsed parameters by name. */
  readonly values: object;
  /** The parameters as text, without defaults. */
  readonly query: readonly (readonly [name: string, text: string])[];
  readonly steps: number;
  /** The `unplugged` of the {@link EditedScenario} that this scenario came from. */
  readonly unplugged?: string | null;
}

/** A configured cut. It lasts in the steps from <= step < until. */
export interface PlannedCut {
  readonly from: number;
  readonly until: number;
  /** The nodes at which a diagram shows the cut. */
  readonly nodes: readonly number[];
  /** The links that lose all messages. */
  readonly links: readonly Link[];
  /** The nodes that it unplugs: nothing that they send or are sent arrives. Empty for a split or a single link. */
  readonly unplugged: readonly number[];
  /** For example `node 4 is cut off from all others`, without a full stop. */
  readonly words: string;
}

/** Which messages of a node a cut loses: all, those that it sends, or those to it. */
export const LINK_DIRECTIONS = ["both", "from", "to"] as const;
export type LinkDirection = (typeof LINK_DIRECTIONS)[number];

/** A cut that a user adds. */
export interface NewCut {
  readonly node: number;
  /** The node at the other end; null for all other nodes. */
  readonly other: number | null;
  readonly way: LinkDirection;
  readonly from: number;
  readonly until: number;
}

/** Cuts something off from the step `at` until the end of the run, or reconnects it. Nothing changes before that step. */
export type CutSwitch =
  /** A node, or its link to `other`. A node that is reconnected stays cut off from those that are still unplugged. */
  | {
      readonly node: number;
      readonly other: number | null;
      readonly at: number;
      readonly isCut: boolean;
    }
  /** Cuts off a group of nodes from the others. */
  | { readonly side: readonly number[]; readonly at: number }
  /** Ends one of the scenario's cuts, by its index. */
  | { readonly place: number; readonly at: number };

/** A scenario after its cuts were edited. */
export interface EditedScenario {
  /** Its parameters as text. */
  readonly parameters: Readonly<Record<string, string>>;
  /** The unplugged nodes, where the parameters can't tell which they are; else null. */
  readonly unplugged: string | null;
}

/** Reads and changes what a lab's scenarios cut off. */
export interface CutPlan {
  /** What can be cut. With `nodes`, a scenario has only one cut. A new one replaces it, or joins it if both last equally long. */
  readonly of: "links" | "nodes";
  /** The parameters that only configure cuts. */
  readonly parameters: readonly string[];
  /** The scenario's cuts in order of their beginning. */
  cutsIn(scenario: CutScenario): readonly PlannedCut[];
  /** The scenario with only the cuts whose indexes are in `retained`, plus `added` if given. */
  changed(scenario: CutScenario, retained: readonly number[], added: NewCut | null): EditedScenario;
  switched(scenario: CutScenario, change: CutSwitch): EditedScenario;
}
