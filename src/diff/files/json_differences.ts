import { firstDifference } from "../../base/bytes.ts";
import { LIMITS } from "../../base/limits.ts";
import { releaseLarge } from "../../base/memory.ts";
import { excerpt, excerpts } from "../../base/text/excerpt.ts";
import { Pieces, type Work } from "../../base/work.ts";
import { jsonChoice, jsonPaths } from "../../formats/json/json_choice.ts";
import { onOneLine } from "../../formats/json/json_line.ts";
import { OPEN_ARRAY, QUOTE } from "../../formats/json/json_scalars.ts";
import { JsonText, jsonNameKey, type PartChoice } from "../../formats/json/json_text.ts";
import { Numbering } from "../stream/numbering.ts";
import { differingPairs, isRising } from "../stream/pairing.ts";
import { FORMS } from "./json_forms.ts";
import {
  isSameElement,
  type JsonList,
  ListReader,
  nameByKey,
  pairElements,
  readList,
  type TwoLists,
} from "./json_list.ts";
import { JsonMembers } from "./json_members.ts";
import type { JsonDifference, JsonWhat } from "./json_places.ts";
import { JsonPlace, memberStep, PlaceKind } from "./json_places.ts";
import { WrongValues } from "./wrong_values.ts";

export interface JsonDifferences {
  /**
   * The first of each kind, as many as are listed: wrong and missing values, then members that only the actual file has, then
   * spellings, then the order of members.
   */
  readonly differences: readonly JsonDifference[];
  /** The number of all kinds of differences. */
  readonly total: number;
  readonly wrong: WrongValues;
  /** Whether the files have a text on each line. */
  readonly isLines: boolean;
  /** Whether too much differs to find all elements that were inserted or lost. */
  readonly isGivenUp: boolean;
  /** The given paths whose values differ, but may. */
  readonly ignored: readonly string[];
}

/** Why two files aren't compared as JSON: neither is JSON, one is nested too deep, or only the named one is no JSON. */
export type NoJson = "no-json" | "too-deep" | "expected" | "actual";

/** Compares the values in two JSON files. Paths say what is compared. */
export function* jsonDifferences(
  expected: Uint8Array,
  actual: Uint8Array,
  paths = jsonPaths(),
  pieces = new Pieces(),
  linesBefore = 0,
  listed: number = LIMITS.listed_elements,
): Work<JsonDifferences | NoJson> {
  const texts = [new JsonText(expected, linesBefore), new JsonText(actual, linesBefore)] as const;
  // Names depend on whether the files have a text on each line.
  const shapes: JsonShape[] = [];
  if (paths.ignored.length + paths.only.length > 0) {
    for (const text of texts) shapes.push(yield* shapeOf(text, pieces));
  }
  let isLines = shapes.includes("lines");
  const whole = jsonChoice(paths, !isLines && !shapes.includes("list-named-line"));
  const choice = isLines ? (whole?.partOf(LINE, true) ?? null) : whole;
  const numbering = new Numbering();
  const lists: (JsonList | null)[] = [];
  const leftOut = [...paths.ignored, paths.rest];
  const hashes: number[][] = [];
  for (const text of texts) {
    const list = yield* readTexts(text, isLines, choice, numbering, pieces);
    if (text.isTooDeep) return "too-deep";
    lists.push(list);
    hashes.push(leftOut.map((path) => path.hash));
    for (const path of leftOut) path.hash = 0;
  }
  numbering.release();
  const [ours = null, theirs = null] = lists;
  if (ours === null) return theirs === null ? "no-json" : "expected";
  if (theirs === null) return "actual";
  isLines ||= ours.starts.length > 1 || theirs.starts.length > 1;
  const forms = paths.ignored.filter(({ text }) => Object.values(FORMS).includes(text));
  for (const form of forms) form.isFound = true;
  const free = forms.map(({ text }) => text);
  const comparing = new Comparing(...texts, isLines, free, listed, pieces);
  yield* comparing.compareTexts([ours, theirs], choice, numbering.size);
  const [one = [], other = []] = hashes;
  comparing.differences.sort((a, b) => rankOf(a) - rankOf(b));
  const [first, second] = comparing.differences;
  // A wrong value may be the reason for another order.
  if (
    first?.what === "elements" &&
    second?.what === "value" &&
    second.path.startsWith(`${first.path}[`)
  ) {
    comparing.differences.splice(0, 2, second, first);
  }
  comparing.ignored = leftOut
    .filter((path, i) => one[i] !== other[i] || comparing.hidden.has(path.text))
    .map(({ text }) => text);
  return comparing;
}

/** Additional members rarely matter, and spellings and the order of members mean nothing in JSON. */
function rankOf({ what, kind, expected }: JsonDifference): number {
  if (what in FORMS) return what === "members" ? 3 : 2;
  return what === "value" && expected === null && !kind.endsWith("[]") ? 1 : 0;
}

const LINE = jsonNameKey("line");

/** What `line[]` means in a file: each of its texts, the elements of a member, or the whole file. */
type JsonShape = "lines" | "list-named-line" | "one-text";

function* shapeOf({ bytes }: JsonText, pieces: Pieces): Work<JsonShape> {
  const text = new JsonText(bytes);
  const start = text.next(0);
  let hasList = false;
  const look = (at: number): void => {
    hasList ||= text.nameKey === LINE && bytes[at] === OPEN_ARRAY;
  };
  const end = text.isContainer(start) ? yield* text.reading(start, null, look, pieces) : -1;
  if (end >= 0 && text.next(end) < bytes.length) return "lines";
  return hasList ? "list-named-line" : "one-text";
}

/** Reads the texts of a file; null if it is no JSON. */
function* readTexts(
  text: JsonText,
  isLines: boolean,
  choice: PartChoice | null,
  numbering: Numbering,
  pieces: Pieces,
): Work<JsonList | null> {
  const { bytes } = text;
  const reader = new ListReader(text, numbering);
  for (let at = text.next(0); at < bytes.length; ) {
    if (!text.isContainer(at)) return null;
    const part = isLines ? (choice?.partOf(text.lineAt(at), false) ?? null) : choice;
    const end = yield* text.reading(at, part, null, pieces);
    if (end < 0) return null;
    if (part?.isLeftOut) text.leaveOut(part);
    reader.add(at);
    if (pieces.isFull(1 + ((end - at) >>> 4))) yield;
    at = text.next(end);
  }
  const list = reader.finish(bytes.length);
  return list.starts.length === 0 ? null : list;
}

/** What differs deeper is told as one value. */
const MOST_LEVELS = 200;

/** Two values with the same place. */
interface Two {
  /** Where they begin. */
  readonly one: number;
  readonly other: number;
  readonly place: JsonPlace;
  readonly choice: PartChoice | null;
}

/** What only some differences have. `parting` has the offsets of the parts at which two orders part. */
type Particulars = Partial<Pick<JsonDifference, "offset" | "count" | "isWhole">> & {
  readonly parting?: readonly [expected: number, actual: number];
};

class Comparing implements JsonDifferences {
  readonly differences: JsonDifference[] = [];
  readonly wrong = new WrongValues();
  total = 0;
  isGivenUp = false;
  ignored: readonly string[] = [];
  /** The ignored forms that differ. */
  readonly hidden = new Set<string>();
  readonly isLines: boolean;
  /** The names of the ignored forms. */
  private readonly free: readonly string[];
  private readonly listed: number;
  private readonly ours: JsonText;
  private readonly theirs: JsonText;
  private readonly pieces: Pieces;
  private level = 0;

  constructor(
    ours: JsonText,
    theirs: JsonText,
    isLines: boolean,
    free: readonly string[],
    listed: number,
    pieces: Pieces,
  ) {
    this.listed = listed;
    this.free = free;
    this.pieces = pieces;
    this.ours = ours;
    this.theirs = theirs;
    this.isLines = isLines;
  }

  *compareTexts(lists: TwoLists, choice: PartChoice | null, distinct: number): Work<void> {
    const [one, other] = lists.map(({ starts }) => starts[0]) as [number, number];
    const name = this.isLines ? "line" : "";
    const place = new JsonPlace(new PlaceKind(name, null), null, () => name, this.isLines);
    const whole = { one, other, place, choice };
    if (this.isLines) yield* this.compareLists(whole, lists, distinct);
    else if (!isSameElement(lists, 0, 0)) yield* this.compare(whole);
  }

  /** Compares two values that differ. */
  private *compare(two: Two): Work<void> {
    const { one, other, choice } = two;
    if (this.pieces.isFull(1)) yield;
    const isSameType = this.ours.bytes[one] === this.theirs.bytes[other];
    if (!isSameType || !this.ours.isContainer(one) || this.level === MOST_LEVELS) {
      this.add(this.isRespelled(two) ? "spelling" : "value", two);
      return;
    }
    this.level++;
    if (this.ours.isObject(one)) yield* this.compareMembers(two);
    else {
      const numbering = new Numbering();
      const lists = [
        yield* readList(this.ours, one, choice, numbering, this.pieces),
        yield* readList(this.theirs, other, choice, numbering, this.pieces),
      ] as const;
      numbering.release();
      yield* this.compareLists(two, lists, numbering.size);
    }
    this.level--;
  }

  /** Whether two strings or numbers that are written differently have the same value. */
  private isRespelled({ one, other }: Two): boolean {
    const { ours, theirs } = this;
    if (ours.isContainer(one) || theirs.isContainer(other)) return false;
    return hashAt(ours, one) === hashAt(theirs, other) && ours.low === theirs.low;
  }

  /** Whether this is a form that may differ. Remembers that it does. */
  private hides(what: JsonWhat): boolean {
    const name = FORMS[what];
    if (name === undefined || !this.free.includes(name)) return false;
    this.hidden.add(name);
    return true;
  }

  private *compareMembers(two: Two): Work<void> {
    const { one, other, place, choice } = two;
    const all = yield* JsonMembers.of(this.ours, one, choice, this.pieces);
    const others = yield* JsonMembers.of(this.theirs, other, choice, this.pieces);
    if (this.pieces.isFull(all.size)) yield;
    const partners = all.partnersIn(others);
    if (this.pieces.isFull(all.size)) yield;
    const isMoved = !isRising(partners);
    if (isMoved && !this.hides("members") && !choice?.isOnly) {
      const isWhole =
        all.size === others.size && partners.every((j, i) => j >= 0 && all.isAlike(i, others, j));
      const [i, j] = firstMoved(partners);
      const parting = [all.name(i), others.name(j)] as const;
      this.add("members", two, { count: others.size, isWhole, parting });
    }
    const isSame = (i: number, j: number) =>
      all.isSameName(i, others, j) && all.isSameValue(i, others, j);
    for (const [i, j] of differingPairs({ partners, isMoved }, others.size, isSame)) {
      if (this.pieces.isFull(1)) yield;
      const [text, members, at] = i < 0 ? [this.theirs, others, j] : [this.ours, all, i];
      const [key, name, repeat] = [members.key(at), members.name(at), members.repeat(at)];
      const step = () => memberStep(text.nameAt(name).name, repeat);
      const inner = {
        one: all.start(i),
        other: others.start(j),
        place: new JsonPlace(place.kind.member(key, repeat, step), place, step),
        choice: choice?.partOf(key, true) ?? null,
      };
      if (i < 0) this.add("value", inner);
      else if (j < 0) this.add("value", inner, { offset: other });
      else {
        if (!all.isSameName(i, others, j)) {
          this.add("name", { ...inner, one: name, other: others.name(j) });
        }
        if (!all.isSameValue(i, others, j)) yield* this.compare(inner);
      }
    }
    all.release();
    others.release();
  }

  private *compareLists(two: Two, lists: TwoLists, distinct: number): Work<void> {
    const { place, choice } = two;
    const [ours, theirs] = lists;
    const choiceOf = ({ text, starts }: JsonList, i: number) =>
      choice?.partOf(place.isLines ? text.lineAt(starts[i] as number) : i, false) ?? null;
    const { pairing, key } = yield* pairElements(lists, distinct, choiceOf, this.pieces);
    this.isGivenUp ||= pairing.isGivenUp;
    const count = theirs.starts.length;
    if (pairing.isMoved) {
      const isWhole =
        ours.starts.length === count &&
        ours.numbers.every((number, i) => number === theirs.numbers[pairing.partners[i] as number]);
      const [i, j] = firstMoved(pairing.partners);
      const parting = [ours.starts[i] as number, theirs.starts[j] as number] as const;
      this.add("elements", two, { count, isWhole, parting });
    }
    const both = pairing.partners.reduce((sum, partner) => sum + (partner < 0 ? 0 : 1), 0);
    const kind = place.kind.element(both, both < count);
    if (this.pieces.isFull(count >>> 3)) yield;
    const isSame = (i: number, j: number) => isSameElement(lists, i, j);
    for (const [i, j, next] of differingPairs(pairing, count, isSame)) {
      const [list, index] = j < 0 ? [ours, i] : [theirs, j];
      const start = list.starts[index] as number;
      const step = () => {
        if (two.place.isLines) return `[${list.text.lineAt(start)}]`;
        return `[${key === null ? index : nameByKey(list.text, start, key)}]`;
      };
      const inner = {
        one: ours.starts[i] ?? -1,
        other: theirs.starts[j] ?? -1,
        place: new JsonPlace(kind, place, step),
        choice: j < 0 ? null : choiceOf(theirs, j),
      };
      if (i >= 0 && j >= 0) yield* this.compare(inner);
      else
        this.add("value", inner, {
          offset: j < 0 ? (theirs.starts[next] ?? theirs.end) : inner.other,
        });
    }
    releaseLarge(pairing.partners);
    for (const { starts, numbers, exact } of lists) releaseLarge(starts, numbers, exact);
  }

  /** Both values as they are written, but each on one line. */
  private shown(
    what: JsonWhat,
    one: number,
    other: number,
  ): readonly [expected: string | null, actual: string | null] {
    if (what === "members" || what === "elements") return [null, null];
    if (one < 0) return [null, excerpt(onOneLine(this.theirs.valueAt(other)))];
    if (other < 0) return [excerpt(onOneLine(this.ours.valueAt(one))), null];
    return this.both(one, other);
  }

  private both(one: number, other: number): readonly [expected: string, actual: string] {
    const [ours, theirs] = [this.ours.valueAt(one), this.theirs.valueAt(other)];
    const equal = firstDifference(ours, theirs);
    return excerpts(onOneLine(ours, equal), onOneLine(theirs, equal)).texts;
  }

  /** Adds a difference, or counts it if its kind has one. */
  private add(
    what: JsonWhat,
    { one, other, place }: Two,
    { offset = other, count = 0, isWhole = false, parting }: Particulars = {},
  ): void {
    if (this.hides(what)) return;
    const { kind } = place;
    if (what === "value") {
      this.wrong.add(() => [
        { name: kind.text, expected: wordAt(this.ours, one), actual: wordAt(this.theirs, other) },
      ]);
    }
    const key = one < 0 ? "added" : other < 0 ? "missing" : what;
    const hash =
      (what === "value" ? hashAt(this.ours, one) : 0) ^
      (what === "value" ? Math.imul(hashAt(this.theirs, other), 31) : 0);
    const known = kind.found[key];
    if (known === null) return;
    if (known !== undefined) {
      known.places++;
      const isElement = key !== what && kind.text.endsWith("[]");
      if (isElement && known.others.length < this.listed) known.others.push(place.path);
      known.isSame &&= known.hash === hash;
      return;
    }
    this.total++;
    if (this.differences.length === this.listed) {
      // A difference of form gives way to one of values.
      const at = what in FORMS ? -1 : this.differences.findLastIndex((one) => one.what in FORMS);
      if (at < 0) {
        kind.found[key] = null;
        return;
      }
      this.differences.splice(at, 1);
    }
    const [expected, actual] = this.shown(what, one, other);
    const difference = {
      what,
      path: place.path,
      kind: kind.text,
      expected,
      actual,
      offset,
      places: 1,
      others: [],
      isSame: true,
      hash,
      elements: kind.elements,
      hasAdded: kind.hasAdded,
      count,
      isWhole,
      parting: parting ? this.both(...parting) : null,
    };
    kind.found[key] = difference;
    this.differences.push(difference);
  }
}

/** Of the parts that both files have, the first two that stand in the same place and aren't partners. */
function firstMoved(partners: ArrayLike<number>): [expected: number, actual: number] {
  let [i, j, least] = [0, 0, Infinity];
  for (let at = partners.length - 1; at >= 0; at--) {
    const partner = partners[at] as number;
    if (partner > least) [i, j] = [at, least];
    else if (partner >= 0) least = partner;
  }
  return [i, j];
}

/** A number or a word as it is written; empty for other values, and if there is none. */
function wordAt(text: JsonText, at: number): string {
  return at < 0 || text.isContainer(at) || text.bytes[at] === QUOTE
    ? ""
    : excerpt(text.valueAt(at));
}

/** The hash of a value; 0 if there is none. */
function hashAt(text: JsonText, at: number): number {
  if (at < 0) return 0;
  text.read(at, null);
  return text.high;
}
