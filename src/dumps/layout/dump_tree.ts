import { hex } from "../../base/hex.ts";
import { type Work, YieldCounter } from "../../base/work.ts";
import type { NodeInfo, Shape, Tree, ValueSink } from "../../trees/tree.ts";
import { type FieldSource, UNITS_PER_FIELD } from "./field_source.ts";
import { isUnnamed } from "./unnamed_bytes.ts";
import type { Leaf } from "./walk.ts";

/**
 * A parsed dump as a tree of lists, elements and fields, without its unnamed bytes. A tree node is
 * encoded as `firstField * levels + level`. Level 0 is the dump, lists and elements alternate below
 * it, and the last level is a field.
 */
export class DumpTree implements Tree {
  readonly bytes: Uint8Array;
  readonly root = 0;
  readonly parseError = null;
  /**
   * For each named field, its index among all fields, including unnamed ones. The last entry is the
   * total count.
   */
  readonly numbers: number[] = [];
  private readonly leaves: Leaf[] = [];
  private readonly starts: number[] = [];
  private readonly ends: number[] = [];
  /** The indexes of the enclosing elements, `depth` numbers per field. */
  private readonly indexes: number[] = [];
  private readonly depth: number;
  private readonly levels: number;

  private constructor({ leaves }: FieldSource, dump: Uint8Array) {
    this.depth = Math.max(0, ...leaves.map(({ repeats }) => repeats.length));
    this.levels = 2 * this.depth + 2;
    this.bytes = dump;
  }

  static *of(map: FieldSource, dump: Uint8Array): Work<DumpTree> {
    const tree = new DumpTree(map, dump);
    const counter = new YieldCounter();
    const cursor = map.cursor(dump);
    let number = 0;
    for (; cursor.next(); number++) {
      if (counter.shouldYieldAfter(UNITS_PER_FIELD)) yield;
      if (isUnnamed((cursor.leaf as Leaf).kind)) continue;
      tree.numbers.push(number);
      tree.ends.push(cursor.offset + cursor.size);
      tree.leaves.push(cursor.leaf as Leaf);
      tree.starts.push(cursor.offset);
      for (let at = 0; at < tree.depth; at++) tree.indexes.push(cursor.indexAt(at));
    }
    tree.starts.push(dump.length);
    tree.numbers.push(number);
    return tree;
  }

  /** The number of named fields. */
  get size(): number {
    return this.leaves.length;
  }

  startOfField(field: number): number {
    return this.starts[field] as number;
  }

  /** The offset after a field; 0 for index -1. */
  endOfField(field: number): number {
    return this.ends[field] ?? 0;
  }

  firstField(node: number): number {
    return Math.floor(node / this.levels);
  }

  /** The index of the first field after the tree node. */
  fieldAfter(node: number): number {
    const [first, level] = [this.firstField(node), node % this.levels];
    if (level === 0) return this.size;
    if (level === this.levels - 1) return first + 1;
    const list = (level - 1) >> 1;
    const name = this.leaves[first]?.repeats[list];
    // A list ends when an enclosing index changes. An element also ends when its own index changes.
    const shared = level >> 1;
    let field = first + 1;
    for (; this.leaves[field]?.repeats[list] === name; field++) {
      for (let at = 0; at < shared; at++) {
        if (this.indexOf(field, at) !== this.indexOf(first, at)) return field;
      }
    }
    return field;
  }

  /** How many list elements enclose a node. */
  elementsAround(node: number): number {
    const level = node % this.levels;
    if (level < this.levels - 1) return (level - 1) >> 1;
    return this.leaf(node).repeats.length;
  }

  shape(node: number): Shape {
    const level = node % this.levels;
    return level === this.levels - 1 ? "value" : level % 2 === 1 ? "list" : "record";
  }

  start(node: number): number {
    return this.startOfField(this.firstField(node));
  }

  end(node: number): number {
    return Math.max(this.start(node), this.endOfField(this.fieldAfter(node) - 1));
  }

  parts(node: number): number[] {
    const level = node % this.levels;
    const parts: number[] = [];
    for (let field = this.firstField(node), until = this.fieldAfter(node); field < until;) {
      const isValue = level === 2 * (this.leaves[field] as Leaf).repeats.length;
      const part = field * this.levels + (isValue ? this.levels - 1 : level + 1);
      parts.push(part);
      field = this.fieldAfter(part);
    }
    return parts;
  }

  /** The node's full path, without indexes. */
  name(part: number): string {
    const { repeats, kind } = this.leaf(part);
    return repeats[this.elementsAround(part)] ?? kind;
  }

  value(node: number, into: ValueSink): void {
    into.addBytes(this.bytes, this.start(node), this.end(node));
  }

  show(node: number): string {
    return hex(this.bytes.subarray(this.start(node), this.end(node)));
  }

  about(node: number): NodeInfo {
    if (this.shape(node) !== "list") return NO_INFO;
    const { keyKind, repeats } = this.leaf(node);
    const isInnermost = repeats.length === this.elementsAround(node) + 1;
    return keyKind !== null && isInnermost ? { key: keyKind } : NO_INFO;
  }

  isReadAlike(node: number, other: DumpTree, otherNode: number): boolean {
    const [from, otherFrom] = [this.firstField(node), other.firstField(otherNode)];
    const count = this.fieldAfter(node) - from;
    if (other.fieldAfter(otherNode) - otherFrom !== count) return false;
    const shift = other.start(otherNode) - this.start(node);
    for (let i = from, j = otherFrom; i < from + count; i++, j++) {
      if (this.leaves[i]?.kind !== other.leaves[j]?.kind) return false;
      if (other.endOfField(j) - this.endOfField(i) !== shift) return false;
    }
    return true;
  }

  private leaf(node: number): Leaf {
    return this.leaves[this.firstField(node)] as Leaf;
  }

  private indexOf(field: number, depth: number): number | undefined {
    return this.indexes[field * this.depth + depth];
  }
}

const NO_INFO: NodeInfo = {};
