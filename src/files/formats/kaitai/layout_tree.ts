import { releaseLarge } from "../../../base/memory.ts";
import {
  NO_NODE,
  type NodeInfo,
  type Shape,
  type Tree,
  type ValueSink,
} from "../../../trees/tree.ts";
import { isByteAligned } from "../../../trees/walk/spans.ts";
import type { FieldKind } from "./layout/field_kinds.ts";
import type { LayoutFile } from "./layout/read_layout.ts";
import type { FieldRange, ParsedDump } from "./walk/parsed_dump.ts";
import type { PlainType } from "./walk/parsed_field.ts";
import { haveSameBytes } from "./walk/same_fields.ts";

/**
 * Converts the row of a list's first element to the list's node, and back. Nodes from 0 up are
 * rows, and -1 is NO_NODE.
 */
const flipListId = (number: number) => -2 - number;

/** Added to single bits in a value, so that they never equal a byte. */
const BIT_TAG = 256;
/** Limits `changedParts`, whose result the differ compares without pausing. */
const MAX_FAST_PATH_ROWS = 128;
const LONG_LIST = 256;

/**
 * A parsed dump as a tree. Unreadable bytes become one more value, so the tree has no parse error.
 * Lists omit skipped elements, which are identical in the other dump.
 */
export class LayoutTree implements Tree {
  readonly fields: ParsedDump;
  readonly bytes: Uint8Array;
  readonly root = 0;
  readonly parseError = null;
  /** The only gaps are elements that are skipped or hidden. */
  readonly hasFreeGaps = true;
  /** Maps the first row of each list visited so far to the row after that list. */
  private readonly listEnds: Uint32Array;
  /** Indexed by `FieldKind.id`. */
  private readonly infoByKind: NodeInfo[] = [];
  private readonly view: DataView;
  private readonly longLists = new Map<number, Uint32Array>();
  private readonly hidden: ReadonlySet<number>;

  constructor(fields: ParsedDump, hidden: ReadonlySet<number> = new Set()) {
    const { dump } = fields;
    this.hidden = hidden;
    this.fields = fields;
    this.bytes = dump;
    this.listEnds = new Uint32Array(fields.size);
    this.view = new DataView(dump.buffer, dump.byteOffset, dump.length);
  }

  release(): void {
    releaseLarge(this.listEnds);
    for (const elements of this.longLists.values()) releaseLarge(elements);
  }

  rows(node: number): FieldRange {
    return [this.firstRow(node), this.rowAfter(node)];
  }

  shape(node: number): Shape {
    if (node < 0) return "list";
    return this.fields.kind(node).leaf === null ? "record" : "value";
  }

  start(node: number): number {
    return this.fields.start(this.firstRow(node)) / 8;
  }

  end(node: number): number {
    return this.fields.start(this.rowAfter(node)) / 8;
  }

  parts(node: number): ArrayLike<number> {
    if (node < 0) return this.longLists.get(node) ?? this.elements(node);
    const { fields } = this;
    const parts: number[] = [];
    for (let row = node + 1, end = fields.next(node); row < end;) {
      const first = row;
      const { field, isList } = fields.kind(row);
      do row = fields.next(row);
      while (isList && row < end && fields.kind(row).field === field);
      if (isList) this.listEnds[first] = row;
      parts.push(isList ? flipListId(first) : first);
    }
    return parts;
  }

  partNamed(record: number, name: string): number {
    const { fields } = this;
    for (let row = record + 1, end = fields.next(record); row < end; row = fields.next(row)) {
      if (this.name(row) !== name) continue;
      if (!fields.kind(row).isList) return row;
      // Called for its side effect: it fills `listEnds`.
      this.parts(record);
      return flipListId(row);
    }
    return NO_NODE;
  }

  /** Handles only small records without lists, whose field kinds match in both dumps. */
  changedParts(record: number, other: LayoutTree, otherRecord: number): number[] | null {
    const { fields } = this;
    const others = other.fields;
    const end = fields.next(record);
    const shift = otherRecord - record;
    if (end - record > MAX_FAST_PATH_ROWS || others.next(otherRecord) - shift !== end) return null;
    const changed: number[] = [];
    for (let row = record + 1; row < end; row = fields.next(row)) {
      const kind = fields.kind(row);
      if (kind !== others.kind(row + shift) || kind.isList || kind.field === null) return null;
      const isStruct = kind.leaf === null;
      // Give up on a structure that shares a byte: its bit order depends on its fields, so they
      // must be compared one by one.
      if (isStruct && !(isByteAligned(this, row) && isByteAligned(other, row + shift))) return null;
      if (isStruct && fields.next(row) + shift !== others.next(row + shift)) return null;
      const isSame =
        haveSameBytes(fields, row, others, row + shift) &&
        (!isStruct || this.isReadAlike(row, other, row + shift));
      if (!isSame) changed.push(row, row + shift);
    }
    return changed;
  }

  name(part: number): string {
    return this.fields.kind(this.firstRow(part)).field?.id ?? "@";
  }

  value(node: number, into: ValueSink): void {
    const { fields, view } = this;
    const type = fields.kind(node).type as PlainType;
    const start = fields.start(node);
    const end = fields.start(node + 1);
    if ((end & 7) !== 0 || type.kind === "bits") {
      for (let bit = start; bit < end; bit++) into.add(fields.bit(node, bit));
    } else if ((start & 7) !== 0) {
      // The unreadable rest may begin inside a byte and be megabytes long, so only its first byte
      // is written bit by bit.
      for (let bit = start; (bit & 7) !== 0; bit++) into.add(BIT_TAG + fields.bit(node, bit));
      into.addBytes(this.bytes, Math.ceil(start / 8), end / 8);
    } else if (type.kind !== "integer" && type.kind !== "float") {
      into.addBytes(this.bytes, start >>> 3, end >>> 3);
    } else if (type.kind === "float" && into.wantsNumbers) {
      if (type.bytes === 4) into.number(view.getFloat32(start / 8, type.isLittleEndian), "f4");
      else into.number(view.getFloat64(start / 8, type.isLittleEndian), "f8");
    } else if (type.isLittleEndian) into.addBytes(this.bytes, start >>> 3, end >>> 3);
    else for (let at = end / 8 - 1; at >= start / 8; at--) into.add(view.getUint8(at));
  }

  show(node: number): string {
    return this.fields.formatTruncated(this.rows(node));
  }

  /**
   * Describes a node by its original kind, ignoring rules for specific elements. That keeps the
   * pairing the same as in the report from which the user copied those paths.
   */
  about(node: number): NodeInfo {
    const kind = this.fields.kind(this.firstRow(node)).origin;
    if (node < 0) return listInfo(kind);
    this.infoByKind[kind.id] ??= kindInfo(kind, this.fields.kinds.layout);
    return this.infoByKind[kind.id] as NodeInfo;
  }

  index(list: number, i: number): number {
    const { fields, hidden } = this;
    if (fields.skipped.length + hidden.size === 0) return i;
    return fields.index(this.parts(list)[i] as number);
  }

  isReadAlike(node: number, other: LayoutTree, otherNode: number): boolean {
    const from = this.firstRow(node);
    const otherFrom = other.firstRow(otherNode);
    const count = this.rowAfter(node) - from;
    const isAsLong = other.rowAfter(otherNode) - otherFrom === count;
    return isAsLong && this.fields.areReadAlike(from, other.fields, otherFrom, count);
  }

  private elements(list: number): Uint32Array {
    const { fields, hidden } = this;
    const all = fields.neighbours(this.rows(list));
    const isPart = (row: number) => !fields.kind(row).isSkipped && !hidden.has(row);
    const elements = fields.skipped.length + hidden.size === 0 ? all : all.filter(isPart);
    if (elements.length > LONG_LIST) this.longLists.set(list, elements);
    return elements;
  }

  private firstRow(node: number): number {
    return node < 0 ? flipListId(node) : node;
  }

  private rowAfter(node: number): number {
    return node < 0 ? (this.listEnds[flipListId(node)] as number) : this.fields.next(node);
  }
}

function kindInfo(
  { leaf, field, ignored, isUnused }: FieldKind,
  { isExact }: LayoutFile,
): NodeInfo {
  return {
    ...(ignored !== null && { mayDiffer: ignored }),
    ...(field?.tolerance && !isExact && { tolerance: field.tolerance }),
    ...(isUnused && { variant: leaf?.label ?? "" }),
  };
}

/** Returns a list's key, unless the key field is ignored. */
function listInfo({ field, inner }: FieldKind): NodeInfo {
  const key = field?.key ?? null;
  if (key === null) return {};
  const kinds = [...inner].flatMap(([{ id }, all]) => (id === key ? all : []));
  return kinds.some(({ ignored }) => ignored !== null) ? {} : { key };
}
