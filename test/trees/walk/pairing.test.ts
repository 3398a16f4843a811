import * as fc from "fast-check";
import { expect, test } from "vitest";
import { finished } from "../../../src/base/work.ts";
import { searchEdits } from "../../../src/trees/walk/edit_search.ts";
import { pairItems } from "../../../src/trees/walk/pairing.ts";

const ITEMS = fc.array(fc.nat(3), { maxLength: 10 });

/** The length of a longest common subsequence, by its definition. */
function commonLength(a: readonly number[], b: readonly number[]): number {
  const [first, ...rest] = a;
  if (first === undefined || b.length === 0) return 0;
  const at = b.indexOf(first);
  const without = commonLength(rest, b);
  return at < 0 ? without : Math.max(without, 1 + commonLength(rest, b.slice(at + 1)));
}

test("the fewest edits turn one sequence into the other", async () => {
  await fc.assert(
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

test("no item has two partners, and only moved items change their order", async () => {
  await fc.assert(
    fc.property(ITEMS, ITEMS, fc.boolean(), (a, b, mayDiffer) => {
      const pairing = finished(pairItems(Int32Array.from(a), Int32Array.from(b), 4, mayDiffer));
      const partners = [...pairing.partners];
      const paired = partners.filter((j) => j >= 0);
      expect(partners).toHaveLength(a.length);
      // The partners must be distinct indexes of b, and ascending unless items have moved.
      const sorted = [...b.keys()].filter((j) => paired.includes(j));
      expect(pairing.isMoved ? paired.toSorted((i, j) => i - j) : paired).toEqual(sorted);
      // If items were only moved, each is paired with an equal item.
      const isSame = a.toSorted().join() === b.toSorted().join();
      if (pairing.isMoved && isSame) expect(partners.map((j) => b[j])).toEqual(a);
    }),
  );
});
