import type { Draws } from "../../../src/labs/kernel/draws.ts";
import type { Lab, Scenario } from "../../../src/labs/lab.ts";

export interface RunDrawer {
  /**
   * Each probe is a query of extra parameters for one published scenario. A bug unrelated to those
   * parameters therefore also fails that scenario.
   */
  readonly probes: readonly string[];
  /** The id of the published scenario that the probes extend. */
  readonly probed: string;
  short(lab: Lab, draws: Draws): Scenario;
  recovery(lab: Lab, draws: Draws): Scenario;
  /** Full-length runs, if the lab has a network. */
  readonly long?: {
    partition(lab: Lab, draws: Draws): Scenario;
    /** These two complement `lab.failovers`. */
    bursts(lab: Lab, draws: Draws): Scenario;
    rotation(lab: Lab, draws: Draws): Scenario;
  };
  /** The runs with parameters at the edges of their ranges. */
  edges(lab: Lab, draws: Draws): Scenario[];
  /** The runs that end when a cut has healed, if the lab can stop there. */
  heal?(lab: Lab): Scenario[];
}
