import { HEX_OF_BYTE, hexOffset } from "../../base/hex.ts";
import type { FieldMap, Leaf } from "./field_map.ts";
import { decodeValue, isTextType } from "./value.ts";

const LINE_BYTES = 8;

/**
 * Prints a valid dump as the runbook does: one line per field with its offset, bytes, path and
 * value. Long fields continue on further lines.
 */
export function* annotate(map: FieldMap, dump: Uint8Array): Generator<string> {
  const cursor = map.cursor(dump);
  while (cursor.next()) {
    const end = cursor.offset + cursor.size;
    const value = valueText(cursor.leaf as Leaf, dump.subarray(cursor.offset, end));
    yield* fieldLines(dump, cursor.offset, end, `${cursor.path()} = ${value}`);
  }
}

/** The lines for the bytes [start, end). `label` follows the bytes on the first line. */
export function* fieldLines(
  dump: Uint8Array,
  start: number,
  end: number,
  label: string,
): Generator<string> {
  const width = hexOffset(dump.length).length + 1;
  const rowAt = (at: number): string => {
    let row = hexOffset(at).padEnd(width);
    for (let i = at; i < Math.min(end, at + LINE_BYTES); i++) {
      row += ` ${HEX_OF_BYTE[dump[i] as number]}`;
    }
    return row;
  };
  yield `${`${rowAt(start).padEnd(width + 3 * LINE_BYTES)}  ${label}`.trimEnd()}\n`;
  for (let at = start + LINE_BYTES; at < end; at += LINE_BYTES) yield `${rowAt(at)}\n`;
}

function valueText(leaf: Leaf, bytes: Uint8Array): string {
  const value = decodeValue(leaf, bytes, bytes.length);
  return isTextType(leaf.type) ? JSON.stringify(value) : String(value);
}
