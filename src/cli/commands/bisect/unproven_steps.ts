import type { DigestList } from "../../../labs/any_lab.ts";
import { type RunSteps, type SteppedCase, searchDumps } from "./bisection.ts";

/**
 * Searches a run in which some fields may differ. Equal digests prove a step correct. Other steps
 * are "unproven", so their dumps must be compared.
 */

/** Steps in ascending order. Not an array, because --steps can be huge. */
export interface StepList {
  readonly count: number;
  at(index: number): number;
}

/** `count` steps within the inclusive range from `from` to `to`. */
export interface SkippedSteps {
  readonly count: number;
  readonly from: number;
  readonly to: number;
}

export interface UnprovenSearch {
  /** A wrong step that follows a correct one; null if none was found. */
  readonly step: number | null;
  /** The earlier steps that the budget left uncompared, if any. */
  readonly skipped: SkippedSteps | null;
}

/** The steps of a run whose digests differ or are missing. */
export function unprovenSteps(
  { first, steps }: RunSteps,
  expected: DigestList,
  actual: DigestList,
): StepList {
  const shared = expected.first === actual.first ? expected.words.slice(0, steps) : [];
  const differing = [...shared.keys()].filter((i) => shared[i] !== actual.words[i]);
  return {
    count: differing.length + steps - shared.length,
    at: (index) => first + (differing[index] ?? shared.length + index - differing.length),
  };
}

/** Compares these steps' dumps in order, switching to binary search once the budget is spent. */
export async function searchUnproven(
  stepped: Pick<SteppedCase, "isWrongAfter">,
  { count, at }: StepList,
  isSpent: () => boolean,
): Promise<UnprovenSearch> {
  let from = 0;
  for (; from < count && !isSpent(); from++) {
    if (await stepped.isWrongAfter(at(from))) return { step: at(from), skipped: null };
  }
  if (from === count) return { step: null, skipped: null };
  const correct = new Set<number>();
  const isWrongAfter = async (index: number) => {
    const isWrong = await stepped.isWrongAfter(at(index));
    if (!isWrong) correct.add(index);
    return isWrong;
  };
  const { step: wrong } = await searchDumps({ isWrongAfter }, { first: from, steps: count - from });
  let to = (wrong ?? count) - 1;
  const left = to + 1 - from - correct.size;
  while (correct.has(from)) from++;
  while (correct.has(to)) to--;
  return {
    step: wrong === null ? null : at(wrong),
    skipped: left === 0 ? null : { count: left, from: at(from), to: at(to) },
  };
}
