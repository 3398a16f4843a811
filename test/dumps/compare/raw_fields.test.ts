import { expect, test } from "vitest";
import { RawFields } from "../../../src/dumps/compare/raw_fields.ts";

const TEXT = new TextEncoder().encode("a\nb\nc\nd\n");

test.each([
  [0, [0, 2, 6], [1, 2, 4]],
  [0, [6, 2, 2, 0, 4], [4, 2, 2, 1, 3]],
  [10, [4, 0], [13, 11]],
])("after %i lines, the offsets %j are in the lines %j", (linesBefore, offsets, lines) => {
  const [{ place }] = new RawFields(TEXT, TEXT, 0, linesBefore).leaves;
  expect(offsets.map(place)).toEqual(lines.map((line) => `line ${line}`));
});
