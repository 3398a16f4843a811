import { describe, expect, test } from "vitest";
import {
  drawFlags,
  flagText,
  shrinkFlags,
  simplifyFlags,
} from "../../../../src/cli/commands/random/drawn_flags.ts";
import { readPattern, wordsOfFile } from "../../../../src/cli/commands/random/flag_pattern.ts";
import { Draws } from "../../../../src/labs/kernel/draws.ts";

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

  test.each([
    ["1..10_000", "1..10000"],
    ["1_000..5000", "1000..5000"],
    ["1..1'000'000", "1..1000000"],
    ["1..10,000", "1..10000"],
    ["0..65,535", "0..65535"],
    ["1..1e6", "1..1000000"],
    ["-1E3..1E+3", "-1000..1000"],
    ["0x00..0xFF", "0..255"],
    ["0..0b111", "0..7"],
    ["0..2^64", "0..18446744073709551616"],
    ["-2**31..2**31-1", "-2147483648..2147483647"],
    ["0..1<<20", "0..1048576"],
    ["1..1M", "1..1000000"],
    ["text:0..1_000", "text:0..1000"],
    ["--len=1..1k", "1..1000"],
    ["none|1..1e3", "1..1000"],
    ["1..1e3s", "1..1000s"],
    ["id=1..10_000", "id=1..10000"],
    ["id=1_000..5000", "id=1000..5000"],
    ["size=1..1MB", "size=1..1000000B"],
    ["0..0xf,0..2^8-1", "0..15,0..255"],
    ["node-1..1k", "node-1..1000"],
    ["2024-1..1e2", "2024-1..100"],
    ["1..9x1..1e3", "1..9x1..1000"],
    ["{a|b}", "a|b"],
    ["(1..3|none)", "1..3|none"],
    ["--mode=<a|b>", "--mode=a|b"],
  ])("refuses %s, and suggests %s", (value, spelling) => {
    const ending = new RegExp(`; write ${RegExp.escape(spelling)}$`);
    expect(() => readPattern(["--v", value])).toThrow(ending);
    expect(() => readPattern(["--v", spelling])).not.toThrow();
  });

  test.each([
    ["1..1e6", "1..1e6 has a bound that isn't in plain digits; write 1..1000000"],
    ["{a|b}", "{a|b} would pass its brackets to the program; write a|b"],
  ])("says why %s is refused", (value, message) => {
    expect(() => readPattern([value])).toThrow(message);
  });

  test.each([
    ["node-1..3", "node-1 node-2 node-3"],
    ["k8s-0..2", "k8s-0 k8s-1 k8s-2"],
    ["2024-11..12", "2024-11 2024-12"],
    ["1..2-3..4", "1-3 1-4 2-3 2-4"],
    ["2024-2..-1", "2024-1 2024-2"],
    ["UTC-2..0", "UTC-1 UTC-2 UTC0"],
    ["UTC-1..1", "UTC-1 UTC0 UTC1"],
    ["-n-1..2", "-n-1 -n0 -n1 -n2"],
    ["--x=-1..2", "--x=-1 --x=0 --x=1 --x=2"],
    ["5e-1..2", "5e-1 5e0 5e1 5e2"],
    ["1..2ms", "1ms 2ms"],
    ["1..2M", "1M 2M"],
    ["1..2e-3", "1e-3 2e-3"],
    ["1e0..2", "1e0 1e1 1e2"],
    ["1e3|2e3", "1e3 2e3"],
    ["1..2e0..1", "1e0 1e1 2e0 2e1"],
    ["0..1x1..2", "0x1 0x2 1x1 1x2"],
    ["1..2e2..3", "1e2 1e3 2e2 2e3"],
    ["1..2,100..101", "1,100 1,101 2,100 2,101"],
    ["9..10x10", "10x10 9x10"],
    ["cam1..2_01.png", "cam1_01.png cam2_01.png"],
    ["1..2,128,128", "1,128,128 2,128,128"],
    ["{a}|{b}", "'{a}' '{b}'"],
  ])("draws from %s exactly %s", (value, expected) => {
    expect([...new Set(drawn(200, value))].sort().join(" ")).toBe(expected);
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
