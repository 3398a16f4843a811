import { LIMITS } from "../../../base/limits.ts";
import { areBlocks, differingRuns } from "../../../dumps/compare/block_parts.ts";
import type { Leaf } from "../../../dumps/layout/walk.ts";
import { NO_FLOATS } from "../../../trees/difference.ts";
import type { FieldKind } from "../../formats/kaitai/layout/field_kinds.ts";
import { isComparedLeaf } from "../../formats/kaitai/layout/field_kinds.ts";
import type { FieldRange, ParsedDump } from "../../formats/kaitai/walk/parsed_dump.ts";
import { differingBytes } from "../../formats/kaitai/walk/same_fields.ts";
import { type Ancestor, keyedElementsIn } from "./field_paths.ts";

/**
 * One difference between two dumps of a layout. A dump that lacks the fields has an empty range
 * where they belong.
 */
export interface LayoutDifference {
  readonly what: "different" | "missing" | "added";
  /** The enclosing structures, beginning with the whole dump. */
  readonly ancestors: readonly Ancestor[];
  readonly expected: FieldRange;
  readonly actual: FieldRange;
  /** The field that names these elements if they are in a keyed list. */
  readonly key: string | null;
  /** For added fields, the row of the previous sibling in the expected dump; otherwise -1. */
  readonly before: number;
}

export interface MovedList {
  readonly ancestors: readonly Ancestor[];
  readonly expected: FieldRange;
  readonly actual: FieldRange;
  /** The field by which the elements were paired; null if by their whole values. */
  readonly key: string | null;
  /**
   * The indexes of the expected elements in the actual dump's order, from index `from` on. Only
   * valid if `isSame`.
   */
  readonly order: Uint32Array;
  readonly from: number;
  /** The number of differences found before this list, not counting reorderings. */
  readonly before: number;
  /** Whether the elements themselves are the same. */
  isSame: boolean;
  /**
   * Whether to report elements by key: the layout declares it, or it was guessed and some elements
   * changed.
   */
  isKeyed: boolean;
}

export interface IgnoredField {
  readonly path: string;
  readonly reason: string;
}

export interface KindCount {
  count: number;
  readonly first_offset: number;
}

/** Differences beyond this many are counted but not stored. */
const MAX_STORED = LIMITS.align_cost;
const MAX_IGNORED = 10_000;
const MAX_SHIFTS = 100_000;

export class LayoutDifferences {
  readonly expected: ParsedDump;
  readonly actual: ParsedDump;
  readonly stored: LayoutDifference[] = [];
  total = 0;
  /** The first difference, even if it comes after a parse error. */
  first: LayoutDifference | null = null;
  distances = NO_FLOATS;
  /** The numbers of differing fields and bytes, including missing and added ones. */
  fields = 0;
  bytes = 0;
  readonly kinds = new Map<FieldKind, KindCount>();
  readonly moved: MovedList[] = [];
  readonly ignored: IgnoredField[] = [];
  ignoredTotal = 0;
  /** The ranges of the ignored fields that differ, up to MAX_IGNORED. */
  readonly ignoredSpans: Pick<LayoutDifference, "expected" | "actual">[] = [];
  /** The ignored fields whose size differs, which shift later bytes. */
  readonly shifts: Pick<LayoutDifference, "expected" | "actual">[] = [];
  shiftsTotal = 0;
  /** The missing or added elements that a rule excludes by index or key. */
  readonly excused: LayoutDifference[] = [];
  /** Lists that are too long for a server to look for missing or moved elements. */
  readonly byIndex = new Set<string>();
  /** The number of differing elements in keyed lists. */
  keyedTotal = 0;
  /**
   * Whether keys explain more than byte edits do: the layout declares a key, or an element with a
   * guessed key has changed.
   */
  areKeysUseful = false;
  /** Whether a difference includes elements that the fast path skipped. */
  hasSkipped = false;
  private lastKeyed = -1;

  constructor(expected: ParsedDump, actual: ParsedDump) {
    this.expected = expected;
    this.actual = actual;
  }

  add(difference: LayoutDifference): void {
    const { what, ancestors, expected, actual, key } = difference;
    if (++this.total <= MAX_STORED) this.stored.push(difference);
    if (what === "different") this.countChanged(expected[0], actual[0]);
    else if (what === "missing") this.countAll(this.expected, expected);
    else this.countAll(this.actual, actual);
    const element = ancestors.find((step) => step.key !== null)?.expected ?? -1;
    if (element >= 0 && element !== this.lastKeyed) this.keyedTotal++;
    this.lastKeyed = element;
    this.areKeysUseful ||= element >= 0;
    if (element >= 0 || what === "different") return;
    const [fields, span] = what === "added" ? [this.actual, actual] : [this.expected, expected];
    const before = this.keyedTotal;
    if (key === null) for (const _ of keyedElementsIn(fields, span)) this.keyedTotal++;
    else for (let at = span[0]; at < span[1]; at = fields.next(at)) this.keyedTotal++;
    const isGuessed = key !== null && key !== fields.kind(span[0]).field?.key;
    this.areKeysUseful ||= this.keyedTotal > before && !isGuessed;
  }

  ignore(
    ancestors: readonly Ancestor[],
    expected: FieldRange,
    actual: FieldRange,
    reason?: string,
  ): void {
    // Differences after a parse error are unknown.
    if (this.expected.isUnread(expected[1] - 1) || this.actual.isUnread(actual[1] - 1)) return;
    const size = sizeOf(this.expected, expected);
    const other = sizeOf(this.actual, actual);
    if (size + other === 0) return;
    this.ignoredTotal++;
    if (this.ignoredSpans.length < MAX_IGNORED) this.ignoredSpans.push({ expected, actual });
    if (size !== other && ++this.shiftsTotal <= MAX_SHIFTS) this.shifts.push({ expected, actual });
    if (this.ignored.length === LIMITS.listed_ignored) return;
    const side = expected[0] < expected[1] ? "expected" : "actual";
    const [fields, [at, until]] = [this[side], side === "expected" ? expected : actual];
    let inside = at;
    while (inside < until - 1 && fields.kind(inside).ignored === null) inside++;
    const around = ancestors.map((step) => step[side]);
    this.ignored.push({
      path: fields.path(at, around),
      reason: reason ?? fields.kind(inside).ignored ?? "",
    });
  }

  private countChanged(i: number, j: number): void {
    const { expected, actual } = this;
    const leaf = expected.kind(i).leaf as Leaf;
    let fields = 1;
    if (leaf.type === "hex" && areBlocks(leaf, expected.bytes(i), actual.bytes(j))) {
      fields = 0;
      for (const _ of differingRuns(expected.bytes(i), actual.bytes(j))) fields++;
    }
    this.count(expected, i, differingBytes(expected, i, actual, j), fields);
  }

  private countAll(fields: ParsedDump, [from, until]: FieldRange): void {
    for (let at = from; at < until; at++) {
      this.hasSkipped ||= fields.kind(at).isSkipped;
      if (isComparedLeaf(fields.kind(at))) this.count(fields, at, fields.bytes(at).length);
    }
  }

  private count(of: ParsedDump, at: number, bytes: number, fields = 1): void {
    this.fields += fields;
    this.bytes += bytes;
    const kind = of.kinds.first(of.kind(at));
    const known = this.kinds.get(kind);
    if (known === undefined) {
      this.kinds.set(kind, { count: fields, first_offset: of.start(at) >>> 3 });
    } else known.count += fields;
  }
}

/** The rows of unmatched elements, in the expected and in the actual dump. */
export function collectUnmatchedRows(
  unmatched: readonly LayoutDifference[],
): [Set<number>, Set<number>] {
  const rows = (side: "expected" | "actual") =>
    new Set(unmatched.flatMap(({ [side]: [from, until] }) => (from < until ? from : [])));
  return [rows("expected"), rows("actual")];
}

function sizeOf(fields: ParsedDump, range: FieldRange): number {
  return fields.start(range[1]) - fields.start(range[0]);
}
