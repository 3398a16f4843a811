import type { Misreading } from "./bug.ts";

/** The tick in which a timer expires that a node set in tick `start`. Called in every tick, `now`, in which the timer may expire. */
export type DeadlineRule = (timer: string, node: number, start: number, now: number) => number;

/** A timer that a program set in tick `start`, and that expired `ticks` later. */
export interface TimerSample {
  readonly timer: string;
  readonly node: number;
  readonly start: number;
  readonly ticks: number;
}

export interface WrongConstant {
  /** In words: `heartbeat interval`. */
  readonly name: string;
  readonly expected: number;
  readonly actual: number;
}

/** Wrong timer constants. A lab can't list these misreadings, because any value is possible, so the id holds the values. */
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
  /** Wrong constants that reproduce all samples, the likeliest first. `values` are the scenario's parameters. */
  fit(values: object, samples: readonly TimerSample[]): TimerFit[];
  /** Null if the id doesn't name wrong constants. */
  misreading(id: string): TimerMisreading | null;
}

/** `your heartbeat interval is 40, not 50` */
export function describeConstants(constants: readonly WrongConstant[]): string {
  return constants
    .map(({ name, expected, actual }) => `your ${name} is ${actual}, not ${expected}`)
    .join(", and ");
}
