import { hexOffset } from "../../base/hex.ts";
import { type Leaf, plainLeaf } from "./walk.ts";

/** The `kind` given to bytes that belong to no field. */
const UNNAMED = "unnamed bytes";

export function isUnnamed(kind: string): boolean {
  return kind === UNNAMED;
}

/** The path of unnamed bytes is their offset: `@0x64`. */
export function unnamedPath(offset: number): string {
  return `@${hexOffset(offset)}`;
}

/**
 * Creates the leaf for unnamed bytes. `base` is added to the offsets in its paths, for a slice of a
 * dump.
 */
export function unnamedLeaf(index: number, base = 0): Leaf {
  return { ...plainLeaf(index, UNNAMED, "hex"), place: (offset) => unnamedPath(base + offset) };
}

/** Unnamed bytes are shown in rows of this size. */
const ROW_BYTES = 16;

/** The end of the row that holds byte `start`, at most `end`. */
export function rowEnd(start: number, end: number): number {
  return Math.min(end, (Math.floor(start / ROW_BYTES) + 1) * ROW_BYTES);
}
