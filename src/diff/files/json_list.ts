import { excerpt } from "../../base/text/excerpt.ts";
import type { Pieces, Work } from "../../base/work.ts";
import { onOneLine } from "../../formats/json/json_line.ts";
import type { JsonText, PartChoice } from "../../formats/json/json_text.ts";
import { GrowingRow, Numbering } from "../stream/numbering.ts";
import { isRising, type Pairing, pairItems } from "../stream/pairing.ts";
import { isPlainName } from "./json_places.ts";

/** The elements of an array, or the texts of a file that has one on each line. */
export interface JsonList {
  readonly text: JsonText;
  /** Where each begins. */
  readonly starts: Int32Array;
  /** Equal numbers mean equal elements, perhaps with other spellings or another order of members. */
  readonly numbers: Int32Array;
  /** Part of the hash of each, which depends on both. */
  readonly exact: Int32Array;
  /** Where the list ends. */
  readonly end: number;
}

export type TwoLists = readonly [ours: JsonList, theirs: JsonList];

export function isSameElement([ours, theirs]: TwoLists, i: number, j: number): boolean {
  return ours.numbers[i] === theirs.numbers[j] && ours.exact[i] === theirs.exact[j];
}

/** Collects the elements of a list. */
export class ListReader {
  private readonly text: JsonText;
  private readonly numbering: Numbering;
  private readonly starts = new GrowingRow();
  private readonly numbers = new GrowingRow();
  private readonly exact = new GrowingRow();

  constructor(text: JsonText, numbering: Numbering) {
    this.text = text;
    this.numbering = numbering;
  }

  /** Takes the element that was read last. */
  add(start: number): void {
    this.starts.push(start);
    this.numbers.push(this.numbering.numberOf(this.text.high, this.text.low));
    this.exact.push(this.text.exact);
  }

  finish(end: number): JsonList {
    const { text, starts, numbers, exact } = this;
    return { text, starts: starts.values, numbers: numbers.values, exact: exact.values, end };
  }
}

/** Reads the elements of the array that begins at `start`. */
export function* readList(
  text: JsonText,
  start: number,
  choice: PartChoice | null,
  numbering: Numbering,
  pieces: Pieces,
): Work<JsonList> {
  const reader = new ListReader(text, numbering);
  const end = yield* text.reading(start, choice, (at) => reader.add(at), pieces);
  return reader.finish(end - 1);
}

/** Chooses the parts to compare in an element of a list. */
type ChoiceOf = (list: JsonList, index: number) => PartChoice | null;

/** Pairs the elements of two lists. `distinct` is greater than their numbers. `key` names them, if a member does. */
export function* pairElements(
  lists: TwoLists,
  distinct: number,
  choiceOf: ChoiceOf,
  pieces: Pieces,
): Work<{ readonly pairing: Pairing; readonly key: ListKey | null }> {
  const [ours, theirs] = lists;
  const [first, other] = [ours.starts[0] ?? -1, theirs.starts[0] ?? -1];
  const isOfObjects = ours.text.isObject(first) && theirs.text.isObject(other);
  const given = { numbers: [ours.numbers, theirs.numbers], distinct } as const;
  if (!isOfObjects) {
    return { pairing: yield* pairItems(...given.numbers, distinct, false, pieces), key: null };
  }
  const found = haveMuchInCommon(given) ? null : yield* numberedByAgreement(lists, pieces);
  const { numbers, distinct: most } = found ?? given;
  const key = yield* keyOfLists(lists, numbers, pieces);
  if (key === null) return { pairing: yield* pairItems(...numbers, most, true, pieces), key };
  const places = placesOf(key.numbers[1], key.distinct);
  const partners = key.numbers[0].map((value) => places[value] as number);
  const isCounted = (name: number) => name !== key.member && (found?.names.has(name) ?? true);
  const restOf = (list: JsonList, i: number) =>
    hashOfMembers(list, i, choiceOf(list, i), isCounted);
  yield* pairChangedKeys(lists, partners, restOf, pieces);
  return { pairing: { partners, isMoved: !isRising(partners), isGivenUp: false }, key };
}

/** Pairs elements without a partner that follow the same element and have the same `restOf`: only their key has changed. */
function* pairChangedKeys(
  [ours, theirs]: TwoLists,
  partners: Int32Array,
  restOf: (list: JsonList, index: number) => number,
  pieces: Pieces,
): Work<void> {
  const isFree = new Uint8Array(theirs.starts.length).fill(1);
  for (const partner of partners) if (partner >= 0) isFree[partner] = 0;
  for (let i = 0; i < partners.length; i++) {
    if (partners[i] !== -1) continue;
    let j = (partners[i - 1] ?? -1) + 1;
    let [until, end] = [i, j];
    while (partners[until] === -1) until++;
    while (isFree[end] === 1) end++;
    while (i < until && j < end) {
      if (pieces.isFull(8)) yield;
      const surplus = until - i - (end - j);
      const isSame = restOf(ours, i) === restOf(theirs, j);
      if (isSame) partners[i] = j;
      // Otherwise the side with more elements has lost or gained this one.
      if (isSame || surplus >= 0) i++;
      if (isSame || surplus <= 0) j++;
    }
    i = until;
  }
}

/** A hash of some members of an element, whatever their order. */
function hashOfMembers(
  { text, starts }: JsonList,
  index: number,
  choice: PartChoice | null,
  isCounted: (name: number) => boolean,
): number {
  let hash = 0;
  text.read(starts[index] as number, choice, () => {
    if (isCounted(text.nameKey)) hash += Math.imul(text.high ^ text.nameLow, 0x85ebca6b);
  });
  return hash;
}

/** Whether half of the shorter list is in the other. */
function haveMuchInCommon({ numbers: [ours, theirs], distinct }: Numbered): boolean {
  const seen = new Uint8Array(distinct);
  for (const number of ours) seen[number] = 1;
  const common = theirs.reduce((sum, number) => sum + (seen[number] as number), 0);
  return 2 * common >= Math.min(ours.length, theirs.length);
}

/** The elements of two lists by numbers below `distinct`. */
interface Numbered {
  readonly numbers: readonly [ours: Int32Array, theirs: Int32Array];
  readonly distinct: number;
}

/** By number the index at which it stands, or -1. */
function placesOf(numbers: Int32Array, distinct: number): Int32Array {
  const places = new Int32Array(distinct).fill(-1);
  for (const [i, number] of numbers.entries()) places[number] = i;
  return places;
}

/** The elements at which members are compared to see which ones ever agree. */
const SAMPLE = 1000;

/**
 * Numbers the elements by those members that agree somewhere: one program may write more members, or some of them as text. Returns
 * null if that doesn't help.
 */
function* numberedByAgreement(
  lists: TwoLists,
  pieces: Pieces,
): Work<(Numbered & { readonly names: ReadonlySet<number> }) | null> {
  const [ours, theirs] = lists;
  const values = new Set<string>();
  const names = new Set<number>();
  const add = (_: number, name: number, value: number) => values.add(`${name} ${value}`);
  const look = (_: number, name: number, value: number) => {
    if (values.has(`${name} ${value}`)) names.add(name);
  };
  yield* eachMember(ours, SAMPLE, add, pieces);
  yield* eachMember(theirs, SAMPLE, look, pieces);
  if (names.size === 0) return null;
  const numbering = new Numbering();
  const numbers: Int32Array[] = [];
  for (const list of lists) {
    const sums = [new Int32Array(list.starts.length), new Int32Array(list.starts.length)] as const;
    const sum = (i: number, name: number, value: number): void => {
      if (!names.has(name)) return;
      const low = name % 0x100000;
      (sums[0][i] as number) += Math.imul(value ^ low, 0x85ebca6b);
      (sums[1][i] as number) += Math.imul((value >>> 15) ^ value ^ (low << 9), 0xc2b2ae35);
    };
    yield* eachMember(list, list.starts.length, sum, pieces);
    numbers.push(sums[0].map((high, i) => numbering.numberOf(high, sums[1][i] as number)));
  }
  return { numbers: numbers as [Int32Array, Int32Array], distinct: numbering.size, names };
}

/** Passes on the members of the first elements, with the number of their name and the hash of their value. */
function* eachMember(
  { text, starts }: JsonList,
  most: number,
  take: (index: number, name: number, value: number) => void,
  pieces: Pieces,
): Work<void> {
  for (let i = 0; i < Math.min(most, starts.length); i++) {
    const start = starts[i] as number;
    if (!text.isObject(start)) continue;
    const end = text.read(start, null, () => take(i, text.nameKey, text.high));
    if (pieces.isFull((end - start) >>> 4)) yield;
  }
}

/** The number of members of an element that are tried as its key. */
const MOST_KEYS = 4;

/** A member that names the elements, and for each element of both lists the number of its value. */
interface ListKey extends Numbered {
  readonly name: string;
  /** The number of the name. */
  readonly member: number;
}

/**
 * Finds a member such as `id` that tells all elements apart, if the same elements by it agree more often than those at the same
 * index. That is so if elements were moved, inserted or removed. Otherwise null.
 */
function* keyOfLists(
  lists: TwoLists,
  [numbers, others]: readonly [Int32Array, Int32Array],
  pieces: Pieces,
): Work<ListKey | null> {
  const [ours, theirs] = lists;
  const at = numbers.findIndex((number, i) => number !== others[i]);
  if (at < 0 || at >= others.length) return null;
  const [one, other] = [ours.starts[at] as number, theirs.starts[at] as number];
  if (!ours.text.isObject(one) || !theirs.text.isObject(other)) return null;
  const inPlace = numbers.reduce((sum, number, i) => sum + (number === others[i] ? 1 : 0), 0);
  const candidates: { name: number; at: number }[] = [];
  ours.text.read(one, null, (start, name) => {
    if (!ours.text.isContainer(start)) candidates.push({ name: ours.text.nameKey, at: name });
  });
  for (const candidate of candidates.slice(0, MOST_KEYS)) {
    const numbering = new Numbering();
    const mine = yield* valuesOf(ours, candidate.name, numbering, pieces);
    const their = mine && (yield* valuesOf(theirs, candidate.name, numbering, pieces));
    // If the first elements that differ have the same key, only a value has changed.
    if (mine === null || their === null || mine[at] === their[at]) continue;
    const places = placesOf(their, numbering.size);
    const alike = mine.reduce((sum, key, i) => {
      const j = places[key] as number;
      return sum + (j >= 0 && numbers[i] === others[j] ? 1 : 0);
    }, 0);
    if (alike <= inPlace) continue;
    const { name } = ours.text.nameAt(candidate.at);
    return { name, member: candidate.name, numbers: [mine, their], distinct: numbering.size };
  }
  return null;
}

/** An element by its key: `id=7`, or `"the id"=7`. */
export function nameByKey(text: JsonText, start: number, { name, member }: ListKey): string {
  let value = -1;
  text.read(start, null, (at) => {
    if (text.nameKey === member) value = at;
  });
  return `${isPlainName(name) ? name : `"${name}"`}=${excerpt(onOneLine(text.valueAt(value)))}`;
}

/** The numbers of the values that the elements have by a name; null if an element has none, or two have the same. */
function* valuesOf(
  { text, starts }: JsonList,
  name: number,
  numbering: Numbering,
  pieces: Pieces,
): Work<Int32Array | null> {
  const values = new Int32Array(starts.length).fill(-1);
  const seen = new Set<number>();
  for (const [i, start] of starts.entries()) {
    if (!text.isObject(start)) return null;
    const end = text.read(start, null, () => {
      if (text.nameKey === name) values[i] = numbering.numberOf(text.high, text.low);
    });
    if (pieces.isFull((end - start) >>> 4)) yield;
    const value = values[i] as number;
    if (value < 0 || seen.has(value)) return null;
    seen.add(value);
  }
  return values;
}
