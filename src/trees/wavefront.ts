import { release } from "../base/memory.ts";
import type { Work } from "../base/work.ts";

/**
 * Finds the cheapest edit script between two byte sequences, by furthest-reaching points (Ukkonen;
 * Landau and Vishkin) with affine gaps (Marco-Sola's wavefronts). Affine gaps make a missing
 * history entry one gap rather than a dozen small ones.
 *
 * For each cost from 0 up, a wavefront stores how far a script of that cost gets on each diagonal.
 * It is derived from cheaper wavefronts by one edit, then extended over equal bytes. Once a
 * wavefront reaches the end of both sequences, the steps are traced back.
 */

/** The costs of edits: integers from 1. Each byte of a gap also costs {@link GAP_BYTE_COST}. */
export interface Costs {
  readonly substitution: number;
  readonly gap: number;
}

export const GAP_BYTE_COST = 1;

/** The edit steps. Equal bytes are skipped before each step, except one that extends a gap. */
export const STEP = {
  substitute: 0,
  openInsertion: 1,
  extendInsertion: 2,
  openRemoval: 3,
  extendRemoval: 4,
} as const;

/** Counts the work done: bytes compared and points visited. */
export interface StepMeter {
  steps: number;
}

export interface SearchLimits {
  readonly cost: number;
  readonly steps: number;
}

/** Steps between two pauses: about ten milliseconds. */
const STEPS_PER_SLICE = 200_000;

/** Marks a point that can't be reached. It stays negative after a few additions. */
const UNREACHABLE = -(2 ** 30);

/**
 * How a point was reached, in one byte: the low two bits are the last step, and the next two say
 * whether a gap was extended.
 */
const BY_SUBSTITUTION = 0;
const BY_INSERTION = 1;
const BY_REMOVAL = 2;
const LAST_STEP = 3;
const INSERTION_EXTENDED = 4;
const REMOVAL_EXTENDED = 8;

/**
 * How the points of one cost were reached. A diagonal is the position in `to` minus that in `from`.
 */
interface Trace {
  readonly lowest: number;
  readonly reachedBy: Uint8Array;
}

/**
 * Finds the cheapest steps ({@link STEP}) that turn `from` into `to`. Returns null if the search
 * exceeds `limits`. Needs one byte of memory per cost and diagonal.
 */
export function* findEditSteps(
  from: Uint8Array | Uint32Array,
  to: Uint8Array | Uint32Array,
  costs: Costs,
  limits: SearchLimits,
  meter: StepMeter,
): Work<number[] | null> {
  const traces: Trace[] = [];
  const steps = yield* expandWavefronts(from, to, costs, limits, meter, traces);
  // Free the traces explicitly. They take up to 16 MiB, and the garbage collector frees long-lived
  // objects late.
  for (const { reachedBy } of traces.slice(SMALL_TRACES)) release(reachedBy);
  return steps;
}

/** The first traces are too small to be worth freeing. */
const SMALL_TRACES = 256;

function* expandWavefronts(
  from: Uint8Array | Uint32Array,
  to: Uint8Array | Uint32Array,
  costs: Costs,
  limits: SearchLimits,
  meter: StepMeter,
  traces: Trace[],
): Work<number[] | null> {
  const last = to.length - from.length;
  if (Math.max(last, -last) > limits.cost) return null;
  const opening = costs.gap + GAP_BYTE_COST;
  // A ring buffer holds the current wavefront and the earlier ones that it depends on.
  const ringSize = Math.max(costs.substitution, opening) + 1;
  const middle = Math.min(limits.cost, Math.max(from.length, to.length)) + 1;
  const wavefronts = (count: number) =>
    Array.from({ length: count }, () => new Int32Array(2 * middle + 1).fill(UNREACHABLE));
  const [all, inserting, removing] = [wavefronts(ringSize), wavefronts(2), wavefronts(2)];
  let pause = meter.steps + STEPS_PER_SLICE;
  for (let cost = 0; cost <= limits.cost; cost++) {
    const points = all[cost % ringSize] as Int32Array;
    const substitutable = all[(cost + ringSize - costs.substitution) % ringSize] as Int32Array;
    const openable = all[(cost + ringSize - opening) % ringSize] as Int32Array;
    const [insertions, removals] = [inserting[cost % 2], removing[cost % 2]] as Int32Array[];
    const [inserted, removed] = [inserting[(cost + 1) % 2], removing[(cost + 1) % 2]];
    // Visit only diagonals that this cost can reach, and from which the remaining cost can reach
    // the end.
    const reach = Math.max(0, cost - costs.gap);
    const left = limits.cost - cost;
    const lowest = Math.max(-reach, -from.length, last - left);
    const highest = Math.min(reach, to.length, last + left);
    const reachedBy = new Uint8Array(Math.max(0, highest - lowest + 1));
    for (let diagonal = lowest; diagonal <= highest; diagonal++) {
      const k = middle + diagonal;
      const opened = (openable[k - 1] as number) + 1;
      const extended = ((inserted as Int32Array)[k - 1] as number) + 1;
      let insertion = Math.max(opened, extended);
      if (insertion > to.length) insertion = UNREACHABLE;
      const openedRemoval = openable[k + 1] as number;
      const extendedRemoval = (removed as Int32Array)[k + 1] as number;
      let removal = Math.max(openedRemoval, extendedRemoval);
      if (removal - diagonal > from.length) removal = UNREACHABLE;
      let furthest = cost === 0 ? 0 : (substitutable[k] as number) + 1;
      if (furthest > to.length || furthest - diagonal > from.length) furthest = UNREACHABLE;
      let by = BY_SUBSTITUTION;
      if (insertion > furthest) {
        furthest = insertion;
        by = BY_INSERTION;
      }
      if (removal > furthest) {
        furthest = removal;
        by = BY_REMOVAL;
      }
      if (extended >= opened) by |= INSERTION_EXTENDED;
      if (extendedRemoval >= openedRemoval) by |= REMOVAL_EXTENDED;
      (insertions as Int32Array)[k] = insertion;
      (removals as Int32Array)[k] = removal;
      reachedBy[diagonal - lowest] = by;
      meter.steps++;
      if (furthest >= 0) {
        const start = furthest;
        let i = furthest - diagonal;
        while (furthest < to.length && i < from.length && from[i] === to[furthest]) {
          furthest++;
          i++;
        }
        meter.steps += furthest - start;
      }
      points[k] = furthest;
      if (meter.steps > limits.steps) return null;
    }
    traces.push({ lowest, reachedBy });
    if (meter.steps > pause) {
      pause = meter.steps + STEPS_PER_SLICE;
      yield;
    }
    if (points[middle + last] === to.length) return traceBack(traces, costs, last);
  }
  return null;
}

/** Traces the steps back from the last wavefront, and returns them in forward order. */
function traceBack(traces: readonly Trace[], costs: Costs, end: number): number[] {
  const steps: number[] = [];
  let cost = traces.length - 1;
  let diagonal = end;
  const reached = () => {
    const { lowest, reachedBy } = traces[cost] as Trace;
    return reachedBy[diagonal - lowest] as number;
  };
  while (cost > 0) {
    const by = reached() & LAST_STEP;
    if (by === BY_SUBSTITUTION) {
      steps.push(STEP.substitute);
      cost -= costs.substitution;
      continue;
    }
    const isInsertion = by === BY_INSERTION;
    const extendedFlag = isInsertion ? INSERTION_EXTENDED : REMOVAL_EXTENDED;
    const towards = isInsertion ? -1 : 1;
    while ((reached() & extendedFlag) !== 0) {
      steps.push(isInsertion ? STEP.extendInsertion : STEP.extendRemoval);
      cost -= GAP_BYTE_COST;
      diagonal += towards;
    }
    steps.push(isInsertion ? STEP.openInsertion : STEP.openRemoval);
    cost -= costs.gap + GAP_BYTE_COST;
    diagonal += towards;
  }
  return steps.reverse();
}
