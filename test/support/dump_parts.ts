import { fieldsOf } from "../../src/dumps/layout/fields.ts";
import type { Lab } from "../../src/labs/lab.ts";

/** A field or a list in a dump. The preceding part holds a list's count or a string's length. */
export interface Part {
  bytes: number[];
  readonly isText: boolean;
  /** Whether the dump stays well-formed whatever value this part has. */
  isFree: boolean;
  readonly elements?: Part[][];
}

/** Splits a dump into editable parts. */
export function partsOf({ field_map }: Lab, dump: Uint8Array): Part[] {
  const root: Part[] = [];
  for (const { path, leaf, bytes } of fieldsOf(field_map, dump) ?? []) {
    let parts = root;
    for (const [, index] of path.matchAll(/\[(\d+)\]/g)) {
      if (parts.at(-1)?.elements === undefined) {
        parts.push({ bytes: [], isText: false, isFree: false, elements: [] });
      }
      const elements = parts.at(-1)?.elements as Part[][];
      elements[Number(index)] ??= [];
      parts = elements[Number(index)] as Part[];
    }
    const isFree = !/magic|_len$|count$|live_keys/.test(path);
    parts.push({ bytes: [...bytes], isText: leaf.sizeFrom !== null, isFree });
  }
  return root;
}

/** Writes the parts with their counts and lengths, which must be below 256. */
export function dumpOf(parts: readonly Part[]): Uint8Array {
  const bytes = parts.flatMap(({ bytes, elements }, i) => {
    if (elements !== undefined) return elements.flatMap((element) => [...dumpOf(element)]);
    const next = parts[i + 1];
    const size = next?.isText ? next.bytes.length : next?.elements?.length;
    return size === undefined ? bytes : bytes.with(0, size);
  });
  return Uint8Array.from(bytes);
}
