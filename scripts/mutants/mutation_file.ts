import { join } from "node:path";
import { writeWhole } from "../../src/build/write_whole.ts";
import { PROJECT_ROOT } from "../../src/cli/oracles/local_oracle.ts";
import type { Lab } from "../../src/labs/lab.ts";
import type { MutationData, MutationTable } from "../../src/labs/parts/mutation_table.ts";

/** Writes data/<lab>/changes.json. */
export function writeTable({ id }: Lab, table: MutationTable): void {
  const file = join(PROJECT_ROOT, "data", id, "changes.json");
  writeWhole(file, `${JSON.stringify(serializeMutationTable(table), null, 2)}\n`);
}

/** Converts a table to the compact form stored in changes.json. */
export function serializeMutationTable(table: MutationTable): MutationData {
  const { scenarios, random, seed, unseen, broken, classes } = table;
  const bugs = classes.flatMap((row, i) => {
    const variants = row.bugs.map(({ bug, variant }) => `${bug}:${variant}`);
    return variants.length === 0 ? [] : [[i, variants.join(" ")] as const];
  });
  return {
    scenarios: scenarios.join(" "),
    random,
    seed,
    unseen: unseen.join(""),
    broken: broken.join(""),
    classes: classes.map(({ members }) => members.join("")).join(" "),
    outcomes: classes.map(({ outcomes }) => outcomes).join(""),
    bugs: Object.fromEntries(bugs),
  };
}
