import { releaseLarge } from "../../base/memory.ts";
import type { Pieces, Work } from "../../base/work.ts";
import { type JsonText, keyOf, type PartChoice } from "../../formats/json/json_text.ts";
import { GrowingRow } from "../stream/numbering.ts";

/** The numbers of a member: where its name and its value begin, then the hashes of both, as JsonText has them. */
const [NAME, START, NAME_HIGH, NAME_LOW, NAME_EXACT, HIGH, LOW, EXACT] = [0, 1, 2, 3, 4, 5, 6, 7];
const NUMBERS = 8;

/** The compared members of an object, by their index. They are numbers in one row, because an object may have millions. */
export class JsonMembers {
  readonly size: number;
  private readonly numbers: Int32Array;
  private repeats: Int32Array | null = null;

  private constructor(numbers: Int32Array) {
    this.numbers = numbers;
    this.size = numbers.length / NUMBERS;
  }

  /** Reads the object that begins at `start`. */
  static *of(
    text: JsonText,
    start: number,
    choice: PartChoice | null,
    pieces: Pieces,
  ): Work<JsonMembers> {
    const row = new GrowingRow();
    const take = (at: number, name: number): void => {
      const { nameHigh, nameLow, nameExact, high, low, exact } = text;
      for (const one of [name, at, nameHigh, nameLow, nameExact, high, low, exact]) row.push(one);
    };
    yield* text.reading(start, choice, take, pieces);
    return new JsonMembers(row.values);
  }

  /** Where its name begins. */
  name(i: number): number {
    return this.at(i, NAME);
  }

  /** Where its value begins; -1 for the index -1. */
  start(i: number): number {
    return i < 0 ? -1 : this.at(i, START);
  }

  /** The number of its name, however that is escaped. */
  key(i: number): number {
    return keyOf(this.at(i, NAME_HIGH), this.at(i, NAME_LOW));
  }

  /** How often the object has the same name before. */
  repeat(i: number): number {
    if (this.repeats === null) {
      const counts = new Map<number, number>();
      this.repeats = new Int32Array(this.size).map((_, j) => {
        const count = counts.get(this.key(j)) ?? 0;
        counts.set(this.key(j), count + 1);
        return count;
      });
    }
    return this.repeats[i] as number;
  }

  /** Whether both names are written with the same escapes. */
  isSameName(i: number, others: JsonMembers, j: number): boolean {
    return this.at(i, NAME_EXACT) === others.at(j, NAME_EXACT);
  }

  /** Whether the values are equal, perhaps with other spellings or another order of members. */
  isAlike(i: number, others: JsonMembers, j: number): boolean {
    return this.at(i, HIGH) === others.at(j, HIGH) && this.at(i, LOW) === others.at(j, LOW);
  }

  isSameValue(i: number, others: JsonMembers, j: number): boolean {
    return this.isAlike(i, others, j) && this.at(i, EXACT) === others.at(j, EXACT);
  }

  /** For each member the other one of the same name, or -1. An object may have a name twice: then the first belongs to the first. */
  partnersIn(others: JsonMembers): Int32Array {
    const partners = new Int32Array(this.size);
    const shorter = Math.min(this.size, others.size);
    let i = 0;
    while (i < shorter && this.key(i) === others.key(i)) partners[i] = i++;
    if (i === shorter) return partners.fill(-1, i);
    const first = new Map<number, number>();
    const next = new Int32Array(others.size);
    for (let j = others.size - 1; j >= i; j--) {
      next[j] = first.get(others.key(j)) ?? -1;
      first.set(others.key(j), j);
    }
    for (; i < this.size; i++) {
      const partner = first.get(this.key(i)) ?? -1;
      if (partner >= 0) first.set(this.key(i), next[partner] as number);
      partners[i] = partner;
    }
    return partners;
  }

  release(): void {
    releaseLarge(this.numbers);
  }

  private at(i: number, which: number): number {
    return this.numbers[NUMBERS * i + which] as number;
  }
}
