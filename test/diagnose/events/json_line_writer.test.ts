import * as fc from "fast-check";
import { expect, test } from "vitest";
import { JsonLineWriter } from "../../../src/diagnose/events/json_line_writer.ts";

function expectSameAsStringify(records: readonly object[]): void {
  const writer = new JsonLineWriter();
  for (const record of records) writer.write(record);
  const lines = records.map((record) => `${JSON.stringify(record)}\n`);
  expect([new TextDecoder().decode(writer.bytes), writer.lines]).toEqual([
    lines.join(""),
    lines.length,
  ]);
}

test("random records are written as JSON.stringify writes them", async () => {
  const value = fc.oneof(
    fc.jsonValue(),
    fc.integer(),
    fc.double(),
    fc.string({ unit: "binary" }),
    fc.constant(undefined),
  );
  const records = fc.array(fc.dictionary(fc.string(), value));
  await fc.assert(fc.property(records, expectSameAsStringify), { seed: 1 });
});

test("a log may outgrow the buffer", () => {
  const many = Array.from({ length: 20_000 }, (_, tick) => ({ tick }));
  expectSameAsStringify([...many, { text: "x".repeat(1_000_000) }]);
});
