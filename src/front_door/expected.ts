import type { Scenario } from "../labs/lab.ts";
import { type Expected, seal, simulate } from "../oracle/expected.ts";

/** Simulates a scenario, and returns its dump with the hash. Throws a Problem if that contradicts a published hash. */
export function expected(scenario: Scenario): Promise<Expected> {
  return seal(scenario, simulate(scenario));
}
