import * as fc from "fast-check";
import { expect, test } from "vitest";
import { finished } from "../../../src/base/work.ts";
import { equalEnds } from "../../../src/diff/align/edit_script.ts";
import { lineDifferences } from "../../../src/diff/files/line_differences.ts";
import { told } from "../../support/told.ts";

const TEXT = "tick 1\ntick 2\ntick 3\nend\n";

test.each([
  ["a changed line", TEXT.replace("2", "7"), ['line 2 is "tick 7", expected "tick 2"']],
  ["an inserted line", `a new line\n${TEXT}`, ['line 1 was inserted: "a new line"']],
  [
    "several inserted lines",
    TEXT.replace("end", "a\nb\nend"),
    ['2 lines were inserted from line 4 on: "a", ...'],
  ],
  ["a missing line", TEXT.replace("tick 2\n", ""), ['line 2 is missing: "tick 2"']],
  [
    "a line inserted, and another changed",
    `a new line\n${TEXT.replace("end", "tail")}`,
    ['line 1 was inserted: "a new line"', 'besides   line 5 is "tail", expected "end"'],
  ],
  ["other line ends", TEXT.replaceAll("\n", "\r\n"), ["the end of 4 lines is CR LF, expected LF"]],
  [
    "other line ends, and one more",
    `${TEXT.replaceAll("\n", "\r\n")}\r\n`,
    ["the end of 4 lines is CR LF, expected LF", 'besides   line 5 was inserted: ""'],
  ],
  [
    "no line end after the last line",
    TEXT.replace("1", "4").trimEnd(),
    [
      'line 1 is "tick 4", expected "tick 1"',
      "besides   the end of line 4 is missing, expected LF",
    ],
  ],
])("text is compared by its lines: %s", async (_, actual, lines) => {
  expect(await told(TEXT, actual)).toEqual(lines);
});

test("a text in UTF-16 is compared by its lines, too", async () => {
  const encoded = (text: string) => new Uint8Array(Buffer.from(`\ufeff${text}`, "utf16le"));
  const wide = "the text is UTF-16, expected UTF-8; in PowerShell, > may write it so";
  expect(await told(TEXT, encoded(TEXT))).toEqual([wide]);
  expect(await told(TEXT, encoded(TEXT.replace("2", "7").replaceAll("\n", "\r\n")))).toEqual([
    wide,
    "besides   the end of 3 lines is CR LF, expected LF",
    'line 2 is "tick 7", expected "tick 2"',
  ]);
  expect(await told('{"a":1}', encoded('{"a":2}'))).toEqual([wide, "besides   a is 2, expected 1"]);
});

test("a line is found in a text of any size", { tags: "deep" }, async () => {
  const lines = Array.from({ length: 300_000 }, (_, i) => `tick ${i} gold ${i % 7}\n`);
  const actual = ["a new line\n", ...lines];
  actual[actual.length - 5] = "tail\n";
  expect(await told(lines.join(""), actual.join(""))).toEqual([
    'line 1 was inserted: "a new line"',
    'besides   line 299997 is "tail", expected "tick 299995 gold 3"',
  ]);
});

test("the changes turn the expected text into the actual one", () => {
  const line = fc.constantFrom("", "a", "ab", "b", "a\r", "é");
  const text = fc.tuple(fc.array(line, { maxLength: 8 }), fc.boolean());
  fc.assert(
    fc.property(text, text, (...given) => {
      const texts = given.map(([lines, isEnded]) => lines.join("\n") + (isEnded ? "\n" : ""));
      const [ours, theirs] = texts.map((one) => Buffer.from(one)) as [Buffer, Buffer];
      const found = finished(lineDifferences(ours, theirs, equalEnds(ours, theirs)));
      expect(found.total === 0 && found.moved === null).toBe(ours.equals(theirs));
      const pieces: Buffer[] = [];
      let done = 0;
      for (const change of found.changes ?? []) {
        const { expected_offset, expected_size, actual_offset, actual_size } = change;
        pieces.push(ours.subarray(done, expected_offset));
        pieces.push(theirs.subarray(actual_offset, actual_offset + actual_size));
        done = expected_offset + expected_size;
      }
      if (found.changes === null) return;
      expect(Buffer.concat([...pieces, ours.subarray(done)]).toString()).toBe(texts[1]);
    }),
  );
});
