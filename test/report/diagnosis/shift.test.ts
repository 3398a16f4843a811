import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { checkDumps } from "../../../src/diagnose/check/check_dumps.ts";
import { type CheckStage, checkSubmission } from "../../../src/diagnose/check/check_submission.ts";
import { buildDumpSubmission } from "../../../src/diagnose/check/submission.ts";
import {
  dumpParseError,
  endsEarly,
  type FieldBytes,
  fieldsOf,
} from "../../../src/dumps/layout/fields.ts";
import { findStateContext } from "../../../src/exam/divergence/divergence_context.ts";
import { stateDivergence } from "../../../src/exam/divergence/divergence_messages.ts";
import { shownDivergence } from "../../../src/exam/divergence/shown_divergence.ts";
import { scenarioById, scenarioOfFlags } from "../../../src/labs/define.ts";
import type { Expected } from "../../../src/labs/expected.ts";
import { findLab, LABS } from "../../../src/labs/index.ts";
import { REGISTRY } from "../../../src/labs/registry.ts";
import { computeVersions } from "../../../src/labs/version.ts";
import { buildDumpPairReport, buildReport } from "../../../src/report/build.ts";
import { isMalformed } from "../../../src/report/course/may_follow_course.ts";
import { quoteOf } from "../../../src/report/diagnosis/rule_quote.ts";
import { describeShift, wrongWidthIn } from "../../../src/report/diagnosis/shift_messages.ts";
import { sentenceOf } from "../../../src/report/dump/sentence.ts";
import { summarizeReport } from "../../../src/report/report_summary.ts";
import { reportSchema } from "../../../src/report/schema.ts";
import { renderText } from "../../../src/report/text.ts";
import { dumpWith, variants } from "../../support/bugs.ts";
import { quickIf } from "../../support/deep.ts";
import { expectedOf } from "../../support/diagnoses.ts";

/** Functions that rewrite a field's bytes, keyed by the field's path or kind. */
type Writers = Record<string, (bytes: Uint8Array) => Iterable<number>>;

const before =
  (...added: number[]) =>
  (bytes: Uint8Array) => [...added, ...bytes];
const after =
  (...added: number[]) =>
  (bytes: Uint8Array) => [...bytes, ...added];
const nothing = () => [];

const scenarioA = (lab: string) => expectedOf(scenarioById(findLab(lab), "A"));

function written({ scenario, dump }: Expected, writers: Writers): Uint8Array {
  const write = ({ path, leaf, bytes }: FieldBytes) => [
    ...((writers[path] ?? writers[leaf.kind])?.(bytes) ?? bytes),
  ];
  return Uint8Array.from((fieldsOf(scenario.lab.field_map, dump) ?? []).flatMap(write));
}

async function reportOn(expected: Expected, dump: Uint8Array, until: CheckStage = "place") {
  const findings = await checkSubmission(
    expected,
    await buildDumpSubmission(expected, dump),
    until,
    REGISTRY,
  );
  return buildReport(findings, await computeVersions(expected.scenario.lab), null);
}

describe.each(LABS)("$id", (lab) => {
  const { leaves } = lab.field_map;

  test(
    "a new field of any width and value is found before any field",
    quickIf(lab.id === "zab"),
    async () => {
      const expected = await scenarioA(lab.id);
      const values = fc.iterator(fc.nat(255), { minLength: Number.POSITIVE_INFINITY });
      const ranges = fc.constantFrom(1, 2, 256);
      for (const { kind, repeats } of leaves) {
        const property = fc.property(
          fc.integer({ min: 1, max: 20 }),
          values,
          ranges,
          async (size, stream, range) => {
            const added = () => Array.from({ length: size }, () => stream.next().value % range);
            const dump = written(expected, { [kind]: (bytes) => [...added(), ...bytes] });
            const shift = (await reportOn(expected, dump)).first_divergence?.shift;
            expect(shift, kind).toMatchObject({
              kind: "inserted",
              size_bytes: size,
              has_wrong_values: false,
            });
            const place = shift?.places.find(
              ({ field, relation, each }) =>
                relation === "before" &&
                each === (repeats.at(-1) ?? null) &&
                `${kind}.`.startsWith(`${field.replace(/\d+\]/g, "]")}.`),
            );
            expect(place, kind).toBeDefined();
          },
        );
        await fc.assert(property, { numRuns: 3 });
      }
    },
  );

  test("any lost field of a fixed size is named", async () => {
    const expected = await scenarioA(lab.id);
    for (const { kind, size } of leaves.filter((leaf) => leaf.size !== null)) {
      const report = await reportOn(expected, written(expected, { [kind]: nothing }));
      const shift = report.first_divergence?.shift;
      expect(shift, kind).toMatchObject({ kind: "removed", size_bytes: size });
      expect(shift?.places.map(({ lost }) => lost)).toContainEqual([kind.replaceAll("[]", "[0]")]);
    }
  });

  test("a wrong state followed by a newline isn't a shift", async () => {
    const expected = await scenarioA(lab.id);
    for (const variant of variants(lab, "protocol")) {
      const dump = Uint8Array.of(...dumpWith(expected.scenario, variant), 10);
      expect(describeShift(await reportOn(expected, dump, "alignment")), variant.bug).toBeNull();
    }
  });
});

const NEW_FIELD = { "nodes[].last_zxid.epoch": before(7, 0, 0, 0) };

test.each<[string, string, Writers]>([
  ["4 bytes were inserted before last_zxid, in each node", "zab", NEW_FIELD],
  [
    "4 bytes were inserted before last_zxid, in each node (or accepted_epoch is 8 bytes wide, expected 4)",
    "zab",
    { "nodes[].last_zxid.epoch": before(0, 0, 0, 0) },
  ],
  ["4 bytes were inserted before node_count", "raft", { node_count: before(2, 0, 0, 0) }],
  [
    "1 byte was inserted at the end of each entry of log",
    "raft",
    { "nodes[].log[].payload": after(0) },
  ],
  [
    "2 bytes were inserted at the end of each node",
    "zab",
    Object.fromEntries([0, 1, 2].map((i) => [`nodes[${i}].history[4].payload`, after(9, i)])),
  ],
  ["1 byte is missing before commit_index, in each node", "raft", { "nodes[].role": nothing }],
  ["4 bytes are missing before value, in each entry", "kv", { "entries[].value_len": nothing }],
  [
    "1 byte was inserted before commit_index",
    "kv",
    {
      magic: after(0),
      current_term: (bytes) => bytes.map(() => 0),
      "entries[].value": (bytes) => bytes.with(0, 9),
    },
  ],
  // A shorter key makes up for the inserted byte.
  [
    "1 byte was inserted before current_term",
    "kv",
    {
      commit_index: after(7),
      "entries[2].key_len": () => [2, 0, 0, 0],
      "entries[2].key": (bytes) => bytes.slice(0, 2),
    },
  ],
  ["2 bytes were inserted before nodes[1].role", "zab", { "nodes[1].role": before(7, 7) }],
  [
    "2 bytes were inserted before role, in each node",
    "zab",
    { "nodes[].role": before(9, 9), ...NEW_FIELD },
  ],
])("every form of a report says: %s", async (phrase, id, writers) => {
  const [lab, expected] = [findLab(id), await scenarioA(id)];
  const report = await reportOn(expected, written(expected, writers), "alignment");
  expect(describeShift(reportSchema.parse(report))).toBe(phrase);
  expect(summarizeReport(report).causes.map(({ id }) => id)).toEqual(["shift"]);
  const text = renderText(report);
  expect(text.split("\n")[0]).toContain(phrase);
  expect(text).not.toMatch(/runbook [^"]*"[^"]*"[^:\n]*: (?!The magic)/);
  expect(sentenceOf(report, { actual: "It", right: "right" })).toContain(phrase);
  expect(shownDivergence(report)?.actual).toBe(phrase);
  const divergence = stateDivergence(lab, report);
  expect(divergence?.sentence).toContain(phrase);
  expect(quoteOf(divergence?.rule.paths[0])?.section).toBe(lab.layout_section);
});

test("a new field before node_count is not taken for another scenario", async () => {
  const expected = await scenarioA("zab");
  const report = await reportOn(
    expected,
    written(expected, { node_count: before(5, 0, 0, 0) }),
    "bugs",
  );
  expect(summarizeReport(report).causes.map(({ id }) => id)).toEqual(["shift"]);
});

test("the JSON says where zeros were inserted, and which integer they may have widened", async () => {
  const expected = await scenarioA("kv");
  const report = await reportOn(expected, written(expected, { live_keys: after(0, 0, 0, 0) }));
  expect(report.first_divergence?.shift).toEqual({
    kind: "inserted",
    size_bytes: 4,
    places: [{ relation: "before", field: "entries", each: null, lost: [] }],
    widened: { field: "live_keys", size_expected: 4 },
    has_wrong_values: false,
  });
});

test("a dump that its counts and lengths describe has no shift, even if a gap fits too", async () => {
  const expected = await expectedOf(scenarioById(findLab("paxos"), "C"));
  const dump = written(expected, { "nodes[].my_ballot.round": before(0, 0, 0, 0) });
  expect(fieldsOf(expected.scenario.lab.field_map, dump)).not.toBeNull();
  const { shift, culprit } = (await reportOn(expected, dump)).first_divergence;
  expect([shift, culprit.id]).toEqual([undefined, "node-id"]);
});

test("the second of two dumps can be described as lacking the first one's field", async () => {
  const [lab, expected] = [findLab("zab"), await scenarioA("zab")];
  const findings = await checkDumps(lab, [written(expected, NEW_FIELD), expected.dump]);
  const report = buildDumpPairReport(findings, await computeVersions(lab), "");
  expect(describeShift(report, { isReversed: findings.swapped !== null, hasFullPath: true })).toBe(
    "4 bytes are missing before nodes[0].last_zxid, in each node",
  );
});

test("a wrong kv value cites the rule that computes it, unless only the final dump is known", async () => {
  const expected = await scenarioA("kv");
  const report = await reportOn(
    expected,
    written(expected, { "entries[].value": (bytes) => bytes.with(1, 0) }),
  );
  const pathsAfter = (after: number | null) => {
    const state = { ...report, after };
    const context = findStateContext(expected.scenario, state, {});
    return stateDivergence(findLab("kv"), state, "", context)?.rule.paths;
  };
  expect(pathsAfter(499)?.[0]?.steps).toContain("kv#Workload.5");
  expect(pathsAfter(null)).toEqual([]);
});

test("an extra key in a well-formed dump isn't reported as inserted bytes", async () => {
  const runOf = (seed: number) =>
    expectedOf(
      scenarioOfFlags(findLab("kv"), `--seed ${seed} --ops 1 --keys 9 --scenario default`),
    );
  const runs = await Promise.all([1, 2, 3, 4, 5, 6, 7, 8].map(runOf));
  const [empty, ...others] = runs.toSorted((a, b) => a.dump.length - b.dump.length);
  const report = await reportOn(empty, others.at(-1).dump);
  expect([describeShift(report), report.first_divergence?.field]).toEqual([null, "live_keys"]);
});

describe("a value whose length matches value_len isn't an encoding bug", () => {
  const ONE_ZERO = "--seed 21288764 --ops 2 --keys 1 --scenario default";
  const sized = (size: number, entry = ""): Writers => ({
    [`entries[${entry}].value_len`]: () => [size, 0, 0, 0],
    [`entries[${entry}].value`]: (bytes) => [...bytes, 0, 0, 0, 0].slice(0, size),
  });

  test.each<[string, string, number, Writers]>([
    ["A", "entries[0].value_len", 0, sized(0)],
    ["A", "entries[0].value_len", 2, sized(2)],
    ["A", "entries[24].value_len", 0, sized(0, "24")],
    [ONE_ZERO, "entries[0].value_len", 0, sized(0)],
    [ONE_ZERO, "entries[0].value_len", 12, sized(12)],
  ])("%s: %s is %i", async (run, field, size, writers) => {
    const lab = findLab("kv");
    const expected = await (run === "A" ? scenarioA("kv") : expectedOf(scenarioOfFlags(lab, run)));
    const dump = written(expected, writers);
    const report = await reportOn(expected, dump, "bugs");
    expect(report.first_divergence).toMatchObject({ field, actual_value: size, expected_value: 8 });
    expect(isMalformed(report)).toBe(false);
    expect(wrongWidthIn(report)).toBeNull();
    expect(stateDivergence(lab, report)?.layoutPlaces).toBeUndefined();
    expect(endsEarly(lab.field_map, dump)).toBe(false);
    expect(dumpParseError(lab.field_map, dump)).toBe(`${field} is ${size}, expected 8`);
  });

  test("but a value shorter than its value_len is", async () => {
    const expected = await scenarioA("kv");
    const dump = written(expected, { "entries[].value": (bytes) => bytes.slice(0, 2) });
    expect(isMalformed(await reportOn(expected, dump, "bugs"))).toBe(true);
  });
});

test("the first line doesn't repeat the field in which bytes are missing", async () => {
  const expected = await scenarioA("zab");
  const report = await reportOn(expected, expected.dump.slice(1), "alignment");
  expect(renderText(report)).toContain("(byte 0), magic: 1 byte is missing here\n");
  expect(describeShift(report)).toContain("magic");
});
