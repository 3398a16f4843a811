import { enlarged } from "../../base/memory.ts";
import { isPartOfNumbers, NO_PUNCTUATION, type Punctuation } from "../punctuation.ts";
import { distanceOf, type NumberType, type PairDistance, widerType } from "../tolerance.ts";
import type { Tree, ValueSink } from "../tree.ts";

/** Precedes a unit outside 0 to 254, which is stored in the next four bytes. */
const ESCAPE = 0xff;
/** Stands in for a number in `units`. The number itself is stored in `numbers`. */
const NUMBER_MARKER = -2;

class ValueBuffer implements ValueSink {
  wantsNumbers = false;
  /** How many entries of `numbers` and `types` are in use. The arrays aren't cleared, for speed. */
  count = 0;
  readonly numbers: number[] = [];
  readonly types: NumberType[] = [];
  readonly digits: (string | undefined)[] = [];
  readonly punctuations: Punctuation[] = [];
  /** The three arguments of each call of `padding`. */
  private readonly paddings: number[] = [];
  private paddingSize = 0;
  private units = new Uint8Array(64);
  private size = 0;

  read(tree: Tree, node: number, wantsNumbers: boolean): void {
    this.wantsNumbers = wantsNumbers;
    this.size = 0;
    this.count = 0;
    this.paddingSize = 0;
    tree.value(node, this);
  }

  add(unit: number): void {
    this.reserve(5);
    const isByte = unit >= 0 && unit < ESCAPE;
    this.units[this.size++] = isByte ? unit : ESCAPE;
    if (!isByte)
      for (let shift = 0; shift < 32; shift += 8) this.units[this.size++] = unit >> shift;
  }

  addBytes(bytes: Uint8Array, start: number, end: number): void {
    for (let at = start; at < end; at++) {
      this.reserve(end - at);
      // Copy plain bytes inline rather than through `add`: a value may be megabytes long, and this
      // can't pause.
      const { units } = this;
      let { size } = this;
      while (at < end && bytes[at] !== ESCAPE) units[size++] = bytes[at++] as number;
      this.size = size;
      if (at < end) this.add(ESCAPE);
    }
  }

  number(value: number, type: NumberType, digits?: string): void {
    this.add(NUMBER_MARKER);
    this.digits[this.count] = digits;
    this.numbers[this.count] = value;
    this.punctuations[this.count] = NO_PUNCTUATION;
    this.types[this.count++] = type;
  }

  punctuation(punctuation: Punctuation): void {
    this.punctuations[this.count - 1] = punctuation;
  }

  padding(spaces: number, before: number, after: number): void {
    this.paddings[this.paddingSize++] = spaces;
    this.paddings[this.paddingSize++] = before;
    this.paddings[this.paddingSize++] = after;
  }

  isPaddedLike(other: ValueBuffer): boolean {
    if (this.paddingSize !== other.paddingSize) return false;
    const { paddings } = this;
    for (let i = 0; i < this.paddingSize; i += 3) {
      const lost = (paddings[i] as number) - (other.paddings[i] as number);
      const before = (other.paddings[i + 1] as number) - (paddings[i + 1] as number);
      const after = (other.paddings[i + 2] as number) - (paddings[i + 2] as number);
      if (lost !== 0 && lost !== before && lost !== after && lost !== before + after) return false;
    }
    return true;
  }

  hasSameUnits(other: ValueBuffer): boolean {
    if (this.size !== other.size) return false;
    for (let i = 0; i < this.size; i++) if (this.units[i] !== other.units[i]) return false;
    return true;
  }

  private reserve(count: number): void {
    const { units, size } = this;
    if (size + count <= units.length) return;
    this.units = enlarged(units, Math.max(size + count, 2 * units.length));
  }
}

/** Compares values regardless of their spelling. */
export class ValueComparer {
  private readonly expected: Tree;
  private readonly actual: Tree;
  private readonly expectedBuffer = new ValueBuffer();
  private readonly actualBuffer = new ValueBuffer();

  constructor(expected: Tree, actual: Tree) {
    this.expected = expected;
    this.actual = actual;
  }

  areSame(node: number, otherNode: number): boolean {
    const { expectedBuffer, actualBuffer } = this;
    expectedBuffer.read(this.expected, node, false);
    actualBuffer.read(this.actual, otherNode, false);
    if (!expectedBuffer.hasSameUnits(actualBuffer)) return false;
    for (let i = 0; i < expectedBuffer.count; i++) {
      if (!Object.is(expectedBuffer.numbers[i], actualBuffer.numbers[i])) return false;
    }
    return true;
  }

  /**
   * Whether the spaces around the numbers are equal, or differ only to offset a number's width.
   * Call {@link distances} first.
   */
  arePaddedAlike(): boolean {
    return this.expectedBuffer.isPaddedLike(this.actualBuffer);
  }

  distanceFromZero(tree: Tree, node: number): PairDistance {
    const { expectedBuffer: buffer } = this;
    buffer.read(tree, node, true);
    return distanceOf(buffer.numbers[0] as number, 0, buffer.types[0] as NumberType);
  }

  /**
   * The distances between the differing floats of two values; null if anything else differs, or if
   * they have no floats.
   */
  distances(node: number, otherNode: number): PairDistance[] | null {
    const { expectedBuffer, actualBuffer } = this;
    expectedBuffer.read(this.expected, node, true);
    if (expectedBuffer.count === 0) return null;
    actualBuffer.read(this.actual, otherNode, true);
    if (!expectedBuffer.hasSameUnits(actualBuffer)) return null;
    const distances: PairDistance[] = [];
    let hasFloat = false;
    let followsFloat = false;
    for (let i = 0; i < expectedBuffer.count; i++) {
      const value = expectedBuffer.numbers[i] as number;
      const otherValue = actualBuffer.numbers[i] as number;
      const type = widerType(value, expectedBuffer.types[i], otherValue, actualBuffer.types[i]);
      hasFloat ||= type !== "integer";
      const punctuation = expectedBuffer.punctuations[i] as Punctuation;
      const otherPunctuation = actualBuffer.punctuations[i] as Punctuation;
      if (punctuation !== otherPunctuation) {
        const pair = { hasFloat: type !== "integer", isZero: value === 0, followsFloat };
        if (!isPartOfNumbers(punctuation, otherPunctuation, pair)) return null;
      }
      followsFloat = type !== "integer";
      if (type === "integer" && expectedBuffer.digits[i] !== actualBuffer.digits[i]) return null;
      if (value === otherValue || Object.is(value, otherValue)) continue;
      if (type === "integer") return null;
      distances.push(distanceOf(value, otherValue, type));
    }
    return hasFloat ? distances : null;
  }
}
