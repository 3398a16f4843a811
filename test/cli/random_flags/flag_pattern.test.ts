import { describe, expect, test } from "vitest";
import {
  drawFlags,
  flagText,
  shrinkFlags,
  simplifyFlags,
} from "../../../src/cli/random_flags/drawn_flags.ts";
import { readPattern, wordsOfFile } from "../../../src/cli/random_flags/flag_pattern.ts";
import { Draws } from "../../../src/labs/kernel/draws.ts";

const draws = () => new Draws({ hi: 0, lo: 7 });
const drawn = (count, ...words) => {
  const [pattern, source] = [readPattern(words), draws()];
  return Array.from({ length: count }, () => flagText(drawFlags(pattern, source)));
};

describe("a pattern", () => {
  test.each([
    ["a range", ["--days", "1..400"], /^--days ([1-9]\d?|[1-3]\d\d|400)$/],
    ["a negative range", ["--x", "-5..-3"], /^--x -[345]$/],
    ["alternatives", ["--frost", "none|late|1..2"], /^--frost (none|late|1|2)$/],
    ["a value behind =", ["--frost=none|late"], /^--frost=(none|late)$/],
    ["an optional flag", ["--a", "1", "[--snow]"], /^--a 1( --snow)?$/],
    ["an optional flag with a value", ["[--snow 1..2]"], /^(--snow [12])?$/],
    ["the same in two words", ["[--snow", "1..2]"], /^(--snow [12])?$/],
    ["a word without a flag", ["play", "1..2"], /^play [12]$/],
    ["two ranges in a word", ["--at", "1..2,3..4"], /^--at [12],[34]$/],
  ])("has %s", (_, words, expected) => {
    const all = drawn(100, ...words);
    for (const flags of all) expect(flags).toMatch(expected);
    expect(new Set(all).size).toBeGreaterThan(1);
  });

  test("draws the ends, 0, and the neighbours of powers of two", () => {
    const numbers = new Set(drawn(3_000, "-9223372036854775808..18446744073709551615"));
    for (const odd of ["0", "1", "2147483648", "4294967295", "18446744073709551615"]) {
      expect(numbers).toContain(odd);
    }
  });

  test("draws empty strings and multi-byte characters", () => {
    const words = drawn(200, "text:0..3");
    expect(words).toContain("''");
    expect(words.some((word) => /[^\x20-\x7e]/.test(word))).toBe(true);
  });

  test.each([
    [["--days", "400..1"], "400..1 is empty"],
    [["--days", "7"], "these flags never change"],
    [["[--snow", "1..2"], "[--snow has no closing bracket"],
    [["text:0..99999"], "is too long"],
    [["--title", "text:5", "--days", "1..9"], "text:5 is not a range"],
    [["--days", "1...9"], "1...9 is not a range"],
    [["--rate", "0.1..9.5"], "0.1..9.5 is not a range"],
    [["--to", "up|"], "an empty alternative"],
    [["[]", "1..9"], "[] is empty"],
  ])("names what is wrong in %j", (words, message) => {
    expect(() => readPattern(words)).toThrow(message);
  });

  test("is read from a file with comments and quotes", () => {
    expect(wordsOfFile("random.txt", "# all\n--name 'a b' [--snow 1..2] # end\n")).toEqual([
      "--name",
      "a b",
      "[--snow",
      "1..2]",
    ]);
    expect(() => wordsOfFile("random.txt", "\n--name 'a b")).toThrow(
      "random.txt:2: missing closing quote",
    );
  });
});

describe("shrinking", () => {
  const smallest = async (fails, ...words) => {
    const [pattern, source] = [readPattern(words), draws()];
    let flags = drawFlags(pattern, source);
    while (!fails(flagText(flags))) flags = drawFlags(pattern, source);
    const shrunk = await shrinkFlags(flags, 2, async (candidate) => fails(flagText(candidate)));
    return flagText(shrunk);
  };

  test.each([
    [
      "a bound",
      (flags) => Number(/--a (\d+)/.exec(flags)?.[1]) > 1234,
      "--a 1235 --frost none --name ''",
    ],
    [
      "a character",
      (flags) => /[^\x20-\x7e]/.test(flags),
      /^--a 0 --frost none --name '[^\x20-\x7e]'$/,
    ],
    ["a choice", (flags) => flags.includes("late"), "--a 0 --frost late --name ''"],
  ])("ends with %s, and without optional flags", async (_, fails, expected) => {
    const words = ["--a", "0..9999", "--frost", "none|late|early", "--name", "text:0..9"];
    const flags = await smallest(fails, ...words, "[--snow]");
    if (typeof expected === "string") expect(flags).toBe(expected);
    else expect(flags).toMatch(expected);
  });

  test("only tries flags that fit the pattern", () => {
    const pattern = readPattern(["--a", "5..9", "--name", "text:2..4"]);
    const steps = [...simplifyFlags(drawFlags(pattern, draws()))].map(flagText);
    for (const flags of steps) expect(flags).toMatch(/^--a [5-9] --name .{2,}$/u);
  });
});
