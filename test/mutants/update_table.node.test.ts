import { expect, test } from "vitest";
import { updated } from "../../scripts/support/update_table.ts";
import { LABS } from "../../src/labs/index.ts";
import type { Lab } from "../../src/labs/lab.ts";
import type { MutantTable } from "../../src/labs/parts/mutant_table.ts";
import { type Mutants, mutantsOf } from "../../src/mutants/index.ts";
import { readTable } from "../../src/mutate/build_mutants.ts";

const BUG = "votes-kept-on-election";

test("an update links an existing class to a new known bug that equals it", async () => {
  const raft = LABS.find(({ id }) => id === "raft") as Lab;
  // With a single bug, only a few classes must run.
  const lab = { ...raft, bugs: raft.bugs.filter(({ id }) => id === BUG) };
  const table = readTable(lab.id) as MutantTable;
  const unlinked = { ...table, classes: table.classes.map((row) => ({ ...row, bugs: [] })) };
  const mutants = (await mutantsOf(raft)) as Mutants;
  const linked = ({ classes }: MutantTable) =>
    classes.filter(({ bugs }) => bugs.some(({ bug }) => bug === BUG));
  expect(linked(table)).toHaveLength(1);
  expect(linked(updated(lab, mutants, unlinked, { progress: () => {} }))).toEqual(linked(table));
});
