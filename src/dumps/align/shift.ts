import { areEqual } from "../../base/bytes.ts";
import { LIMITS } from "../../base/limits.ts";
import { type Work, YieldCounter } from "../../base/work.ts";
import type { Comparison } from "../compare/comparator.ts";
import { FieldCursor, type FieldMap, LayoutMismatch, type Leaf } from "../layout/field_map.ts";
import { UNITS_PER_FIELD } from "../layout/field_source.ts";
import { isWellFormed } from "../layout/fields.ts";
import type { WalkProgram } from "../layout/walk.ts";
import type { Alignment, NoAlignment } from "./align.ts";
import {
  GAP_INDEX,
  groupOf,
  kindAfter,
  type LayoutGap,
  possibleGaps,
  withGap,
} from "./layout_gaps.ts";
import { areZeros, isExtensible, WIDTHS } from "./widths.ts";

/**
 * Inserted or missing bytes that cause a dump's first difference. The fields are documented in the
 * report's schema.
 */
export interface Shift {
  readonly kind: "inserted" | "removed";
  readonly size_bytes: number;
  readonly places: ShiftPlace[];
  readonly widened: { readonly field: string; readonly size_expected: number } | null;
  readonly has_wrong_values: boolean;
}

export interface ShiftPlace {
  readonly relation: "before" | "after" | "at" | "end";
  readonly field: string;
  readonly each: string | null;
  readonly lost: string[];
}

export interface ComparedDumps {
  readonly map: FieldMap;
  readonly expected: Uint8Array;
  readonly actual: Uint8Array;
  readonly comparison: Comparison;
}

/** The largest dump that is searched, in bytes per unit of the diagnosis's work budget. */
const BYTES_PER_WORK = 2;

export function maxSearchedBytes(work: number = LIMITS.diagnosis_work): number {
  return Math.min(LIMITS.kept_submission_bytes, work * BYTES_PER_WORK);
}

/** A well-formed dump hasn't shifted: its own counts and lengths account for every byte. */
function mayHaveShifted({ map, actual, comparison }: ComparedDumps): boolean {
  return comparison.verdict === "mismatch" && !isWellFormed(map, actual);
}

/** How many elements of each list are compared to choose between candidate gaps. */
const SAMPLED_ELEMENTS = 32;

/**
 * Finds an extra or missing field by parsing the dump with every layout that has such a gap. Byte
 * alignment can't do this: among zeros and small numbers it places the gap differently in each
 * node, and it fails if values are wrong too.
 */
export function* findShift(dumps: ComparedDumps, work?: number): Work<Shift | null> {
  const { expected, actual, comparison } = dumps;
  const { first } = comparison;
  if (Math.max(expected.length, actual.length) > maxSearchedBytes(work)) return null;
  if (first === null || !mayHaveShifted(dumps)) return null;
  const fits = yield* new GapSearch(dumps).findFits(actual.length <= LIMITS.weighed_dump_bytes);
  const minWrong = Math.min(...fits.map(({ wrong }) => wrong.size));
  const closest = fits.filter(({ wrong }) => wrong.size === minWrong);
  // Prefer the smallest gap, because a large one may fit by swallowing whole elements.
  const smallest = Math.min(...closest.map(({ gap }) => gap.size));
  const best = closest.filter(({ gap }) => gap.size === smallest);
  // Give up if the gap comes after the first difference, which is then just a wrong value.
  if (best.some(({ offset }) => offset > first.offset)) return null;
  // Drop a gap if the fields beside it are still wrong: its size then fits only by coincidence.
  const likely = best.filter(({ wrong, next }) => !wrong.has(first.path) && !wrong.has(next));
  // Prefer gaps that don't split a group, and then the gap nearest to the first difference.
  const splitsGroup = ({ place }: GapFit) => Number(groupOf(place.field) !== null);
  const sorted = likely.toReversed().sort((a, b) => splitsGroup(a) - splitsGroup(b));
  const gap = sorted[0]?.gap;
  if (gap === undefined) return null;
  const alike = sorted.filter((fit) => (fit.gap.lost.length === 0) === (gap.lost.length === 0));
  return {
    kind: gap.lost.length === 0 ? "inserted" : "removed",
    size_bytes: gap.size,
    places: alike.map(({ place }) => place),
    widened: alike.findLast(({ widened }) => widened !== null)?.widened ?? null,
    has_wrong_values: minWrong > 0,
  };
}

/**
 * Reports the first edit as a shift. This covers what {@link findShift} can't: extra bytes in only
 * one node, or several extra fields.
 */
export function shiftOfAlignment(
  dumps: ComparedDumps,
  alignment: Alignment | NoAlignment,
): Shift | null {
  if ("skipped" in alignment || alignment.changes === null) return null;
  const [first] = alignment.edits;
  if (first === undefined) return null;
  const { root, site, detail } = first;
  if (root.kind !== "inserted" && root.kind !== "removed") return null;
  if (!mayHaveShifted(dumps)) return null;
  // Give up if most of the dump is missing, because the rest could align anywhere by chance.
  if (2 * dumps.actual.length < dumps.expected.length) return null;
  const growth = root.actual_size - root.expected_size;
  const alike = alignment.edits.filter(
    (edit) => edit.site.kind === site.kind && edit.actual.length - edit.expected.length === growth,
  );
  const isInEach = alike.length > 1 && alike.length === site.total;
  const each = isInEach ? site.kind.slice(0, site.kind.lastIndexOf("[]")) : null;
  const relation = detail.what === "inserted-beside" ? detail.relation : "at";
  return {
    kind: root.kind,
    size_bytes: Math.max(root.actual_size, root.expected_size),
    places: [{ relation, field: site.field, each, lost: [] }],
    widened: null,
    has_wrong_values: alignment.edits.some((edit) => edit.root.kind === "replaced"),
  };
}

/** A gap that makes the actual dump parse completely. */
interface GapFit {
  readonly gap: LayoutGap;
  /** The offset of the gap's first occurrence. `next` is the path of the field after it. */
  readonly offset: number;
  readonly place: ShiftPlace;
  readonly next: string;
  /** The paths of the sampled fields that still differ. */
  readonly wrong: ReadonlySet<string>;
  readonly widened: Shift["widened"];
}

class GapSearch {
  private readonly dumps: ComparedDumps;
  private readonly counter = new YieldCounter();
  /** Sampled fields of the expected dump, by path. */
  private readonly sample = new Map<string, { leaf: Leaf; bytes: Uint8Array }>();

  constructor(dumps: ComparedDumps) {
    this.dumps = dumps;
  }

  /**
   * Finds the gaps with which the dump parses. The size difference gives the gap's size, unless
   * list lengths differ too. For that case `mayGuess` also tries other sizes, at the cost of one
   * walk each.
   */
  *findFits(mayGuess: boolean): Work<GapFit[]> {
    const { map, expected, actual } = this.dumps;
    const totals = map.leaves.map(() => 0);
    yield* this.read(map.walk, expected, (cursor, leaf) => {
      totals[leaf.index] = (totals[leaf.index] as number) + 1;
      if (isSampled(cursor, leaf))
        this.sample.set(cursor.path(), { leaf, bytes: bytesAt(cursor, expected) });
    });
    const growthIn = (list: string | null): number => {
      const leaf = map.leaves.findIndex(({ repeats }) => (repeats.at(-1) ?? null) === list);
      return (actual.length - expected.length) / (totals[leaf] ?? 1);
    };
    const sizesIn = (list: string | null) =>
      new Set([growthIn(list), ...WIDTHS].filter((size) => Number.isInteger(size) && size > 0));
    const fits: GapFit[] = [];
    for (const gap of possibleGaps(map.walk, sizesIn)) {
      const isRightSize = growthIn(gap.list) === (gap.lost.length === 0 ? gap.size : -gap.size);
      const walk = withGap(map.walk, gap);
      if (!isRightSize && (walk === null || !mayGuess)) continue;
      const fit = walk === null ? yield* this.fitByBytes(gap) : yield* this.fitByFields(gap, walk);
      if (fit !== null) fits.push(fit);
    }
    return fits;
  }

  private *fitByFields(gap: LayoutGap, walk: WalkProgram): Work<GapFit | null> {
    const { actual } = this.dumps;
    if (!(yield* this.read(walk, actual))) return null;
    const wrong = new Set<string>();
    for (const [path, { leaf }] of this.sample) if (!gap.lost.includes(leaf)) wrong.add(path);
    let start = null as GapStart | null;
    let next = "";
    let isZero = true;
    yield* this.read(walk, actual, (cursor, leaf) => {
      if (leaf.index === GAP_INDEX) {
        start ??= this.startOf(gap, cursor);
        isZero &&= areZeros(bytesAt(cursor, actual));
      } else if (isSampled(cursor, leaf)) {
        const path = cursor.path();
        const expectedField = this.sample.get(path);
        if (start !== null) next ||= path;
        if (expectedField && areEqual(expectedField.bytes, bytesAt(cursor, actual)))
          wrong.delete(path);
      }
    });
    return start && { ...start, gap, next, wrong, widened: isZero ? start.widened : null };
  }

  /**
   * Tests a gap that drops a length or count. The dump can't be parsed then, so all its other bytes
   * must match.
   */
  private *fitByBytes(gap: LayoutGap): Work<GapFit | null> {
    const { map, expected, actual } = this.dumps;
    let start = null as GapStart | null;
    let at = 0;
    const isEqual = yield* this.read(map.walk, expected, (cursor, leaf) => {
      if (gap.lost.includes(leaf)) {
        start ??= this.startOf(gap, cursor);
        return;
      }
      for (let i = 0; i < cursor.size; i++) {
        if (actual[at++] !== expected[cursor.offset + i]) throw new LayoutMismatch();
      }
    });
    return isEqual && start !== null ? { ...start, gap, next: "", wrong: new Set() } : null;
  }

  /** Describes the gap at `cursor`. `widened` is only valid if the gap's bytes are zeros. */
  private startOf(gap: LayoutGap, cursor: FieldCursor): GapStart {
    const { walk } = this.dumps.map;
    const after = kindAfter(walk, gap);
    const place: ShiftPlace = {
      relation: after === null ? "end" : "before",
      field: cursor.pathOf(after ?? (gap.list === null ? "" : `${gap.list}[]`)),
      each: gap.list,
      lost: gap.lost.map(({ kind }) => cursor.pathOf(kind)),
    };
    const step = walk.program[gap.at - 1];
    const before = step?.op === "leaf" && gap.lost.length === 0 ? step.leaf : null;
    const widened =
      before?.size && isExtensible(before.type) && WIDTHS.includes(before.size + gap.size)
        ? { field: cursor.pathOf(before.kind), size_expected: before.size }
        : null;
    return { offset: cursor.offset, place, widened };
  }

  /** Visits the fields of a dump, and returns whether it fits the layout. */
  private *read(
    walk: WalkProgram,
    dump: Uint8Array,
    visit?: (cursor: FieldCursor, leaf: Leaf) => void,
  ): Work<boolean> {
    const cursor = new FieldCursor(walk, dump);
    try {
      // Bound the loop: elements with all fields dropped take no bytes, so a huge count would never
      // exhaust the dump.
      for (let left = dump.length + walk.program.length; left > 0; left--) {
        if (!cursor.next()) return true;
        if (this.counter.shouldYieldAfter(UNITS_PER_FIELD)) yield;
        visit?.(cursor, cursor.leaf as Leaf);
      }
    } catch (error) {
      if (!(error instanceof LayoutMismatch)) throw error;
    }
    return false;
  }
}

type GapStart = Pick<GapFit, "offset" | "place" | "widened">;

function isSampled(cursor: FieldCursor, { repeats }: Leaf): boolean {
  return repeats.every((_, depth) => cursor.indexAt(depth) < SAMPLED_ELEMENTS);
}

function bytesAt({ offset, size }: FieldCursor, dump: Uint8Array): Uint8Array {
  return dump.subarray(offset, offset + size);
}
