import { releaseLarge } from "../../base/memory.ts";
import { VALUE_SPELLING } from "../selection.ts";
import type { About, Piece, Shape, Tree, ValueSink } from "../tree.ts";
import type { FieldKind } from "./layout/field_kinds.ts";
import type { FieldRange, ReadFields } from "./walk/read_fields.ts";

/** The node of the list whose first element is this row, and back. Nodes from 0 on are rows, and -1 is no node. */
const flipped = (number: number) => -2 - number;

/** Keeps bits apart from the bytes that follow them in a value. */
const A_BIT = 256;

/**
 * The fields of a dump as a tree. What can't be read is one more value, so the tree has no fault. Skipped elements are left out of their
 * lists: the other dump has the same.
 */
export class LayoutTree implements Tree {
  readonly fields: ReadFields;
  readonly bytes: Uint8Array;
  readonly root = 0;
  readonly fault = null;
  /** For the first row of each list that was met, the row after the list. */
  private readonly listEnds: Uint32Array;
  /** By the ids of kinds. */
  private readonly abouts: About[] = [];
  private readonly view: DataView;
  /** The last list whose indexes were asked for. */
  private indexed: { readonly list: number; readonly parts: ArrayLike<number> } | null = null;
  private readonly hidden: ReadonlySet<number>;

  /** Lists are without the `hidden` elements. */
  constructor(fields: ReadFields, hidden: ReadonlySet<number> = new Set()) {
    const { dump } = fields;
    this.hidden = hidden;
    this.fields = fields;
    this.bytes = dump;
    this.listEnds = new Uint32Array(fields.size);
    this.view = new DataView(dump.buffer, dump.byteOffset, dump.length);
  }

  release(): void {
    releaseLarge(this.listEnds);
  }

  /** The rows of a node. */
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
    const { fields, hidden } = this;
    if (node < 0) {
      const elements = fields.neighbours(this.rows(node));
      const isPart = (row: number) => !fields.kind(row).isSkipped && !hidden.has(row);
      return fields.skipped.length + hidden.size === 0 ? elements : elements.filter(isPart);
    }
    const parts: number[] = [];
    for (let row = node + 1, end = fields.next(node); row < end; ) {
      const [first, { field, isList }] = [row, fields.kind(row)];
      do row = fields.next(row);
      while (isList && row < end && fields.kind(row).field === field);
      if (isList) this.listEnds[first] = row;
      parts.push(isList ? flipped(first) : first);
    }
    return parts;
  }

  name(part: number): string {
    return this.fields.kind(this.firstRow(part)).field?.id ?? "@";
  }

  value(node: number, into: ValueSink): void {
    const { fields, view } = this;
    const { type } = fields.kind(node);
    const [start, end] = [fields.start(node), fields.start(node + 1)];
    if ((end & 7) !== 0 || ("kind" in type && type.kind === "bits")) {
      for (let bit = start; bit < end; bit++) into.add(fields.bit(node, bit));
    } else if ((start & 7) !== 0) {
      // What can't be read may begin inside a byte, and have megabytes.
      for (let bit = start; (bit & 7) !== 0; bit++) into.add(A_BIT + fields.bit(node, bit));
      into.addBytes(this.bytes, Math.ceil(start / 8), end / 8);
    } else if (!("bytes" in type)) into.addBytes(this.bytes, start / 8, end / 8);
    else if (type.kind === "float" && into.wantsNumbers) {
      if (type.bytes === 4) into.number(view.getFloat32(start / 8, type.isLittleEndian), "f4");
      else into.number(view.getFloat64(start / 8, type.isLittleEndian), "f8");
    } else if (type.isLittleEndian) into.addBytes(this.bytes, start / 8, end / 8);
    else for (let at = end / 8 - 1; at >= start / 8; at--) into.add(view.getUint8(at));
  }

  show(node: number): string {
    return this.fields.shownCut(this.rows(node));
  }

  /** Rules for certain elements don't show here, so elements are paired as in the report that named them. */
  about(node: number): About {
    const kind = this.fields.kind(this.firstRow(node)).origin;
    if (node < 0) return aboutList(kind);
    this.abouts[kind.id] ??= aboutKind(kind);
    return this.abouts[kind.id] as About;
  }

  index(list: number, i: number): number {
    const { fields, hidden } = this;
    if (fields.skipped.length + hidden.size === 0) return i;
    if (this.indexed?.list !== list) this.indexed = { list, parts: this.parts(list) };
    return fields.index(this.indexed.parts[i] as number);
  }

  /** The only gaps are skipped elements. */
  spelling(piece: Piece): readonly string[] {
    return piece === "value" ? [VALUE_SPELLING] : [];
  }

  isReadAlike(node: number, other: LayoutTree, otherNode: number): boolean {
    const [{ fields }, others] = [this, other.fields];
    const [from, otherFrom] = [this.firstRow(node), other.firstRow(otherNode)];
    const count = this.rowAfter(node) - from;
    if (other.rowAfter(otherNode) - otherFrom !== count) return false;
    const shift = others.start(otherFrom) - fields.start(from);
    for (let i = from, j = otherFrom; i < from + count; i++, j++) {
      const [kind, otherKind] = [fields.kind(i), others.kind(j)];
      if (kind.type !== otherKind.type || kind.field !== otherKind.field) return false;
      if (kind.leaf !== null && others.start(j) - fields.start(i) !== shift) return false;
    }
    return true;
  }

  private firstRow(node: number): number {
    return node < 0 ? flipped(node) : node;
  }

  private rowAfter(node: number): number {
    return node < 0 ? (this.listEnds[flipped(node)] as number) : this.fields.next(node);
  }
}

function aboutKind({ leaf, field, ignored, isUnused }: FieldKind): About {
  return {
    ...(leaf?.label !== undefined && { type: leaf.label }),
    ...(field?.doc != null && { doc: field.doc }),
    ...(ignored !== null && { mayDiffer: ignored }),
    ...(field?.tolerance && { tolerance: field.tolerance }),
    ...(isUnused && { variant: leaf?.label ?? "" }),
  };
}

/** A key that may differ identifies nothing. */
function aboutList({ field, inner }: FieldKind): About {
  const key = field?.key ?? null;
  if (key === null) return {};
  const kinds = [...inner].flatMap(([{ id }, all]) => (id === key ? all : []));
  return kinds.some(({ ignored }) => ignored !== null) ? {} : { key };
}
