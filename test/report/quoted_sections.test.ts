import { expect, test } from "vitest";
import { quoteOfSection } from "../../src/report/diagnosis/rule_quote.ts";

test("only short sections of the specification are quoted, without links", () => {
  expect(quoteOfSection('paxos.md, "CatchUp{s}"')).toEqual([
    "Whatever the role: send f `Decided{slot, learned[slot]}` for each slot >= s in learned, ascending.",
  ]);
  expect(quoteOfSection('zab.md, "Commit{e, z}"').join("\n")).not.toContain("](");
  expect(["zab.md", 'zab.md, "Node state"', 'zab.md, "nothing"'].map(quoteOfSection)).toEqual([
    [],
    [],
    [],
  ]);
});
