import type { CaseEvidence } from "../../diagnose/program/evidence.ts";
import { expectedHash } from "../../engine/expected.ts";
import { tryScenario } from "../../labs/define.ts";
import type { Scenario } from "../../labs/lab.ts";

/** Finds what a program prints if it ignores some of a scenario's flags. */

export type HashedScenario = Pick<CaseEvidence, "scenario" | "final">;

/**
 * Returns a scenario's expected hash with some parameters removed; null if that scenario is
 * invalid.
 */
export async function hashWithout(
  names: readonly string[],
  scenario: Scenario,
): Promise<string | null> {
  const plain = scenarioWithout(names, scenario);
  return plain && expectedHash(plain);
}

export function scenarioWithout(
  names: readonly string[],
  { lab, query }: Scenario,
): Scenario | null {
  return tryScenario(lab, new Map(query.filter(([name]) => !names.includes(name))));
}
