import type { Pieces, Work } from "../kernel/work.ts";
import type { JsonText, PartChoice } from "../text/json_text.ts";
import type { JsonDifference } from "./json_difference.ts";

/** The places of one kind, such as `units[].hp` for all `units[3].hp`. */
export class PlaceKind {
  readonly text: string;
  /** The number of elements that both files have in the list above; null if there are several lists. */
  readonly elements: number | null;
  /** The differences that were found in such places, by what they are; null if they are only counted. */
  readonly found = new Map<string, JsonDifference | null>();
  private readonly parts = new Map<number, PlaceKind>();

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

/** A member of an object. */
export interface Member {
  /** Where its name and its value begin. */
  readonly name: number;
  readonly start: number;
  /** The number of its name, however that is escaped, and a hash of the name as it is written. */
  readonly key: number;
  readonly written: number;
  /** How often the object has the same name before. */
  repeat: number;
  /** The hash of its value. */
  readonly high: number;
  readonly low: number;
  readonly exact: number;
}

/** The members that are compared of the object that begins at `start`. */
export function* membersOf(
  text: JsonText,
  start: number,
  choice: PartChoice | null,
  pieces: Pieces,
): Work<Member[]> {
  const members: Member[] = [];
  const take = (at: number, name: number): void => {
    const { nameKey: key, nameExact: written, high, low, exact } = text;
    members.push({ name, start: at, key, written, repeat: 0, high, low, exact });
  };
  yield* text.readingParts(start, choice, take, pieces);
  if (pieces.isFull(members.length)) yield;
  if (new Set(members.map(({ key }) => key)).size < members.length) countRepeats(members);
  return members;
}

function countRepeats(members: readonly Member[]): void {
  const counts = new Map<number, number>();
  for (const member of members) {
    member.repeat = counts.get(member.key) ?? 0;
    counts.set(member.key, member.repeat + 1);
  }
}

export function isSameMember(one: Member | undefined, other: Member | undefined): boolean {
  return (
    one?.written === other?.written &&
    one?.high === other?.high &&
    one?.low === other?.low &&
    one?.exact === other?.exact
  );
}

/** For each member the one of the same name, or -1. An object may have a name twice: then the first belongs to the first. */
export function sameNames(all: readonly Member[], others: readonly Member[]): Int32Array {
  const partners = new Int32Array(all.length);
  let at = 0;
  while (at < all.length && all[at]?.key === others[at]?.key) partners[at] = at++;
  if (at === all.length) return partners;
  const waiting = new Map<number, number[]>();
  for (let j = others.length - 1; j >= at; j--) {
    const { key } = others[j] as Member;
    const same = waiting.get(key);
    if (same === undefined) waiting.set(key, [j]);
    else same.push(j);
  }
  for (; at < all.length; at++) {
    partners[at] = waiting.get((all[at] as Member).key)?.pop() ?? -1;
  }
  return partners;
}
