import { type Expected, simulate, toExpected } from "../labs/expected.ts";
import type { Scenario } from "../labs/lab.ts";

/** Simulates a scenario, and returns its dump with the hash. Throws a Problem if that contradicts a published hash. */
export function expected(scenario: Scenario): Promise<Expected> {
  return toExpected(scenario, simulate(scenario));
}
