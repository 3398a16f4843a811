import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { concatenated } from "../../../src/base/bytes.ts";
import { LIMITS } from "../../../src/base/limits.ts";
import { finished } from "../../../src/base/work.ts";
import * as align from "../../../src/dumps/align/align.ts";
import { simulate } from "../../../src/labs/expected.ts";
import { LABS } from "../../../src/labs/index.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import type { Lab } from "../../../src/labs/lab.ts";
import { zab } from "../../../src/labs/zab/index.ts";
import { alignmentDocument } from "../../../src/report/dump/alignment_messages.ts";
import { withEqualRanges } from "../../../src/trees/edit_script.ts";
import { integrationRows, sampled } from "../../support/deep.ts";
import { rewrite, type WrittenField, writtenFields } from "../../support/rewrite.ts";
import { published, runToEnd } from "../../support/scenarios.ts";

const aligned = (...given: Parameters<typeof align.alignFields>) =>
  finished(align.alignFields(...given));

const alignFields = (...given: Parameters<typeof aligned>) => alignmentDocument(aligned(...given));

type Alignment = NonNullable<ReturnType<typeof alignFields>>;
type AlignedEdit = Alignment["edits"][number];

/** Counts the non-zero bytes. A shortened dump with few of them resembles nearly anything. */
const weight = (dump: Uint8Array): number => dump.filter((byte) => byte !== 0).length;

/** The published dumps with enough non-zero bytes. */
const SUBJECTS = LABS.flatMap((lab) =>
  lab.scenarios.map(({ id }) => ({ lab, id, dump: simulate(published(lab, id)) })),
).filter(({ dump }) => weight(dump) >= 20);

/** Each lab's first published dump with enough non-zero bytes. */
const FIRSTS = LABS.flatMap((lab) => SUBJECTS.find((candidate) => candidate.lab === lab) ?? []);

test("if both dumps parse, only whole elements are reported as missing or extra", () => {
  for (const { id, field_map } of LABS) {
    const [expected, ...others] = SUBJECTS.filter(({ lab }) => lab.id === id).map(
      ({ dump }) => dump,
    );
    for (const actual of others.slice(0, 4)) {
      const alignment = finished(align.alignDumps(field_map, expected as Uint8Array, actual));
      if ("skipped" in alignment) continue;
      const moved = alignment.edits.filter(({ root }) => /inserted|removed/.test(root.kind));
      const fields = moved.filter(({ site, detail }) => {
        return !site.kind.endsWith("[]") && detail.what !== "inserted-beside";
      });
      expect(fields.map(({ site }) => site.path)).toEqual([]);
    }
  }
});

type Rule = (field: WrittenField, index: number, all: readonly WrittenField[]) => Iterable<number>;

function alignRewritten(lab: Lab, id: string, rule: Rule): Alignment | null {
  const dump = simulate(published(lab, id));
  return alignFields(lab.field_map, dump, rewrite(lab.field_map, dump, rule));
}

const without =
  (prefix: string) =>
  ({ path, bytes }: WrittenField) =>
    path === prefix || path.startsWith(`${prefix}.`) ? [] : bytes;
const zerosAfter =
  (kinds: RegExp, size: number) =>
  ({ kind, bytes }: WrittenField) =>
    kinds.test(kind) ? [...bytes, ...new Array<number>(size).fill(0)] : bytes;
const u32 = (value: number) => new Uint8Array(Uint32Array.of(value).buffer);
const bigEndian = ({ type, bytes }: WrittenField) =>
  type === "bytes" ? bytes : bytes.toReversed();

/** The descriptions that a report lists: one per pattern, reordering, swap and other edit. */
function lines(alignment: Alignment | null): string[] {
  if (alignment === null) return ["null"];
  const { patterns, reordered, swapped, edits } = alignment;
  const summary = [...patterns, ...reordered, ...swapped];
  const listed = edits.filter(({ kind }) => !patterns.some(({ edit }) => edit === kind));
  return [...summary, ...listed].map(({ description }) => description);
}

describe("an alignment describes in terms of fields:", () => {
  test.each<[what: string, lab: Lab, id: string, rule: Rule, reported: string[]]>([
    [
      "a NUL after the magic",
      zab,
      "A",
      zerosAfter(/^magic$/, 1),
      ["1 byte (00) was inserted before node_count"],
    ],
    [
      "the role as u32 or with padding",
      zab,
      "A",
      zerosAfter(/\.role$/, 3),
      ["each of the 3 nodes[].role is 4 bytes wide instead of 1 (00 00 00 follow)"],
    ],
    [
      "the role as u32, when a node is all zeros",
      zab,
      "E",
      zerosAfter(/\.role$/, 3),
      ["each of the 3 nodes[].role is 4 bytes wide instead of 1 (00 00 00 follow)"],
    ],
    [
      "zeros before the role",
      zab,
      "E",
      zerosAfter(/^nodes\[\]\.id$/, 3),
      ["3 bytes (00 00 00) were inserted after each of the 3 nodes[].id"],
    ],
    [
      "payloads that end with a NUL",
      zab,
      "B",
      zerosAfter(/\.payload$/, 1),
      ["1 byte (00) was inserted after each of the 100 nodes[].history[].payload"],
    ],
    [
      "payloads padded to 8 bytes",
      zab,
      "B",
      ({ kind, bytes }) =>
        kind.endsWith(".payload") ? [...bytes, ...new Uint8Array(8 - bytes.length)] : bytes,
      [
        "3 bytes (00 00 00) were inserted after 50 of the 100 nodes[].history[].payload",
        "2 bytes (00 00) were inserted after 50 of the 100 nodes[].history[].payload",
      ],
    ],
    [
      "a missing history entry",
      zab,
      "A",
      without("nodes[1].history[2]"),
      ["nodes[1].history[2] (17 bytes) is missing"],
    ],
    [
      "a missing history entry that isn't counted either",
      zab,
      "A",
      (field) =>
        field.path === "nodes[1].history_len" ? u32(4) : without("nodes[1].history[2]")(field),
      ["nodes[1].history_len is 4 instead of 5", "nodes[1].history[2] (17 bytes) is missing"],
    ],
    [
      "the last history entry of each node missing",
      zab,
      "A",
      ({ path, kind, bytes }) =>
        /history\[4\]/.test(path) ? [] : kind === "nodes[].history_len" ? u32(4) : bytes,
      [
        "each of the 3 nodes[].history_len is 4 instead of 5",
        "3 of the 15 nodes[].history[] (17 bytes each) are missing",
      ],
    ],
    [
      "a missing node",
      zab,
      "B",
      (field) => (field.path === "node_count" ? u32(4) : without("nodes[1]")(field)),
      ["node_count is 4 instead of 5", "nodes[1] (383 bytes) is missing"],
    ],
    [
      "two history entries of a node missing",
      zab,
      "A",
      ({ path, bytes }) => (/^nodes\[1\]\.history\[[12]\]/.test(path) ? [] : bytes),
      ["nodes[1].history[1] to nodes[1].history[2] (34 bytes) are missing"],
    ],
    [
      "a history entry written twice",
      zab,
      "A",
      ({ path, bytes }, i, all) =>
        path === "nodes[1].history[2].payload"
          ? [...bytes, ...all.slice(i - 3, i + 1).flatMap((field) => [...field.bytes])]
          : bytes,
      [
        `17 bytes (01 00 00 00 03 00 00 00 …) were inserted before nodes[1].history[2]: a copy of nodes[1].history[2]`,
      ],
    ],
    [
      "a longer payload",
      zab,
      "A",
      ({ path, bytes }) =>
        path === "nodes[1].history[2].payload" ? new TextEncoder().encode("zab-12") : bytes,
      [`1 byte (31) was inserted inside nodes[1].history[2].payload, after its first 4 bytes`],
    ],
    [
      "u64 lengths",
      kv,
      "B",
      zerosAfter(/_len$/, 4),
      [
        "each of the 97 entries[].key_len is 8 bytes wide instead of 4 (00 00 00 00 follow)",
        "each of the 97 entries[].value_len is 8 bytes wide instead of 4 (00 00 00 00 follow)",
      ],
    ],
    [
      "u32 values",
      kv,
      "B",
      ({ kind, bytes }) => (kind === "entries[].value" ? bytes.subarray(0, 4) : bytes),
      ["each of the 97 entries[].value is 4 bytes wide instead of 8"],
    ],
    [
      "a u32 commit_index",
      kv,
      "A",
      ({ kind, bytes }) => (kind === "commit_index" ? bytes.subarray(0, 4) : bytes),
      ["commit_index is 4 bytes wide instead of 8"],
    ],
    ["no current_term", kv, "A", without("current_term"), ["current_term (8 bytes) is missing"]],
    [
      "no value_len",
      kv,
      "A",
      ({ kind, bytes }) => (kind === "entries[].value_len" ? [] : bytes),
      ["each of the 25 entries[].value_len (4 bytes) is missing"],
    ],
    [
      "a missing end",
      kv,
      "A",
      ({ path, bytes }) => (path === "entries[24].value" ? bytes.subarray(0, 3) : bytes),
      ["5 bytes (00 00 00 00 00) are missing at the end of entries[24].value"],
    ],
  ])("%s", (_, lab, id, rule, reported) => {
    expect(lines(alignRewritten(lab, id, rule))).toEqual(reported);
  });

  test("every integer as u64", () => {
    for (const { lab, id } of FIRSTS) {
      const wide = ({ type, bytes }: WrittenField) =>
        type === "bytes" ? bytes : [...bytes, ...new Uint8Array(8 - bytes.length)];
      const { edits_total, patterns, root_fields } = alignRewritten(lab, id, wide) as Alignment;
      const dump = simulate(published(lab, id));
      const narrow = writtenFields(lab.field_map, dump).filter(
        ({ type, bytes }) => type !== "bytes" && bytes.length < 8,
      );
      expect([edits_total, root_fields]).toEqual([narrow.length, narrow.length]);
      expect(
        patterns.every(({ edit, count, total }) => edit === "widened" && count === total),
      ).toBe(true);
    }
  });

  test("an edit names the field, the bytes of both dumps and their offsets", () => {
    const alignment = alignRewritten(zab, "A", zerosAfter(/\.role$/, 3));
    expect(alignment?.edits[1]).toEqual({
      kind: "widened",
      offset: 134,
      actual_offset: 137,
      size_expected: 1,
      size_actual: 4,
      field: "nodes[1].role",
      is_in_pattern: true,
      node: 1,
      expected_bytes: "01",
      actual_bytes: "01000000",
      description: "nodes[1].role is 4 bytes wide instead of 1 (00 00 00 follow)",
    });
    expect(alignment).toMatchObject({
      edits_total: 3,
      equal_bytes: 366,
      unaligned_expected_bytes: 0,
      unaligned_actual_bytes: 9,
      root_fields: 3,
      patterns: [{ kind: "nodes[].role", edit: "widened", count: 3, total: 3 }],
    });
  });
});

describe("recognises a different order:", () => {
  test("nodes in descending order", () => {
    const dump = simulate(published(zab, "B"));
    const fields = writtenFields(zab.field_map, dump);
    const of = (prefix: string) => fields.filter(({ path }) => path.startsWith(prefix));
    const order = ["magic", "node_count", ...[4, 3, 2, 1, 0].map((id) => `nodes[${id}]`)];
    const actual = Uint8Array.from(order.flatMap(of).flatMap(({ bytes }) => [...bytes]));
    const alignment = alignFields(zab.field_map, dump, actual);
    expect(lines(alignment)).toEqual([
      "the 5 elements of nodes are all there, in the reverse order: " +
        "expected id 0, id 1, id 2, id 3 …, found id 4, id 3, id 2, id 1 …",
    ]);
    expect(alignment).toMatchObject({ edits_total: 0, root_fields: 0, equal_bytes: dump.length });
  });

  /** The bytes before the entries, and the entries sorted by the numbers in their keys. */
  function inNumericOrder(dump: Uint8Array): [head: number[], entries: number[]] {
    const fields = writtenFields(kv.field_map, dump);
    const [head, rest] = [fields.slice(0, 4), fields.slice(4)];
    const entries = Map.groupBy(rest, ({ path }) => path.split(".")[0] as string);
    const number = (entry: WrittenField[]) =>
      Number(new TextDecoder().decode(entry[1]?.bytes).slice("k".length));
    const sorted = [...entries.values()].sort((a, b) => number(a) - number(b));
    const bytes = (of: WrittenField[]) => of.flatMap((field) => [...field.bytes]);
    return [bytes(head), bytes(sorted.flat())];
  }

  const ORDER =
    "the 97 elements of entries are all there, in another order: " +
    "expected k1, k10, k100, k102 …, found k1, k2, k3, k4 …";

  test("keys in numeric order", () => {
    const dump = simulate(published(kv, "B"));
    const actual = Uint8Array.from(inNumericOrder(dump).flat());
    expect(lines(alignFields(kv.field_map, dump, actual))).toEqual([ORDER]);
  });

  test("keys in numeric order with other damage before them", () => {
    const dump = simulate(published(kv, "B"));
    const [head, entries] = inNumericOrder(dump);
    const actual = Uint8Array.from([...head.slice(0, 8), 0, ...head.slice(8), ...entries]);
    expect(lines(alignFields(kv.field_map, dump, actual))).toEqual([
      ORDER,
      "1 byte (00) was inserted before commit_index",
    ]);
    const wrong = Uint8Array.from([...head, ...entries]);
    wrong[8] = 1;
    expect(lines(alignFields(kv.field_map, dump, wrong))).toEqual([
      ORDER,
      "commit_index is 1793 instead of 2000",
    ]);
  });

  test("reversed histories in every node", () => {
    const reversed = ({ path }: WrittenField, i: number, all: readonly WrittenField[]) => {
      const match = /^(.*\.history\[)(\d)\](.*)$/.exec(path);
      if (match === null) return all[i]?.bytes ?? [];
      const [, before, index, after] = match;
      const other = `${before}${4 - Number(index)}]${after}`;
      return all.find((field) => field.path === other)?.bytes ?? [];
    };
    expect(lines(alignRewritten(zab, "A", reversed))).toEqual([
      "the 5 elements of nodes[0].history are all there, in the reverse order: " +
        "expected zxid.counter 1, zxid.counter 2, zxid.counter 3, zxid.counter 4 …, " +
        "found zxid.counter 5, zxid.counter 4, zxid.counter 3, zxid.counter 2 …" +
        " (also in 2 more nodes[].history)",
    ]);
  });

  test("swapped epochs and counters in every zxid", () => {
    const swapped: Rule = ({ kind, bytes }, i, all) =>
      kind.endsWith("history[].zxid.epoch")
        ? (all[i + 1]?.bytes ?? [])
        : kind.endsWith("history[].zxid.counter")
          ? (all[i - 1]?.bytes ?? [])
          : bytes;
    expect(lines(alignRewritten(zab, "A", swapped))).toEqual([
      "epoch and counter are swapped in each of the 15 nodes[].history[].zxid" +
        " (visible in 12; the two are equal in the rest): nodes[0].history[1].zxid has 2, 1 instead of 1, 2",
    ]);
  });

  test("swapped epochs in every node, from the first tick in which they differ", () => {
    const swapped: Rule = ({ kind, bytes }, i, all) =>
      kind === "nodes[].current_epoch"
        ? (all[i + 1]?.bytes ?? [])
        : kind === "nodes[].accepted_epoch"
          ? (all[i - 1]?.bytes ?? [])
          : bytes;
    let reported: string[] = [];
    let equal = 0;
    runToEnd(published(zab, "A"), (run) => {
      if (reported.length > 0) return;
      const dump = run.dump();
      const alignment = alignFields(zab.field_map, dump, rewrite(zab.field_map, dump, swapped));
      if (alignment === null) equal++;
      else reported = lines(alignment);
    });
    expect(equal).toBeGreaterThan(0);
    expect(reported).toHaveLength(1);
    expect(reported[0]).toMatch(
      /^current_epoch and accepted_epoch are swapped in each of the 3 nodes\[\].*: nodes\[\d\] has 1, 0 instead of 0, 1$/,
    );
  });
});

describe("finds no alignment", () => {
  integrationRows(2, SUBJECTS)(
    "with the dump itself or one wrong byte: $lab.id $id",
    ({ lab, dump }) => {
      expect(alignFields(lab.field_map, dump, dump)).toBeNull();
      for (let offset = 0; offset < dump.length; offset += 13) {
        const actual = Uint8Array.from(dump);
        actual[offset] = (dump[offset] as number) ^ 0x40;
        expect(alignFields(lab.field_map, dump, actual)).toBeNull();
      }
    },
  );

  integrationRows(2, SUBJECTS)(
    "if all integers have the other byte order: $lab.id $id",
    ({ lab, id, dump }) => {
      expect(alignRewritten(lab, id, bigEndian)).toBeNull();
      // Skip a quiet cluster's dump. With only 20 non-zero bytes, it would align well enough by
      // shifting its zeros.
      if (weight(dump) <= 20) return;
      const actual = rewrite(lab.field_map, dump, (field) =>
        field.kind === "magic" ? [...field.bytes, 0] : bigEndian(field),
      );
      expect(alignFields(lab.field_map, dump, actual)).toBeNull();
    },
  );

  sampled("with unrelated bytes", 200, async (samples) => {
    await fc.assert(
      fc.property(
        fc.constantFrom(...SUBJECTS),
        fc.oneof(
          fc.uint8Array({ maxLength: 600 }),
          fc.uint8Array({ maxLength: 600, max: 3 }),
          fc.nat(600).map((size) => new Uint8Array(size)),
        ),
        ({ lab, dump }, actual) => {
          expect(alignFields(lab.field_map, dump, actual)).toBeNull();
        },
      ),
      samples,
    );
  });

  test("with a dump of another lab, unless most of the shorter dump agrees", {
    tags: "deep",
  }, () => {
    for (const { lab, dump } of FIRSTS) {
      for (const other of SUBJECTS) {
        if (other.lab === lab) continue;
        const alignment = alignFields(lab.field_map, dump, other.dump);
        if (alignment === null) continue;
        const shorter = Math.min(dump.length, other.dump.length);
        expect(alignment.equal_bytes).toBeGreaterThan(shorter / 2);
      }
    }
  });

  test("if a limit is exceeded", () => {
    const { lab, dump } = SUBJECTS[0] as (typeof SUBJECTS)[number];
    const actual = Uint8Array.from([
      ...dump.subarray(0, 8),
      0,
      ...dump.subarray(8, 200),
      ...dump.subarray(201),
    ]);
    const limits = {
      bytes: 1000,
      ordered_bytes: 1000,
      paired_bytes: 1000,
      cost: 100,
      steps: 10_000,
    };
    expect(alignFields(lab.field_map, dump, actual, limits)).not.toBeNull();
    expect(alignFields(lab.field_map, dump, actual, { ...limits, bytes: 100 })).toBeNull();
    expect(alignFields(lab.field_map, dump, actual, { ...limits, cost: 3 })).toBeNull();
    expect(alignFields(lab.field_map, dump, actual, { ...limits, steps: 20 })).toBeNull();
  });
});

describe("says why there is no alignment with", () => {
  const { lab, dump } = SUBJECTS[0] as (typeof SUBJECTS)[number];
  const flipped = dump.map((byte, i) => (i === 50 ? byte ^ 1 : byte));
  const twoGaps = remove(insert(dump, 20, Uint8Array.of(9)), 200, 1);
  test.each<[what: string, actual: Uint8Array, limits: object, skipped: string]>([
    ["the dump itself", dump, {}, "equal"],
    ["one wrong bit", flipped, {}, "by-offset-is-as-good"],
    ["the other byte order", rewrite(lab.field_map, dump, bigEndian), {}, "by-offset-is-as-good"],
    ["an empty dump", new Uint8Array(), {}, "too-different"],
    ["unrelated bytes", new Uint8Array(600).fill(7), {}, "too-different"],
    ["too many bytes between the equal ends", twoGaps, { bytes: 100 }, "too-large"],
    ["edits that cost too much", twoGaps, { cost: 3 }, "too-different"],
    ["a search with too many steps", twoGaps, { steps: 20 }, "too-different"],
  ])("%s", (_, actual, limits, skipped) => {
    const all = {
      bytes: 1000,
      ordered_bytes: 1000,
      paired_bytes: 1000,
      cost: 100,
      steps: 10_000,
      ...limits,
    };
    expect(aligned(lab.field_map, dump, actual, all)).toEqual({ skipped });
  });
});

describe("equal ends don't count towards the limits", () => {
  const limits = { bytes: 8, ordered_bytes: 8, paired_bytes: 8, cost: 0, steps: 0 };
  integrationRows(
    2,
    SUBJECTS.filter(({ dump }) => dump.length > 100),
  )("for a single gap in $lab.id $id", ({ lab, dump }) => {
    const meter = { steps: 0 };
    const stride = Math.max(7, Math.ceil(dump.length / 50));
    for (let at = 0; at <= dump.length - 8; at += stride) {
      for (const actual of [insert(dump, at, Uint8Array.of(7, 8, 9, 7, 8)), remove(dump, at, 5)]) {
        const small = aligned(lab.field_map, dump, actual, limits, meter);
        expect(small).toEqual(aligned(lab.field_map, dump, actual));
        expect(small).toMatchObject({ edits: [{ root: {} }], reordered: [] });
      }
    }
    expect(meter.steps).toBe(0);
  });
});

test("finds insertions at five places of a large dump, reading each byte only a few times", {
  tags: "integration",
}, () => {
  const { lab } = SUBJECTS[0] as (typeof SUBJECTS)[number];
  const given = { seed: "7", nodes: "5", rounds: "36000", proposals: "20000" };
  const dump = simulate(lab.scenario(new Map(Object.entries(given))));
  expect(dump.length).toBeGreaterThan(1_900_000);
  let actual: Uint8Array = dump;
  const places = [100, 400_001, 900_002, 1_300_003, 1_900_004];
  for (const place of places.toReversed()) actual = insert(actual, place, Uint8Array.of(0xfe));
  const meter = { steps: 0 };
  const alignment = aligned(lab.field_map, dump, actual, undefined, meter);
  expect(alignment).toMatchObject({ equal_bytes: dump.length, unaligned_actual_bytes: 5 });
  expect(meter.steps).toBeLessThan(4 * dump.length);
});

/** Applies the edits to the expected dump. Returns `actual` if the list of edits is incomplete. */
function apply({ edits, edits_total }: Alignment, expected: Uint8Array, actual: Uint8Array) {
  if (edits.length < edits_total) return actual;
  const parts: Uint8Array[] = [];
  let end = 0;
  for (const { offset, size_expected, actual_offset, size_actual } of edits) {
    parts.push(expected.subarray(end, offset));
    parts.push(actual.subarray(actual_offset, actual_offset + size_actual));
    end = offset + size_expected;
  }
  parts.push(expected.subarray(end));
  return Uint8Array.from(parts.flatMap((segment) => [...segment]));
}

const subject = fc.constantFrom(...SUBJECTS);
const grown = ({ size_actual, size_expected }: AlignedEdit) => size_actual - size_expected;

function insert(dump: Uint8Array, at: number, bytes: Uint8Array): Uint8Array {
  return concatenated([dump.subarray(0, at), bytes, dump.subarray(at)]);
}

function remove(dump: Uint8Array, at: number, size: number): Uint8Array {
  return concatenated([dump.subarray(0, at), dump.subarray(at + size)]);
}

describe("recognises damage:", () => {
  sampled("one insertion, anywhere", 200, async (samples) => {
    await fc.assert(
      fc.property(
        subject,
        fc.nat(4000),
        fc.oneof(
          fc.uint8Array({ minLength: 1, maxLength: 20 }),
          fc.integer({ min: 1, max: 20 }).map((size) => new Uint8Array(size)),
        ),
        ({ lab, dump }, place, bytes) => {
          const actual = insert(dump, place % (dump.length + 1), bytes);
          const alignment = alignFields(lab.field_map, dump, actual);
          expect(alignment).toMatchObject({ edits_total: 1, reordered: [], swapped: [] });
          const [edit] = (alignment as Alignment).edits as [AlignedEdit];
          expect(["inserted", "widened"]).toContain(edit.kind);
          expect(grown(edit)).toBe(bytes.length);
          expect(apply(alignment as Alignment, dump, actual)).toEqual(actual);
          expect(alignment?.equal_bytes).toBe(dump.length);
        },
      ),
      samples,
    );
  });

  sampled("one removal, anywhere", 200, async (samples) => {
    await fc.assert(
      fc.property(
        subject,
        fc.nat(4000),
        fc.integer({ min: 1, max: 40 }),
        ({ lab, dump }, place, size) => {
          const at = place % (dump.length - size + 1);
          const actual = remove(dump, at, size);
          const alignment = alignFields(lab.field_map, dump, actual);
          expect(alignment).toMatchObject({ edits_total: 1, reordered: [], swapped: [] });
          const [edit] = (alignment as Alignment).edits as [AlignedEdit];
          expect(["removed", "narrowed"]).toContain(edit.kind);
          expect(grown(edit)).toBe(-size);
          expect(apply(alignment as Alignment, dump, actual)).toEqual(actual);
          expect(alignment?.equal_bytes).toBe(dump.length - size);
        },
      ),
      samples,
    );
  });

  test("one byte too many, at every offset", () => {
    for (const { lab, dump } of SUBJECTS.filter((candidate) => candidate.dump.length < 300)) {
      for (let at = 0; at <= dump.length; at++) {
        const actual = insert(dump, at, Uint8Array.of(0xee));
        const alignment = alignFields(lab.field_map, dump, actual);
        expect(alignment?.edits).toMatchObject([
          { kind: "inserted", offset: at, actual_offset: at, size_expected: 0, actual_bytes: "ee" },
        ]);
      }
    }
  });

  sampled("two insertions of foreign bytes, a few fields apart", 200, async (samples) => {
    const foreign = fc.integer({ min: 1, max: 9 }).map((size) => new Uint8Array(size).fill(0xee));
    await fc.assert(
      fc.property(
        subject,
        fc.nat(4000),
        fc.nat(4000),
        foreign,
        foreign,
        ({ lab, dump }, p, q, earlier, later) => {
          const first = p % (dump.length - 40);
          const second = first + 24 + (q % (dump.length - first - 24));
          const actual = insert(insert(dump, second, later), first, earlier);
          expect(alignFields(lab.field_map, dump, actual)).toMatchObject({
            edits_total: 2,
            edits: [
              {
                kind: "inserted",
                offset: first,
                actual_offset: first,
                size_actual: earlier.length,
              },
              {
                kind: "inserted",
                offset: second,
                actual_offset: second + earlier.length,
                size_actual: later.length,
              },
            ],
          });
        },
      ),
      samples,
    );
  });

  sampled("the edits turn one dump into the other, and the counts add up", 200, async (samples) => {
    const damage = fc.record({
      kind: fc.constantFrom("insert", "remove", "change"),
      place: fc.nat(4000),
      bytes: fc.uint8Array({ minLength: 1, maxLength: 12 }),
    });
    await fc.assert(
      fc.property(
        subject,
        fc.array(damage, { minLength: 1, maxLength: 5 }),
        ({ lab, dump }, all) => {
          let actual = dump;
          for (const { kind, place, bytes } of all) {
            const at = place % actual.length;
            if (kind !== "insert") actual = remove(actual, at, bytes.length);
            if (kind !== "remove") actual = insert(actual, at, bytes);
          }
          const alignment = alignFields(lab.field_map, dump, actual);
          if (alignment === null) return;
          expect(alignment.equal_bytes + alignment.unaligned_expected_bytes).toBe(dump.length);
          expect(alignment.equal_bytes + alignment.unaligned_actual_bytes).toBe(actual.length);
          const fields = writtenFields(lab.field_map, dump).length;
          expect(alignment.root_fields + alignment.knock_on_fields).toBeLessThanOrEqual(fields);
          expect(JSON.parse(JSON.stringify(alignment))).toEqual(alignment);
          const { changes } = aligned(lab.field_map, dump, actual) as align.Alignment;
          const isInOrder = alignment.reordered.length + alignment.swapped.length === 0;
          expect(changes !== null).toBe(isInOrder);
          if (changes === null) return;
          expect(apply(alignment, dump, actual)).toEqual(actual);
          const parts = withEqualRanges(changes, dump.length).flatMap((segment) => {
            const inExpected = dump.subarray(
              segment.expected_offset,
              segment.expected_offset + segment.expected_size,
            );
            const inActual = actual.subarray(
              segment.actual_offset,
              segment.actual_offset + segment.actual_size,
            );
            return [...(segment.kind === "equal" ? inExpected : inActual)];
          });
          expect(Uint8Array.from(parts)).toEqual(actual);
        },
      ),
      samples,
    );
  });
});

test("fields that an insertion only shifts count as knock-on fields, not root fields", () => {
  const { lab, dump } = SUBJECTS[0] as (typeof SUBJECTS)[number];
  const actual = insert(dump, 12, Uint8Array.of(0xee));
  const fields = writtenFields(lab.field_map, dump);
  let offset = 0;
  let shifted = 0;
  for (const { bytes } of fields) {
    const inActual = actual.subarray(offset, offset + bytes.length);
    if (bytes.some((byte, i) => byte !== inActual[i])) shifted++;
    offset += bytes.length;
  }
  expect(alignFields(lab.field_map, dump, actual)).toMatchObject({
    root_fields: 0,
    knock_on_fields: shifted,
  });
});

test("the listed edits and their bytes are truncated, but the total is exact", () => {
  const alignment = alignRewritten(zab, "B", zerosAfter(/\.payload$/, 1));
  expect(alignment?.edits).toHaveLength(LIMITS.listed_edits);
  expect(alignment?.edits_total).toBe(100);
  const dump = simulate(published(zab, "A"));
  const banner = new Uint8Array(500).fill(0x2a);
  const [edit] = alignFields(zab.field_map, dump, insert(dump, 0, banner))?.edits ?? [];
  expect(edit?.actual_bytes).toBe("2a".repeat(LIMITS.edit_bytes));
  expect(edit?.description).toBe(
    `500 bytes (2a 2a 2a 2a 2a 2a 2a 2a …) were inserted before magic: the text "${"*".repeat(40)}"…`,
  );
});

test("the limit on steps bounds the work for any submission", { tags: "deep" }, () => {
  const given = new Map([
    ["seed", "7"],
    ["nodes", "5"],
    ["rounds", "3000"],
    ["proposals", "400"],
  ]);
  const dump = simulate(zab.scenario(given));
  for (const actual of [
    dump.toReversed(),
    Uint8Array.from([...dump.subarray(1), ...dump.subarray(0, 100)]),
  ]) {
    const meter = { steps: 0 };
    alignFields(zab.field_map, dump, actual, undefined, meter);
    expect(meter.steps).toBeLessThanOrEqual(LIMITS.align_steps + dump.length);
  }
});
