import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { hex } from "../../../src/base/hex.ts";
import { utf8Length } from "../../../src/base/utf8_bytes.ts";
import { annotate } from "../../../src/dumps/layout/annotate.ts";
import { encode } from "../../../src/dumps/layout/encode.ts";
import { FieldMap } from "../../../src/dumps/layout/field_map.ts";
import { type Layout, text, u8, utf8 } from "../../../src/dumps/layout/layout.ts";
import { utf8Text } from "../../../src/dumps/layout/value.ts";
import { fieldsOf } from "../../support/fields.ts";

const layout: Layout<string> = [
  u8("title_len", utf8Length),
  utf8("title", "title_len", (title: string) => title),
];
const map = new FieldMap(layout);

describe("UTF-8 strings", () => {
  test("are written with their lengths in bytes, and read back", () => {
    expect(fieldsOf(map, encode(layout, "für \0"))).toEqual([
      [0, "06", "title_len", 6],
      [1, "66c3bc722000", "title", "für \\x00"],
    ]);
  });

  test("are listed as quoted text", () => {
    expect([...annotate(map, encode(layout, "für \0"))]).toEqual([
      "0x00  06                       title_len = 6\n",
      '0x01  66 c3 bc 72 20 00        title = "für \\\\x00"\n',
    ]);
  });
});

describe("shows UTF-8 as characters, or as bytes if they would be unclear:", () => {
  const bytesOf = (digits: string) =>
    Uint8Array.from(digits.match(/../g) ?? [], (byte) => Number.parseInt(byte, 16));

  test.each([
    ["ASCII", "6b3120", "k1 "],
    ["two bytes", "c3bc", "ü"],
    ["three bytes", "e282ac", "€"],
    ["four bytes", "f09f8c8d", "🌍"],
    ["a backslash", "5c", "\\x5c"],
    ["a newline and a delete", "0a7f", "\\x0a\\x7f"],
    ["a control of two bytes", "c285", "\\xc2\\x85"],
    ["a no-break space", "c2a0", "\\xc2\\xa0"],
    ["a zero-width space", "e2808b", "\\xe2\\x80\\x8b"],
    ["a right-to-left override", "e280ae", "\\xe2\\x80\\xae"],
    ["a byte order mark", "efbbbf41", "\\xef\\xbb\\xbfA"],
    ["the replacement character itself", "efbfbd", "\\xef\\xbf\\xbd"],
    ["a noncharacter", "efbfbe", "\\xef\\xbf\\xbe"],
    ["Latin-1", "66fc72", "f\\xfcr"],
    ["a lone continuation byte", "8041", "\\x80A"],
    ["an incomplete sequence", "e28241", "\\xe2\\x82A"],
    ["an incomplete sequence at the end", "f09f8c", "\\xf0\\x9f\\x8c"],
    ["an overlong form", "c0af", "\\xc0\\xaf"],
    ["a surrogate", "eda080", "\\xed\\xa0\\x80"],
    ["a character above U+10FFFF", "f4908080", "\\xf4\\x90\\x80\\x80"],
  ])("%s", (_, digits, expected) => {
    expect(utf8Text(bytesOf(digits))).toBe(expected);
  });

  test("different bytes never give the same text", async () => {
    const likely = fc.constantFrom(
      0x41,
      0x5c,
      0x78,
      0x80,
      0xc3,
      0xbc,
      0xe2,
      0x82,
      0xac,
      0xf0,
      0x9f,
      0xef,
    );
    const any = fc.array(fc.oneof(likely, fc.nat(255)), { maxLength: 12 });
    const backAgain = (shown: string) =>
      shown
        .split(/(\\x[0-9a-f]{2})/)
        .map((part, i) => (i % 2 === 1 ? part.slice(2) : hex(new TextEncoder().encode(part))))
        .join("");
    await fc.assert(
      fc.property(any, (given) => {
        const shown = utf8Text(Uint8Array.from(given));
        expect(shown).not.toContain("\uFFFD");
        expect(backAgain(shown)).toBe(hex(Uint8Array.from(given)));
      }),
      { numRuns: 2000 },
    );
  });
});

test("ASCII text keeps only the lower eight bits of other characters", () => {
  const ascii: Layout<string> = [text("word", 3, (word: string) => word)];
  const dump = encode(ascii, "aü€");
  expect(hex(dump)).toBe("61fcac");
  expect(fieldsOf(new FieldMap(ascii), dump)).toEqual([[0, "61fcac", "word", "a\\xfc\\xac"]]);
});
