import type { RunEvent } from "./events.ts";

/** A phase of a run, such as an election, described in the lab's own terms. */
export interface Episode {
  /** For example `election`, `leadership` or `cut`. */
  readonly kind: string;
  /** The steps from <= step < until. Empty if the run ends before the episode starts. */
  readonly from: number;
  readonly until: number;
  readonly nodes: readonly number[];
  /** A few words: `Term 2: node 3 is elected`. */
  readonly title: string;
  readonly sentences: readonly string[];
}

/** The values of the trace columns, one row per node. */
export type NodeRows = readonly (readonly (number | string)[])[];

/** The scenario fields that a narrator needs. `values` are its parsed parameters. */
export interface NarratedScenario {
  readonly steps: number;
  readonly values: object;
}

/** Observes a run from its start, and emits each episode when it is over. */
export interface Narrator {
  event(event: RunEvent): void;
  step(step: number, rows: NodeRows): void;
  /** Called when the run ends. Emits the unfinished episodes. */
  end(): void;
}

/** Creates the narrator for a run of `scenario` whose initial state is `first`. */
export type Narration = (
  scenario: NarratedScenario,
  first: NodeRows,
  emit: (episode: Episode) => void,
) => Narrator;
