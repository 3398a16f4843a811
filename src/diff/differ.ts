import { areEqual } from "../base/bytes.ts";
import { releaseLarge } from "../base/memory.ts";
import { Pieces, type Work } from "../base/work.ts";
import { ANY, type Step } from "../formats/path.ts";
import {
  MEMBER_ORDER,
  memberOf,
  type Scope,
  Selection,
  THE_REST,
  VALUE_SPELLING,
  WHOLE,
} from "../formats/selection.ts";
import { isWithinTolerance } from "../formats/tolerance.ts";
import { NONE, type Piece, type Span, type Tree } from "../formats/tree.ts";
import type { Diff, DiffOptions, Order } from "./difference.ts";
import {
  type Elements,
  elementAt,
  scopeAt,
  type TwoLists,
  withoutEqualEnds,
} from "./walk/elements.ts";
import { EqualBytes } from "./walk/equal_bytes.ts";
import { type Finding, Findings } from "./walk/findings.ts";
import { Members } from "./walk/members.ts";
import { NodeHashes, reasonToDiffer } from "./walk/node_hashes.ts";
import { areKeysAbsent, ListPairer, type ListPairing, pairedByIndex } from "./walk/pair_lists.ts";
import { mayBeAbsent, pairSelected } from "./walk/pair_selected.ts";
import { isRising } from "./walk/pairing.ts";
import { Kind, memberPlace, type Place, pathOf } from "./walk/place.ts";
import { looksSorted } from "./walk/sorted_parts.ts";
import { endOfParts, gapBefore, isCutShort, isOfBytes, leadOf, spanOf } from "./walk/spans.ts";
import { Values } from "./walk/values.ts";

/** What differs deeper is told as one value: the stack has no room for more. */
export const MOST_DEPTH = 256;
/** Locating and telling a part that differs takes as long as passing this many equal ones. */
const UNITS_OF_A_DIFFERENCE = 16;
/** Trial comparisons may read the files this many times. Small files count as having MIN_TRIAL_BYTES. */
const [TRIAL_PASSES, MIN_TRIAL_BYTES] = [8, 1 << 15];

/** Compares two trees. It only reads the nodes whose bytes differ, and their direct parts. */
export function diff(
  expected: Tree,
  actual: Tree,
  selection = new Selection(),
  options: DiffOptions = {},
): Work<Diff> {
  return new Differ(expected, actual, selection, options).run();
}

/** Two nodes with the same place. One may be NONE. */
interface Pair {
  readonly one: number;
  readonly other: number;
  readonly place: Place;
  readonly scope: Scope;
}

/** The parts of two records or lists that may differ, and how they are paired. Indexes count from `from`. */
interface Paired {
  readonly ours: Pick<Elements, "parts" | "from" | "size">;
  readonly theirs: Pick<Elements, "parts" | "from" | "size">;
  readonly partners: Int32Array;
  readonly isMoved: boolean;
  /** Where parts that a file lacks at its end would stand. Each is looked up once: a tree may have to scan its last part for that. */
  ourEnd?: number | null;
  theirEnd?: number | null;
  /** The place and scope of our part `i` and their part `j`. One index may be -1. */
  locate(i: number, j: number): Pick<Pair, "place" | "scope">;
}

class Differ {
  private readonly ours: Tree;
  private readonly theirs: Tree;
  private readonly selection: Selection;
  private readonly mostPaired: number;
  private readonly mostDepth: number;
  private options: DiffOptions;
  private readonly pieces: Pieces;
  private readonly bytes: EqualBytes;
  private readonly values: Values;
  private readonly hashes: readonly [NodeHashes, NodeHashes];
  private findings: Findings;
  private trialBytesLeft: number;

  constructor(ours: Tree, theirs: Tree, selection: Selection, options: DiffOptions) {
    this.ours = ours;
    this.theirs = theirs;
    this.selection = selection;
    this.mostPaired = options.mostPaired ?? Infinity;
    this.mostDepth = options.mostDepth ?? MOST_DEPTH;
    this.options = options;
    this.pieces = options.pieces ?? new Pieces();
    this.bytes = new EqualBytes(ours.bytes, theirs.bytes);
    this.values = new Values(ours, theirs);
    const hashesOf = (tree: Tree) =>
      new NodeHashes(tree, selection.tolerance !== null, this.pieces);
    this.hashes = [hashesOf(ours), hashesOf(theirs)];
    this.findings = new Findings(ours, theirs, this.bytes, options);
    this.trialBytesLeft =
      TRIAL_PASSES * Math.max(MIN_TRIAL_BYTES, ours.bytes.length + theirs.bytes.length);
  }

  *run(): Work<Diff> {
    const { ours, theirs } = this;
    const place = {
      kind: new Kind(),
      above: null,
      depth: 0,
      isElement: false,
      one: ours.root,
      other: theirs.root,
      key: null,
      isTooLong: false,
      step: () => ANY,
    };
    const root = { one: ours.root, other: theirs.root, place, scope: this.selection.root };
    if (!this.haveSameBytes(root.one, root.other)) yield* this.compare(root) ?? [];
    const unread = ({ bytes, fault }: Tree) => bytes.subarray(fault?.offset ?? bytes.length);
    const isRestSame = !ours.fault === !theirs.fault && areEqual(unread(ours), unread(theirs));
    return this.findings.result(isRestSame, this.selection.ignored);
  }

  /** Compares two nodes whose bytes differ. Returns the work that is left, if any: a generator for each value would be slow. */
  private compare(given: Pair): Work<void> | null {
    const { ours, theirs } = this;
    const { one, other, place, scope } = given;
    const reason = reasonToDiffer(theirs, other, scope);
    if (reason !== null && reasonToDiffer(ours, one, scope) !== null) {
      // Bit fields share their bytes with others.
      const isSame = this.areWholeBytes(given)
        ? this.haveSameScatteredBytes(one, other)
        : ours.show(one) === theirs.show(other);
      if (!isSame) this.ignore({ what: "changed", one, other, place }, reason, scope);
      return null;
    }
    const pair = scope.leftOutBy === null ? given : { ...given, scope: WHOLE };
    const shape = ours.shape(one);
    const isAlike =
      shape === theirs.shape(other) && ours.about?.(one).variant === theirs.about?.(other).variant;
    if (isAlike && shape !== "value" && !this.isCutShort(pair)) this.compareStyles(pair);
    const { packed } = this.options;
    if (packed !== undefined && ours.isPacked?.(one) && theirs.isPacked?.(other)) {
      return this.comparePacked(pair, packed);
    }
    if (isAlike && shape === "value") this.compareValues(pair);
    else if (!isAlike || place.depth === this.mostDepth) {
      this.findings.add({ what: "changed", one, other, place });
    } else return shape === "record" ? this.compareRecords(pair) : this.compareLists(pair);
    return null;
  }

  /** Whether the options might excuse a difference in two values, if those weren't nested too deep to look inside. */
  private isTooDeep({ one, other, scope }: Pair): boolean {
    if (!this.ours.isDeep?.(one) || !this.theirs.isDeep?.(other)) return false;
    const { selection } = this;
    const ignoresForm = [VALUE_SPELLING, MEMBER_ORDER].some((form) => selection.ignoresForm(form));
    return scope !== WHOLE || ignoresForm || selection.tolerance !== null;
  }

  /** Compares two nodes on trial, without reporting or unpacking anything. Returns null if the budget is spent. */
  private *agree(pair: Pair): Work<boolean | null> {
    const { ours, theirs, findings, options } = this;
    const { one, other } = pair;
    this.trialBytesLeft -=
      1 + ours.end(one) - ours.start(one) + theirs.end(other) - theirs.start(other);
    if (this.trialBytesLeft < 0) return null;
    if (this.haveSameBytes(one, other)) return true;
    this.options = { listed: 0 };
    this.findings = new Findings(ours, theirs, this.bytes, this.options);
    yield* this.compare(pair) ?? [];
    const { isSame } = this.findings;
    [this.findings, this.options] = [findings, options];
    return isSame;
  }

  /** `isRespelled` says that the bytes differ for no other reason, whatever the styles are. */
  private compareStyles(pair: Pair, isRespelled = false): void {
    const { ours, theirs } = this;
    const { one, other, place, scope } = pair;
    if (ours.about?.(one).interleaving !== theirs.about?.(other).interleaving) {
      const finding = { what: "respelled", one, other, place, form: MEMBER_ORDER } as const;
      if (scope.isOnly) this.findings.ignore(finding, "--only", THE_REST);
      else this.addForm(finding);
    }
    if (!isRespelled && ours.about?.(one).style === theirs.about?.(other).style) return;
    if (scope.isOnly) this.findings.ignore({ ...pair, what: "respelled" }, "--only", THE_REST);
    else this.compareSpelling("value", pair, spanOf(ours, one), spanOf(theirs, other));
  }

  private *comparePacked(pair: Pair, packed: NonNullable<DiffOptions["packed"]>): Work<void> {
    const { one, other, place, scope } = pair;
    // null if both unpack to the same bytes.
    const inner = yield* packed({ nodes: [one, other], path: pathOf(place), scope });
    const [mine, their] = [spanOf(this.ours, pair.one), spanOf(this.theirs, pair.other)];
    if (inner !== null) this.findings.include(inner, pair.place, [mine.start, their.start]);
    const isRepacked =
      inner === null && !this.bytes.areEqual(mine.start, mine.end, their.start, their.end);
    this.compareStyles(pair, isRepacked);
  }

  private compareValues(pair: Pair): void {
    const { ours, theirs, values, findings } = this;
    const { one, other, place } = pair;
    const marked = ours.about?.(one).tolerance;
    const tolerance = marked ?? this.selection.tolerance;
    // With a tolerance the distances are needed anyway, and one of them already shows that the values differ.
    let distances = tolerance === null ? null : values.distances(one, other);
    const isSame = !distances?.length && values.areSame(one, other);
    if (tolerance === null && !isSame) distances = values.distances(one, other);
    let isTolerated = tolerance !== null && distances !== null;
    for (const distance of distances ?? []) {
      const isNear = tolerance !== null && isWithinTolerance(distance, tolerance);
      findings.measure(distance, place, isNear ? "tolerated" : "floats");
      isTolerated &&= isNear;
    }
    if (!isSame) {
      const finding = { what: "changed", one, other, place } as const;
      if (isTolerated) findings.ignore(finding, marked ? "tolerance" : "--tolerance", null);
      else if (this.isTooDeep(pair)) findings.isTooDeep = true;
      else findings.add(finding);
    }
    if (!(isSame || isTolerated) || !this.areWholeBytes(pair)) return;
    // If 1.0000001 may stand for 1, so may 1.0.
    const excused = isTolerated ? VALUE_SPELLING : null;
    this.compareSpelling("value", pair, spanOf(ours, one), spanOf(theirs, other), excused);
  }

  private compareRecords(pair: Pair): Work<void> | null {
    const changed = this.ours.changedParts?.(pair.one, this.theirs, pair.other) ?? null;
    if (changed !== null) return this.compareChanged(pair, changed, 0);
    const ours = new Members(this.ours, pair.one);
    const theirs = new Members(this.theirs, pair.other);
    const partners = ours.partnersInPlace(theirs);
    if (partners === null) return this.compareOtherMembers(pair, ours, theirs);
    return this.compareParts(pair, pairedMembers(pair, ours, theirs, partners, false), null);
  }

  /** Compares the pairs of parts in `changed` from index `from` on. */
  private compareChanged(whole: Pair, changed: readonly number[], from: number): Work<void> | null {
    for (let i = from; i < changed.length; i += 2) {
      if (this.pieces.isFull(UNITS_OF_A_DIFFERENCE)) {
        return inTurn(pausing(), () => this.compareChanged(whole, changed, i));
      }
      const one = changed[i] as number;
      const other = changed[i + 1] as number;
      const name = this.ours.name(one);
      const place = memberPlace(whole.place, name, noRepeat, one, other);
      const rest = this.compare({ one, other, place, scope: whole.scope.member(name) });
      if (rest !== null) return inTurn(rest, () => this.compareChanged(whole, changed, i + 2));
    }
    return null;
  }

  private *compareOtherMembers(pair: Pair, ours: Members, theirs: Members): Work<void> {
    const { scope } = pair;
    const partners = yield* ours.partnersIn(theirs, this.pieces);
    const paired = pairedMembers(pair, ours, theirs, partners, !isRising(partners));
    const counted = paired.isMoved && (yield* ours.compared(partners, scope, this.pieces));
    const isTold = counted && !scope.isOnly && !isRising(counted);
    const order = isTold
      ? this.addOrder(pair, { ...paired, partners: counted }, "members", null)
      : null;
    if (paired.isMoved && scope.isOnly)
      this.findings.ignore({ ...pair, what: "moved" }, "--only", THE_REST);
    yield* this.compareParts(pair, paired, order);
  }

  private *compareLists(pair: Pair): Work<void> {
    const { place: above, scope } = pair;
    const whole = (tree: Tree, list: number, hashes: NodeHashes): Elements => {
      const parts = tree.parts(list);
      return { tree, hashes, list, parts, from: 0, size: parts.length, spare: 0 };
    };
    const isByIndex = this.options.isByIndex || scope.choosesIndexes;
    const expected = whole(this.ours, pair.one, this.hashes[0]);
    // Equal last elements need not belong together if one of them may be left out.
    const mayLeaveOut =
      scope.namesElements &&
      expected.size > 0 &&
      !this.ours.about?.(elementAt(expected, 0)).mustBeThere;
    const lists = withoutEqualEnds(
      [expected, whole(this.theirs, pair.other, this.hashes[1])],
      this.bytes,
      isByIndex || mayLeaveOut || this.isCutShort(pair),
    );
    const [ours, theirs] = lists;
    // Listing the elements may have visited each of them.
    if (this.pieces.isFull((ours.parts.length + theirs.parts.length) >>> 3)) yield;
    const isTooLong = !isByIndex && lists.some(({ size }) => size > this.mostPaired);
    const pairing =
      isByIndex || isTooLong ? pairedByIndex(lists) : yield* this.pairLists(lists, pair);
    const { partners, isMoved, isGivenUp, ordered = partners } = pairing;
    const isKeyed =
      pairing.key !== null && (yield* areKeysAbsent(lists, partners, pairing.key, this.pieces));
    const key = isKeyed ? pairing.key : null;
    this.findings.isGivenUp ||= isGivenUp || isTooLong;
    const elements = partners.reduce((sum, j) => sum - (j < 0 ? 1 : 0), ours.parts.length);
    const kind = above.kind.element({ elements, hasAdded: elements < theirs.parts.length });
    const locate = (i: number, j: number) => {
      const step = () => (j < 0 ? stepTo(ours, i, key) : stepTo(theirs, j, key));
      const place = {
        kind,
        above,
        depth: above.depth + 1,
        isElement: true,
        one: i < 0 ? NONE : elementAt(ours, i),
        other: j < 0 ? NONE : elementAt(theirs, j),
        key,
        isTooLong,
        step,
      };
      return { place, scope: scopeOfPair(lists, i, j, scope) };
    };
    const paired = { ours, theirs, partners, isMoved, locate };
    const of = this.ours.about?.(pair.one).hasEntries ? "entries" : "elements";
    const order =
      isMoved && !isRising(ordered)
        ? this.addOrder(pair, { ...paired, partners: ordered }, of, key)
        : null;
    yield* this.compareParts(pair, paired, order);
    releaseLarge(partners);
  }

  private pairLists(lists: TwoLists, whole: Pair): Work<ListPairing> {
    const { scope, place: above } = whole;
    const pair = (some: TwoLists) => this.pairElements(some, whole);
    if (!scope.namesElements) return pair(lists);
    const agree = (i: number, j: number) =>
      this.agree({
        one: elementAt(lists[0], i),
        other: elementAt(lists[1], j),
        // A kind holds the groups of its findings, so each trial needs its own.
        place: { ...above, kind: new Kind(), depth: above.depth + 1 },
        scope: scopeOfPair(lists, i, j, scope),
      });
    return pairSelected(lists, scope, { pair, agree, pieces: this.pieces });
  }

  private *pairElements(lists: TwoLists, whole: Pair): Work<ListPairing> {
    const { scope } = whole;
    // The search would take the places where a limit cut the lists for their ends.
    if (this.isCutShort(whole) && !this.ours.about?.(whole.one).key) return pairedByIndex(lists);
    const { partnersOf, isInOrder } = this.options;
    if (partnersOf !== undefined) {
      const nodesOf = (list: Elements) =>
        Array.from({ length: list.size }, (_, i) => elementAt(list, i));
      const partners = partnersOf(nodesOf(lists[0]), nodesOf(lists[1]));
      return { partners, isMoved: false, isGivenUp: false, key: null };
    }
    const hasTolerance = this.selection.tolerance !== null;
    const found = yield* new ListPairer(lists, scope, hasTolerance, this.pieces).pair();
    return found.isMoved && isInOrder ? pairedByIndex(lists) : found;
  }

  /** Visits the parts in the order of the files. `order` learns whether anything else differs. */
  private *compareParts(
    whole: Pair,
    paired: Paired,
    order: { isWhole: boolean } | null,
  ): Work<void> {
    const { findings, pieces } = this;
    const { ours, theirs, partners, isMoved } = paired;
    const { wrong } = findings;
    const isTaken = isMoved ? new Uint8Array(theirs.size) : null;
    let next = 0;
    let isAllPaired = !isMoved && ours.size === theirs.size;
    for (let i = 0; i < ours.size; i++) {
      const j = partners[i] as number;
      if (pieces.isFull(j < 0 ? UNITS_OF_A_DIFFERENCE : 1)) yield;
      if (j < 0) {
        this.addLone(whole, paired, i, -1, isMoved ? theirs.size : next);
        isAllPaired = false;
        continue;
      }
      if (isTaken !== null) isTaken[j] = 1;
      for (; !isMoved && next < j; next++) {
        if (pieces.isFull(UNITS_OF_A_DIFFERENCE)) yield;
        this.addLone(whole, paired, -1, next, i);
      }
      next = j + 1;
      if (i > 0 && partners[i - 1] === j - 1 && j > 0) {
        this.compareGap(whole, paired, ours.from + i, theirs.from + j);
      }
      const one = ours.parts[ours.from + i] as number;
      const other = theirs.parts[theirs.from + j] as number;
      const isSame = this.haveSameBytes(one, other);
      const isLeadSame = this.haveSameLead(one, other);
      if (isSame && isLeadSame) continue;
      const { place, scope } = paired.locate(i, j);
      const pair = { one, other, place, scope };
      const before = findings.wrong;
      if (pieces.isFull(UNITS_OF_A_DIFFERENCE)) yield;
      const rest = isSame ? null : this.compare(pair);
      if (rest !== null) yield* rest;
      // A lead may hold a length, which only follows from a wrong value.
      if (!isLeadSame && findings.wrong === before) this.compareLead(pair);
    }
    for (let j = isMoved ? 0 : next; j < theirs.size; j++) {
      if (isTaken?.[j] === 1) continue;
      if (pieces.isFull(UNITS_OF_A_DIFFERENCE)) yield;
      this.addLone(whole, paired, -1, j, ours.size);
    }
    const isRight = findings.wrong === wrong;
    if (order !== null) order.isWhole = isRight;
    // So may the bytes before the first part.
    if (isAllPaired && isRight) this.compareGap(whole, paired, 0, 0);
    if (ours.size > 0 && theirs.size > 0 && partners[ours.size - 1] === theirs.size - 1) {
      this.compareGap(whole, paired, ours.parts.length, theirs.parts.length);
    }
  }

  /** Adds our part `i` or their part `j`, which the other file lacks before its part `next`. */
  private addLone(whole: Pair, paired: Paired, i: number, j: number, next: number): void {
    const isMissing = j < 0;
    const [tree, lacking] = isMissing ? [this.ours, this.theirs] : [this.theirs, this.ours];
    const [has, lacks] = isMissing ? [paired.ours, paired.theirs] : [paired.theirs, paired.ours];
    const around = isMissing ? whole.other : whole.one;
    // The part may stand after the limit.
    if (isCutShort(lacking, around)) return;
    const after = lacks.parts[lacks.from + next];
    const side = isMissing ? "theirEnd" : "ourEnd";
    if (after === undefined && paired[side] === undefined) {
      paired[side] = endOfParts(lacking, around, lacks.parts);
    }
    const at = after === undefined ? paired[side] : leadOf(lacking, after);
    if (at == null) return;
    const node = has.parts[has.from + Math.max(i, j)] as number;
    const { place, scope } = paired.locate(i, j);
    const finding: Finding = {
      what: isMissing ? "missing" : "added",
      one: isMissing ? node : NONE,
      other: isMissing ? NONE : node,
      place,
      holder: isMissing && !place.isElement ? Math.floor(lacking.start(around)) : null,
      at,
      beside: [lacks.parts[lacks.from + next - 1] ?? NONE, after ?? NONE],
    };
    const about = tree.about?.(node);
    if (mayBeAbsent(tree, node, scope)) {
      this.ignore(finding, reasonToDiffer(tree, node, scope) as string, scope);
    } else if (about?.isDefault) this.addForm({ ...finding, form: VALUE_SPELLING });
    else if (!about?.isImplicit) this.findings.add(finding);
    else if (tree.shape(node) === "list") this.compareWithEmpty(finding, tree, node, scope);
    else this.compareWithZero(finding, tree, node);
  }

  private compareWithEmpty(finding: Finding, tree: Tree, list: number, scope: Scope): void {
    const parts = Array.from(tree.parts(list));
    const scopeOf = (i: number) => scope.element(tree, list, i, parts[i] as number);
    if (!parts.every((part, i) => mayBeAbsent(tree, part, scopeOf(i)))) this.findings.add(finding);
    else if (parts[0] !== undefined) {
      this.ignore(finding, reasonToDiffer(tree, parts[0], scopeOf(0)) as string, scopeOf(0));
    }
  }

  private compareWithZero(finding: Finding, tree: Tree, float: number): void {
    const { tolerance } = this.selection;
    const distance = this.values.distanceFromZero(tree, float);
    if (tolerance !== null && isWithinTolerance(distance, tolerance)) {
      this.findings.measure(distance, finding.place, "tolerated");
      this.findings.ignore(finding, "--tolerance", null);
    } else this.findings.add(finding);
  }

  /** Returns the order if it is listed, so that it can learn later whether anything else differs. */
  private addOrder(
    { one, other, place }: Pair,
    { ours, theirs, partners }: Paired,
    of: Order["of"],
    key: string | null,
  ): { isWhole: boolean } | null {
    let listed: (Order & { isWhole: boolean }) | null = null;
    const order = (): Order => {
      const sideOf = (tree: Tree, node: number) => {
        const side = this.findings.sideOf(tree, node);
        return of === "members" ? { ...side, text: JSON.stringify(tree.name(node)) } : side;
      };
      const [i, j] = firstMoved(partners);
      const parting = [
        sideOf(this.ours, ours.parts[ours.from + i] as number),
        sideOf(this.theirs, theirs.parts[theirs.from + j] as number),
      ] as const;
      const areSorted =
        looksSorted(this.ours, one, ours.parts, ours.from + i, key) &&
        looksSorted(this.theirs, other, theirs.parts, theirs.from + j, key);
      listed = { of, count: theirs.parts.length, isWhole: false, key, areSorted, parting };
      return listed;
    };
    const finding = {
      what: "moved",
      one,
      other,
      place,
      order,
      partners,
      from: ours.from,
      key,
    } as const;
    const isForm = of === "members" || this.ours.about?.(one).isUnordered;
    if (isForm) this.addForm({ ...finding, form: MEMBER_ORDER });
    else this.findings.add(finding);
    return listed;
  }

  /** Compares the bytes before our part `i` and their part `j`. After the last part, they reach to the end of the whole. */
  private compareGap(whole: Pair, { ours, theirs }: Paired, i: number, j: number): void {
    if (whole.scope.isOnly || this.ours.hasFreeGaps) return;
    const mine = gapBefore(this.ours, whole.one, ours.parts, i);
    const their = gapBefore(this.theirs, whole.other, theirs.parts, j);
    const isGap = ({ start, end }: Span) =>
      Number.isInteger(start) && Number.isInteger(end) && start <= end;
    if (!isGap(mine) || !isGap(their)) return;
    if (this.bytes.areEqual(mine.start, mine.end, their.start, their.end)) return;
    this.compareSpelling("gap", whole, mine, their);
  }

  private compareLead(pair: Pair): void {
    const { ours, theirs } = this;
    if (reasonToDiffer(theirs, pair.other, pair.scope) !== null) return;
    const spanBefore = (tree: Tree, node: number) => ({
      start: leadOf(tree, node),
      end: tree.start(node),
    });
    this.compareSpelling("lead", pair, spanBefore(ours, pair.one), spanBefore(theirs, pair.other));
  }

  private compareSpelling(
    piece: Piece,
    { one, other, place }: Pair,
    mine: Span,
    their: Span,
    excused: string | null = null,
  ): void {
    const { ours, theirs } = this;
    const forms = ours.spelling?.(
      piece,
      { tree: ours, node: one, start: mine.start, end: mine.end },
      { tree: theirs, node: other, start: their.start, end: their.end },
    ) ?? [VALUE_SPELLING];
    for (const form of forms) {
      if (form === excused) continue;
      const finding = { what: "respelled", one, other, place, form } as const;
      this.addForm(piece === "value" ? finding : { ...finding, piece, spans: [mine, their] });
    }
  }

  private addForm(finding: Finding & { readonly form: string }): void {
    if (!this.selection.ignoresForm(finding.form)) this.findings.add(finding);
    else this.findings.ignore(finding, "--ignore", finding.form);
  }

  private ignore(finding: Finding, reason: string, { leftOutBy }: Scope): void {
    this.findings.ignore(finding, reason, /^--(ignore|only)$/.test(reason) ? leftOutBy : null);
  }

  private haveSameBytes(one: number, other: number): boolean {
    const { ours, theirs } = this;
    return (
      this.bytes.areEqual(ours.start(one), ours.end(one), theirs.start(other), theirs.end(other)) &&
      (ours.isReadAlike?.(one, theirs, other) ?? true)
    );
  }

  /** The span of an archive's entry doesn't hold all its bytes, so its parts decide. */
  private haveSameScatteredBytes(one: number, other: number): boolean {
    const { ours, theirs } = this;
    const about = ours.about?.(one);
    if (!about?.isScattered || ours.shape(one) !== "record") return false;
    if (about.style !== theirs.about?.(other).style) return false;
    const [parts, otherParts] = [Array.from(ours.parts(one)), theirs.parts(other)];
    const isSame = (part: number, otherPart: number) =>
      ours.name(part) === theirs.name(otherPart) && this.haveSameBytes(part, otherPart);
    return (
      parts.length === otherParts.length &&
      parts.every((part, i) => isSame(part, otherParts[i] as number))
    );
  }

  private isCutShort({ one, other }: Pair): boolean {
    return isCutShort(this.ours, one) || isCutShort(this.theirs, other);
  }

  private haveSameLead(one: number, other: number): boolean {
    const { ours, theirs } = this;
    return (
      ours.lead === undefined ||
      this.bytes.areEqual(
        ours.lead(one),
        ours.start(one),
        leadOf(theirs, other),
        theirs.start(other),
      )
    );
  }

  private areWholeBytes({ one, other }: Pair): boolean {
    const { ours, theirs } = this;
    return isOfBytes(ours, one) && isOfBytes(theirs, other);
  }
}

function* inTurn(first: Work<void>, then: () => Work<void> | null): Work<void> {
  yield* first;
  yield* then() ?? [];
}

function* pausing(): Work<void> {
  yield;
}

const noRepeat = () => 0;

function pairedMembers(
  { place: above, scope }: Pair,
  ours: Members,
  theirs: Members,
  partners: Int32Array,
  isMoved: boolean,
): Paired {
  const locate = (i: number, j: number) => {
    const members = j < 0 ? ours : theirs;
    const at = j < 0 ? i : j;
    const one = i < 0 ? NONE : (ours.parts[i] as number);
    const other = j < 0 ? NONE : (theirs.parts[j] as number);
    const place = memberPlace(above, members.name(at), () => members.repeat(at), one, other);
    return { place, scope: members.scope(at, scope) };
  };
  const all = ({ parts }: Members) => ({ parts, from: 0, size: parts.length });
  return { ours: all(ours), theirs: all(theirs), partners, isMoved, locate };
}

/** One index may be -1. */
function scopeOfPair([expected, actual]: TwoLists, i: number, j: number, around: Scope): Scope {
  if (j < 0) return scopeAt(expected, i, around);
  const scope = scopeAt(actual, j, around);
  return i < 0 || !around.namesElements ? scope : scopeAt(expected, i, around).pairedWith(scope);
}

function stepTo({ tree, list, parts, from }: Elements, i: number, key: string | null): Step {
  // An ignored element need not have the key.
  const part = key === null ? NONE : memberOf(tree, parts[from + i] as number, key);
  if (key === null || part === NONE || tree.about?.(list).isNumbered)
    return { index: tree.index?.(list, from + i) ?? from + i };
  const value = tree.show(part);
  return tree.about?.(list).hasEntries ? { key, value, isEntry: true } : { key, value };
}

/** The first two parts that stand in the same place and aren't partners. Only parts that both files have count. */
function firstMoved(partners: Int32Array): [expected: number, actual: number] {
  let [i, j, least] = [0, 0, Infinity];
  for (let at = partners.length - 1; at >= 0; at--) {
    const partner = partners[at] as number;
    if (partner > least) [i, j] = [at, least];
    else if (partner >= 0) least = partner;
  }
  return [i, j];
}
