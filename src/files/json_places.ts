import type { JsonDifference, JsonWhat } from "./json_difference.ts";

/** The places of one kind, such as `units[].hp` for all `units[3].hp`. */
export class PlaceKind {
  readonly text: string;
  /** The number of elements that both files have in the list above; null if there are several lists. */
  readonly elements: number | null;
  /** The differences that were found in such places, by what they are; null if they are only counted. */
  readonly found: { [what in JsonWhat | "added" | "missing"]?: JsonDifference | null } = {};
  /** Most places have no parts, and an object may have many thousands of places. */
  private parts: Map<number, PlaceKind> | null = null;

  constructor(text: string, elements: number | null) {
    this.text = text;
    this.elements = elements;
  }

  /** `key` is the number of a name, which an object may repeat. */
  member(key: number, repeat: number, step: () => string): PlaceKind {
    const place = repeat === 0 ? key : -key - repeat;
    return this.part(place, () => new PlaceKind(joined(this.text, step()), this.elements));
  }

  element(count: number): PlaceKind {
    const isInList = this.text.includes("[]");
    return this.part(-1, () => new PlaceKind(`${this.text}[]`, isInList ? null : count));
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
