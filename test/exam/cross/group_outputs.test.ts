import { expect, test } from "vitest";
import { describeCross } from "../../../src/exam/cross/cross_messages.ts";
import { groupOutputs } from "../../../src/exam/cross/group_outputs.ts";

/** Groups up to four numbers, named a to d. Two numbers agree if they differ by at most 1. */
const group = (values: readonly number[]) =>
  groupOutputs(
    values.map((value, i) => ({ name: "abcd".charAt(i), value })),
    async (a, b) => (Math.abs(a.value - b.value) <= 1 ? null : { report: null, is_swapped: false }),
  );

test.each([
  [[0, 0, 0], "a, b and c agree"],
  [[5, 0, 0], "b and c agree; a differs"],
  [[0, 5], "b differs from a"],
  [[0, 5, 9], "a, b and c all differ; b differs from a; c differs from a"],
  [[0, 5, 0, 5], "a and c agree; b and d agree with each other, but differ"],
  [[1, 0, 2], "a and b agree; c differs from b\na and c also agree with each other"],
])("%j: %s", async (values, text) => {
  expect(
    describeCross(await group(values))
      .join("\n")
      .replaceAll(" in the hash", ""),
  ).toBe(text);
});

test("the reported groups and differences are true in any order, though agreement isn't transitive", async () => {
  for (let n = 0; n < 4 ** 4; n++) {
    const values = [0, 2, 4, 6].map((shift) => (n >> shift) & 3);
    const agree = (names: readonly string[]) => {
      const some = names.map((name) => values["abcd".indexOf(name)] as number);
      return Math.max(...some) - Math.min(...some) <= 1;
    };
    const { groups, differences, also_agree } = await group(values);
    expect(groups.flat().sort()).toEqual([..."abcd"]);
    expect([...groups, ...also_agree].every(agree)).toBe(true);
    expect(differences.some(({ name, from }) => agree([name, from]))).toBe(false);
    expect(differences.length === 0).toBe(agree([..."abcd"]));
  }
});
