import { describe, expect, test } from "vitest";
import { LIMITS } from "../../../src/base/limits.ts";
import { Comparator } from "../../../src/dumps/compare/comparator.ts";
import { findWrongString } from "../../../src/dumps/compare/wrong_string.ts";
import { fieldMapOf } from "../../../src/dumps/layout/field_map.ts";
import { fieldsOf } from "../../../src/dumps/layout/fields.ts";
import { u8, utf8 } from "../../../src/dumps/layout/layout.ts";
import { describeSwapped } from "../../../src/exam/cross/cross_messages.ts";
import { reportOnField } from "../../../src/exam/divergence/divergence_context.ts";
import { Comparer } from "../../../src/files/compare/compare.ts";
import { findLab } from "../../../src/labs/index.ts";
import { REGISTRY } from "../../../src/labs/registry.ts";
import { computeVersions } from "../../../src/labs/version.ts";
import { buildReport } from "../../../src/report/build.ts";
import { wrongFieldIn } from "../../../src/report/dump/sentence.ts";
import { renderVerdict } from "../../../src/report/dump/verdict_text.ts";
import { reportSchema } from "../../../src/report/schema.ts";
import { checkedDump, expectedOf, joined, text } from "../../support/diagnoses.ts";
import { published } from "../../support/scenarios.ts";

const u32 = (value: number) => new Uint8Array(Uint32Array.of(value).buffer);
const prefixed = (bytes: Uint8Array) => joined(u32(bytes.length), bytes);

/** Scenario A's dump, with helpers to replace the string at `path` together with its length. */
async function stringAt(id: string, path: string) {
  const lab = findLab(id);
  const expected = await expectedOf(published(lab, "A"));
  const { dump } = expected;
  const { offset, bytes } = fieldsOf(lab.field_map, dump).find((field) => field.path === path);
  const start = offset - 4;
  return {
    dump,
    start,
    bytes,
    replaced: (...parts: Uint8Array[]) =>
      joined(dump.subarray(0, start), ...parts, dump.subarray(offset + bytes.length)),
    reportOn: async (actual: Uint8Array) =>
      buildReport(await checkedDump(expected, actual), await computeVersions(lab), null),
  };
}

async function compare(lab: string, a: Uint8Array, b: Uint8Array, ignore?: string[]) {
  const comparer = await Comparer.of({ lab, ignore }, { registry: REGISTRY });
  return (await comparer.compare({ name: "a", bytes: a }, { name: "b", bytes: b })).report;
}

describe.each([
  ["zab", "nodes[0].history[0].payload", "zab-0"],
  ["raft", "nodes[2].log[4].payload", "cmd-4"],
  ["paxos", "nodes[0].accepts[0].value", "val-0"],
  ["paxos", "nodes[1].learned[2].value", "val-2"],
  ["kv", "entries[1].key", "k1"],
])("%s's %s", (id, field, expected_value) => {
  test.each([
    ["a longer string", text(`${expected_value}66`), `${expected_value}66`],
    ["an empty string", text(""), ""],
    ["unprintable bytes", Uint8Array.of(0x1b, 0x0a, 0xff), "\\x1b\\x0a\\xff"],
  ])("is reported beside its length: %s", async (_, bytes, actual_value) => {
    const { dump, start, replaced, reportOn } = await stringAt(id, field);
    const actual = replaced(prefixed(bytes));
    for (const report of [await reportOn(actual), await compare(id, dump, actual)]) {
      expect(reportSchema.parse(report).first_divergence).toMatchObject({
        offset: start,
        field: `${field}_len`,
        expected_value: expected_value.length,
        actual_value: bytes.length,
        string: { field, expected_value, actual_value },
      });
      for (const line of [renderVerdict(report), wrongFieldIn(report).text])
        expect(line).toContain(`"${actual_value}", expected "${expected_value}"`);
    }
  });

  test("isn't reported if the dump doesn't parse", async () => {
    const { dump, start, bytes, replaced, reportOn } = await stringAt(id, field);
    const size = bytes.length;
    const dumps = {
      "truncated in the length": dump.subarray(0, start + 2),
      "truncated in the string": replaced(prefixed(text("abcdefg"))).subarray(0, start + 6),
      "a length that is too high": replaced(u32(size + 1), bytes),
      "a length that is too low": replaced(u32(size - 1), bytes),
      "a big-endian length": replaced(u32(size).reverse(), bytes),
      "a u16 length": replaced(u32(size).subarray(0, 2), bytes),
      "a u64 length": replaced(u32(size), u32(0), bytes),
      "no length": replaced(bytes),
      "an extra field": replaced(u32(1), prefixed(bytes)),
    };
    for (const [name, actual] of Object.entries(dumps))
      expect((await reportOn(actual)).first_divergence, name).not.toHaveProperty("string");
  });
});

const VALUE = "nodes[0].accepts[0].value";

test("the verdict quotes the strings after the lengths", async () => {
  const { replaced, reportOn } = await stringAt("paxos", VALUE);
  const report = await reportOn(replaced(prefixed(text("val-166"))));
  expect(renderVerdict(report)).toContain(
    `${VALUE}_len is 7, expected 5 (value is "val-166", expected "val-0"); the value of accepted slot 0 differs\n`,
  );
});

test("a cross exam attributes each string to its program", async () => {
  const { dump, replaced } = await stringAt("paxos", VALUE);
  const report = await compare("paxos", dump, replaced(prefixed(text("val-166"))));
  const difference = { name: "go", from: "rust", is_swapped: true, report, digests: null };
  expect(describeSwapped(difference)).toContain('(value is "val-0" in go, "val-166" in rust)');
});

test("a long string is truncated in the JSON, and further in the text", async () => {
  const { replaced, reportOn } = await stringAt("paxos", VALUE);
  const report = await reportOn(replaced(prefixed(text("x".repeat(LIMITS.listed_value + 1)))));
  expect(report.first_divergence.string.actual_value).toBe(`${"x".repeat(LIMITS.listed_value)}...`);
  expect(renderVerdict(report)).toContain(`is "${"x".repeat(60)}...", expected "val-0")`);
});

test("a string can't inject a CI command", async () => {
  const { replaced, reportOn } = await stringAt("paxos", VALUE);
  const report = await reportOn(replaced(prefixed(text("##[error]x"))));
  expect(wrongFieldIn(report).text).toContain('"#\\x23[error]x"');
});

test("other fields get no string", async () => {
  const paxos = await stringAt("paxos", VALUE);
  const sameLength = await paxos.reportOn(paxos.replaced(prefixed(text("val-9"))));
  // kv's value has a length too, but it is a number.
  const kv = await stringAt("kv", "entries[0].value");
  const number = await kv.reportOn(kv.replaced(prefixed(u32(3482))));
  expect(sameLength.first_divergence.field).toBe(VALUE);
  expect(number.first_divergence.field).toBe("entries[0].value_len");
  for (const report of [sameLength, number])
    expect(report.first_divergence).not.toHaveProperty("string");
});

test("a report that moves to a later field drops the string", async () => {
  const { start, replaced, reportOn } = await stringAt("zab", "nodes[0].history[0].payload");
  const actual = replaced(prefixed(text("zab-10")));
  // The next entry's epoch follows the string.
  actual[start + 10] = 9;
  const report = await reportOn(actual);
  expect(report.first_divergence.string).toBeDefined();
  const moved = reportOnField(report, (field) => field.endsWith("zxid.epoch"));
  expect(moved.first_divergence.string).toBeUndefined();
});

test("no string is read if an ignored count makes the dump end at a length", async () => {
  const { dump, start } = await stringAt("kv", "entries[1].key");
  const shorter = dump.slice(0, start);
  shorter.set(u32(1), 0x18);
  const report = await compare("kv", dump, shorter, ["24..28"]);
  expect(report.first_divergence.field).toBe("entries[1].key_len");
  expect(report.first_divergence).not.toHaveProperty("string");
});

test("the layout links a length to its string, whatever its name, type or position", () => {
  const map = fieldMapOf([
    u8("size", () => 0),
    u8("flags", () => 0),
    utf8("name", "size", () => ""),
  ]);
  const [expected, actual] = ["a", "ü"].map((name) =>
    joined(Uint8Array.of(text(name).length, 7), text(name)),
  );
  const comparator = new Comparator(map, expected);
  comparator.push(actual);
  expect(findWrongString({ map, expected, actual }, comparator.finish())).toEqual({
    field: "name",
    expected_value: "a",
    actual_value: "ü",
  });
});
