import { expect, test } from "vitest";
import { type Drawing, generatorFault, randomOf } from "../../src/labs/parts/generator.ts";

const cut = (random: bigint): bigint => BigInt.asUintN(32, random);

/** Three numbers below 10 000 that a program takes from its random numbers. */
function drawings(use: string, first: bigint, take: (random: bigint) => bigint): Drawing[] {
  return [first, first + 1n, first + 2n].map((x) => ({
    use,
    x,
    fits: (random) => random % 10_000n === take(randomOf(x)) % 10_000n,
    chance: 1,
  }));
}

test("numbers that are cut to 32 bits are blamed on the generator only if several uses show it", () => {
  const values = drawings("value", 0n, cut);
  expect(generatorFault(values)).toBeNull();
  expect(generatorFault([...values, ...drawings("key", 3n, cut)])?.does).toMatch(/lower 32 bits/);
});
