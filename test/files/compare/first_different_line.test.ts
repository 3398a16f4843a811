import { expect, test } from "vitest";
import { firstDifferentLine } from "../../../src/files/compare/first_different_line.ts";

function linesOf(text: string) {
  const lines = (text.match(/[^\n]*\n|[^\n]+/g) ?? []).values();
  return { next: () => lines.map((line) => new TextEncoder().encode(line)).next().value ?? null };
}

const compare = (a: string, b: string) => firstDifferentLine(linesOf(a), linesOf(b));

test.each([
  ["1\n2\n3\n4\na\n6\n", "1\n2\n3\n4\nb\n7\n", 5, ["2", "3", "4"], ["a", "b"]],
  ["a\n", "b\n", 1, [], ["a", "b"]],
  ["1\n", "1\n2\n", 2, ["1"], [null, "2"]],
  ["1\n\n2\n", "1\n2\n", 2, ["1"], ["", "2"]],
])("%j and %j first differ in line %i", (a, b, line, before, sides) => {
  expect(compare(a, b)).toEqual({ line, before, sides });
});

test("line endings don't count", () => {
  expect(compare("1\r\n2\r\n", "1\n2")).toBeNull();
});

test("a long line is cut around its first difference", () => {
  const [a, b] = ["X", "Y"].map((middle) => `${"é".repeat(5000)}${middle}${"z".repeat(5000)}`);
  expect(compare(a, b).sides).toEqual([
    expect.stringMatching(/^…é{80}Xz{79}…$/),
    expect.stringMatching(/^…é{80}Yz{79}…$/),
  ]);
});
