import { formatU64, type U64 } from "../../base/u64.ts";

/** Reads splitmix64 in one of the ways in which programs get it wrong. `x` and the result are u64. */
interface GeneratorVariant {
  /** Whether one use of the numbers may make this mistake by itself. */
  readonly isCast?: true;
  /** What the program does. It completes "splitmix64 …". */
  readonly does: string;
  readonly of: (x: bigint) => bigint;
}

export const GAMMA = 0x9e37_79b9_7f4a_7c15n;
const FIRST = 0xbf58_476d_1ce4_e7b5n;
const SECOND = 0x94d0_49bb_1331_11ebn;
/** The first multiplier as Vigna published it. */
const VIGNA = 0xbf58_476d_1ce4_e5b9n;

interface Constants {
  readonly gamma?: bigint;
  readonly multipliers?: readonly [bigint, bigint];
  readonly shifts?: readonly [bigint, bigint, bigint];
}

/** splitmix64 with other constants. */
function mixer({
  gamma = GAMMA,
  multipliers = [FIRST, SECOND],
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

const right = mixer({});

/** Shifts that keep the sign, as >> does for a signed 64-bit number. */
function withSign(x: bigint): bigint {
  const shifted = (z: bigint, by: bigint): bigint => BigInt.asIntN(64, z) >> by;
  let z = BigInt.asUintN(64, x + GAMMA);
  z = BigInt.asUintN(64, (z ^ shifted(z, 30n)) * FIRST);
  z = BigInt.asUintN(64, (z ^ shifted(z, 27n)) * SECOND);
  return BigInt.asUintN(64, z ^ shifted(z, 31n));
}

const READINGS: readonly GeneratorVariant[] = [
  {
    does: "multiplies by its two constants in the wrong order",
    of: mixer({ multipliers: [SECOND, FIRST] }),
  },
  {
    does: "has Vigna's first multiplier, which ends in E5B9; the labs' ends in E7B5",
    of: mixer({ multipliers: [VIGNA, SECOND] }),
  },
  { does: "multiplies by its first constant twice", of: mixer({ multipliers: [FIRST, FIRST] }) },
  { does: "multiplies by its second constant twice", of: mixer({ multipliers: [SECOND, SECOND] }) },
  { does: "doesn't add gamma", of: mixer({ gamma: 0n }) },
  { does: "adds gamma twice", of: mixer({ gamma: 2n * GAMMA }) },
  { does: "shifts a signed number, so the sign is copied", of: withSign },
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
    does: `shifts by ${shifts.join(", ")}, not by 30, 27, 31`,
    of: mixer({ shifts }),
  })),
  { does: "leaves out its last step, z ^ (z >> 31)", of: mixer({ shifts: [30n, 27n, 64n] }) },
  { does: "keeps only the lower 32 bits", of: (x) => BigInt.asUintN(32, right(x)), isCast: true },
  { does: "keeps only the upper 32 bits", of: (x) => right(x) >> 32n, isCast: true },
];

/** Something that a program did with a random number. */
export interface Drawing {
  /** What it was used for. Each use has a rule of its own, which may be wrong although the number is right. */
  readonly use: string;
  /** The argument of splitmix64. */
  readonly x: bigint;
  /** Whether a result of splitmix64 leads to what the program did. */
  fits(random: bigint): boolean;
  /** How often a wrong number leads to it, in parts of {@link SURE}. At least 1. */
  readonly chance: number;
}

/** What a program's drawings say of its generator. */
export interface GeneratorFault {
  /** How many drawings there are, and how many the right generator gives. */
  readonly drawings: number;
  readonly right: number;
  /** What the program's splitmix64 does, if a common mistake gives every drawing; else null. */
  readonly does: string | null;
}

/** Chances are in parts of this. */
export const SURE = 10_000;
/** A common mistake that gives every drawing does so by chance less often than once in so many programs. */
const UNLIKELY = 100 * SURE;
/** In standard deviations. */
const CLEARLY = 3;
/** A program may lose digits of such a seed, in a double or in 32 bits. Then its generator may be right. */
const LARGE_SEED = 1n << 31n;

/**
 * Whether the random numbers themselves are wrong: then the right generator gives no more drawings than chance does, whatever they were
 * used for. Null if it is right, or if there are too few drawings to tell.
 */
export function generatorFault(all: readonly Drawing[], seed: bigint): GeneratorFault | null {
  const isRight = ({ x, fits }: Drawing): boolean => fits(right(x));
  const uses = [...Map.groupBy(all, ({ use }) => use).values()];
  const isByChance = (own: readonly Drawing[]): boolean =>
    !isBeyondChance(own.filter(isRight).length, own, CLEARLY);
  if (uses.length === 0 || !uses.every(isByChance)) return null;
  const odds = all.reduce(
    (odds, { chance }) => Math.min(UNLIKELY, odds * Math.floor(SURE / chance)),
    1,
  );
  const wrongUses = uses.filter((own) => !own.every(isRight)).length;
  const variants = READINGS.filter(({ isCast }) => !isCast || wrongUses > 1);
  const found =
    odds < UNLIKELY
      ? undefined
      : variants.find(({ of }) => all.every(({ x, fits }) => fits(of(x))));
  // If all numbers have one use, its rule may be wrong instead. And the right generator would have to stand out.
  const isSure =
    seed < LARGE_SEED &&
    uses.length > 1 &&
    uses.every((own) => isBeyondChance(own.length, own, 2 * CLEARLY));
  if (found === undefined && !isSure) return null;
  return { drawings: all.length, right: all.filter(isRight).length, does: found?.does ?? null };
}

/** Whether chance alone hardly ever gives so many of the drawings. */
function isBeyondChance(count: number, all: readonly Drawing[], deviations: number): boolean {
  const mean = all.reduce((sum, { chance }) => sum + chance, 0);
  const variance = all.reduce((sum, { chance }) => sum + chance * (SURE - chance), 0);
  const beyond = SURE * count - mean;
  return beyond > 0 && beyond * beyond > deviations * deviations * variance;
}

/** The right generator. */
export function randomOf(x: bigint): bigint {
  return right(x);
}

export function bigOf(value: U64): bigint {
  return BigInt(formatU64(value));
}
