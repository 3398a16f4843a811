import { expect, test } from "vitest";
import { BitSet } from "../../src/base/bit_set.ts";

test.each([[[]], [[0, 7, 8, 16]], [[1, 2, 3, 15]]])(
  "a bit set built from %j contains only those numbers",
  (members) => {
    const set = new BitSet(16, members);
    const candidates = Array.from({ length: 40 }, (_, i) => i - 1);
    expect(candidates.filter((candidate) => set.has(candidate))).toEqual(members);
  },
);
