import { expect, test } from "vitest";
import {
  findGeneratorDefect,
  type RandomSample,
  randomOf,
} from "../../../src/labs/parts/generator.ts";

const cut = (random: bigint): bigint => BigInt.asUintN(32, random);

/**
 * Simulates three draws below 10 000 by a program that converts each generator output with `take`.
 */
function drawings(use: string, first: bigint, take: (random: bigint) => bigint): RandomSample[] {
  return [first, first + 1n, first + 2n].map((x) => ({
    use,
    x,
    fits: (random) => random % 10_000n === take(randomOf(x)) % 10_000n,
    chance: 1,
  }));
}

test("numbers that are cut to 32 bits are blamed on the generator only if several uses show it", () => {
  const values = drawings("value", 0n, cut);
  expect(findGeneratorDefect(values, 0n)).toBeNull();
  expect(findGeneratorDefect([...values, ...drawings("key", 3n, cut)], 0n)?.does).toMatch(
    /lower 32 bits/,
  );
});

test("unknown numbers are blamed on the generator only if the seed is too small to be misread", () => {
  const other = (random: bigint): bigint => random / 7n;
  const all = [...drawings("value", 0n, other), ...drawings("key", 3n, other)];
  expect(findGeneratorDefect(all, 42n)).toEqual({ drawings: 6, right: 0, does: null });
  expect(findGeneratorDefect(all, 2n ** 60n + 1n)).toBeNull();
});
