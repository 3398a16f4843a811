import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { checkDumps } from "../../../src/diagnose/check/check_dumps.ts";
import { verify } from "../../../src/engine/verify.ts";
import { stateDivergence } from "../../../src/exam/divergence/divergence_messages.ts";
import { scenarioById } from "../../../src/labs/define.ts";
import { findLab } from "../../../src/labs/index.ts";
import { REGISTRY } from "../../../src/labs/registry.ts";
import { describeLaterEntry, entrySuffix } from "../../../src/report/diagnosis/entry_messages.ts";
import { sentenceOf } from "../../../src/report/dump/sentence.ts";
import { renderVerdict } from "../../../src/report/dump/verdict_text.ts";
import { summarizeReport } from "../../../src/report/report_summary.ts";
import { reportSchema } from "../../../src/report/schema.ts";
import { renderText } from "../../../src/report/text.ts";
import { quickIf } from "../../support/deep.ts";
import { expectedOf } from "../../support/diagnoses.ts";
import { dumpOf, type Part, partsOf } from "../../support/dump_parts.ts";

type Entries = Part[][];
type Change = (entries: Entries, owner: Part[]) => Entries;

const lose =
  (i: number): Change =>
  (all) =>
    all.toSpliced(i, 1);
const double =
  (i: number): Change =>
  (all) =>
    all.toSpliced(i, 0, all[i]);
const swap =
  (i: number): Change =>
  (all) =>
    all.toSpliced(i, 2, all[i + 1], all[i]);
const withByte = (entry: Part[], field: number, byte: number) =>
  entry.with(field, { ...entry[field], bytes: entry[field].bytes.with(0, byte) });

/**
 * Changes a list in scenario A's dump and verifies the result, without aligning the dumps. If
 * `isCounted` is false, the list's count keeps its old value.
 */
async function changed(
  labId: string,
  change: Change,
  { node = 0, list = 0, isCounted = true } = {},
) {
  const lab = findLab(labId);
  const expected = await expectedOf(scenarioById(lab, "A"));
  const parts = partsOf(lab, expected.dump);
  const owner = labId === "kv" ? parts : parts.at(-1).elements[node];
  const part = owner.filter(({ elements }) => elements)[list];
  const elements = change(part.elements, owner);
  owner.splice(owner.indexOf(part), 1, ...(isCounted ? [{ ...part, elements }] : elements.flat()));
  const dump = dumpOf(parts);
  const report = await verify(expected, dump, { registry: REGISTRY, until: "place" });
  return { lab, report: reportSchema.parse(report), dumps: [expected.dump, dump] as const };
}

describe.each<[string, number, (i: number) => string]>([
  ["kv", 0, (i) => `"k${[0, 1, 14, 15, 16][i]}"`],
  ["zab", 0, (i) => `1.${i + 1}`],
  ["raft", 0, (i) => `${i + 1}`],
  ["paxos", 0, (i) => `${i}`],
  ["paxos", 1, (i) => `${i}`],
])("%s, list %i", (lab, list, idOf) => {
  test(
    "a lost, doubled or swapped entry is named, whether or not it is counted",
    quickIf(lab === "zab"),
    async () => {
      const places = fc.record({ i: fc.nat(4), node: fc.nat(2), isCounted: fc.boolean() });
      const property = fc.property(places, async ({ i, ...place }) => {
        const entryAfter = async (change: Change) =>
          (await changed(lab, change, { ...place, list })).report.first_divergence?.entry;
        const own = { id: idOf(i), is_first: true };
        expect(await entryAfter(lose(i))).toMatchObject({ ...own, kind: "missing", count: 1 });
        expect(await entryAfter(double(i))).toMatchObject({ ...own, kind: "repeated", count: 2 });
        if (i === 0) return;
        expect(await entryAfter(swap(i - 1))).toMatchObject({
          ...own,
          kind: "moved",
          other_id: idOf(i - 1),
        });
      });
      await fc.assert(property, { numRuns: 30 });
    },
  );
});

test.each<[string, string, string, Change]>([
  ["kv", 'the key "k1" is missing', 'the key "k1" is extra', lose(1)],
  [
    "raft",
    "entry 3 and 2 more are missing",
    "entry 3 and 2 more are extra",
    (all) => all.slice(0, 2),
  ],
  ["zab", "transaction 1.3 appears twice", "transaction 1.3 appears once, not twice", double(2)],
  [
    "zab",
    "transaction 1.9 is extra",
    "transaction 1.9 is missing",
    (all) => [...all, withByte(all[0], 1, 9)],
  ],
  [
    "zab",
    "transaction 1.4 replaces transaction 1.2",
    "transaction 1.4 is replaced by transaction 1.2",
    (all) => all.with(1, withByte(all[1], 1, 4)),
  ],
  [
    "paxos",
    "accepted slot 2 comes before accepted slot 1",
    "accepted slot 2 comes after accepted slot 1",
    swap(1),
  ],
  [
    "raft",
    "the term of entry 2 differs",
    "the term of entry 2 differs",
    (all) => all.with(1, withByte(all[1], 0, 9)),
  ],
  [
    "kv",
    'the value of "k1" differs, and all 25 entries have the same value',
    'the value of "k1" differs',
    (all) => all.map((entry) => entry.with(3, all[0][3])),
  ],
])(
  "%s: the first line of every report format says: %s",
  async (labId, sentence, reversed, change) => {
    const { lab, report, dumps } = await changed(labId, change);
    expect(renderVerdict(report)).toContain(`; ${sentence}\n`);
    expect(sentenceOf(report, { actual: "It", right: "correct" })).toContain(sentence);
    expect(stateDivergence(lab, report)?.sentence).toContain(sentence);
    expect(entrySuffix(report, true)).toBe(`; ${reversed}`);
    expect((await checkDumps(lab, dumps)).entry).toEqual(report.first_divergence?.entry);
  },
);

test("an uncounted entry is not taken for a new field", async () => {
  const { report } = await changed("kv", double(1), { isCounted: false });
  expect(report.first_divergence?.shift).toMatchObject({
    size_bytes: 18,
    places: [{ field: "entries[2]" }],
    has_wrong_values: false,
  });
  expect(renderVerdict(report)).toContain('entries[2].key_len: the key "k1" appears twice\n');
  expect(summarizeReport(report).causes[0]?.title).toBe(
    "The dump has more entries than its count says",
  );
});

test("padding is not taken for an entry", async () => {
  const zeros = { bytes: Array(12).fill(0), isText: false, isFree: true };
  const { report } = await changed("raft", (all) => [...all, [zeros]], { isCounted: false });
  expect(report.first_divergence?.entry).toBeUndefined();
});

test("an entry after the first wrong field has its own line", async () => {
  const { report } = await changed("zab", (all, node) => {
    node[5].bytes[0] = 4;
    return all.slice(0, 4);
  });
  expect(renderVerdict(report)).toContain("last_zxid.counter is 4, expected 5\n");
  expect(describeLaterEntry(report)).toBe("In nodes[0].history, transaction 1.5 is missing.");
  expect(renderText(report)).toContain(describeLaterEntry(report));
});

describe.each([
  ["zab", 'the payload "zab-0"', 'the payload "zab-1"', "transaction 1.5"],
  ["paxos", 'the value "val-0"', 'the value "val-1"', "accepted slot 4"],
])("%s, whose entries are numbered in order", (lab, first, second, last) => {
  /** Keeps the ids in order, but gives the entries the commands at these indexes. */
  const withCommands = async (...indexes: number[]) => {
    const change: Change = (all) =>
      indexes.map((from, i) => {
        const entry = all[i] ?? withByte(all[4], lab === "zab" ? 1 : 0, 9);
        return entry.with(-1, all[from].at(-1));
      });
    return entrySuffix((await changed(lab, change)).report);
  };

  test("a lost or doubled command is named, although it renumbers the others", async () => {
    expect(await withCommands(1, 2, 3, 4)).toBe(`; ${first} is missing`);
    expect(await withCommands(0, 1, 1, 2, 3, 4)).toBe(`; ${second} appears twice`);
  });

  test("a lost last entry is named by its id", async () => {
    expect(await withCommands(0, 1, 2, 3)).toBe(`; ${last} is missing`);
  });
});
