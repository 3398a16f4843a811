import { expect, test } from "vitest";
import { checkDumps } from "../../../src/diagnose/check/check_dumps.ts";
import { withActualValues } from "../../../src/dumps/align/actual_values.ts";
import { scenarioById } from "../../../src/labs/define.ts";
import { simulate } from "../../../src/labs/expected.ts";
import { findLab } from "../../../src/labs/index.ts";
import { buildDumpPairReport } from "../../../src/report/build.ts";

const zab = findLab("zab");
const expected = simulate(scenarioById(zab, "D"));
const VERSIONS = { engine: "", specification: "", suite_sha256: "" };
/**
 * Offsets of the first entry's payload length, the first entry's end, and the last entry's counter.
 */
const [LENGTH, END, COUNTER] = [0x35, 0x3e, 0x75];
const wrong = expected.with(COUNTER, 9);

function spliced(bytes: Uint8Array, at: number, lost: number, ...added: number[]): Uint8Array {
  return Uint8Array.from([...bytes].toSpliced(at, lost, ...added));
}

test.each([
  [
    "a longer text",
    spliced(wrong.with(LENGTH, 6), END, 0, 0x21),
    { "history[0].payload_len": 6, "history[4].zxid.counter": 9 },
  ],
  ["an inserted byte", spliced(wrong, END, 0, 0xff), { "history[4].zxid.counter": 9 }],
  [
    "a lost byte",
    spliced(wrong, END - 2, 1),
    { "history[0].payload": null, "history[4].zxid.counter": 9 },
  ],
])("after %s, listed fields show the actual dump's values", async (_, actual, others) => {
  const { differences } = buildDumpPairReport(
    await checkDumps(zab, [expected, actual], true),
    VERSIONS,
    "",
  );
  const listed = differences?.groups.flatMap(({ fields }) => fields) ?? [];
  const unequal = listed
    .filter((field) => field.actual_value !== field.expected_value)
    .map(({ field, actual_value }) => [field.replace("nodes[0].", ""), actual_value]);
  expect(listed.length).toBeGreaterThan(10);
  expect(Object.fromEntries(unequal)).toEqual(others);
});

test("an unparsable dump without an alignment has null for every actual value", async () => {
  const actual = spliced(wrong, END, 0, 0xff);
  const { comparison } = await checkDumps(zab, [expected, actual], true);
  const dumps = { map: zab.field_map, expected, actual, alignment: null };
  const listed = withActualValues(comparison, dumps).groups.flatMap(({ fields }) => fields);
  expect(new Set(listed.map(({ actual_value }) => actual_value))).toEqual(new Set([null]));
});
