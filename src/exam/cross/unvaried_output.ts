import type { Lab, Scenario } from "../../labs/lab.ts";
import { assayFlagsOf } from "../../labs/scenario_flags.ts";
import type { Case } from "../exam.ts";

/**
 * Detects a cross exam in which the programs agree only because the flags never reach them. Equal
 * outputs alone don't show that: quiet runs with different seeds often end in the same dump.
 */

/** Finds a flag that must change the dump under any rules, if all outputs are equal despite it. */
export function findFlagWithoutEffect(
  lab: Lab,
  results: readonly (readonly [{ readonly scenario: Scenario }, Case])[],
): string | undefined {
  if (results.some(([, { cross }]) => cross?.failures?.length)) return undefined;
  const outputs = results.flatMap(([, { cross }]) => cross?.outputs ?? []);
  if (new Set(outputs.map(({ sha256 }) => sha256)).size !== 1) return undefined;
  const scenarios = results.map(([{ scenario }]) => scenario);
  const counts = (lab.shown_parameters ?? []).filter((shown) => "offset" in shown);
  const varied = counts.find(({ name, is_lower_bound }) => {
    // A count falls short of its parameter only under the faults that Assay's own flags add.
    const exact = scenarios.filter((run) => !is_lower_bound || assayFlagsOf(run).length === 0);
    return new Set(exact.map(({ parameters }) => parameters[name])).size > 1;
  });
  return varied && lab.parameters[varied.name]?.flag;
}
