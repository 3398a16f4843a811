import { expect, test } from "vitest";
import { serializeMutationTable } from "../../../scripts/mutants/mutation_file.ts";
import {
  type MutationTable,
  mutationKey,
  parseMutationTable,
} from "../../../src/labs/parts/mutation_table.ts";

const of = (...ids: string[]): string[] => ids.map(mutationKey);

test("a table is read back as it was written", () => {
  const table: MutationTable = {
    scenarios: ["A", "B", "K01"],
    random: 7,
    seed: 1,
    unseen: of("a:b:1", "a:b:2"),
    broken: [],
    classes: [
      { members: of("c"), outcomes: "d.l", bugs: [] },
      {
        members: of("d", "e", "f"),
        outcomes: "..e",
        bugs: [
          { bug: "role-u32", variant: 0 },
          { bug: "no-commit", variant: 12 },
        ],
      },
    ],
  };
  expect(parseMutationTable(JSON.parse(JSON.stringify(serializeMutationTable(table))))).toEqual(
    table,
  );
});
