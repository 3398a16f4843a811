import { expect, test } from "vitest";
import { updateTable } from "../../../scripts/mutants/update_table.ts";
import { readMutationTable } from "../../../src/build/build_mutants.ts";
import { LABS } from "../../../src/labs/index.ts";
import type { Lab } from "../../../src/labs/lab.ts";
import { type Mutations, mutationsOf } from "../../../src/labs/mutations/index.ts";
import type { MutationTable } from "../../../src/labs/parts/mutation_table.ts";

const BUG = "votes-kept-on-election";

const raft = LABS.find(({ id }) => id === "raft") as Lab;
const table = readMutationTable(raft.id) as MutationTable;

/** Updates raft's mutation table. Only one known bug is kept, so that few classes have to run. */
async function update(before: MutationTable, bug: string): Promise<MutationTable> {
  const lab = { ...raft, bugs: raft.bugs.filter(({ id }) => id === bug) };
  return updateTable(lab, (await mutationsOf(raft)) as Mutations, before, { progress: () => {} });
}

const linked = ({ classes }: MutationTable, id: string) =>
  classes.filter(({ bugs }) => bugs.some(({ bug }) => bug === id));

test("an update links an existing class to a new known bug that equals it", {
  tags: "integration",
}, async () => {
  const unlinked = { ...table, classes: table.classes.map((row) => ({ ...row, bugs: [] })) };
  expect(linked(table, BUG)).toHaveLength(1);
  expect(linked(await update(unlinked, BUG), BUG)).toEqual(linked(table, BUG));
});

test("a class stays whole and keeps its known bug when new members sort first in it", {
  tags: "deep",
}, async () => {
  const row = table.classes.find(({ members, bugs }) => members.length > 2 && bugs.length === 1);
  const bug = row?.bugs[0]?.bug as string;
  const classes = table.classes.map((candidate) =>
    candidate === row ? { ...candidate, members: candidate.members.slice(2) } : candidate,
  );
  const after = await update({ ...table, classes }, bug);
  expect(linked(after, bug)).toContainEqual(row);
  expect(after.classes.map(({ members }) => members)).toEqual(
    table.classes.map(({ members }) => members),
  );
});
