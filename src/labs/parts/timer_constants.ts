import type { Misreading } from "./bug.ts";

/**
 * Returns the tick in which a timer set in tick `start` expires. It is called in every tick (`now`)
 * in which the timer could expire.
 */
export type DeadlineRule = (timer: string, node: number, start: number, now: number) => number;

/** A timer that a program set in tick `start`, and that expired `ticks` later. */
export interface TimerSample {
  readonly timer: string;
  readonly node: number;
  readonly start: number;
  readonly ticks: number;
}

export interface WrongConstant {
  /** The constant's name in messages, such as `heartbeat interval`. */
  readonly name: string;
  readonly expected: number;
  readonly actual: number;
}

/** A set of wrong timer constants. A lab can't list all possible values, so the id encodes them. */
export interface TimerMisreading extends Misreading {
  readonly constants: readonly WrongConstant[];
}

/** Constants that reproduce all samples. */
export interface TimerFit {
  readonly misreading: TimerMisreading;
  /** The number of free parameters in the fit. */
  readonly unknowns: number;
  /** Whether enough samples fit to rule out chance. */
  readonly isConfirmed: boolean;
}

export interface TimerConstants {
  /**
   * Finds wrong constants that reproduce all samples, likeliest first. `values` are the scenario's
   * parameters.
   */
  fit(values: object, samples: readonly TimerSample[]): TimerFit[];
  /** Decodes the wrong constants in a misreading's id. Returns null for any other id. */
  misreading(id: string): TimerMisreading | null;
}

/** Formats wrong constants, as in `your heartbeat interval is 40, not 50`. */
export function describeConstants(constants: readonly WrongConstant[]): string {
  return constants
    .map(({ name, expected, actual }) => `your ${name} is ${actual}, not ${expected}`)
    .join(", and ");
}
