import type { ParsedField } from "../../../formats/kaitai/walk/parsed_field.ts";
import type { FilesCause } from "./files_cause.ts";

/**
 * A guess at one mistake in how the actual dump is written, expressed as a rewrite of the expected
 * fields.
 */
export interface CauseGuess {
  /** The cause to report if every byte matches; null if too few fields support it. */
  readonly cause: () => FilesCause | null;
  /** The field's bytes with the mistake; null if the mistake doesn't change them. */
  readonly written?: (parsedField: ParsedField, bytes: Uint8Array) => Uint8Array | null;
  /**
   * The number of padding bytes before the field, or, for a null field, at the dump's end. `at` is
   * the offset in the actual dump.
   */
  readonly padding?: (parsedField: ParsedField | null, at: number) => number;
}

/** Checks a guess against the actual dump field by field, tracking the offset in that dump. */
export class GuessChecker {
  private readonly guess: CauseGuess;
  private readonly expected: Uint8Array;
  private readonly actual: Uint8Array;
  private at = 0;

  constructor(guess: CauseGuess, expected: Uint8Array, actual: Uint8Array) {
    this.guess = guess;
    this.expected = expected;
    this.actual = actual;
  }

  /** Whether the actual dump continues with these expected bytes. If so, moves past them. */
  matchBytes(from: number, until: number): boolean {
    const { expected, actual, at } = this;
    const shift = at - from;
    if (until + shift > actual.length) return false;
    for (let i = from; i < until; i++) if (expected[i] !== actual[i + shift]) return false;
    this.at = until + shift;
    return true;
  }

  /**
   * Whether the actual dump continues with the field, as guessed. `from` leaves out bytes that an
   * earlier bit field covered.
   */
  matchField(parsedField: ParsedField, from: number, mayDiffer: boolean): boolean {
    const { guess } = this;
    if (guess.padding !== undefined) this.at += guess.padding(parsedField, this.at);
    const bytes =
      guess.written?.(parsedField, this.expected.subarray(from, parsedField.end)) ?? null;
    if (mayDiffer) {
      this.at += bytes?.length ?? parsedField.end - from;
      return true;
    }
    if (bytes === null) return this.matchBytes(from, parsedField.end);
    for (let i = 0; i < bytes.length; i++) if (bytes[i] !== this.actual[this.at + i]) return false;
    this.at += bytes.length;
    return true;
  }

  /**
   * Call after the last field. Returns the guess's cause if the matched bytes and final padding
   * cover the whole actual dump; otherwise null.
   */
  cause(): FilesCause | null {
    const end = this.at + (this.guess.padding?.(null, this.at) ?? 0);
    return end === this.actual.length ? this.guess.cause() : null;
  }
}
