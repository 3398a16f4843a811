import { LIMITS } from "../../../../base/limits.ts";
import type { Span } from "../../../../trees/tree.ts";
import type { DumpExpressions } from "../expressions/dump_expressions.ts";
import type { FieldKind, FieldKinds } from "../layout/field_kinds.ts";
import type { FieldType, LayoutField, LayoutType } from "../layout/field_type.ts";
import { ElementPlans, type FieldPlan, MAX_LEVELS } from "./element_plan.ts";
import { type Batch, countRows, ElementReader } from "./element_reader.ts";
import { keyAt } from "./expression_cache.ts";
import type { WalkFrame } from "./walk_frame.ts";

/** Consecutive list elements that were skipped. Together they take one row in the dump's table. */
export interface SkippedRun {
  /**
   * The index of the equal range that contains the run. `start` and `end` are relative to that
   * range.
   */
  readonly rangeIndex: number;
  readonly start: number;
  readonly end: number;
  readonly element: FieldKind;
  readonly count: number;
  /** The number of fields and structures in the run, indexed by `FieldKind.id`. */
  readonly counts: readonly number[];
  /** The values outside the list that affect how the run is parsed. */
  readonly outerValues: readonly { readonly names: readonly string[]; readonly key: unknown }[];
  readonly isInByte: boolean;
}

/** The byte ranges of a dump that are identical in the other dump. */
export interface EqualRanges {
  readonly ranges: readonly Span[];
  /**
   * The runs that the other dump skipped, if it was read first. This dump may only skip the same
   * runs.
   */
  readonly runs?: readonly SkippedRun[];
}

interface ListState {
  readonly plans: ElementPlans;
  readonly reader: ElementReader;
  /**
   * Backoff: the reader's consecutive failures, and how many elements the walk reads before the
   * next attempt.
   */
  failures: number;
  waiting: number;
}

const MAX_BACKOFF = 64;

/**
 * The fast path for lists. It skips elements whose bytes are the same in the other dump, and reads
 * the rest in batches.
 *
 * While reading the expected dump, it scans the elements in each equal range and records them as
 * one `SkippedRun`. The actual dump then jumps over the same runs unread, provided that the outside
 * values they depend on are equal. One element on each side of a run is still read, as context.
 * Anything unusual is left to `DumpWalk`.
 */
export class ListFastPath {
  private readonly dump: Uint8Array;
  private readonly kinds: FieldKinds;
  private readonly expressions: DumpExpressions;
  private readonly equal: EqualRanges;
  /** The indexes of the next equal range, and of the other dump's next skipped run. */
  private rangeIndex = 0;
  private run = 0;
  /** Keyed by the first kind of the list's elements. */
  private readonly lists = new Map<FieldKind, ListState>();

  constructor(
    dump: Uint8Array,
    kinds: FieldKinds,
    expressions: DumpExpressions,
    equal: EqualRanges,
  ) {
    this.dump = dump;
    this.kinds = kinds;
    this.expressions = expressions;
    this.equal = equal;
  }

  /** Skips or batch-reads the list's next elements; null if the walk must read the next one. */
  next(frame: WalkFrame, outer: FieldKind, field: LayoutField): SkippedRun | Batch | null {
    const { io, struct } = frame;
    const element = outer.inner.get(field)?.[0];
    if (element === undefined || struct.depth + MAX_LEVELS >= LIMITS.layout_levels) return null;
    const max = field.repeat?.kind === "count" ? frame.count - frame.element : Infinity;
    const equal = this.nextEqual(io.at);
    const isEqual = equal.start <= io.at;
    if (isEqual && this.equal.runs !== undefined) return this.sameRun(frame, element, max);
    if (max < 2 || (isEqual && frame.start < equal.start)) return null;
    const list = this.lists.get(element) ?? this.planList(frame, outer, element);
    if (list.waiting-- > 0) return null;
    const { plans, reader } = list;
    plans.enter(struct);
    if (plans.outerValues.some(({ key }) => key === undefined)) return null;
    const end = Math.min(io.end, isEqual ? equal.end : equal.start);
    const elements = isEqual
      ? this.skipRun(list, frame, element, end, max)
      : reader.read(io.at, end, frame.element, max, io.bitsLeft > 0);
    // Discard the batch if bytes after a terminator may differ, because only the walk records them.
    const isRead = elements.count > 0 && (isEqual || !plans.hasLeftovers);
    list.failures = isRead ? 0 : list.failures + 1;
    list.waiting = Math.min(list.failures >> 2, MAX_BACKOFF);
    return isRead ? elements : null;
  }

  /** The skippable byte range that contains or follows `at`. */
  private nextEqual(at: number): Span {
    const { ranges, runs } = this.equal;
    if (runs === undefined) {
      while ((ranges[this.rangeIndex]?.end ?? Infinity) <= at) this.rangeIndex++;
      return ranges[this.rangeIndex] ?? NOWHERE;
    }
    for (let run = runs[this.run]; run !== undefined; run = runs[++this.run]) {
      const base = (ranges[run.rangeIndex] as Span).start;
      if (base + run.start >= at) return { start: base + run.start, end: base + run.end };
    }
    return NOWHERE;
  }

  /**
   * Returns the other dump's skipped run that starts here, if it would parse the same way in this
   * dump.
   */
  private sameRun({ io, struct }: WalkFrame, element: FieldKind, max: number): SkippedRun | null {
    const run = this.equal.runs?.[this.run] as SkippedRun;
    const isSame =
      run.element === element &&
      run.isInByte === io.bitsLeft > 0 &&
      run.outerValues.every(({ names, key }) => keyAt(struct, names) === key);
    return isSame && run.count < max && io.at + run.end - run.start < io.end ? run : null;
  }

  private skipRun(
    { plans, reader }: ListState,
    { io }: WalkFrame,
    element: FieldKind,
    end: number,
    max: number,
  ): SkippedRun {
    const counts = this.kinds.all.map(() => 0);
    const isInByte = io.bitsLeft > 0;
    let [at, count] = [io.at, 0];
    for (;;) {
      // Pass `isInByte` only to the first batch. Later ones start with an element that was already
      // checked.
      const batch = reader.read(at, end, 0, max - count, isInByte && count === 0);
      if (batch.count === 0) break;
      countRows(batch.rows, counts);
      at = batch.end;
      count += batch.count;
    }
    const { rangeIndex } = this;
    const base = (this.equal.ranges[rangeIndex] as Span).start;
    const outerValues = plans.outerValues.map((value) => ({ ...value }));
    const bytes = { rangeIndex, start: io.at - base, end: at - base };
    return { ...bytes, element, count, counts, outerValues, isInByte };
  }

  private planList({ struct }: WalkFrame, outer: FieldKind, element: FieldKind): ListState {
    const { dump, kinds } = this;
    const typeOf = (type: FieldType, plan: FieldPlan) => {
      if (type.kind !== "own") return null;
      const userType = kinds.layout.names.typeOf(
        type.path,
        plan.outer.type as LayoutType,
        plan.field,
      );
      return kinds.hasValues && userType.shown !== null ? null : userType;
    };
    const place = [struct, outer, element.field as LayoutField] as const;
    const plans = new ElementPlans(dump, this.expressions, typeOf, place);
    const reader = new ElementReader(dump, plans, kinds.unnamed);
    const list = { plans, reader, failures: 0, waiting: 0 };
    this.lists.set(element, list);
    return list;
  }
}

const NOWHERE: Span = { start: Infinity, end: Infinity };
