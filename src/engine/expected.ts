import { Problem } from "../base/errors.ts";
import { type Expected, simulate, toExpected } from "../labs/expected.ts";
import type { Scenario } from "../labs/lab.ts";

/**
 * Simulates a scenario, and returns its dump and hash. Throws a Problem if the result contradicts a
 * published hash.
 */
export function expected(scenario: Scenario): Promise<Expected> {
  return toExpected(scenario, simulate(scenario));
}

/**
 * Returns the expected hash, simulating only if no suite lists it; null if the run exceeds the
 * simulation's limits.
 */
export async function expectedHash(scenario: Scenario): Promise<string | null> {
  try {
    return scenario.listed?.sha256 ?? (await expected(scenario)).sha256;
  } catch (error) {
    if (error instanceof Problem) return null;
    throw error;
  }
}
