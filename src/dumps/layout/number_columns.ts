import type { Sequence } from "./layout.ts";

/**
 * Lets the encoder read numbers directly from a simulation's column arrays, instead of calling a
 * getter for each of millions of elements.
 */

/** A numeric field stored in an array, and looked up by element id ({@link Sequence.ids}). */
export interface Column<T> {
  /** The column; null if this sequence has none. */
  readonly values: (of: T) => Int32Array | null;
  /** Maps an element's id to its row in the column. Null if the id is the row. */
  readonly rows: (of: T) => Int32Array | null;
}

interface WithId {
  readonly id: number;
}

/**
 * Creates a sequence that reuses one `view` object for every id, since a dump may have millions of
 * elements.
 */
export function sharedViewSequence<T extends { id: number }>(
  ids: Int32Array,
  view: T,
): Sequence<T> {
  const at = (index: number): T => {
    view.id = ids[index] as number;
    return view;
  };
  return { length: ids.length, ids, at };
}

/** Maps each getter made by {@link columnGetter} to its column. */
const columnsByGetter = new WeakMap<object, Column<never>>();

/**
 * Creates a getter that reads an element's number from a {@link Column}, or returns -1 if it is
 * absent.
 */
export function columnGetter<T extends WithId>(
  values: Column<T>["values"],
  rows: Column<T>["rows"] = () => null,
): (of: T) => number {
  const value = (of: T): number => {
    const table = rows(of);
    return values(of)?.[table === null ? of.id : (table[of.id] as number)] ?? -1;
  };
  columnsByGetter.set(value, { values, rows });
  return value;
}

export function columnOf<T>(value: (of: T) => unknown): Column<T> | null {
  return (columnsByGetter.get(value) as Column<T> | undefined) ?? null;
}
