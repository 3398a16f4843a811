import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { PROJECT_ROOT } from "../../src/cli/oracles/local_oracle.ts";
import { scenarioOfFlags } from "../../src/labs/define.ts";
import type { Lab, Scenario } from "../../src/labs/lab.ts";

/**
 * Fixture scenarios with more steps or longer flags aren't used as starting points for the search.
 */
const MAX_STEPS = 3000;
const MAX_FLAGS_LENGTH = 3000;

/** The scenarios in a column of a table in fixtures/<lab>; none if the table doesn't exist. */
function scenariosIn(lab: Lab, table: string, column: number): Scenario[] {
  const file = join(PROJECT_ROOT, "fixtures", lab.id, table);
  if (!existsSync(file)) return [];
  const lines = readFileSync(file, "utf8").trimEnd().split("\n");
  return lines.map((line) => scenarioOfFlags(lab, line.split("\t")[column] as string));
}

/** The scenarios of the lab's fixtures, which are known to be hard for programs. */
export function fixtureScenarios(lab: Lab): Scenario[] {
  return [...scenariosIn(lab, "bugs.tsv", 2), ...scenariosIn(lab, "vectors.tsv", 0)].filter(
    ({ steps, flags }) => steps <= MAX_STEPS && flags.length <= MAX_FLAGS_LENGTH,
  );
}

/**
 * The scenarios of rare.tsv that aren't in `others`. They reveal bugs that random scenarios hardly
 * ever do.
 */
export function extraRareScenarios(lab: Lab, others: readonly Scenario[]): Scenario[] {
  const listed = new Set(others.map(({ flags }) => flags));
  return scenariosIn(lab, "rare.tsv", 0).filter(({ flags }) => !listed.has(flags));
}

/** The fixed cases of the `auto` suite. Their ids are their line numbers in fixed.tsv. */
export function fixedScenarios(lab: Lab): Scenario[] {
  return scenariosIn(lab, "fixed.tsv", 0);
}
