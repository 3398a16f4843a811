import { LIMITS } from "../../base/limits.ts";
import { releaseLarge } from "../../base/memory.ts";
import { Pieces, type Work } from "../../base/work.ts";
import { UNITS_OF_A_FIELD } from "../../formats/dump/field_source.ts";
import { type FieldKind, IS_NOTHING } from "../../formats/kaitai/layout/field_kinds.ts";
import { FieldHashes } from "../../formats/kaitai/naming/field_hashes.ts";
import type { ReadFields } from "../../formats/kaitai/walk/read_fields.ts";
import { isRising } from "../stream/pairing.ts";
import { areComparable, type FieldPair, haveSameBytes, SameValues } from "../stream/same_values.ts";
import { elementsIn, type FieldRange, type Step } from "./field_paths.ts";
import { type LayoutDifference, LayoutDifferences } from "./layout_differences.ts";
import { ALONE } from "./matching_items.ts";
import {
  type BothHashes,
  type ElementPairs,
  findingKeys,
  pairingElements,
  pairsByIndex,
} from "./pair_elements.ts";

/**
 * The first difference in a part of the dumps, as far as an earlier search tells: null if the part has none, undefined if nothing is
 * known.
 */
type Known = FieldPair | null | undefined;

/** Compares two dumps of one layout. `first` is their first difference if it is known. */
export function* comparingFields(
  ours: ReadFields,
  theirs: ReadFields,
  first?: Known,
): Work<LayoutDifferences> {
  const found = new LayoutDifferences(ours, theirs);
  yield* new LayoutPairs(found).compare(first);
  return found;
}

/**
 * Walks through two dumps of one layout side by side, and reports what differs: fields of structures are paired by name, elements of
 * lists so that the fewest fields differ.
 */
class LayoutPairs {
  private readonly values: SameValues;
  private readonly ours: ReadFields;
  private readonly theirs: ReadFields;
  private readonly found: LayoutDifferences;
  private readonly hasIgnored: boolean;
  /** The structures around the current fields. */
  private readonly way: Step[] = [];
  private readonly pieces = new Pieces();
  private readonly meter = { steps: 0 };
  private hashes: readonly [FieldHashes, FieldHashes] | null = null;

  constructor(found: LayoutDifferences) {
    this.ours = found.ours;
    this.theirs = found.theirs;
    this.values = new SameValues(this.ours, this.theirs);
    this.found = found;
    this.hasIgnored = this.ours.kinds.hasIgnored;
  }

  *compare(first: Known): Work<void> {
    yield* this.pair(0, 0, first, null, -1);
    for (const { all } of this.hashes ?? []) releaseLarge(all);
    this.hashes = null;
  }

  /** Compares two fields or structures at the same place. `key` names the element if the layout identifies it by a field. */
  private *pair(
    i: number,
    j: number,
    known: Known,
    key: string | null,
    before: number,
  ): Work<void> {
    const { ours, theirs, values, way } = this;
    if (this.pieces.isFull(UNITS_OF_A_FIELD)) yield;
    const [kind, other] = [ours.kind(i), theirs.kind(j)];
    const mayDiffer = (kind.ignored !== null || other.ignored !== null) && !isLopsided(kind, other);
    const isAlike = areComparable(ours, i, theirs, j);
    if (kind.isUnused && other.isUnused && !isAlike) return;
    if (mayDiffer && areIgnored(kind, other)) {
      if (!haveSameBytes(ours, i, theirs, j)) {
        this.found.ignore(way, [i, ours.next(i)], [j, theirs.next(j)]);
      }
    } else if (mayDiffer || !isAlike) {
      this.add("missing", [i, ours.next(i)], [j, j], key, before);
      this.add("added", [i, i], [j, theirs.next(j)], key, before);
    } else if (kind.leaf !== null) {
      if (!haveSameBytes(ours, i, theirs, j))
        this.add("different", [i, i + 1], [j, j + 1], key, before);
    } else {
      const first = known === undefined ? values.firstDifference({ ours: i, theirs: j }) : known;
      if (first === null && (!this.hasIgnored || haveSameBytes(ours, i, theirs, j))) return;
      way.push({ ours: i, theirs: j, key });
      yield* this.parts(i, j, first);
      way.pop();
    }
  }

  /** Compares the fields of two structures. */
  private *parts(one: number, other: number, first: Known): Work<void> {
    const { ours, theirs } = this;
    const [end, otherEnd] = [ours.next(one), theirs.next(other)];
    let [i, j, before, known] = [one + 1, other + 1, -1, first];
    while (i < end || j < otherEnd) {
      const order = i === end ? 1 : j === otherEnd ? -1 : orderByName(ours.kind(i), theirs.kind(j));
      const last = order > 0 ? before : lastElement(ours, i, end);
      const until = order > 0 ? i : ours.next(last);
      const otherUntil = order < 0 ? j : theirs.next(lastElement(theirs, j, otherEnd));
      const isList = order === 0 && ours.kind(i).isList;
      if (order !== 0 || isList !== theirs.kind(j).isList) {
        if (order <= 0) {
          const key = yield* this.listKey([i, until], [j, j]);
          this.add("missing", [i, until], [j, j], key, before);
        }
        if (order >= 0) {
          const key = yield* this.listKey([until, until], [j, otherUntil]);
          this.add("added", [until, until], [j, otherUntil], key, last);
        }
        known = undefined;
      } else {
        const isAlike = known != null && known.ours >= until && known.theirs >= otherUntil;
        const inside = isAlike ? null : known;
        if (!isList) yield* this.pair(i, j, inside, null, before);
        else yield* this.lists([i, until], [j, otherUntil], inside);
        if (!isAlike && known !== null) known = undefined;
      }
      if (last >= 0 && !ours.kind(last).isUnused) before = last;
      [i, j] = [until, otherUntil];
    }
  }

  /** Compares two lists, each given by its first field and the one after it. */
  private *lists(one: FieldRange, other: FieldRange, known: Known): Work<void> {
    const [ours, theirs] = [elementsIn(this.ours, one), elementsIn(this.theirs, other)];
    const shorter = Math.min(ours.length, theirs.length);
    const at = (list: Uint32Array, i: number) => list[i] as number;
    const areAlike = (i: number, j: number) =>
      this.values.firstDifference({ ours: at(ours, i), theirs: at(theirs, j) }) === null;
    let first = 0;
    while (first < shorter) {
      const [i, j] = [at(ours, first), at(theirs, first)];
      if (this.pieces.isFull(this.ours.next(i) - i)) yield;
      const isKnown =
        known === null ||
        (known !== undefined &&
          this.ours.next(i) <= known.ours &&
          this.theirs.next(j) <= known.theirs);
      if (!isKnown && (known !== undefined || !areAlike(first, first))) break;
      if (this.hasIgnored) yield* this.pair(i, j, null, null, -1);
      first++;
    }
    let last = 0;
    while (last < shorter - first && areAlike(ours.length - 1 - last, theirs.length - 1 - last)) {
      last++;
      const i = at(ours, ours.length - last);
      if (this.pieces.isFull(this.ours.next(i) - i)) yield;
    }
    const partOf = (elements: Uint32Array, list: FieldRange): ListPart => {
      const until = elements.length - last;
      return {
        elements: elements.subarray(first, until),
        list,
        before: first === 0 ? -1 : at(elements, first - 1),
        end: last === 0 ? list[1] : at(elements, until),
      };
    };
    yield* this.elements(partOf(ours, one), partOf(theirs, other));
    for (let i = this.hasIgnored ? last : 0; i > 0; i--) {
      yield* this.pair(at(ours, ours.length - i), at(theirs, theirs.length - i), null, null, -1);
    }
    releaseLarge(ours, theirs);
  }

  /** Compares the elements between the equal ends of two lists. */
  private *elements(one: ListPart, other: ListPart): Work<void> {
    const [ours, theirs] = [one.elements, other.elements];
    if (ours.length + theirs.length === 0) return;
    const given = yield* this.listKey(one.list, other.list);
    const { partners, key } = yield* this.paired(one, other, given);
    const areMoved = !isRising(partners);
    const { total: before, moved } = this.found;
    const movedBefore = moved.length;
    const shownKey = areMoved ? key : given;
    const oursAt = (i: number) => (i < ours.length ? (ours[i] as number) : one.end);
    const theirsAt = (j: number) => (j < theirs.length ? (theirs[j] as number) : other.end);
    const isTaken = new Uint8Array(theirs.length);
    for (const partner of partners) if (partner !== ALONE) isTaken[partner] = 1;
    let j = 0;
    /** Reports their elements without a partner, up to the next with one. */
    const addLone = (i: number): void => {
      const from = j;
      while (j < theirs.length && isTaken[j] === 0) j++;
      const place: FieldRange = [oursAt(i), oursAt(i)];
      const last = i === 0 ? one.before : oursAt(i - 1);
      if (j > from) this.add("added", place, [theirsAt(from), theirsAt(j)], shownKey, last);
    };
    for (let i = 0; i < ours.length; i++) {
      const partner = partners[i] as number;
      if (partner === ALONE) {
        const from = i;
        while (partners[i + 1] === ALONE) i++;
        this.add(
          "missing",
          [oursAt(from), oursAt(i + 1)],
          [theirsAt(j), theirsAt(j)],
          shownKey,
          -1,
        );
        continue;
      }
      if (!areMoved) {
        addLone(i);
        j++;
      }
      yield* this.pair(oursAt(i), theirsAt(partner), undefined, shownKey, -1);
    }
    for (; j < theirs.length; j++) addLone(ours.length);
    const isSame = this.found.total === before && moved.length === movedBefore;
    if (areMoved) this.addMoved(one, other, { partners, key }, before, isSame);
    releaseLarge(partners, isTaken);
  }

  private *paired(one: ListPart, other: ListPart, key: string | null): Work<ElementPairs> {
    const [ours, theirs] = [one.elements, other.elements];
    if (ours.length === 0 || theirs.length === 0) {
      return { partners: new Int32Array(ours.length).fill(ALONE), key };
    }
    if (key === null && ours.length === 1 && theirs.length === 1) {
      return { partners: new Int32Array(1), key };
    }
    // A server has no memory to search long lists for other explanations.
    const isServed = this.ours.kinds.layout.most_steps !== undefined;
    if (isServed && Math.max(ours.length, theirs.length) > LIMITS.waiting_elements) {
      this.found.byIndex.add(this.ours.kind(ours[0] as number).path.replace(/\[\]$/, ""));
      return { partners: pairsByIndex({ ours, theirs }), key: null };
    }
    const hashes = yield* this.hashed(
      [ours[0] as number, one.end],
      [theirs[0] as number, other.end],
    );
    return yield* pairingElements(this.values, { ours, theirs }, hashes, key, this.meter);
  }

  private addMoved(
    one: ListPart,
    other: ListPart,
    { partners, key }: ElementPairs,
    before: number,
    isSame: boolean,
  ): void {
    const order = new Uint32Array(isSame ? partners.length : 0);
    if (isSame) for (const [i, j] of partners.entries()) order[j] = one.elements[i] as number;
    const way = [...this.way];
    const [ours, theirs] = [one.list, other.list];
    this.found.moved.push({ way, ours, theirs, key, order, before, isSame, isKeyed: key !== null });
  }

  private add(
    what: LayoutDifference["what"],
    ours: FieldRange,
    theirs: FieldRange,
    key: string | null,
    before: number,
  ): void {
    const isLone = what !== "different";
    if (isLone && (isNothing(this.ours, ours) || isNothing(this.theirs, theirs))) return;
    // What follows an unreadable place isn't missing.
    if (what === "missing" && this.theirs.isUnread(theirs[0])) return;
    if (what === "added" && this.ours.isUnread(ours[0])) return;
    const isCompared =
      !isLone ||
      this.values.isCompared(this.ours, ours) ||
      this.values.isCompared(this.theirs, theirs);
    if (isCompared) this.found.add({ what, way: this.way, ours, theirs, key, before });
    else this.found.ignore(this.way, ours, theirs);
  }

  /** The layout's key for the elements of a list, which may be empty in one dump; null if it doesn't tell them apart. */
  private *listKey(one: FieldRange, other: FieldRange): Work<string | null> {
    const { ours, theirs } = this;
    const { field } = one[0] < one[1] ? ours.kind(one[0]) : theirs.kind(other[0]);
    if (field === null || field.key === null) return null;
    const hashes = yield* this.hashed(one, other);
    const { key } = field;
    const keys = yield* findingKeys(ours, elementsIn(ours, one), key, hashes.ours);
    const others =
      keys && (yield* findingKeys(theirs, elementsIn(theirs, other), key, hashes.theirs));
    return others === null ? null : key;
  }

  /** The hashes of all fields, of which some in both dumps are needed now. */
  private *hashed(one: FieldRange, other: FieldRange): Work<BothHashes> {
    this.hashes ??= [new FieldHashes(this.ours), new FieldHashes(this.theirs)];
    const [ours, theirs] = this.hashes;
    yield* ours.prepare(...one);
    yield* theirs.prepare(...other);
    return { ours: ours.all, theirs: theirs.all };
  }
}

/**
 * Which of two fields comes first: negative if `one` does, 0 if they are a pair. The cases of a switch may have one name at different
 * places, so a field waits for its namesake.
 */
function orderByName(one: FieldKind, other: FieldKind): number {
  if (one.field !== null && other.field !== null && one.outer?.type !== other.outer?.type) {
    if (one.field.id === other.field.id) return 0;
    if (isFollowedBy(other, one.field.id)) return 1;
    if (isFollowedBy(one, other.field.id)) return -1;
  }
  return one.place - other.place;
}

/** Whether the type around a field has a later field of this name. */
function isFollowedBy({ outer, place }: FieldKind, name: string): boolean {
  const fields = outer !== null && "fields" in outer.type ? outer.type.fields : [];
  return 2 * fields.findIndex(({ id }) => id === name) > place;
}

/** Whether there are only unused bits, or a field without bytes: no case of its switch matches. */
function isNothing(fields: ReadFields, [from, until]: FieldRange): boolean {
  if (from + 1 !== until) return false;
  const { ignored, isUnused } = fields.kind(from);
  return isUnused || ignored === IS_NOTHING;
}

/** Whether two fields at the same place may differ. Those of different types are different fields, and each may differ or not. */
function areIgnored(one: FieldKind, other: FieldKind): boolean {
  return one.same === other.same && one.ignored !== null && other.ignored !== null;
}

/** Whether a field may differ at only one of its two indexes, because its element was moved. Then it is compared. */
function isLopsided(one: FieldKind, other: FieldKind): boolean {
  if (one.field !== other.field || (one.ignored === null) === (other.ignored === null)) {
    return false;
  }
  return ![one.ignored, other.ignored].includes(IS_NOTHING);
}

/** Elements of a list that may differ. `before` is the element before them, or -1, and `end` the number after them. */
interface ListPart {
  readonly elements: Uint32Array;
  readonly list: FieldRange;
  readonly before: number;
  readonly end: number;
}

/** The last element of the list that begins at `from`, or the field itself if it is no list. */
function lastElement(fields: ReadFields, from: number, end: number): number {
  const { field } = fields.kind(from);
  let last = from;
  if (field?.repeat == null) return last;
  for (let at = fields.next(from); at < end && fields.kind(at).field === field; ) {
    last = at;
    at = fields.next(at);
  }
  return last;
}
