import type { Sequence } from "./layout.ts";

/**
 * Numbers kept in columns, as in the tables of a simulation with millions of entries. The encoder reads them there instead
 * of calling a function for each element.
 */

/** A number that each element of a sequence has. The elements have ids ({@link Sequence.ids}). */
export interface Column<T> {
  /** The column; null if this sequence has none. */
  readonly values: (of: T) => Int32Array | null;
  /** Maps an element's id to its row in the column. Null if the id is the row. */
  readonly rows: (of: T) => Int32Array | null;
}

interface WithId {
  readonly id: number;
}

/** The elements with these ids. They share one view, since a dump may have millions. */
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

/** Makes the function that returns an element's number from a {@link Column}: -1 if there is none. */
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
