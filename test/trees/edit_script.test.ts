import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { finished } from "../../src/base/work.ts";
import type { AlignedRange } from "../../src/trees/edit_script.ts";
import {
  alignBytesInSlices,
  costByOffset,
  costOf,
  scriptByOffset,
  withEqualRanges,
  withReplacements,
} from "../../src/trees/edit_script.ts";
import type { Costs } from "../../src/trees/wavefront.ts";
import { sampled } from "../support/deep.ts";

const alignBytes = (...given: Parameters<typeof alignBytesInSlices>) =>
  finished(alignBytesInSlices(...given));

const ROOMY = {
  bytes: 2 ** 20,
  ordered_bytes: 2 ** 20,
  paired_bytes: 2 ** 20,
  cost: 2 ** 12,
  steps: 2 ** 25,
};

/** A naive reference: the whole table of the edit distance with affine gaps (Gotoh). */
function distance(a: Uint8Array, b: Uint8Array, { substitution, gap }: Costs): number {
  const unreachable = Number.MAX_SAFE_INTEGER / 2;
  const table = (): number[][] =>
    Array.from({ length: a.length + 1 }, () =>
      Array.from({ length: b.length + 1 }, () => unreachable),
    );
  const [any, inserting, removing] = [table(), table(), table()];
  const at = (of: number[][], i: number, j: number): number => of[i]?.[j] ?? unreachable;
  for (let i = 0; i <= a.length; i++) {
    for (let j = 0; j <= b.length; j++) {
      const insertion = Math.min(at(any, i, j - 1) + gap, at(inserting, i, j - 1)) + 1;
      const removal = Math.min(at(any, i - 1, j) + gap, at(removing, i - 1, j)) + 1;
      const step = a[i - 1] === b[j - 1] ? 0 : substitution;
      const diagonal = i + j === 0 ? 0 : at(any, i - 1, j - 1) + step;
      (inserting[i] as number[])[j] = insertion;
      (removing[i] as number[])[j] = removal;
      (any[i] as number[])[j] = Math.min(insertion, removal, diagonal);
    }
  }
  return at(any, a.length, b.length);
}

function apply(
  stretches: readonly AlignedRange[],
  expected: Uint8Array,
  actual: Uint8Array,
): Uint8Array {
  return Uint8Array.from(
    stretches.flatMap((stretch) => {
      const expectedView = expected.subarray(
        stretch.expected_offset,
        stretch.expected_offset + stretch.expected_size,
      );
      const actualView = actual.subarray(
        stretch.actual_offset,
        stretch.actual_offset + stretch.actual_size,
      );
      return [...(stretch.kind === "equal" ? expectedView : actualView)];
    }),
  );
}

/**
 * Checks that the ranges cover both dumps without gaps, and that each range's bytes fit its kind.
 */
function expectTiling(
  stretches: readonly AlignedRange[],
  expected: Uint8Array,
  actual: Uint8Array,
): void {
  let [i, j] = [0, 0];
  for (const { kind, expected_offset, actual_offset, expected_size, actual_size } of stretches) {
    expect([expected_offset, actual_offset]).toEqual([i, j]);
    expect(expected_size > 0).toBe(kind !== "inserted");
    expect(actual_size > 0).toBe(kind !== "removed");
    if (kind === "equal" || kind === "replaced") expect(expected_size).toBe(actual_size);
    i += expected_size;
    j += actual_size;
  }
  expect([i, j]).toEqual([expected.length, actual.length]);
  expect(apply(stretches, expected, actual)).toEqual(actual);
}

/** Only a few different values, so that many bytes are equal by chance. */
const bytes = fc.uint8Array({ max: 2, maxLength: 24 });
const costs: fc.Arbitrary<Costs> = fc.record({
  substitution: fc.integer({ min: 1, max: 5 }),
  gap: fc.integer({ min: 1, max: 4 }),
});

describe("an edit script", () => {
  sampled("has the lowest possible cost", 500, async (samples) => {
    await fc.assert(
      fc.property(bytes, bytes, costs, (expected, actual, of) => {
        const script = alignBytes(expected, actual, of, ROOMY);
        if (script === null) throw new Error("beyond the limits");
        expect(costOf(script, of)).toBe(distance(expected, actual, of));
      }),
      samples,
    );
  });

  sampled("covers both dumps and turns one into the other", 500, async (samples) => {
    await fc.assert(
      fc.property(bytes, bytes, costs, (expected, actual, of) => {
        const script = alignBytes(expected, actual, of, ROOMY) ?? [];
        expectTiling(withEqualRanges(script, expected.length), expected, actual);
        const byOffset = scriptByOffset(expected, actual);
        expectTiling(withEqualRanges(byOffset, expected.length), expected, actual);
        expect(costByOffset(expected, actual, of)).toBe(costOf(byOffset, of));
        expect(costOf(script, of)).toBeLessThanOrEqual(costOf(byOffset, of));
      }),
      samples,
    );
  });

  sampled("combines an adjacent removal and insertion into a replacement", 500, async (samples) => {
    await fc.assert(
      fc.property(bytes, bytes, costs, (expected, actual, of) => {
        const changes = withReplacements(alignBytes(expected, actual, of, ROOMY) ?? []);
        for (const [i, change] of changes.entries()) {
          const before = changes[i - 1];
          if (before?.kind !== "inserted" && before?.kind !== "removed") continue;
          if (change.kind === "replaced" || change.kind === before.kind) continue;
          expect(before.expected_offset + before.expected_size).not.toBe(change.expected_offset);
        }
        const sum = (of: (stretch: AlignedRange) => number) =>
          changes.reduce((all, stretch) => all + of(stretch), 0);
        const grown =
          sum(({ actual_size }) => actual_size) - sum((stretch) => stretch.expected_size);
        expect(grown).toBe(actual.length - expected.length);
      }),
      samples,
    );
  });

  sampled("is only found if it costs no more than the limit", 500, async (samples) => {
    await fc.assert(
      fc.property(bytes, bytes, costs, fc.nat(20), (expected, actual, of, cost) => {
        const script = alignBytes(expected, actual, of, { ...ROOMY, cost });
        const min = distance(expected, actual, of);
        if (script === null) expect(min).toBeGreaterThan(cost);
        else expect(costOf(script, of)).toBe(min);
      }),
      samples,
    );
  });

  test("needs no search if it is a single gap", () => {
    const meter = { steps: 0 };
    const [long, short] = [new Uint8Array(2 ** 20).fill(7), new Uint8Array(3).fill(7)];
    const limits = { ...ROOMY, cost: 0, steps: 0 };
    const of = { substitution: 1, gap: 1 };
    expect(alignBytes(long, short, of, limits, meter)).toHaveLength(1);
    expect(alignBytes(short, long, of, limits, meter)).toHaveLength(1);
    expect(alignBytes(long, long, of, limits, meter)).toHaveLength(0);
    expect(meter.steps).toBe(0);
  });

  test("isn't searched for if too many bytes remain between the equal ends", () => {
    const of = { substitution: 1, gap: 1 };
    const dump = (middle: number[]) => Uint8Array.from([...new Uint8Array(99), ...middle, 9, 9, 9]);
    for (const [expected, actual] of [
      [dump([]), dump([1, 2, 3, 4])],
      [dump([5, 6, 7, 8]), dump([1, 2, 3, 4])],
      [dump([1, 2, 3, 4]), dump([5])],
    ] as const) {
      expect(alignBytes(expected, actual, of, { ...ROOMY, bytes: 3 })).toBeNull();
      expect(alignBytes(expected, actual, of, { ...ROOMY, bytes: 4 })).not.toBeNull();
    }
  });
});

describe("the limit on steps bounds the work for", () => {
  const SIZE = 2 ** 20;
  const made = (rule: (i: number) => number) =>
    Uint8Array.from({ length: SIZE }, (_, i) => rule(i));
  const limits = {
    bytes: SIZE,
    ordered_bytes: SIZE,
    paired_bytes: SIZE,
    cost: 1000,
    steps: 2 ** 22,
  };
  test.each([
    ["zeros against ones", made(() => 0), made(() => 1)],
    ["alternating bytes against their opposites", made((i) => i % 2), made((i) => (i + 1) % 2)],
    ["periods of 7 against periods of 11", made((i) => i % 7), made((i) => i % 11)],
    [
      "zeros with ones farther and farther apart",
      made((i) => (i & (i - 1) ? 0 : 1)),
      made(() => 0),
    ],
    ["zeros against fewer ones", made(() => 0), made(() => 1).subarray(0, SIZE - 900)],
    [
      "long equal stretches on many diagonals",
      made((i) => (i % 1024 ? 0 : 1)),
      made((i) => (i % 1023 ? 0 : 1)),
    ],
  ])("%s", (_, expected, actual) => {
    const meter = { steps: 0 };
    for (const of of [
      { substitution: 1, gap: 2 },
      { substitution: 3, gap: 1 },
    ]) {
      meter.steps = 0;
      const script = alignBytes(expected, actual, of, limits, meter);
      // Allow SIZE extra steps, because the last step may compare a whole run of equal bytes.
      expect(meter.steps).toBeLessThanOrEqual(limits.steps + SIZE);
      if (script !== null) expect(costOf(script, of)).toBeLessThanOrEqual(limits.cost);
    }
  });
});

describe("ranges that have little in common", () => {
  const costs = { substitution: 3, gap: 1 };
  const noise = (seed: number, length: number) => {
    let state = seed;
    return Uint8Array.from({ length }, () => {
      state = Math.imul(state, 1_664_525) + 1_013_904_223;
      return state >>> 24;
    });
  };

  test.each([0, 3000])("aren't searched, even if they share %i bytes", (shared) => {
    const [a, b] = [1, 2].map((seed) =>
      Uint8Array.of(seed, ...noise(3, shared), ...noise(seed, 3000)),
    );
    const meter = { steps: 0 };
    expect(alignBytes(a, b, costs, { ...ROOMY, cost: 1500 }, meter)).toBeNull();
    expect(meter.steps).toBe(0);
  });

  test.each([
    ["a byte inserted after every second", (byte, i) => (i % 2 ? [byte, 0] : [byte]), 1200],
    ["every tenth byte lost", (byte, i) => (i % 10 ? [byte] : []), 240],
    ["every fourth byte changed", (byte, i) => [i % 4 ? byte : byte ^ 1], 900],
  ])("don't include %s", (_, change, cost) => {
    const expected = noise(1, 1200);
    const actual = Uint8Array.from([...expected].flatMap(change));
    const script = alignBytes(expected, actual, costs, { ...ROOMY, cost: Math.max(cost, 600) });
    expect(script && costOf(script, costs)).toBe(cost);
  });
});
