import type { Run, RunOptions } from "../../lab.ts";
import type { BugVariant } from "../../parts/bug.ts";
import type { MutationColumns } from "../mutation_columns.ts";
import type { Switch } from "../switch.ts";

/** What `node scripts/mutants.ts` generates from a lab's sources; the modules beside this file are not committed. */
export interface InstrumentedLab {
  readonly $: Switch;
  /** The parameters of a run, of values as they were read. Throws what the lab's own does. */
  resolve(values: object): object;
  start(parameters: object, options: RunOptions): Run;
  /** By number of a mutant, from 1 (0 is none): the region of the sources that it is in. */
  readonly regions: readonly number[];
  readonly ids: MutationColumns<IdColumn>;
  /** By number: how likely the mistake is, from 0. */
  readonly ranks: readonly number[];
  /** The numbers of the mutants that only change code of our own. */
  readonly own: Readonly<Record<"halves" | "memory", readonly number[]>>;
}

/** The parts of an id, between its colons. */
export type IdColumn = "name" | "mutator" | "hash";

/** A mutant in words, and its BrokenRule. `values` are joined by a space, and what is null is empty. */
export type TextColumn =
  | ("file" | "line" | "where" | "section" | "words" | "code")
  | ("breaks" | "place" | "is_spoken" | "values");

/** The classes worth trying, from data/<lab>/changes.json. */
export interface ClassColumns {
  readonly scenarios: readonly string[];
  /** By class: how many members it has. */
  readonly sizes: readonly number[];
  /** The numbers of all members, class by class, as differences. */
  readonly members: readonly number[];
  /** By class, a letter for each scenario. Classes that the file doesn't have come last, and have none. */
  readonly outcomes: string;
  readonly bugs: Readonly<Record<number, readonly BugVariant[]>>;
}

export interface GeneratedLab {
  readonly simulation: () => Promise<InstrumentedLab>;
  readonly texts: () => Promise<{ readonly texts: MutationColumns<TextColumn> }>;
  readonly classes: () => Promise<{ readonly classes: ClassColumns }>;
}

export const GENERATED: Readonly<Record<string, GeneratedLab>>;
