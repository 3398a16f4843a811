import { stripVTControlCharacters } from "node:util";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { COMMAND_HELP, formatHelp } from "../../../../src/cli/help/index.ts";
import { layOutLines, wrapText } from "../../../../src/cli/output/terminal/layout.ts";
import { displayWidth } from "../../../../src/cli/output/terminal/screen.ts";
import {
  block,
  prose,
  proseAround,
  renderBlocks,
} from "../../../../src/report/text_parts/block.ts";
import { describePair } from "../../../../src/report/text_parts/format_value.ts";

const rowsOf = (source, columns: number) =>
  wrapText((paint) => renderBlocks([source], { paint }).join("\n"), columns).split("\n");

describe("wrapping", () => {
  const COMMAND = "./zab --seed 42 --nodes 3 --rounds 1000 --dump > dump.bin";

  test("prose hangs under its label, and fills each row", () => {
    expect(rowsOf(block("fix", prose("Increment the counter first, then send it.")), 31)).toEqual([
      "fix       Increment the counter",
      "          first, then send it.",
    ]);
  });

  test("an unmarked line stays whole, whatever its label", () => {
    expect(rowsOf(block("note", COMMAND), 40)).toEqual([`note      ${COMMAND}`]);
  });

  test("a command in a sentence moves to the next row as a whole", () => {
    expect(rowsOf(block("next", proseAround("Run ", COMMAND, ", and compare.")), 40)).toEqual([
      "next      Run",
      `          ${COMMAND},`,
      "          and compare.",
    ]);
  });

  test("a narrow screen gets a smaller indent", () => {
    expect(rowsOf(block("fix", prose("Increment the counter first.")), 24)).toEqual([
      "fix       Increment the",
      "    counter first.",
    ]);
  });

  test.each([
    '"one two  three four five six seven"',
    '"one \\" two three four five six seven"',
    "`assay record --lab ./my lab --update a`",
    "'member order and a few more words'",
  ])("the quotation %s stays whole", (quotation) => {
    const rows = rowsOf(block("wrong", prose(`Assay's 3" value is ${quotation}, it isn't 1`)), 32);
    expect(rows).toContain(`          ${quotation},`);
    expect(rows.at(-1)).toBe("          it isn't 1");
  });

  test.each([
    ["end", 0, 30],
    ["start", 30, 6],
    ["start and end", 30, 30],
  ])("a value that is truncated at its %s stays whole", (_, before, after) => {
    const value = (word: string) => `"${"ab ".repeat(before)}${word}${" cd".repeat(after)}"`;
    const sentence = describePair(value("x"), value("y"));
    const rows = rowsOf(block("wrong", prose(sentence)), 30).join("\n");
    for (const shown of sentence.slice("is ".length).split(", expected "))
      expect(rows).toContain(shown);
  });

  test.each([
    ["abc", 3],
    ["結果 🚀", 7],
    ["e\u0301", 1],
    ["\u001b[1mbold\u001b[22m", 4],
  ])("%j takes %i columns", (text, width) => {
    expect(displayWidth(text)).toBe(width);
  });

  test("rows fit the screen and join to the original, with or without colours", () => {
    const word = fc.string({ unit: fc.constantFrom(..."ab-é結🚀"), minLength: 1, maxLength: 9 });
    const sentences = fc.array(word, { minLength: 1, maxLength: 30 }).map((all) => all.join(" "));
    const check = (text: string, columns: number, isColored: boolean) => {
      const render = (paint) => `${paint("bad", "cause")}  ${paint("cause", paint("prose", text))}`;
      const [line] = layOutLines(render, { screen: { columns, rows: 99 }, isColored });
      const rows = stripVTControlCharacters(line).split("\n");
      expect(rows.map((row) => row.trimStart()).join(" ")).toBe(`cause  ${text}`);
      expect(Math.max(...rows.map(displayWidth))).toBeLessThanOrEqual(columns);
    };
    fc.assert(fc.property(sentences, fc.integer({ min: 30, max: 90 }), fc.boolean(), check));
  });

  test.each([undefined, ...COMMAND_HELP.map(({ name }) => name)])(
    "the help for %s fits 80 columns, except for its commands",
    (name) => {
      const help = formatHelp(name, 80);
      expect(help.split(/\s+/)).toEqual(formatHelp(name).split(/\s+/));
      expect(help.match(/^(?! *assay ).{81,}/gm)).toBeNull();
    },
  );
});

test("a user's text is neither a mark nor an escape code, even if a renderer forgets to escape it", () => {
  const display = { screen: { columns: 20, rows: 99 }, isColored: false };
  let mark = "";
  layOutLines((paint) => (mark = paint("prose", "one two three four five six")), display);
  const lines = layOutLines(() => `${mark}\u001b[2J\r\u009b`, display);
  expect(lines).toEqual([expect.stringMatching(/^[ -~]*one two three four five six[ -~]*$/)]);
  expect(lines[0]).toMatch(/\\x1b\[2J\\x0d\\x9b$/);
});

describe("the last screen", () => {
  const RULE = "------------";
  const filler = (count: number): string[] => Array(count).fill("detail");

  /** Lays out lines such as `cause:text` on 10 rows, and returns what follows the rule. */
  function repeatedIn(...lines: string[]): string[] {
    const paintLine = (paint, line: string) =>
      line.split(":").reduceRight((text, tone) => paint(tone, text));
    const render = (paint) => lines.map((line) => `${paintLine(paint, line)}\n`).join("");
    const all = layOutLines(render, { screen: { columns: 40, rows: 10 }, isColored: false });
    return all.includes(RULE) ? all.slice(all.indexOf(RULE) + 1, -1) : [];
  }

  test.each([
    ["nothing if the text and the prompt fit", ["verdict:V", ...filler(7), "totals:T"], []],
    ["nothing without an answer", [...filler(20), "totals:T"], []],
    ["the verdict above the totals", ["verdict:V", ...filler(8), "totals:T"], ["V", "T"]],
    ["the answer last if there are no totals", ["finding:F", ...filler(9)], ["F"]],
    ["no line that is still in view", ["verdict:V", ...filler(9), "cause:C"], ["V"]],
    [
      "a line that the repeated ones push out of view",
      ["verdict:V", ...filler(3), "cause:C", ...filler(7)],
      ["V", "C"],
    ],
    ["what a long line pushes out of view", ["verdict:V", "x".repeat(9 * 40)], ["V"]],
    ["only the first cause", ["cause:C", "", "cause:D", ...filler(20)], ["C"]],
    [
      "a whole crash message, under its own heading",
      ["heading:A", "finding:F", "heading:B", "x", "crash:1", "crash:2", ...filler(20)],
      ["A", "F", "B", "1", "2"],
    ],
    [
      "nothing about other programs",
      ["aside:cause:C", "verdict:V", "", "aside:verdict:W", "aside:crash:X", ...filler(20)],
      ["V"],
    ],
    [
      "no more than fits on the screen",
      ["verdict:V", `finding:${"x".repeat(400)}`, ...filler(20)],
      ["V"],
    ],
  ])("repeats %s", (_, lines, repeated) => {
    expect(repeatedIn(...lines)).toEqual(repeated);
  });
});
