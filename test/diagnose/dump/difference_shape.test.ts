import { expect, test } from "vitest";
import { checkSubmission } from "../../../src/diagnose/check/check_submission.ts";
import { differencesByKind } from "../../../src/diagnose/check/runbook_row.ts";
import { buildDumpSubmission } from "../../../src/diagnose/check/submission.ts";
import {
  type DifferenceShape,
  detectDifferenceShape,
} from "../../../src/diagnose/dump/difference_shape.ts";
import { Comparator } from "../../../src/dumps/compare/comparator.ts";
import { simulate } from "../../../src/labs/expected.ts";
import { findLab } from "../../../src/labs/index.ts";
import { REGISTRY } from "../../../src/labs/registry.ts";
import { zab } from "../../../src/labs/zab/index.ts";
import { diagnosisOfDump, expectedOf } from "../../support/diagnoses.ts";
import { dumpOf, partsOf } from "../../support/dump_parts.ts";
import { published } from "../../support/scenarios.ts";

const right = simulate(published(zab, "D"));
const PAYLOAD = Buffer.from(right).indexOf("zab-0");

function shapeWith(offset: number, byte: number): DifferenceShape | null {
  const wrong = right.slice();
  wrong[offset] = byte;
  const comparator = new Comparator(zab.field_map, right);
  comparator.push(wrong);
  return detectDifferenceShape(comparator.finish(), differencesByKind(zab, right, wrong));
}

test("one wrong letter among several strings is reported as a corrupted byte", () => {
  const offset = PAYLOAD + 1;
  expect(shapeWith(offset, "q".charCodeAt(0))).toEqual({ kind: "damaged-byte", offset, bits: 1 });
});

test("a wrong digit in a string isn't reported as corruption, since it may be a wrong number", () => {
  expect(shapeWith(PAYLOAD + 4, "1".charCodeAt(0))).toBeNull();
});

test("an invalid role is reported as corruption, but a valid wrong role isn't", () => {
  const role = 16;
  const cursor = zab.field_map.cursor(right);
  cursor.seek(role);
  expect(cursor.leaf?.kind).toBe("nodes[].role");
  expect(shapeWith(role, 1)).toBeNull();
  expect(shapeWith(role, 0x82)).toMatchObject({ kind: "damaged-byte" });
});

/**
 * Swaps the first two elements of the expected dump's last list. With `isInner`, swaps them in the
 * last list inside that list's first element instead.
 */
async function withSwap(id: string, scenario: string, isInner: boolean) {
  const lab = findLab(id);
  const expected = await expectedOf(published(lab, scenario));
  const parts = partsOf(lab, expected.dump);
  const outer = parts.at(-1)?.elements ?? [];
  const list = isInner ? (outer[0]?.findLast(({ elements }) => elements)?.elements ?? []) : outer;
  list.unshift(...list.splice(1, 1));
  return [expected, dumpOf(parts)] as const;
}

test.each([
  ["kv", "A", "entries", "key"],
  ["zab", "B", "nodes", "id"],
  ["raft", "B", "nodes", "id"],
  ["paxos", "B", "nodes", "id"],
  ["paxos", "B", "nodes[0].learned", "slot"],
  ["zab", "B", "nodes[0].history", null],
  ["raft", "B", "nodes[0].log", null],
])(
  "swapped elements are reported as a wrong order: %s %s, %s",
  async (lab, scenario, list, name) => {
    const [expected, wrong] = await withSwap(lab, scenario, list.includes("."));
    const { shape } = await checkSubmission(
      expected,
      await buildDumpSubmission(expected, wrong),
      "alignment",
      REGISTRY,
    );
    expect(shape).toMatchObject({ kind: "other-order", list, key: name && { name }, isAll: true });
  },
);

test("a wrong order that no known bug gives is the only cause, and the report says what to sort", async () => {
  const { findings } = await diagnosisOfDump(...(await withSwap("kv", "A", false)));
  expect(findings).toMatchObject([
    {
      title: "The dump doesn't sort entries by key",
      // No count: an exam may print this cause beside another case's dump.
      explanation: "Your dump has the same elements of entries, in another order.",
      fix: expect.stringContaining("Sort entries by key, as bytes"),
    },
  ]);
});

test("reordered keys are found alongside another bug, and moved entries aren't reported as missing", async () => {
  const lab = findLab("kv");
  const expected = await expectedOf(published(lab, "A"));
  const parts = partsOf(lab, expected.dump);
  const entries = parts.at(-1)?.elements ?? [];
  entries.push(...entries.splice(0, 7).slice(1));
  const submission = await buildDumpSubmission(expected, dumpOf(parts));
  const { shape, alignment } = await checkSubmission(expected, submission, "alignment", REGISTRY);
  expect(shape).toMatchObject({ kind: "other-order", list: "entries", isAll: false });
  const edits = alignment !== null && "edits" in alignment ? alignment.edits : [];
  const gaps = edits.map(({ root }) => Math.abs(root.expected_size - root.actual_size));
  // Only one entry is missing.
  expect(Math.max(...gaps)).toBeLessThanOrEqual(19);
});
