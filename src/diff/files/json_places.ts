/** The places of one kind, such as `units[].hp` for all `units[3].hp`. */
export class PlaceKind {
  readonly text: string;
  /** The number of elements that both files have in the list above; null if there are several lists. */
  readonly elements: number | null;
  /** Whether the actual file has more elements than these. */
  readonly hasAdded: boolean;
  /** The differences that were found in such places, by what they are; null if they are only counted. */
  readonly found: { [what in JsonWhat | "added" | "missing"]?: JsonDifference | null } = {};
  /** Most places have no parts, and an object may have many thousands of places. */
  private parts: Map<number, PlaceKind> | null = null;

  constructor(text: string, elements: number | null, hasAdded = false) {
    this.hasAdded = hasAdded;
    this.text = text;
    this.elements = elements;
  }

  /** `key` is the number of a name, which an object may repeat. */
  member(key: number, repeat: number, step: () => string): PlaceKind {
    const make = () => new PlaceKind(joined(this.text, step()), this.elements, this.hasAdded);
    // Outside of lists, a place occurs only once and needn't be kept.
    if (!this.text.includes("[]")) return make();
    return this.part(repeat === 0 ? key : -key - repeat, make);
  }

  element(count: number, hasAdded: boolean): PlaceKind {
    const isInList = this.text.includes("[]");
    return this.part(-1, () => new PlaceKind(`${this.text}[]`, isInList ? null : count, hasAdded));
  }

  private part(key: number, make: () => PlaceKind): PlaceKind {
    this.parts ??= new Map();
    const known = this.parts.get(key);
    if (known !== undefined) return known;
    const part = make();
    this.parts.set(key, part);
    return part;
  }
}

/** A place in a file. Its path is made when it is shown. */
export class JsonPlace {
  readonly kind: PlaceKind;
  /** Whether its elements are lines. */
  readonly isLines: boolean;
  private readonly above: JsonPlace | null;
  private readonly step: () => string;

  constructor(kind: PlaceKind, above: JsonPlace | null, step: () => string, isLines = false) {
    this.kind = kind;
    this.isLines = isLines;
    this.above = above;
    this.step = step;
  }

  get path(): string {
    return joined(this.above?.path ?? "", this.step());
  }
}

function joined(path: string, step: string): string {
  return path === "" || step.startsWith("[") ? path + step : `${path}.${step}`;
}

/** A member as a step of a path: `hp`, or `["the wind"]`. An object may have a name twice: `hp (2nd)`. */
export function memberStep(name: string, repeat: number): string {
  const step = isPlainName(name) ? name : `["${name}"]`;
  return repeat === 0 ? step : `${step} (${ORDINALS[repeat - 1] ?? `${repeat + 1}th`})`;
}

/** Whether a path can have the name without quotes. */
export function isPlainName(name: string): boolean {
  return /^[\w$-]+$/.test(name);
}

const ORDINALS = ["2nd", "3rd"];

/** What differs in a place: a value, only its spelling, the escapes of a name, or the order of members or elements. */
export type JsonWhat = "value" | "spelling" | "name" | "members" | "elements";

/** The first place with a difference, and how many others of its kind have one like it. */
export interface JsonDifference {
  readonly what: JsonWhat;
  /** A path such as `units[3].hp`, in the actual file; of a missing value, in the expected one. */
  readonly path: string;
  /** The path without indexes: `units[].hp`. */
  readonly kind: string;
  /** JSON text as it is written, but on one line; null if the file lacks the value. */
  readonly expected: string | null;
  readonly actual: string | null;
  /** Where the value begins in the actual file; of a missing value, where it would stand, or what should contain it. */
  readonly offset: number;
  /** The number of places with such a difference. */
  places: number;
  /** The paths of further elements that only this file has, as many as are listed. */
  readonly others: string[];
  /** Whether the values are the same in all of these places. */
  isSame: boolean;
  /** The hash of both values. */
  readonly hash: number;
  /** The number of elements that could have one; null if they are in several lists. */
  readonly elements: number | null;
  /** Whether the actual file has more elements than these. */
  readonly hasAdded: boolean;
  /** The number of members or elements in another order, and whether nothing else differs in them; 0 and false for values. */
  readonly count: number;
  readonly isWhole: boolean;
  /** Where two orders part: the element or name that each file has there. Null for values. */
  readonly parting: readonly [expected: string, actual: string] | null;
}
