import { moduloU32, type U64 } from "../../base/u64.ts";
import { HI, LO, splitmix64 } from "../kernel/splitmix64.ts";

/**
 * The timer constants of a cluster, in ticks. An election timer runs for `min` + random % `span`.
 */
export interface Timing {
  readonly heartbeat: number;
  readonly min: number;
  readonly span: number;
}

/**
 * The correct constants. Each node.ts repeats them so that they can be mutated;
 * test/labs/timing.node.test.ts checks that they agree.
 */
export const EXPECTED_TIMING: Timing = { heartbeat: 50, min: 150, span: 150 };

/** Encodes timer constants as a misreading id. */
export function timingId({ heartbeat, min, span }: Timing): string {
  return `timers-${heartbeat}-${min}-${span}`;
}

/**
 * Decodes {@link timingId}; null for other ids. The eight-digit limit keeps deadlines small
 * integers.
 */
export function parseTimingId(id: string): Timing | null {
  const match = /^timers-([1-9]\d{0,7})-(0|[1-9]\d{0,7})-([1-9]\d{0,7})$/.exec(id);
  if (match === null || id === timingId(EXPECTED_TIMING)) return null;
  return { heartbeat: Number(match[1]), min: Number(match[2]), span: Number(match[3]) };
}

const halves = new Int32Array(2);

/**
 * Computes the random part of an election timer set in tick `start`. `values` are the scenario's
 * parameters.
 */
export function jitter(values: object, node: number, start: number, span: number): number {
  const { seed } = values as { readonly seed: U64 };
  splitmix64(seed.hi, seed.lo ^ node ^ start, halves);
  return moduloU32(halves[HI] as number, halves[LO] as number, span);
}

/** Returns a function that computes election and heartbeat deadlines with these constants. */
export function deadlinesWith({ heartbeat, min, span }: Timing, values: object) {
  return (timer: string, node: number, start: number): number =>
    start + (timer === "heartbeat" ? heartbeat : min + jitter(values, node, start, span));
}
