import fc from "fast-check";
import { expect, test } from "vitest";
import { finished } from "../../src/base/work.ts";
import { equalEnds } from "../../src/diff/align/edit_script.ts";
import { lineDifferences } from "../../src/diff/files/line_differences.ts";
import { type LineRow, lineDiffOf } from "../../src/web/model/line_diff.ts";

const bytes = (text: string) => new TextEncoder().encode(text);
const diff = (a: string, b: string) => {
  const both = [bytes(a), bytes(b)] as const;
  return lineDiffOf(...both, finished(lineDifferences(...both, equalEnds(...both))));
};
const written = ({ expected, actual }: LineRow) =>
  expected !== null && actual !== null
    ? ` ${expected.number} ${expected.text}`
    : expected !== null
      ? `-${expected.number} ${expected.text}`
      : `+${actual?.number} ${actual?.text}`;

test("differing lines are shown with three lines around them, and their changed part is marked", () => {
  const lines = Array.from({ length: 20 }, (_, i) => `line ${i + 1}`);
  const { stretches, more } = diff(
    lines.join("\n"),
    lines.with(2, "line three").with(14, "line 15, longer").join("\n"),
  );
  expect(more).toBe(0);
  expect(stretches.map((rows) => rows.map(written))).toEqual([
    [" 1 line 1", " 2 line 2", "-3 line 3", "+3 line three", " 4 line 4", " 5 line 5", " 6 line 6"],
    [
      " 12 line 12",
      " 13 line 13",
      " 14 line 14",
      "-15 line 15",
      "+15 line 15, longer",
      " 16 line 16",
      " 17 line 17",
      " 18 line 18",
    ],
  ]);
  expect(stretches[0]?.[3]?.parts).toEqual(["line ", "three", ""]);
});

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
  const rows = diff(a, b).stretches.flat();
  const bracketed = rows.map(({ parts }) => parts?.map((one, i) => (i % 2 ? `[${one}]` : one)));
  expect(bracketed.map((parts) => parts?.join(""))).toEqual(marked);
});

test("the parts of a changed line give the line, and the unmarked ones are the same in both", () => {
  const line = fc.string({ unit: fc.constantFrom(..."ab1.- =ä订😀"), minLength: 1, maxLength: 12 });
  fc.assert(
    fc.property(line, line, (a, b) => {
      fc.pre(a !== b);
      const rows = diff(`${a}\n`, `${b}\n`).stretches.flat();
      expect(rows.map(({ parts }) => parts?.join(""))).toEqual([a, b]);
      const [ours, theirs] = rows.map(({ parts }) => parts?.filter((_, i) => i % 2 === 0));
      expect(ours).toEqual(theirs);
    }),
  );
});

test("an inserted or lost line is one row", () => {
  expect(diff("a\nb\nc\n", "a\nx\nb\nc\n").stretches.flat().map(written)).toEqual([
    " 1 a",
    "+2 x",
    " 2 b",
    " 3 c",
  ]);
  expect(diff("a\nb\n", "a\nb").stretches).toEqual([]);
});

test("the rows hold all differing lines of both texts, and pair only equal ones", () => {
  const text = fc.array(fc.constantFrom("a", "b", "c", ""), { maxLength: 12 });
  fc.assert(
    fc.property(text, text, (a, b) => {
      const both = ([a, b] as const).map((lines) => lines.map((line) => `${line}.`));
      const [ours, theirs] = both as [string[], string[]];
      const rows = diff(`${ours.join("\n")}\n`, `${theirs.join("\n")}\n`).stretches.flat();
      for (const { expected, actual } of rows) {
        if (expected !== null) expect(expected.text).toBe(ours[expected.number - 1] ?? "");
        if (actual !== null) expect(actual.text).toBe(theirs[actual.number - 1] ?? "");
        if (expected !== null && actual !== null) expect(expected.text).toBe(actual.text);
      }
      const left = (lines: readonly string[], side: "expected" | "actual") => {
        const gone = new Set(
          rows.flatMap((row) =>
            row.expected !== null && row.actual !== null ? [] : [row[side]?.number],
          ),
        );
        return lines.filter((_, i) => !gone.has(i + 1));
      };
      expect(left(ours, "expected")).toEqual(left(theirs, "actual"));
    }),
  );
});

const markedIn = ({ parts }: LineRow) => parts?.[1];

test("a long line is cut around its first difference, and every cut has a mark", () => {
  const [head, tail] = ["é".repeat(3000), "z".repeat(3000)];
  const rows = (a: string, b: string) => diff(a, b).stretches.flat();
  const changed = rows(`${tail}\n${head}ä${tail}`, `${tail}\n${head}ö${tail}`);
  expect(changed.map(written)).toEqual([
    ` 1 ${"z".repeat(200)}…`,
    `-2 …${"é".repeat(50)}ä${"z".repeat(100)}…`,
    `+2 …${"é".repeat(50)}ö${"z".repeat(100)}…`,
  ]);
  expect(changed.slice(1).map(markedIn)).toEqual(["ä", "ö"]);
  expect(rows(`${tail} n=387 ${tail}`, `${tail} n=397 ${tail}`).map(markedIn)).toEqual([
    "387",
    "397",
  ]);
  expect(rows(`${head}end`, head).map(markedIn)).toEqual(["end", ""]);
  expect(rows(`${head}a${tail}a`, `${head}b${tail}b`).map(markedIn)).toEqual(
    ["a", "b"].map((first) => `${first}${"z".repeat(299)}…`),
  );
});

test("inserted lines that aren't shown are counted", () => {
  const rows = diff("a\n", `a\n${"b\n".repeat(130)}`).stretches.flat();
  expect(rows.map(written).slice(-2)).toEqual(["+101 b", "+0 … and 30 more lines"]);
});

test("lines beyond the listed differences aren't shown as equal", () => {
  const text = (word: string) => Array.from({ length: 30 }, (_, i) => `${word} ${i}\n`).join("");
  const { stretches, more } = diff(text("a"), text("b"));
  expect([stretches.flat().map(written).at(-1), more]).toEqual(["+20 b 19", 10]);
});

test("lines in another order are shown to their end, though one file has more of them", () => {
  const rows = diff("a\nb\nc\nd\nx\nend\n", "d\nc\nb\na\nend\n").stretches.flat();
  expect(rows.map(written).join("")).toBe("-1 a-2 b-3 c-4 d-5 x+1 d+2 c+3 b+4 a 6 end");
});

test("lines around differences are the same but for timestamps, wherever the list is cut", () => {
  const text = fc.array(fc.constantFrom(..."abcdefg"), { maxLength: 9 });
  const times = fc.constantFrom(undefined, "grouped" as const, "masked" as const);
  const check = fc.property(
    text,
    text,
    times,
    fc.integer({ min: 1, max: 4 }),
    (a, b, times, listed) => {
      const log = (lines: readonly string[], hour: number) =>
        bytes(lines.map((line) => `${times ? hour : 10}:00:00 ${line}\n`).join(""));
      const both = [log(a, 10), log(b, 11)] as const;
      const found = finished(
        lineDifferences(...both, equalEnds(...both), {
          ...(times && { [times]: ["timestamps"] }),
          listed,
        }),
      );
      return lineDiffOf(...both, found)
        .stretches.flat()
        .every(
          ({ expected, actual }) =>
            !expected || !actual || expected.text.at(-1) === actual.text.at(-1),
        );
    },
  );
  fc.assert(check, { numRuns: 1000, examples: [[[..."xabcd"], [..."ydcba"], "masked", 4]] });
});
