import { LIMITS } from "../../base/limits.ts";
import { Pieces, type Work } from "../../base/work.ts";
import type { LayoutType } from "../../formats/kaitai/layout/field_type.ts";
import type { ReadFields } from "../../formats/kaitai/walk/read_fields.ts";
import { isRising } from "../stream/pairing.ts";
import { haveSameBytes, type SameValues } from "../stream/same_values.ts";
import { ALONE, areUnique, matchingItems } from "./matching_items.ts";
import { type Costs, type Meter, STEP, searchingWay } from "./wavefront.ts";

/** The elements of a list that may differ, in both dumps: the numbers of their fields or structures. */
export interface BothLists {
  readonly ours: Uint32Array;
  readonly theirs: Uint32Array;
}

/** Which elements of two lists belong together. */
export interface ElementPairs {
  /** For each of our elements, the place of its partner; ALONE if it is missing. */
  readonly partners: Int32Array;
  /** The field that identifies the elements; null if their places or their whole values do. */
  readonly key: string | null;
}

/** Hashes of all fields of both dumps. */
export interface BothHashes {
  readonly ours: Uint32Array;
  readonly theirs: Uint32Array;
}

/** How many fields of an element are tried as its key. */
const MOST_KEYS = 4;
/** The costs of a missing or added element, and of another order, in differing fields. */
const COST_ALONE = 2;
const COST_OF_ORDER = 1;
/** In lists of the same length, another explanation must halve the cost of comparing by index: a wrong value is no move. */
const SAVING = 2;
/** For the search for missing and added elements. */
const COSTS: Costs = { substitution: 1, gap: 1 };

/**
 * Finds out which elements of two lists belong together, so that the fewest fields differ. `given` is the field that identifies them
 * by the layout.
 */
export function* pairingElements(
  values: SameValues,
  lists: BothLists,
  hashes: BothHashes,
  given: string | null,
  meter: Meter,
): Work<ElementPairs> {
  const { ours, theirs } = lists;
  const first = values.ours.kind(ours[0] as number);
  if (given !== null) {
    const partners = yield* pairingByKey(values, lists, hashes, given);
    if (partners !== null) return { partners, key: given };
  }
  const byIndex = { partners: pairsByIndex(lists), key: null };
  const isSameLength = ours.length === theirs.length;
  let best: ElementPairs = byIndex;
  let least = yield* findingCost(values, lists, hashes, byIndex);
  if (isSameLength) least = Math.floor(least / SAVING);
  const candidates = [
    () => pairingByValue(values, lists, hashes),
    () => searchingGaps(lists, hashes, least, meter),
    ...keysOf(first.type).map((key) => () => pairingByKey(values, lists, hashes, key)),
  ];
  for (const [i, candidate] of candidates.entries()) {
    const partners = yield* candidate();
    if (partners === null) continue;
    const key = keysOf(first.type)[i - 2] ?? null;
    const cost = yield* findingCost(values, lists, hashes, { partners, key });
    if (cost > least || (cost === least && best !== byIndex)) continue;
    best = { partners, key };
    least = cost;
  }
  return best;
}

/** Fields that may identify an element. */
export function keysOf(type: LayoutType | { readonly kind: string }): string[] {
  if (!("fields" in type)) return [];
  return type.fields
    .filter(({ type: one, repeat }) => repeat === null && /^(integer|float|text)$/.test(one.kind))
    .map(({ id }) => id)
    .slice(0, MOST_KEYS);
}

/** The number of a field directly inside an element; -1 if it has none. */
export function partOf(fields: ReadFields, element: number, id: string): number {
  for (let part = element + 1; part < fields.next(element); part = fields.next(part)) {
    if (fields.kind(part).field?.id === id) return part;
  }
  return -1;
}

/** How many fields differ between partners, with a price for elements without one. */
function* findingCost(
  { ours: fields, theirs: others }: SameValues,
  { ours, theirs }: BothLists,
  hashes: BothHashes,
  { partners }: ElementPairs,
): Work<number> {
  const pieces = new Pieces();
  let [cost, paired] = [isRising(partners) ? 0 : COST_OF_ORDER, 0];
  for (let i = 0; i < ours.length; i++) {
    if (pieces.isFull(1)) yield;
    const partner = partners[i] as number;
    if (partner === ALONE) continue;
    paired++;
    const [one, other] = [ours[i] as number, theirs[partner] as number];
    if (hashes.ours[one] === hashes.theirs[other]) continue;
    let [a, b, differing] = [one + 1, other + 1, 0];
    while (a < fields.next(one) && b < others.next(other)) {
      if (hashes.ours[a] !== hashes.theirs[b]) differing++;
      a = fields.next(a);
      b = others.next(b);
    }
    // Two elements at the same place are rather one that differs than a missing and an added one.
    cost += Math.min(Math.max(1, differing), 2 * COST_ALONE - 1);
  }
  return cost + COST_ALONE * (ours.length + theirs.length - 2 * paired);
}

/** If one list is longer, its last elements are alone. */
export function pairsByIndex({ ours, theirs }: BothLists): Int32Array {
  // Int32Array.from would first copy all elements into a list on the heap.
  const partners = new Int32Array(ours.length).fill(ALONE);
  for (let i = 0; i < Math.min(ours.length, theirs.length); i++) partners[i] = i;
  return partners;
}

/** Pairs elements with equal values; null unless all have a partner, so that only their order differs. */
function* pairingByValue(
  values: SameValues,
  { ours, theirs }: BothLists,
  hashes: BothHashes,
): Work<Int32Array | null> {
  if (ours.length !== theirs.length) return null;
  const partners = yield* matchingItems({
    ours: hashesOf(ours, hashes.ours),
    theirs: hashesOf(theirs, hashes.theirs),
    areEqual: (i, j) =>
      values.firstDifference({ ours: ours[i] as number, theirs: theirs[j] as number }) === null,
  });
  return partners.includes(ALONE) ? null : partners;
}

/** The fields that identify some elements; null if one lacks it, if one may differ, or if two are equal. */
export function* findingKeys(
  fields: ReadFields,
  elements: Uint32Array,
  key: string,
  hashes: Uint32Array,
): Work<Uint32Array | null> {
  const pieces = new Pieces();
  const keys = new Uint32Array(elements.length);
  for (let i = 0; i < keys.length; i++) {
    if (pieces.isFull(1)) yield;
    const part = partOf(fields, elements[i] as number, key);
    if (part < 0 || fields.kind(part).ignored !== null) return null;
    keys[i] = part;
  }
  const areEqual = (i: number, j: number) =>
    haveSameBytes(fields, keys[i] as number, fields, keys[j] as number);
  return (yield* areUnique(hashesOf(keys, hashes), areEqual)) ? keys : null;
}

function hashesOf(fields: Uint32Array, hashes: Uint32Array): Uint32Array {
  return fields.map((at) => hashes[at] as number);
}

/** Pairs elements with the same key; null if the keys don't identify them. */
function* pairingByKey(
  { ours, theirs }: SameValues,
  lists: BothLists,
  hashes: BothHashes,
  key: string,
): Work<Int32Array | null> {
  const keys = yield* findingKeys(ours, lists.ours, key, hashes.ours);
  const others = keys && (yield* findingKeys(theirs, lists.theirs, key, hashes.theirs));
  if (keys === null || others === null) return null;
  return yield* matchingItems({
    ours: hashesOf(keys, hashes.ours),
    theirs: hashesOf(others, hashes.theirs),
    areEqual: (i, j) => haveSameBytes(ours, keys[i] as number, theirs, others[j] as number),
  });
}

/** Finds missing and added elements between equal ones; null if that costs more than `most`, or takes too long. */
function* searchingGaps(
  { ours, theirs }: BothLists,
  hashes: BothHashes,
  most: number,
  meter: Meter,
): Work<Int32Array | null> {
  const from = hashesOf(ours, hashes.ours);
  const to = hashesOf(theirs, hashes.theirs);
  const cost = Math.min(2 * most + 2, LIMITS.align_cost);
  const limits = { cost, steps: LIMITS.align_steps };
  const steps = yield* searchingWay(from, to, COSTS, limits, meter);
  if (steps === null) return null;
  const partners = new Int32Array(from.length).fill(ALONE);
  let [i, j] = [0, 0];
  const pairEqual = () => {
    while (i < from.length && j < to.length && from[i] === to[j]) partners[i++] = j++;
  };
  for (const step of steps) {
    if (step !== STEP.extendInsertion && step !== STEP.extendRemoval) pairEqual();
    if (step !== STEP.openInsertion && step !== STEP.extendInsertion) i++;
    if (step !== STEP.openRemoval && step !== STEP.extendRemoval) j++;
  }
  pairEqual();
  pairBetween(partners, to.length);
  return partners;
}

/** Pairs different elements between equal ones by their order, as far as there are any. */
function pairBetween(partners: Int32Array, count: number): void {
  let j = 0;
  for (let i = 0; i < partners.length; ) {
    let end = i;
    while (partners[end] === ALONE) end++;
    const next = partners[end] ?? count;
    while (i < end && j < next) partners[i++] = j++;
    j = next + 1;
    i = end + 1;
  }
}
