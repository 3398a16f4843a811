import type { Work, YieldCounter } from "../../base/work.ts";
import { ANY } from "../path.ts";
import type { SelectionScope } from "../selection.ts";
import type { Tree } from "../tree.ts";
import { elementAt, type ListSlice, scopeAt, type TwoLists } from "./elements.ts";
import { ignoreReason } from "./node_hashes.ts";
import { type ListPairing, pairByIndex } from "./pair_lists.ts";
import { isIncreasing, type Trial } from "./pairing.ts";
import { BY_INDEX, BY_KEY, buildShiftLimit, type ShiftLimit } from "./shift_limit.ts";

/** Whether a file may lack a node that the other one has. */
export function mayBeAbsent(tree: Tree, node: number, scope: SelectionScope): boolean {
  const reason = ignoreReason(tree, node, scope);
  if (reason !== "--ignore") return reason !== null;
  const about = tree.about?.(node);
  if (!scope.isChosen && !about?.isAlwaysCompared) return true;
  // Ignoring `units[]` lets elements differ, but not go missing.
  return scope.leftOutBy?.path?.at(-1) !== ANY && !about?.mustBeThere;
}

export interface PairingTools {
  /** Finds the likeliest partners. */
  pair(lists: TwoLists): Work<ListPairing>;
  readonly agree: Trial;
  readonly counter: YieldCounter;
}

/** A list with a flag for each optional element: one that the other file may lack. */
interface MarkedList extends ListSlice {
  readonly isOptional: Uint8Array;
  /** Why each element is optional: BY_INDEX, BY_KEY or both. */
  readonly reasons: Uint8Array;
}

const UNITS_PER_ELEMENT = 8;
/** Limits on trying optional elements as partners: how many in total, and how many in a row. */
const [MAX_CHOICES, MAX_SKIPPED] = [10_000, 32];

/**
 * Pairs two lists when rules select specific elements, as `line[level=debug]` does.
 *
 * The lists match if dropping some ignored ("optional") elements makes them agree, without shifting
 * the others further than shift_limit.ts allows. This searches for such a pairing. The usual
 * best-guess pairing is only the fallback for reporting a mismatch. It can't decide the verdict,
 * because it changes with each rule and with the order of the files.
 */
export function* pairSelected(
  lists: TwoLists,
  scope: SelectionScope,
  tools: PairingTools,
): Work<ListPairing> {
  const expected = yield* markOptional(lists[0], scope, tools.counter);
  const actual = yield* markOptional(lists[1], scope, tools.counter);
  const hasOptional = expected.isOptional.includes(1) || actual.isOptional.includes(1);
  let pairing: ListPairing;
  if (expected.tree.about?.(expected.list).isUnordered) pairing = yield* tools.pair(lists);
  else {
    const required = [withoutOptional(expected), withoutOptional(actual)] as const;
    pairing = inFullLists(yield* tools.pair(required), required, lists);
    if (!hasOptional && pairing.partners.every((j, i) => j === i)) return pairing;
    const limit = yield* buildShiftLimit(expected.reasons, actual.reasons, tools.counter);
    const partners = yield* findMatchingPairing(expected, actual, limit, scope, tools);
    if (partners !== null) pairing = { partners, isMoved: false, isGivenUp: false, key: null };
    else if (limit && (yield* findMatchingPairing(expected, actual, null, scope, tools))) {
      // Only the shift is wrong, so compare by position. The best guess would call an element
      // missing that has just shifted to an ignored index.
      pairing = inFullLists(pairByIndex(required), required, lists);
    } else if (hasOptional && pairing.key === null && scope.isOnly) {
      // Guess the key from the full lists, because `--only` may leave too few elements to show it.
      pairing = { ...pairing, key: (yield* tools.pair(lists)).key };
    }
    pairOptional(pairing.partners, expected, actual);
  }
  const { partners } = pairing;
  const ordered = partners.map((j, i) => (expected.isOptional[i] && actual.isOptional[j] ? -1 : j));
  return { ...pairing, isMoved: !isIncreasing(partners), ordered };
}

function* markOptional(
  list: ListSlice,
  scope: SelectionScope,
  counter: YieldCounter,
): Work<MarkedList> {
  const [isOptional, reasons] = [new Uint8Array(list.size), new Uint8Array(list.size)];
  const [byIndex, byKey] = scope.splitByIndex();
  const isOptionalIn = (rules: SelectionScope, i: number) =>
    mayBeAbsent(list.tree, elementAt(list, i), scopeAt(list, i, rules));
  for (let i = 0; i < list.size; i++) {
    if (counter.shouldYieldAfter(UNITS_PER_ELEMENT)) yield;
    if (!isOptionalIn(scope, i)) continue;
    isOptional[i] = 1;
    if (scopeAt(list, i, byIndex).leftOutBy === null) reasons[i] = BY_KEY;
    else reasons[i] = isOptionalIn(byKey, i) ? BY_INDEX | BY_KEY : BY_INDEX;
  }
  return { ...list, isOptional, reasons };
}

type RequiredElements = ReturnType<typeof withoutOptional>;

/** Converts a pairing of the required elements to indexes in the full lists. */
function inFullLists(
  pairing: ListPairing,
  [requiredExpected, requiredActual]: readonly [RequiredElements, RequiredElements],
  [expected, actual]: TwoLists,
): ListPairing {
  const partners = new Int32Array(expected.size).fill(-1);
  pairing.partners.forEach((j, i) => {
    if (j < 0) return;
    partners[(requiredExpected.indexes[i] as number) - expected.from] =
      (requiredActual.indexes[j] as number) - actual.from;
  });
  return { ...pairing, partners };
}

function withoutOptional(list: MarkedList) {
  const { from, size, isOptional } = list;
  const indexes = new Int32Array(size).map((_, i) => from + i).filter((_, i) => !isOptional[i]);
  const parts = indexes.map((index) => list.parts[index] as number);
  const spare = parts.length === size ? list.spare : 0;
  return { ...list, parts, indexes, from: 0, size: parts.length, spare };
}

/**
 * Searches depth first for an order-preserving pairing in which every required element equals its
 * partner; null if it finds none. It first tries without optional elements, but may need one: if
 * the ignored `[1]` is lost, the next element takes that index and becomes optional.
 */
function* findMatchingPairing(
  expected: MarkedList,
  actual: MarkedList,
  limit: ShiftLimit | null,
  scope: SelectionScope,
  { agree, counter }: PairingTools,
): Work<Int32Array | null> {
  const nextRequired = ({ isOptional, size }: MarkedList, from: number) => {
    const at = isOptional.indexOf(0, from);
    return at < 0 ? size : at;
  };
  // The pairs to try, as triples: expected index, actual index, and the previous pair's expected
  // index.
  const stack: number[] = [];
  /** Pushes the pairs that may follow (i, j). Returns false if no required elements remain. */
  const extend = (i: number, j: number): boolean => {
    const [nextExpected, nextActual] = [nextRequired(expected, i + 1), nextRequired(actual, j + 1)];
    const [hasExpected, hasActual] = [nextExpected < expected.size, nextActual < actual.size];
    for (let at = Math.min(nextActual - 1, j + MAX_SKIPPED); hasExpected && at > j; at--)
      stack.push(nextExpected, at, i);
    for (let at = Math.min(nextExpected - 1, i + MAX_SKIPPED); hasActual && at > i; at--)
      stack.push(at, nextActual, i);
    if (hasExpected && hasActual) stack.push(nextExpected, nextActual, i);
    return hasExpected || hasActual;
  };
  const isChosen = (list: MarkedList, i: number) =>
    !list.isOptional[i] || scopeAt(list, i, scope).isChosen;
  const partners = new Int32Array(expected.size).fill(-1);
  // Pairs already tried. Only those with an optional element branch the search, so only those are
  // stored.
  const tried = new Set<number>();
  if (!extend(-1, -1)) return partners;
  while (stack.length > 0) {
    if (counter.shouldYieldAfter(UNITS_PER_ELEMENT)) yield;
    const [i, j, before] = stack.splice(-3) as [number, number, number];
    if (tried.has(i * actual.size + j) || limit?.(i, j) === false) continue;
    if (expected.isOptional[i] || actual.isOptional[j]) tried.add(i * actual.size + j);
    const agrees = isChosen(expected, i) && isChosen(actual, j) && (yield* agree(i, j));
    if (agrees === null || tried.size > MAX_CHOICES) return null;
    if (!agrees) continue;
    partners.fill(-1, before + 1, i);
    partners[i] = j;
    if (!extend(i, j)) return partners.fill(-1, i + 1);
  }
  return null;
}

/**
 * Pairs optional elements between the same two pairs, so that equal ones aren't reported as ignored
 * differences.
 */
function pairOptional(partners: Int32Array, expected: MarkedList, actual: MarkedList): void {
  const isTaken = new Uint8Array(actual.size);
  for (const j of partners) if (j >= 0) isTaken[j] = 1;
  let next = 0;
  partners.forEach((j, i) => {
    if (j >= 0) next = j + 1;
    if (j >= 0 || !expected.isOptional[i]) return;
    while (isTaken[next] === 0 && !actual.isOptional[next]) next++;
    if (isTaken[next] === 0) partners[i] = next++;
  });
}
