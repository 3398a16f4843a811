import { hexOffset } from "../../../base/hex.ts";
import { binarySearch } from "../../../base/search.ts";
import type { FieldSource } from "../../../dumps/layout/field_source.ts";
import { isUnnamed, unnamedPath } from "../../../dumps/layout/unnamed_bytes.ts";
import type { Leaf } from "../../../dumps/layout/walk.ts";

/**
 * A dump's fields, numbered from 0. They are stored in typed arrays, which are cheap to send to the
 * UI thread: a 1 MB dump has hundreds of thousands of fields.
 */
export interface Fields {
  readonly leaves: readonly CloneableLeaf[];
  /** The start of each field, followed by the end of the dump. */
  readonly starts: Int32Array;
  readonly leaf_indexes: Uint16Array;
  /** For each field, `depth` numbers: its index in each list around it, the outermost first. */
  readonly indexes: Int32Array;
  readonly depth: number;
  /** Fields whose differences don't count. */
  readonly ignored: ReadonlySet<number>;
  /**
   * Maps elements of keyed lists to their keys, such as `units[2]` to `id=7`. Absent if the report
   * names them by index.
   */
  readonly keys?: ReadonlyMap<string, string> | undefined;
}

/** A Leaf without its functions, which can't cross threads. */
export type CloneableLeaf = Omit<Leaf, "place" | "shown" | "whole"> & {
  /** Whether the field is a slice of a large block. Its last index is then a byte offset. */
  readonly is_part?: boolean;
};

/**
 * Formatted values that can't be derived from a field's type, such as enum names. The engine
 * computes them, because formatting functions can't be sent to the UI thread.
 */
export interface CachedValues {
  readonly expected: ReadonlyMap<number, string>;
  /** Only for fields that differ. */
  readonly actual: ReadonlyMap<number, string>;
  /** The bit fields of each field whose bytes hold several. */
  readonly bits: ReadonlyMap<number, readonly BitField[]>;
}

export interface BitField {
  readonly name: string;
  readonly expected: string;
  readonly actual: string;
}

/** Reads the fields of a dump. Throws a LayoutMismatch if it doesn't fit the layout. */
export function fieldsOfDump(map: FieldSource, dump: Uint8Array): Fields {
  const depth = Math.max(0, ...map.leaves.map(({ repeats }) => repeats.length));
  const [starts, leafIndexes, indexes]: [number[], number[], number[]] = [[], [], []];
  const cursor = map.cursor(dump);
  while (cursor.next()) {
    const { index, repeats } = cursor.leaf as Leaf;
    starts.push(cursor.offset);
    leafIndexes.push(index);
    for (let i = 0; i < depth; i++) indexes.push(i < repeats.length ? cursor.indexAt(i) : 0);
  }
  starts.push(dump.length);
  return {
    leaves: map.leaves,
    starts: Int32Array.from(starts),
    leaf_indexes: Uint16Array.from(leafIndexes),
    indexes: Int32Array.from(indexes),
    depth,
    ignored: new Set(),
  };
}

export function hasNames({ leaves }: Fields): boolean {
  return leaves.some(({ kind }) => !isUnnamed(kind));
}

export function fieldCount({ leaf_indexes }: Fields): number {
  return leaf_indexes.length;
}

export function startOf({ starts }: Fields, field: number): number {
  return starts[field] as number;
}

export function fieldEnd({ starts }: Fields, field: number): number {
  return starts[field + 1] as number;
}

export function sizeOfField(fields: Fields, field: number): number {
  return fieldEnd(fields, field) - startOf(fields, field);
}

export function leafOf({ leaves, leaf_indexes }: Fields, field: number): CloneableLeaf {
  return leaves[leaf_indexes[field] as number] as CloneableLeaf;
}

/** The index of a field's element in the list at depth `at`. */
export function indexOf({ indexes, depth }: Fields, field: number, at: number): number {
  return indexes[field * depth + at] as number;
}

/** Formats a field's path, such as `nodes[2].history[4].zxid.counter`. */
export function formatFieldPath(fields: Fields, field: number): string {
  let at = 0;
  const { kind, is_part, repeats } = leafOf(fields, field);
  if (isUnnamed(kind)) return unnamedPath(startOf(fields, field));
  const last = is_part === true ? repeats.length - 1 : -1;
  return kind.replaceAll("[]", () => {
    const index = indexOf(fields, field, at);
    return `[${at++ === last ? hexOffset(index) : index}]`;
  });
}

/** Formats a path that identifies elements by key, as reports do: `units[id=7].hp`. */
export function keyedPathOf(fields: Fields, field: number): string {
  const path = formatFieldPath(fields, field);
  const keyAt = (end: number) => fields.keys?.get(path.slice(0, end));
  return path.replace(/\[(\d+)\]/g, (all, index, at) => `[${keyAt(at + all.length) ?? index}]`);
}

export function nodeOf(fields: Fields, field: number): number | null {
  return leafOf(fields, field).inNode ? indexOf(fields, field, 0) : null;
}

/**
 * The field that contains the byte at `offset`; null outside the dump. Fields without bytes are
 * never returned.
 */
export function fieldAt({ starts }: Fields, offset: number): number | null {
  const end = starts[starts.length - 1] as number;
  if (offset < (starts[0] as number) || offset >= end) return null;
  return binarySearch(starts.length - 1, (i) => (starts[i] as number) > offset) - 1;
}
