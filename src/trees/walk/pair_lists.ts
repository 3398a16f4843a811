/**
 * Decides which elements of two lists correspond, so that one inserted element isn't reported as a
 * change to every later one.
 *
 * If the format declares a key and its values are unique, that key decides. Otherwise, for records,
 * the first few scalar members are tried as keys. A key that agrees at every index means that
 * nothing has shifted, so the lists are paired by index. A unique key is used if it pairs more
 * equal elements than the index does. Failing that, each element is reduced to a number by hashing
 * its content, and pairing.ts aligns the two number sequences.
 */

import { releaseLarge } from "../../base/memory.ts";
import type { Work, YieldCounter } from "../../base/work.ts";
import { FULL_SCOPE, memberOf, type SelectionScope } from "../selection.ts";
import { NO_NODE } from "../tree.ts";
import { elementAt, type ListSlice, scopeAt, type TwoLists } from "./elements.ts";
import { Hash, ignoreReason, type MemberFilter } from "./node_hashes.ts";
import { Numbering } from "./numbering.ts";
import { isIncreasing, type Pairing, pairItems, pairSubsequence, type Trial } from "./pairing.ts";

/** Indexes are relative to each {@link ListSlice}'s `from`. */
export interface ListPairing extends Pairing {
  /** The member that identifies the elements; null if they are identified by index. */
  readonly key: string | null;
  /** `partners` with -1 for the pairs whose order doesn't count. Absent if all count. */
  readonly ordered?: Int32Array;
}

/**
 * Two lists with each element replaced by a number below `distinct`. Elements with equal hashes
 * share a number.
 */
interface NumberedLists {
  readonly numbers: readonly [expected: Int32Array, actual: Int32Array];
  readonly distinct: number;
}

const MAX_KEYS = 4;
/** How many elements are sampled to see which members ever agree, and which are unique. */
const SAMPLE_SIZE = 1000;

export function pairByIndex([expected, actual]: TwoLists): ListPairing {
  const partners = new Int32Array(expected.size);
  for (let i = 0; i < expected.size; i++) partners[i] = i < actual.size ? i : -1;
  return { partners, isMoved: false, isGivenUp: false, key: null };
}

/**
 * Whether the other list really lacks the keys of the first unmatched elements, so that "[id=7] is
 * missing" is true. The pairing can't tell, because it skips equal ends and ignored elements.
 */
export function* areKeysAbsent(
  [expected, actual]: TwoLists,
  partners: Int32Array,
  key: string,
  counter: YieldCounter,
): Work<boolean> {
  const hash = new Hash();
  const keyOf = ({ tree }: ListSlice, element: number) => {
    const part = memberOf(tree, element, key);
    if (part === NO_NODE || tree.shape(part) !== "value") return null;
    hash.hashValue(tree, part, false);
    return hash.high * 2 ** 20 + (hash.low >>> 12);
  };
  function* lacks(other: ListSlice, list: ListSlice, isUnmatched: (i: number) => boolean) {
    const keys = new Set<number | null>();
    for (let i = 0; i < list.size && keys.size < SAMPLE_SIZE; i++) {
      if (!isUnmatched(i)) continue;
      if (counter.shouldYieldAfter(4)) yield;
      keys.add(keyOf(list, elementAt(list, i)));
    }
    keys.delete(null);
    for (let i = 0; keys.size > 0 && i < other.parts.length; i++) {
      if (counter.shouldYieldAfter(4)) yield;
      if (keys.has(keyOf(other, other.parts[i] as number))) return false;
    }
    return true;
  }
  const isTaken = new Uint8Array(actual.size);
  for (const j of partners) if (j >= 0) isTaken[j] = 1;
  return (
    (yield* lacks(actual, expected, (i) => partners[i] === -1)) &&
    (yield* lacks(expected, actual, (j) => isTaken[j] === 0))
  );
}

export class ListPairer {
  private readonly lists: TwoLists;
  private readonly scope: SelectionScope;
  private readonly hasTolerance: boolean;
  private readonly counter: YieldCounter;
  private readonly agree: Trial | null;
  /** The members that are hashed; null for all. */
  private agreeing: ReadonlySet<string> | null = null;
  private byContent: NumberedLists | null = null;

  constructor(
    lists: TwoLists,
    scope: SelectionScope,
    hasTolerance: boolean,
    counter: YieldCounter,
    agree: Trial | null,
  ) {
    this.agree = agree;
    this.lists = lists;
    this.scope = scope;
    this.hasTolerance = hasTolerance;
    this.counter = counter;
  }

  *pair(): Work<ListPairing> {
    const pairing = yield* this.search();
    releaseLarge(...(this.byContent?.numbers ?? []));
    return pairing;
  }

  private *search(): Work<ListPairing> {
    const { lists, counter } = this;
    const [expected, actual] = lists;
    const declared = expected.tree.about?.(expected.list).key;
    const declaredKeys = declared === undefined ? null : yield* this.keysOf(declared, true);
    if (declared !== undefined && declaredKeys !== null) {
      // Elements whose declared keys differ are never paired.
      const partners = partnersOf(declaredKeys);
      releaseLarge(...declaredKeys.numbers);
      return { partners, isMoved: !isIncreasing(partners), isGivenUp: false, key: declared };
    }
    const isOneChange = expected.size === actual.size && expected.size - expected.spare <= 1;
    if (isOneChange || expected.size === 0 || actual.size === 0) return pairByIndex(lists);
    const areRecords = lists.every((list) => list.tree.shape(elementAt(list, 0)) === "record");
    for (const name of areRecords && declared === undefined ? this.candidateKeys() : []) {
      const part = memberOf(expected.tree, elementAt(expected, 0), name);
      const scope = scopeAt(expected, 0, this.scope).member(expected.tree, part);
      const isCompared = ignoreReason(expected.tree, part, scope) === null;
      if (isCompared && (yield* this.isKeyInPlace(name))) return pairByIndex(lists);
      const keys = yield* this.keysOf(name);
      if (keys === null) continue;
      if (yield* this.isBetterThanByIndex(keys, isCompared))
        return yield* this.pairByKey(name, keys);
      releaseLarge(...keys.numbers);
    }
    const numbered = yield* this.numberByContent(areRecords);
    const { numbers, distinct } = numbered;
    const mayDiffer = areRecords || expected.tree.about?.(expected.list).areDistinctive === true;
    const close = this.hasTolerance && mayDiffer ? yield* this.pairWithinTolerance(numbered) : null;
    return {
      ...(close ?? (yield* pairItems(...numbers, distinct, mayDiffer, counter))),
      key: null,
    };
  }

  /**
   * Pairs lists in which elements were only added or only removed; otherwise null. Under a
   * tolerance, hashes omit the numbers, so only a trial can tell which of several elements is extra.
   */
  private *pairWithinTolerance({ numbers, distinct }: NumberedLists): Work<Pairing | null> {
    const [expected, actual] = numbers;
    if (this.agree === null || expected.length === actual.length) return null;
    const agree = withProbes(this.agree, expected.length, actual.length);
    const surplus = new Int32Array(distinct);
    for (const number of expected) (surplus[number] as number)--;
    for (const number of actual) (surplus[number] as number)++;
    const whole = { from: 0, until: expected.length, start: 0, end: actual.length };
    const needsTrial = (number: number) => surplus[number] !== 0;
    return yield* pairSubsequence(expected, actual, whole, this.counter, { needsTrial, agree });
  }

  private candidateKeys(): string[] {
    const [{ tree }] = this.lists;
    const parts = tree.parts(elementAt(this.lists[0], 0));
    const names: string[] = [];
    for (let i = 0; i < parts.length && names.length < MAX_KEYS; i++) {
      if (tree.shape(parts[i] as number) === "value") names.push(tree.name(parts[i] as number));
    }
    const [, actual] = this.lists;
    return names.filter((name) => memberOf(actual.tree, elementAt(actual, 0), name) !== NO_NODE);
  }

  /**
   * Whether member `name` is unique in the first elements, and equal in both lists at every index.
   * A cheap check that needs no table of all keys.
   */
  private *isKeyInPlace(name: string): Work<boolean> {
    const [expected, actual] = this.lists;
    if (expected.size !== actual.size) return false;
    const [expectedHash, actualHash, seen] = [new Hash(true), new Hash(true), new Set<number>()];
    const read = (list: ListSlice, i: number, hash: Hash): boolean => {
      const { tree } = list;
      const part = memberOf(tree, elementAt(list, i), name);
      if (part === NO_NODE || tree.shape(part) !== "value") return false;
      hash.hashValue(tree, part, this.hasTolerance || tree.about?.(part).tolerance !== undefined);
      return !hash.hasFloat;
    };
    for (let i = 0; i < expected.size; i++) {
      if (this.counter.shouldYieldAfter(8)) yield;
      if (
        !read(expected, i, expectedHash) ||
        !read(actual, i, actualHash) ||
        expectedHash.high !== actualHash.high
      )
        return false;
      if (i < SAMPLE_SIZE && seen.add(expectedHash.high).size <= i) return false;
    }
    return true;
  }

  /**
   * Numbers the values of a candidate key. Returns null if an element lacks the key, a list has a
   * duplicate, or the key is a float with a tolerance.
   */
  private *keysOf(name: string, mayHaveParts = false): Work<NumberedLists | null> {
    const [numbering, hash] = [new Numbering(), new Hash(true)];
    const numbers = this.allocateNumbers();
    const seenIn = new Uint8Array(numbers[0].length + numbers[1].length);
    for (const [side, list] of this.lists.entries()) {
      const { tree, size } = list;
      for (let i = 0; i < size; i++) {
        if (this.counter.shouldYieldAfter(4)) yield;
        const part = memberOf(tree, elementAt(list, i), name);
        const isValue = part !== NO_NODE && tree.shape(part) === "value";
        if (part === NO_NODE || !(isValue || mayHaveParts)) return null;
        const hasTolerance = this.hasTolerance || tree.about?.(part).tolerance !== undefined;
        if (isValue) hash.hashValue(tree, part, hasTolerance);
        else if (list.hashes.begin(part, FULL_SCOPE)) yield* list.hashes.finish();
        const { high, low } = isValue ? hash : list.hashes;
        const number = numbering.numberOf(high, low);
        if (hash.hasFloat || seenIn[number] === side + 1) return null;
        seenIn[number] = side + 1;
        (numbers[side] as Int32Array)[i] = number;
      }
    }
    numbering.release();
    return { numbers, distinct: numbering.size };
  }

  /**
   * Whether pairing by key matches more elements than pairing by index, which means that some were
   * moved, inserted or removed.
   */
  private *isBetterThanByIndex(keys: NumberedLists, isCompared: boolean): Work<boolean> {
    const partners = partnersOf(keys);
    const i = partners.findIndex((j, at) => j >= 0 && j !== at);
    if (i < 0) return false;
    // Shortcut: one shifted pair that agrees is enough, because elements with different keys can't
    // agree when paired by index.
    if (isCompared && !this.hasTolerance && (yield* this.areAlike(i, partners[i] as number, null)))
      return true;
    const [expected, actual] = (yield* this.numberByContent(true)).numbers;
    const gain = partners.reduce(
      (sum, j, at) =>
        sum + Number(expected[at] === actual[j]) - Number(expected[at] === actual[at]),
      0,
    );
    // Break a tie in favour of the key if the lengths differ or there is a tolerance. Hashes show
    // no gain if the shifted elements also changed, or hold only tolerated numbers.
    const isLikely = isCompared && (expected.length !== actual.length || this.hasTolerance);
    return gain > 0 || (gain === 0 && isLikely);
  }

  private *pairByKey(key: string, keys: NumberedLists): Work<ListPairing> {
    const partners = partnersOf(keys);
    releaseLarge(...keys.numbers);
    yield* this.pairChangedKeys(partners, key);
    return { partners, isMoved: !isIncreasing(partners), isGivenUp: false, key };
  }

  /** Pairs unmatched elements at the same position that differ only in their key. */
  private *pairChangedKeys(partners: Int32Array, key: string): Work<void> {
    const isCounted = (name: string) => name !== key && (this.agreeing?.has(name) ?? true);
    const isFree = new Uint8Array(this.lists[1].size).fill(1);
    for (const partner of partners) if (partner >= 0) isFree[partner] = 0;
    for (let i = 0; i < partners.length; i++) {
      if (partners[i] !== -1) continue;
      let j = (partners[i - 1] ?? -1) + 1;
      let [until, end] = [i, j];
      while (partners[until] === -1) until++;
      while (isFree[end] === 1) end++;
      while (i < until && j < end) {
        const surplus = until - i - (end - j);
        const isSame = yield* this.areAlike(i, j, isCounted);
        if (isSame) partners[i] = j;
        // After a mismatch, advance the side with more elements left, or both on a tie.
        if (isSame || surplus >= 0) i++;
        if (isSame || surplus <= 0) j++;
      }
      i = until;
    }
  }

  /**
   * Numbers the elements by content. If few records are equal, it hashes only the members that
   * agree somewhere: one program may write extra members, or write some as text.
   */
  private *numberByContent(areRecords: boolean): Work<NumberedLists> {
    if (this.byContent !== null) return this.byContent;
    this.byContent = yield* this.numberElements(null);
    if (!areRecords || haveMuchInCommon(this.byContent)) return this.byContent;
    const names = yield* this.agreeingNames();
    if (names.size === 0) return this.byContent;
    this.agreeing = names;
    releaseLarge(...this.byContent.numbers);
    this.byContent = yield* this.numberElements((name) => names.has(name));
    return this.byContent;
  }

  private *numberElements(isCounted: MemberFilter | null): Work<NumberedLists> {
    const [numbering, numbers] = [new Numbering(), this.allocateNumbers()];
    for (const [side, list] of this.lists.entries()) {
      const { hashes, size } = list;
      for (let i = 0; i < size; i++) {
        if (this.hash(list, i, isCounted)) yield* hashes.finish();
        (numbers[side] as Int32Array)[i] = numbering.numberOf(hashes.high, hashes.low);
      }
    }
    numbering.release();
    return { numbers, distinct: numbering.size };
  }

  private *agreeingNames(): Work<Set<string>> {
    const [values, names] = [new Set<string>(), new Set<string>()];
    for (const list of this.lists) {
      const { tree, hashes } = list;
      for (let i = 0; i < Math.min(SAMPLE_SIZE, list.size); i++) {
        const element = elementAt(list, i);
        const parts = tree.shape(element) === "record" ? tree.parts(element) : [];
        for (let at = 0; at < Math.min(SAMPLE_SIZE, parts.length); at++) {
          if (hashes.begin(parts[at] as number, FULL_SCOPE)) yield* hashes.finish();
          const name = tree.name(parts[at] as number);
          if (list === this.lists[0]) values.add(`${hashes.high} ${name}`);
          else if (values.has(`${hashes.high} ${name}`)) names.add(name);
        }
      }
    }
    return names;
  }

  private *areAlike(i: number, j: number, isCounted: MemberFilter | null): Work<boolean> {
    const [expected, actual] = this.lists;
    if (this.hash(expected, i, isCounted)) yield* expected.hashes.finish();
    if (this.hash(actual, j, isCounted)) yield* actual.hashes.finish();
    return expected.hashes.high === actual.hashes.high;
  }

  private hash(list: ListSlice, i: number, isCounted: MemberFilter | null): boolean {
    return list.hashes.begin(elementAt(list, i), scopeAt(list, i, this.scope), isCounted);
  }

  private allocateNumbers(): NumberedLists["numbers"] {
    return [new Int32Array(this.lists[0].size), new Int32Array(this.lists[1].size)];
  }
}

/**
 * Spares long lists most trials, which would take as long as the comparison itself. If a probe
 * further ahead agrees at the same shift, so do the pairs before it, unless elements repeat.
 */
function withProbes(agree: Trial, expectedSize: number, actualSize: number): Trial {
  const stride = Math.floor(expectedSize / SAMPLE_SIZE);
  let probe = { until: 0, shift: 0, agrees: false };
  return function* (i, j) {
    if (stride > 1 && i >= probe.until) {
      const isInside = i + stride < expectedSize && j + stride < actualSize;
      const agrees = isInside && (yield* agree(i + stride, j + stride)) === true;
      probe = { until: i + stride, shift: j - i, agrees };
    }
    return (probe.agrees && probe.shift === j - i) || (yield* agree(i, j));
  };
}

/** For each expected item, the index of the actual item with the same number, or -1. */
function partnersOf({ numbers: [expected, actual], distinct }: NumberedLists): Int32Array {
  const places = new Int32Array(distinct).fill(-1);
  for (let j = 0; j < actual.length; j++) places[actual[j] as number] = j;
  const partners = expected.map((number) => places[number] as number);
  releaseLarge(places);
  return partners;
}

/** Whether the lists share at least half as many elements as the shorter one has. */
function haveMuchInCommon({ numbers: [expected, actual], distinct }: NumberedLists): boolean {
  const seen = new Uint8Array(distinct);
  for (const number of expected) seen[number] = 1;
  const common = actual.reduce((sum, number) => sum + (seen[number] as number), 0);
  return 2 * common >= Math.min(expected.length, actual.length);
}
