import * as fc from "fast-check";
import { expect, test } from "vitest";
import { changedWords } from "../../../src/web/model/changed_words.ts";

test.each([
  ["bytes=387 ok", "bytes=381 ok", "bytes=[387] ok", "bytes=[381] ok"],
  ["n 10", "n 100", "n [10]", "n [100]"],
  ["x=-1.25e-7.", "x=-1.35e-7.", "x=[-1.25e-7].", "x=[-1.35e-7]."],
  ["hp 1", "hp -1", "hp [1]", "hp [-1]"],
  ["node-3 up", "node-4 up", "node-[3] up", "node-[4] up"],
  ["die Größe ist", "die Grüße ist", "die [Größe] ist", "die [Grüße] ist"],
  ["订单已发货", "订单未发货", "订单[已]发货", "订单[未]发货"],
  ["8,4,12.50,50.00,n", "8,5,12.50,62.50,n", "8,[4],12.50,[50.00],n", "8,[5],12.50,[62.50],n"],
  ["it was started", "it was not restarted", "it was [started]", "it was [not restarted]"],
  ["a red fox ran", "a big dog ran", "a [red fox] ran", "a [big dog] ran"],
])("whole numbers and words are marked: %s and %s", (a, b, ...marked) => {
  const bracketed = (parts) => parts.map((part, i) => (i % 2 ? `[${part}]` : part)).join("");
  expect(changedWords(a, b).map(bracketed)).toEqual(marked);
});

test("a text's parts join to the whole text, and unmarked parts are equal on both sides", async () => {
  const text = fc.string({ unit: fc.constantFrom(..."ab1.- =ä订😀"), maxLength: 12 });
  await fc.assert(
    fc.property(text, text, (a, b) => {
      const both = changedWords(a, b);
      expect(both.map((parts) => parts.join(""))).toEqual([a, b]);
      const [unmarkedA, unmarkedB] = both.map((parts) => parts.filter((_, i) => i % 2 === 0));
      expect(unmarkedA).toEqual(unmarkedB);
    }),
  );
});
