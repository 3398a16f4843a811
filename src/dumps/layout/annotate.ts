import { hexOffset } from "../../base/hex.ts";
import { TextBuffer } from "../../base/text_buffer.ts";
import type { FieldMap, Leaf } from "./field_map.ts";
import { decodeValue, isTextType } from "./value.ts";

const LINE_BYTES = 8;
const CHUNK_BYTES = 1 << 16;

/**
 * Prints a valid dump as the runbook does: one line per field with its offset, bytes, path and
 * value. Long fields continue on further lines. Yields chunks of whole lines.
 */
export function* annotate(map: FieldMap, dump: Uint8Array): Generator<string> {
  const lines = new FieldLines(dump);
  const cursor = map.cursor(dump);
  while (cursor.next()) {
    const end = cursor.offset + cursor.size;
    const value = valueText(cursor.leaf as Leaf, dump.subarray(cursor.offset, end));
    lines.add(cursor.offset, end, cursor.path(), " = ", value);
    if (lines.text.length >= CHUNK_BYTES) yield lines.text.take();
  }
  yield lines.text.take();
}

export class FieldLines {
  readonly text = new TextBuffer();
  private readonly dump: Uint8Array;
  private readonly width: number;

  constructor(dump: Uint8Array) {
    this.dump = dump;
    this.width = hexOffset(dump.length).length;
  }

  /** Adds the lines for the bytes [start, end). `words` follow the bytes on the first line. */
  add(start: number, end: number, ...words: readonly string[]): void {
    const { text } = this;
    const column = text.length + this.width + 3 * LINE_BYTES + 3;
    const first = Math.min(end, start + LINE_BYTES);
    this.addRow(start, first);
    text.addSpaces(column - text.length);
    for (const word of words) text.add(word);
    text.trimEnd();
    text.add("\n");
    for (let at = first; at < end; at += LINE_BYTES) {
      this.addRow(at, Math.min(end, at + LINE_BYTES));
      text.add("\n");
    }
  }

  private addRow(start: number, end: number): void {
    const { text } = this;
    const bytesAt = text.length + this.width + 1;
    text.add("0x");
    text.addHex(start);
    if (start >= end) return;
    text.addSpaces(bytesAt - text.length);
    text.addBytes(this.dump, start, end);
  }
}

function valueText(leaf: Leaf, bytes: Uint8Array): string {
  const value = decodeValue(leaf, bytes, bytes.length);
  return isTextType(leaf.type) ? JSON.stringify(value) : String(value);
}
