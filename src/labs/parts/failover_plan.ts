import type { Draws } from "../kernel/draws.ts";
import type { ParameterChanges } from "./parameter_types.ts";

/**
 * Generates and edits the scenarios of `assay random --failovers`. Such a run is a series of
 * periods, each with its own outage. `values` are a scenario's parsed parameters.
 */
export interface FailoverPlan {
  /** The optional flag that every scenario uses, without dashes. */
  readonly flag: string;
  draw(draws: Draws): ReadonlyMap<string, string>;
  /** The steps at which periods start, in ascending order. */
  startsIn(values: object): readonly number[];
  /** Ends the run before `step`, dropping the periods from there on. */
  endAt(values: object, step: number): ParameterChanges;
  /** Drops the outage of the period that starts at `step`. */
  withoutOutage(values: object, step: number): ParameterChanges;
}
