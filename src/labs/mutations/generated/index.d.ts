import type { Run, RunOptions } from "../../lab.ts";
import type { BugVariant } from "../../parts/bug.ts";
import type { LayoutBugs } from "../layout_mutations.ts";
import type { MutationColumns } from "../mutation_columns.ts";
import type { Switch } from "../switch.ts";

/**
 * The simulation that `node scripts/mutants/main.ts` generates from a lab's sources. The modules
 * beside this file are not committed.
 */
export interface InstrumentedLab {
  readonly $: Switch;
  /**
   * Turns parsed values into the parameters of a run. Throws the same errors as the lab's own
   * `resolve`.
   */
  resolve(values: object): object;
  start(parameters: object, options: RunOptions): Run;
  /** The source region of each mutation, by mutation number. Index 0 is unused. */
  readonly regions: readonly number[];
  readonly ids: MutationColumns<IdColumn>;
  /** The rank of each mutation, by mutation number; 0 is the likeliest mistake. */
  readonly ranks: readonly number[];
  /** The numbers of the mutations that only change Assay's implementation details. */
  readonly own: Readonly<Record<"halves" | "memory", readonly number[]>>;
}

/** The parts of an id, between its colons. */
export type IdColumn = "name" | "mutator" | "hash";

/**
 * The description of a mutation, and its BrokenRule. `values` are joined by a space, and null is
 * stored as an empty string.
 */
export type TextColumn =
  | ("file" | "line" | "where" | "section" | "words" | "code")
  | ("breaks" | "place" | "is_spoken" | "values");

/** The classes worth trying, from data/<lab>/changes.json. */
export interface ClassColumns {
  readonly scenarios: readonly string[];
  /** By class: how many members it has. */
  readonly sizes: readonly number[];
  /** The mutation numbers of all members, class by class, delta-encoded. */
  readonly members: readonly number[];
  /**
   * By class, an outcome letter for each scenario. Classes missing from changes.json come last and
   * have no letters.
   */
  readonly outcomes: string;
  readonly bugs: Readonly<Record<number, readonly BugVariant[]>>;
}

export interface GeneratedLab {
  readonly simulation: () => Promise<InstrumentedLab>;
  readonly texts: () => Promise<{ readonly texts: MutationColumns<TextColumn> }>;
  readonly classes: () => Promise<{ readonly classes: ClassColumns }>;
  /** Null for a new lab that isn't in the registry yet. */
  readonly layoutBugs: LayoutBugs | null;
}

export const GENERATED: Readonly<Record<string, GeneratedLab>>;
