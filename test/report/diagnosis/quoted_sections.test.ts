import { expect, test } from "vitest";
import { quoteOfSection } from "../../../src/report/diagnosis/rule_quote.ts";

test("only short sections of the specification are quoted, without links", () => {
  expect(quoteOfSection('paxos.md, "CatchUp{s}"')).toEqual([
    "In any role: send f `Decided{slot, learned[slot]}` for each slot >= s in learned, in ascending order.",
  ]);
  expect(quoteOfSection('zab.md, "Commit{e, z}"').join("\n")).not.toContain("](");
  expect(["zab.md", 'zab.md, "Node state"', 'zab.md, "nothing"'].map(quoteOfSection)).toEqual([
    [],
    [],
    [],
  ]);
});
