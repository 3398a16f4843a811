import * as fc from "fast-check";
import { expect, test } from "vitest";
import { finished } from "../../../src/base/work.ts";
import { searchEdits } from "../../../src/diff/walk/edit_search.ts";
import { differingPairs, pairItems } from "../../../src/diff/walk/pairing.ts";

const ITEMS = fc.array(fc.nat(3), { maxLength: 10 });

/** The length of a longest common subsequence, by its definition. */
function commonLength(a: readonly number[], b: readonly number[]): number {
  const [first, ...rest] = a;
  if (first === undefined || b.length === 0) return 0;
  const at = b.indexOf(first);
  const without = commonLength(rest, b);
  return at < 0 ? without : Math.max(without, 1 + commonLength(rest, b.slice(at + 1)));
}

test("the fewest edits turn one sequence into the other", () => {
  fc.assert(
    fc.property(ITEMS, ITEMS, (a, b) => {
      const whole = { from: 0, until: a.length, start: 0, end: b.length };
      const gaps = searchEdits(Int32Array.from(a), Int32Array.from(b), whole, 100) ?? [];
      const made = [...a];
      for (const { from, until, start, end } of gaps.toReversed()) {
        made.splice(from, until - from, ...b.slice(start, end));
      }
      expect(made).toEqual(b);
      const edits = gaps.reduce((sum, gap) => sum + gap.until - gap.from + gap.end - gap.start, 0);
      expect(edits).toBe(a.length + b.length - 2 * commonLength(a, b));
    }),
  );
});

test("every item is told once: in a pair, as missing, or as added", () => {
  fc.assert(
    fc.property(ITEMS, ITEMS, fc.boolean(), (a, b, mayDiffer) => {
      const pairing = finished(pairItems(Int32Array.from(a), Int32Array.from(b), 4, mayDiffer));
      const told = [...differingPairs(pairing, b.length, () => false)];
      const indexes = (side: 0 | 1) => told.map((pair) => pair[side]).filter((i) => i >= 0);
      expect(indexes(0)).toEqual(a.map((_, i) => i));
      expect(indexes(1).toSorted((i, j) => i - j)).toEqual(b.map((_, j) => j));
      if (!pairing.isMoved) expect(indexes(1)).toEqual(b.map((_, j) => j));
      // With nothing but moved items, each has its equal.
      const isSame = a.toSorted().join() === b.toSorted().join();
      if (pairing.isMoved && isSame) expect(told.every(([i, j]) => a[i] === b[j])).toBe(true);
    }),
  );
});
