/**
 * Detects a wrong splitmix64 from a program's observable behaviour.
 *
 * Each sample is one use of a random number, such as a message delay. The generator is suspect only
 * if, for every kind of use, the correct splitmix64 fits no more samples than chance would. It is
 * reported if a known wrong variant fits every sample, or if there are enough samples of several
 * uses to rule out a mistake in a single rule.
 */

import { formatU64, type U64 } from "../../base/u64.ts";

/** A common wrong implementation of splitmix64. `x` and the result are u64. */
interface GeneratorVariant {
  /** Set if a cast at one call site could have the same effect. Two uses must then be wrong. */
  readonly isCast?: true;
  /** What the program does. It completes "splitmix64 …". */
  readonly does: string;
  readonly mix: (x: bigint) => bigint;
}

export const GAMMA = 0x9e37_79b9_7f4a_7c15n;
const FIRST_MULTIPLIER = 0xbf58_476d_1ce4_e7b5n;
const SECOND_MULTIPLIER = 0x94d0_49bb_1331_11ebn;
/** The first multiplier as Vigna published it. */
const VIGNA_MULTIPLIER = 0xbf58_476d_1ce4_e5b9n;

interface Constants {
  readonly gamma?: bigint;
  readonly multipliers?: readonly [bigint, bigint];
  readonly shifts?: readonly [bigint, bigint, bigint];
}

/** Builds a splitmix64 with some constants replaced. */
function mixer({
  gamma = GAMMA,
  multipliers = [FIRST_MULTIPLIER, SECOND_MULTIPLIER],
  shifts = [30n, 27n, 31n],
}: Constants) {
  return (x: bigint): bigint => {
    let z = BigInt.asUintN(64, x + gamma);
    for (const [i, by] of multipliers.entries()) {
      z = BigInt.asUintN(64, (z ^ (z >> (shifts[i] as bigint))) * by);
    }
    return z ^ (z >> shifts[2]);
  };
}

export const randomOf = mixer({});

/** Computes splitmix64 with arithmetic shifts, as `>>` does on a signed 64-bit integer. */
function mixWithSignedShifts(x: bigint): bigint {
  const shifted = (z: bigint, by: bigint): bigint => BigInt.asIntN(64, z) >> by;
  let z = BigInt.asUintN(64, x + GAMMA);
  z = BigInt.asUintN(64, (z ^ shifted(z, 30n)) * FIRST_MULTIPLIER);
  z = BigInt.asUintN(64, (z ^ shifted(z, 27n)) * SECOND_MULTIPLIER);
  return BigInt.asUintN(64, z ^ shifted(z, 31n));
}

export const SIGNED_SHIFTS = "uses signed shifts, which copy the sign bit";

const VARIANTS: readonly GeneratorVariant[] = [
  {
    does: "multiplies by its two constants in the wrong order",
    mix: mixer({ multipliers: [SECOND_MULTIPLIER, FIRST_MULTIPLIER] }),
  },
  {
    does: "uses Vigna's first multiplier, which ends in E5B9 instead of E7B5",
    mix: mixer({ multipliers: [VIGNA_MULTIPLIER, SECOND_MULTIPLIER] }),
  },
  {
    does: "multiplies by its first constant twice",
    mix: mixer({ multipliers: [FIRST_MULTIPLIER, FIRST_MULTIPLIER] }),
  },
  {
    does: "multiplies by its second constant twice",
    mix: mixer({ multipliers: [SECOND_MULTIPLIER, SECOND_MULTIPLIER] }),
  },
  { does: "doesn't add gamma", mix: mixer({ gamma: 0n }) },
  { does: "adds gamma twice", mix: mixer({ gamma: 2n * GAMMA }) },
  { does: SIGNED_SHIFTS, mix: mixWithSignedShifts },
  ...(
    [
      [27n, 30n, 31n],
      [30n, 31n, 27n],
      [31n, 27n, 30n],
      [31n, 30n, 27n],
      [27n, 31n, 30n],
      [33n, 33n, 33n],
      [33n, 29n, 32n],
      [30n, 27n, 33n],
    ] as const
  ).map((shifts) => ({
    does: `shifts by ${shifts.join(", ")} instead of 30, 27, 31`,
    mix: mixer({ shifts }),
  })),
  { does: "leaves out its last step, z ^ (z >> 31)", mix: mixer({ shifts: [30n, 27n, 64n] }) },
  {
    does: "keeps only the lower 32 bits",
    mix: (x) => BigInt.asUintN(32, randomOf(x)),
    isCast: true,
  },
  { does: "keeps only the upper 32 bits", mix: (x) => randomOf(x) >> 32n, isCast: true },
];

/** An observed use of a random number by a program. */
export interface RandomSample {
  /** What the number was used for, such as `delay`. A use can be wrong even if the number isn't. */
  readonly use: string;
  /** The argument of splitmix64. */
  readonly x: bigint;
  /** Whether this splitmix64 result would produce the observed behaviour. */
  fits(random: bigint): boolean;
  /** The probability that a wrong number fits too, out of {@link PROBABILITY_SCALE}. At least 1. */
  readonly chance: number;
}

/** Evidence that a program's random generator is wrong. */
export interface GeneratorDefect {
  /** The number of samples. `right` counts those that fit the correct generator. */
  readonly drawings: number;
  readonly right: number;
  /**
   * The common mistake that fits every sample, as it completes "splitmix64 …"; null if none does.
   */
  readonly does: string | null;
}

/** Probabilities are integers; this value means 100 %. */
export const PROBABILITY_SCALE = 10_000;
/** A variant is reported only if the odds against it fitting by chance are at least this high. */
const MIN_ODDS = 100 * PROBABILITY_SCALE;
/** The significance threshold, in standard deviations. */
const MIN_DEVIATIONS = 3;
/** A program may truncate a seed this large, and so get wrong numbers from a correct generator. */
const LARGE_SEED = 1n << 31n;

/** Checks samples for a wrong splitmix64. Returns null if it looks correct or they are too few. */
export function findGeneratorDefect(
  all: readonly RandomSample[],
  seed: bigint,
): GeneratorDefect | null {
  const isCorrect = ({ x, fits }: RandomSample): boolean => fits(randomOf(x));
  const uses = [...Map.groupBy(all, ({ use }) => use).values()];
  const isByChance = (useSamples: readonly RandomSample[]): boolean =>
    !isBeyondChance(useSamples.filter(isCorrect).length, useSamples, MIN_DEVIATIONS);
  if (uses.length === 0 || !uses.every(isByChance)) return null;
  const odds = all.reduce(
    (odds, { chance }) => Math.min(MIN_ODDS, odds * Math.floor(PROBABILITY_SCALE / chance)),
    1,
  );
  const wrongUses = uses.filter((useSamples) => !useSamples.every(isCorrect)).length;
  const variants = VARIANTS.filter(({ isCast }) => !isCast || wrongUses > 1);
  const matchingVariant =
    odds < MIN_ODDS
      ? undefined
      : variants.find(({ mix }) => all.every(({ x, fits }) => fits(mix(x))));
  // Require several uses, since a single one may just follow a wrong rule. Each use also needs
  // enough samples that a correct generator would have stood out.
  const isSure =
    seed < LARGE_SEED &&
    uses.length > 1 &&
    uses.every((useSamples) => isBeyondChance(useSamples.length, useSamples, 2 * MIN_DEVIATIONS));
  if (matchingVariant === undefined && !isSure) return null;
  return {
    drawings: all.length,
    right: all.filter(isCorrect).length,
    does: matchingVariant?.does ?? null,
  };
}

/** Whether `count` fits exceed chance by more than `deviations` standard deviations. */
function isBeyondChance(count: number, all: readonly RandomSample[], deviations: number): boolean {
  const mean = all.reduce((sum, { chance }) => sum + chance, 0);
  const variance = all.reduce((sum, { chance }) => sum + chance * (PROBABILITY_SCALE - chance), 0);
  const beyond = PROBABILITY_SCALE * count - mean;
  return beyond > 0 && beyond * beyond > deviations * deviations * variance;
}

export function toBigInt(value: U64): bigint {
  return BigInt(formatU64(value));
}
