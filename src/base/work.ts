/**
 * A pausable computation: a generator that yields every few milliseconds and returns its result.
 * Run it with {@link finished}, or interleave it with other work. Work is measured in units (one
 * message, one step) instead of time, because the engine has no clock.
 */
export type Work<T> = Generator<void, T, void>;

/** Units between two pauses: about five milliseconds of a simulation. */
export const SLICE_UNITS = 20_000;
/** Writing and hashing this many bytes takes about as long as handling one message. */
const BYTES_OF_A_UNIT = 16;
/** The fixed cost of a dump, whatever its size. */
const UNITS_OF_A_DUMP = 100;

/** How many units it takes to write and hash a dump. */
export function unitsOfDump(bytes: number): number {
  return UNITS_OF_A_DUMP + Math.ceil(bytes / BYTES_OF_A_UNIT);
}

/** Runs the work to its end without pausing. */
export function finished<T>(work: Work<T>): T {
  for (;;) {
    const { done, value } = work.next();
    if (done) return value;
  }
}

/** Counts units until it is time to pause. */
export class YieldCounter {
  private spent = 0;

  /** Adds units. Returns true when it is time to pause. */
  shouldYieldAfter(units: number): boolean {
    this.spent += units;
    if (this.spent < SLICE_UNITS) return false;
    this.spent = 0;
    return true;
  }
}
