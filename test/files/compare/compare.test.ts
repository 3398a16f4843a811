import { describe, expect, test } from "vitest";
import { listItems } from "../../../src/files/diff/compare_options.ts";
import { asText, diff, expected, Problem } from "../../../src/library.ts";

const LAYOUT = "meta: {id: unit, endian: le}\nseq: [{id: id, type: u1}, {id: hp, type: u2}]";
const [RIGHT, WRONG] = [Uint8Array.of(7, 85, 0), Uint8Array.of(7, 1, 0)];

test("a layout identifies the wrong field, whether it is one string or files with imports", async () => {
  const report = await diff(RIGHT, WRONG, { layout: LAYOUT });
  expect(report.first_divergence).toMatchObject({ field: "hp", offset: 1 });
  const layout = [
    { name: "unit.ksy", text: LAYOUT },
    { name: "all.ksy", text: "meta: {id: all, imports: [unit]}\nseq: [{id: hero, type: unit}]" },
  ];
  const named = await diff({ name: "a.bin", bytes: RIGHT }, WRONG, { layout, only: ["hero.hp"] });
  expect(named.first_divergence?.field).toBe("hero.hp");
  expect(named.reproduce.program).toBe(
    "npx assay diff a.bin actual --layout all.ksy --only hero.hp",
  );
});

test("a printed path with a comma can be ignored, also in a list", async () => {
  const files = ['{"a,b": 1, "c": 1}', '{"a,b": 2, "c": 2}'] as const;
  const path = (await diff(...files)).first_divergence?.field;
  expect(path).toBe('["a,b"]');
  expect((await diff(...files, { ignore: [`${path}`] })).first_divergence?.field).toBe("c");
  expect((await diff(...files, { ignore: [`${path},c`] })).verdict).toBe("match");
});

test.each([
  ["a,b[].c", ["a", "b[].c"]],
  ['["a],\\",b"].x,y', ['["a],\\",b"].x', "y"]],
  ["a,", ["a", ""]],
])("the list %s is split outside brackets", (text, items) => {
  expect(listItems(text)).toEqual(items);
});

test("details lists all differences", async () => {
  const lines = (end: string) =>
    Array.from({ length: 60 }, (_, i) => `v ${i}${i % 2 ? end : ""}\n`).join("");
  const report = await diff(lines(""), lines(" z"), { details: true });
  expect(report.files?.besides).toHaveLength(29);
  expect(asText(report, { details: true })).toContain("v 59 z");
});

describe("dumps of a lab", async () => {
  const { dump } = await expected({ lab: "zab", scenario: "D" });
  const changed = (...offsets: number[]) => dump.map((byte, i) => byte ^ +offsets.includes(i));

  test("keep their field names if a byte range is ignored", async () => {
    const report = await diff(dump, changed(16, 33), { ignore: ["16..16"] });
    expect(report.lab).toBe("zab");
    expect(report.first_divergence?.field).toBe("nodes[0].last_committed.epoch");
    expect(report.files?.ignored).toEqual([{ field: "bytes 16 to 16", reason: "--ignore" }]);
    expect(asText(report)).toMatch(/^ {2}runbook /m);
    const whole = await diff(dump, changed(16, 33));
    expect(report.actual).toEqual(whole.actual);
    const again = await diff(dump, changed(16), { lab: "zab", ignore: ["16..16"] });
    expect(again.verdict).toBe("match");
  });

  test("are swapped if only the second can be read, and the report says so", async () => {
    const report = await diff(dump.slice(0, 20), dump);
    expect(report.verdict).toBe("truncated");
    expect(report.notes).toEqual([expect.stringContaining("actual is the expected side")]);
  });

  test("are recognised by either file", async () => {
    expect((await diff(changed(0), dump)).first_divergence?.field).toBe("magic");
  });

  test("can't have a field ignored by name", async () => {
    await expect(diff(dump, dump, { ignore: ["magic"] })).rejects.toThrow("by name; pass a layout");
  });
});

test.each<[string, unknown, unknown]>([
  ["actual", { hp: 1 }, {}],
  ["options", WRONG, "hp"],
  ["ignored", WRONG, { ignored: ["hp"] }],
  ["ignore", WRONG, { ignore: "hp" }],
  ["ignore", WRONG, { layout: LAYOUT, ignore: ["hq"] }],
  ["layout", WRONG, { layout: "unit.ksy" }],
  ["lab", WRONG, { layout: LAYOUT, lab: "zab" }],
  ["lab", WRONG, { lab: "zap" }],
])("an invalid %s is rejected, and the error names it", async (parameter, actual, options) => {
  const refusal = await diff(RIGHT, actual as never, options as never).catch((error) => error);
  expect(refusal).toBeInstanceOf(Problem);
  expect(refusal.items).toMatchObject([{ parameter }]);
});

test("a binary format's reordered fields don't prevent the search for byte edits", async () => {
  const field = (name: string) => [0x61, name.charCodeAt(0), 0x6c, ...Buffer.from(name.repeat(12))];
  const cbor = (...names: string[]) =>
    Uint8Array.of(0xd9, 0xd9, 0xf7, 0xa0 + names.length, ...names.flatMap(field));
  const { files, alignment } = await diff(cbor(..."abcdefghij"), cbor(..."bacdefghijk"));
  expect(files?.format).toBe("cbor");
  expect(alignment?.edits.map(({ kind }) => kind)).toContain("inserted");
});
