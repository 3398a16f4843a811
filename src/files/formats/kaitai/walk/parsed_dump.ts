import { viewOf } from "../../../../base/bytes.ts";
import { releaseLarge } from "../../../../base/memory.ts";
import type { Work } from "../../../../base/work.ts";
import { unnamedPath } from "../../../../dumps/layout/unnamed_bytes.ts";
import { decodeValue } from "../../../../dumps/layout/value.ts";
import { DumpLimitError, DumpParseError } from "../expressions/dump_expressions.ts";
import type { LayoutValue, ParsedStruct } from "../expressions/layout_value.ts";
import {
  type FieldKind,
  type FieldKinds,
  isComparedLeaf,
  type LayoutLeaf,
  leafAtBit,
} from "../layout/field_kinds.ts";
import { type FieldExtent, type LayoutField, mayHaveLeftover } from "../layout/field_type.ts";
import { unusedBitsAfter, unusedBitsType } from "../layout/unused_bits.ts";
import { BATCH, countRows } from "./element_reader.ts";
import { FieldRows } from "./field_rows.ts";
import { type EqualRanges, ListFastPath, type SkippedRun } from "./list_fast_path.ts";
import { type ParsedField, readLayoutInteger } from "./parsed_field.ts";
import { alignToByte } from "./read_bits.ts";
import { DumpWalk, type LayoutViolation } from "./walk_dump.ts";
import type { WalkFrame } from "./walk_frame.ts";

/** A range of rows; `until` is excluded. */
export type FieldRange = readonly [from: number, until: number];

interface OpenStruct {
  /** The parsed structure; null for the root. */
  readonly struct: ParsedStruct | null;
  readonly kind: FieldKind;
  readonly at: number;
}

/** Bytes after a string's terminator that the layout ignores. `at` is the string's row. */
export interface Leftover {
  readonly at: number;
  readonly start: number;
  readonly end: number;
}

/** The most fields for which to record leftovers. */
const MAX_LEFTOVERS = 1000;

const SHOWN_VALUES = 40;
const SHOWN_CHARACTERS = 256;

/**
 * The fields and structures of a dump, as rows in pre-order. They cover the dump up to byte `end`,
 * because unused bits and unnamed bytes are fields too. Positions are in bits.
 */
export class ParsedDump {
  readonly dump: Uint8Array;
  /**
   * The original dump, without leftovers blanked. If the layout doesn't fit, leftovers may be real
   * data.
   */
  readonly written: Uint8Array;
  readonly kinds: FieldKinds;
  private end = 0;
  /** Why the dump can't be read any further; null if it was read to its end. */
  parseError: string | null = null;
  /** Whether a limit caused the parse error. */
  isCutShort = false;
  violations: readonly LayoutViolation[] = [];
  wrongConstants: readonly LayoutViolation[] = [];
  /** How many bytes come after the last field. */
  unnamed_end = 0;
  /** The row of the unreadable bytes; -1 if there are none. */
  unread = -1;
  /** The first leftovers that contain more than padding. */
  readonly leftovers: Leftover[] = [];
  /** The elements that weren't read; none if the dump was read in full. */
  readonly skipped: { readonly row: number; readonly run: SkippedRun }[] = [];
  /** A copy of the dump with leftovers replaced by padding; null if there are no leftovers. */
  private padded: Uint8Array | null = null;

  private readonly view: DataView;
  private readonly rows: FieldRows;
  /** Set by {@link without}: for each element, how many earlier ones in its list were removed. */
  private readonly gone: Int32Array | null = null;
  private endBit = 0;
  /** The structure that contains the last field read. */
  private holder: ParsedStruct | null = null;
  private readonly counts: number[] = [];
  private readonly open: OpenStruct[] = [];

  private constructor(kinds: FieldKinds, dump: Uint8Array) {
    this.dump = dump;
    this.written = dump;
    this.view = viewOf(dump);
    this.kinds = kinds;
    this.rows = new FieldRows(kinds.all);
    const { main } = kinds;
    this.open.push({ struct: null, kind: main, at: this.add(main, -1, 0) });
  }

  /**
   * Reads a dump, with pauses. Dumps that will be compared must share `kinds`. List elements in the
   * `equal` ranges may be skipped.
   */
  static *of(
    kinds: FieldKinds,
    dump: Uint8Array,
    equal: EqualRanges = { ranges: [] },
  ): Work<ParsedDump> {
    const fields = new ParsedDump(kinds, dump);
    const walk = new DumpWalk(kinds.layout, dump);
    if (kinds.hasValues) walk.withValues();
    // Don't use the fast path on a server, which limits its time by counting the walk's steps.
    if (kinds.layout.max_steps === undefined) {
      const fastPath = new ListFastPath(dump, kinds, walk.expressions, equal);
      walk.withSkipping((frame, list) => fields.takeElements(fastPath, frame, list));
    }
    try {
      for (let reached = walk.step(); reached !== "end"; reached = walk.step()) {
        if (reached === "pause") yield;
        else fields.take(walk.parsedField);
      }
    } catch (error) {
      if (!(error instanceof DumpParseError)) throw error;
      fields.parseError = error.message;
      fields.isCutShort = error instanceof DumpLimitError;
      fields.addUnread(error.place);
    }
    fields.violations = walk.violations;
    fields.wrongConstants = [...walk.wrongConstants.values()].flat();
    fields.unnamed_end = dump.length - fields.end;
    if (fields.parseError === null) fields.skipTo(dump.length);
    while (fields.open.length > 0) fields.leave();
    fields.rows.finish(8 * dump.length);
    return fields;
  }

  get size(): number {
    return this.rows.size;
  }

  /** Frees these rows, which views from `in` and `withoutLeftovers` share. */
  release(): void {
    this.rows.release();
    if (this.padded !== null) releaseLarge(this.padded);
  }

  /** Returns a view that applies these rows to another dump of the same size. */
  in(dump: Uint8Array): ParsedDump {
    return Object.assign(Object.create(ParsedDump.prototype), {
      ...this,
      dump,
      view: viewOf(dump),
    });
  }

  /** Returns a view whose list indexes are renumbered as if `elements` were removed. */
  without(elements: ReadonlySet<number>): ParsedDump {
    if (elements.size === 0) return this;
    const gone = new Int32Array(this.size);
    for (const first of elements) {
      // Skip a list that an earlier element has already renumbered.
      if (gone[first] !== 0) continue;
      const { field } = this.kind(first);
      const isInList = (at: number) => at < this.size && this.kind(at).field === field;
      let [at, count] = [first, 0];
      do {
        gone[at] = count;
        if (elements.has(at)) count++;
        at = this.next(at);
      } while (isInList(at));
    }
    return Object.assign(this.in(this.dump), { gone });
  }

  /** Gives a field another kind with the same origin. */
  relabel(at: number, kind: FieldKind): void {
    this.rows.setKind(at, kind);
  }

  /** Returns a view with the bytes after terminators blanked, so that only values are compared. */
  withoutLeftovers(): ParsedDump {
    return this.padded === null ? this : this.in(this.padded);
  }

  /** A warning if the layout ends before the dump does; else null. */
  get shortness(): string | null {
    const { dump, unnamed_end, parseError, kinds } = this;
    // Instances may describe the rest.
    if (unnamed_end === 0 || parseError !== null || kinds.layout.hasPlaced) return null;
    const file = kinds.layout.main.fields[0]?.file ?? "the layout";
    return `${file} covers only ${dump.length - unnamed_end} of ${dump.length} bytes; check it with assay annotate`;
  }

  /** Whether a row is at or after the parse error. */
  isUnread(at: number): boolean {
    return this.unread >= 0 && at >= this.unread;
  }

  kind(at: number): FieldKind {
    return this.rows.kind(at);
  }

  /** The index in a list; -1 outside of lists. */
  index(at: number): number {
    return this.rows.index(at) - (this.gone?.[at] ?? 0);
  }

  /** The row after this row's last descendant. */
  next(at: number): number {
    return this.rows.next(at);
  }

  /** The row of the first compared leaf in `from`..`until`, or `until` if there is none. */
  firstCompared(from: number, until = this.size): number {
    let at = from;
    while (at < until && !isComparedLeaf(this.kind(at))) {
      at = this.kind(at).ignored === null ? at + 1 : this.next(at);
    }
    return at;
  }

  /** The first bit of a row. For `at === size`, the end of the last field. */
  start(at: number): number {
    return this.rows.start(at);
  }

  /** The bytes of rows `from`..`until`. A bit field is rounded out to whole bytes. */
  bytes(from: number, until = this.next(from)): Uint8Array {
    return this.dump.subarray(this.start(from) >>> 3, (this.start(until) + 7) >>> 3);
  }

  count({ id }: FieldKind): number {
    return this.counts[id] ?? 0;
  }

  leaf(at: number): LayoutLeaf {
    return leafAtBit(this.kind(at).leaf ?? this.kinds.leaves[0], this.start(at) & 7);
  }

  value(at: number): LayoutValue {
    const { type, field } = this.kind(at);
    // Fast path for integers: finding a list's order reads every key, and most keys are integers.
    if ("bytes" in type && type.kind === "integer" && field?.enum === null) {
      return readLayoutInteger(type, this.view, this.start(at) >>> 3);
    }
    return (
      this.leaf(at)
        .read(this.bytes(at), this.start(at) & 7)
        ?.value() ?? null
    );
  }

  /** Formats a field's value for display. */
  shown(at: number): string {
    const bytes = this.bytes(at);
    return String(decodeValue(this.leaf(at), bytes, bytes.length));
  }

  /** Formats the first values in a range of rows, separated by commas: `7,1`. */
  formatValues([from, until]: FieldRange): string {
    const values: string[] = [];
    for (let at = from; at < until && values.length < SHOWN_VALUES; at++) {
      const { leaf, isUnused } = this.kind(at);
      if (leaf !== null && (!isUnused || at === from)) values.push(this.shown(at));
    }
    return values.join(",");
  }

  /** Like {@link formatValues}, but truncates long text. Keys in paths have this form. */
  formatTruncated(range: FieldRange): string {
    const text = this.formatValues(range);
    return text.length > SHOWN_CHARACTERS ? `${text.slice(0, SHOWN_CHARACTERS)}…` : text;
  }

  /** The rows of the siblings in a range, such as the elements of a list. */
  neighbours([from, until]: FieldRange): Uint32Array {
    const all = new Uint32Array(this.neighbourCount([from, until]));
    for (let [at, i] = [from, 0]; at < until; at = this.next(at)) all[i++] = at;
    return all;
  }

  neighbourCount([from, until]: FieldRange): number {
    let count = 0;
    for (let at = from; at < until; at = this.next(at)) count++;
    return count;
  }

  /** A row's name within its parent, such as `units[3]`. */
  name(at: number): string {
    const index = this.index(at);
    const id = this.kind(at).field?.id ?? unnamedPath(this.start(at) >>> 3);
    return index < 0 ? id : `${id}[${index}]`;
  }

  /** The path of a field or structure: `docks[0].ships[3]`. */
  path(at: number, around: readonly number[] = this.structuresAround(at)): string {
    if (this.kind(at).field === null) return this.name(at);
    // Skip the root structure.
    return [...around.slice(1), at].map((row) => this.name(row)).join(".");
  }

  structuresAround(at: number): number[] {
    const around: number[] = [];
    for (let i = 0; i < at;) {
      if (this.next(i) <= at) i = this.next(i);
      else around.push(i++);
    }
    return around;
  }

  /** The row with the same path and indexes as row `other` of another dump; -1 if there is none. */
  correspondingRow(others: ParsedDump, other: number): number {
    let row = 0;
    for (const otherRow of [...others.structuresAround(other), other].slice(1)) {
      const [{ field }, index] = [others.kind(otherRow), others.index(otherRow)];
      const end = this.next(row);
      let at = row + 1;
      while (at < end && !(this.kind(at).field === field && this.index(at) === index)) {
        at = this.next(at);
      }
      if (at >= end) return -1;
      row = at;
    }
    return row;
  }

  /** Whether `count` rows have the same types and relative positions in both dumps. */
  areReadAlike(from: number, others: ParsedDump, otherFrom: number, count: number): boolean {
    const shift = count === 1 ? 0 : others.start(otherFrom) - this.start(from);
    for (let i = from, j = otherFrom; i < from + count; i++, j++) {
      const kind = this.kind(i);
      const other = others.kind(j);
      if (kind !== other && (kind.type !== other.type || kind.field !== other.field)) return false;
      if (i > from && kind.leaf !== null && others.start(j) - this.start(i) !== shift) return false;
    }
    return true;
  }

  /** One bit of a field. Bits are counted in the order in which the field's type reads them. */
  bit(at: number, bit: number): number {
    const { type } = this.kind(at);
    const isLowFirst = "kind" in type && type.kind === "bits" && type.isLittleEndian;
    const place = isLowFirst ? bit & 7 : 7 - (bit & 7);
    return ((this.dump[bit >>> 3] as number) >> place) & 1;
  }

  private take(parsedField: ParsedField): void {
    const { field, holder, type, index } = parsedField;
    if (field === null || holder === null) return;
    this.skipTo(parsedField.start);
    const { kind } = this.enter(holder);
    const start = type.kind === "bits" ? parsedField.firstBit : 8 * parsedField.start;
    const at = this.add(this.kinds.of(kind, field, type, holder), index, start);
    const ignoresLeftover = field.ignoredLeftover !== null && !this.kinds.layout.isExact;
    if (ignoresLeftover && "extent" in type && mayHaveLeftover(type)) {
      this.addLeftover(at, parsedField, type.extent);
    }
    this.holder = holder;
    this.end = Math.max(this.end, parsedField.end);
    this.endBit = type.kind === "bits" ? start + type.bits : 8 * parsedField.end;
  }

  /**
   * Adds the next elements of a list without the walk, and moves the frame past them. Returns the
   * number of their rows.
   */
  private takeElements(fastPath: ListFastPath, frame: WalkFrame, list: LayoutField): number {
    const { struct, io } = frame;
    const holder = this.open[struct.depth];
    if (holder === undefined || (struct.depth > 0 && holder.struct !== struct)) return 0;
    const elements = fastPath.next(frame, holder.kind, list);
    if (elements === null) return 0;
    this.skipTo(io.at);
    this.enter(struct);
    const before = this.size;
    if ("rows" in elements) this.addBatch(elements.rows);
    else this.addRun(elements, frame.element);
    alignToByte(io);
    io.at = "rows" in elements ? elements.end : io.at + elements.end - elements.start;
    frame.element += elements.count;
    this.end = io.at;
    this.endBit = 8 * io.at;
    return this.size - before;
  }

  private addBatch(size: number): void {
    this.addCount(this.kinds.all.length - 1, 0);
    countRows(size, this.counts);
    this.rows.addAll(BATCH, size);
  }

  private addRun(run: SkippedRun, index: number): void {
    this.skipped.push({ row: this.add(this.kinds.skipped(run.element), index, this.endBit), run });
    for (const [id, count] of run.counts.entries()) this.addCount(id, count);
  }

  private addLeftover(
    at: number,
    { valueEnd, end }: ParsedField,
    { terminator, include, pad }: FieldExtent,
  ): void {
    const start = valueEnd + (include ? 0 : (terminator?.length ?? 0));
    let byte = start;
    while (byte < end && this.dump[byte] === (pad ?? 0)) byte++;
    if (byte >= end) return;
    this.padded ??= new Uint8Array(this.dump);
    this.padded.fill(pad ?? 0, start, end);
    if (this.leftovers.length < MAX_LEFTOVERS) this.leftovers.push({ at, start, end });
  }

  /** Adds the unreadable rest of the dump as a single field: the one at which parsing stopped. */
  private addUnread(place: DumpParseError["place"]): void {
    if (place !== null) this.endParts(place.holder);
    const { kinds } = this;
    if (place === null) {
      while (this.open.length > 1) this.leave();
      this.unread = this.add(kinds.unnamed, -1, this.endBit);
    } else {
      if (place.field.type.kind !== "bits") this.skipTo(this.end);
      const { kind } = this.enter(place.holder);
      this.unread = this.add(kinds.unreadable(kind, place.field), place.index, this.endBit);
    }
  }

  /**
   * Adds the trailing bytes of open, sized structures that don't enclose `holder`, so that they
   * don't count as unreadable.
   */
  private endParts(holder: ParsedStruct): void {
    const around = new Set<ParsedStruct | null>([null]);
    for (let at: ParsedStruct | null = holder; at !== null; at = at.holder) around.add(at);
    const { struct: part = null } =
      this.open.find(({ struct }) => !around.has(struct) && struct?.io !== struct?.holder?.io) ??
      {};
    if (part !== null) this.skipTo(part.io.end);
  }

  /** Adds to a kind's count, first filling `counts` with zeros up to `id`. */
  private addCount(id: number, count: number): void {
    while (this.counts.length <= id) this.counts.push(0);
    (this.counts[id] as number) += count;
  }

  private add(kind: FieldKind, index: number, bit: number): number {
    this.addCount(kind.id, 1);
    return this.rows.add(kind, index, bit);
  }

  /** Closes and opens structures until `holder` is the innermost open one. */
  private enter(holder: ParsedStruct): OpenStruct {
    const { open, kinds } = this;
    const begun: ParsedStruct[] = [];
    let at = holder;
    while (at.holder !== null && open[at.depth]?.struct !== at) {
      begun.push(at);
      at = at.holder;
    }
    while (open.length > at.depth + 1) this.leave();
    for (let i = begun.length - 1; i >= 0; i--) {
      const struct = begun[i] as ParsedStruct;
      const outer = open.at(-1) as OpenStruct;
      const { field, type, index } = struct;
      const holder = struct.holder as ParsedStruct;
      const kind = kinds.of(outer.kind, field as LayoutField, type, holder);
      open.push({ struct, kind, at: this.add(kind, index, this.endBit) });
    }
    return open.at(-1) as OpenStruct;
  }

  private leave(): void {
    const struct = this.open.pop();
    if (struct !== undefined) this.rows.close(struct.at, this.size);
  }

  /**
   * Adds rows for the unused bits and unnamed bytes before `offset`. Unnamed bytes go in the
   * innermost structure whose size covers them.
   */
  private skipTo(offset: number): void {
    if (8 * offset < this.endBit) return;
    if ((this.endBit & 7) !== 0) this.addUnused();
    while (this.end < offset) {
      const { struct } = this.open.at(-1) as OpenStruct;
      const isSized = struct !== null && struct.io !== struct.holder?.io;
      const until = struct === null ? offset : isSized ? Math.min(offset, struct.io.end) : 0;
      if (until > this.end) {
        this.add(this.kinds.unnamed, -1, 8 * this.end);
        this.end = until;
      } else this.leave();
    }
    this.endBit = 8 * this.end;
  }

  /** Adds the rest of the byte in which the last field ends. */
  private addUnused(): void {
    const { field, type } = this.kind(this.size - 1);
    const { kind: outer } = this.open.at(-1) as OpenStruct;
    const unused = unusedBitsAfter(field as LayoutField);
    const bits = unusedBitsType(-this.endBit & 7, "isLittleEndian" in type && type.isLittleEndian);
    this.add(this.kinds.of(outer, unused, bits, this.holder as ParsedStruct), -1, this.endBit);
  }
}
