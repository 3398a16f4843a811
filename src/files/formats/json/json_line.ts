import { MAX_EXCERPT_BYTES } from "../../../base/text/excerpt.ts";
import { BACKSLASH, CLOSE_ARRAY, CLOSE_OBJECT, isOpening, isSpace, QUOTE } from "./json_scalars.ts";

const SPACE = 0x20;
const isClosing = (byte = 0): boolean => byte === CLOSE_ARRAY || byte === CLOSE_OBJECT;

/**
 * Removes line breaks and indentation outside strings. A long value is truncated after the bytes
 * that an excerpt at `from` needs.
 */
export function collapseJson(value: Uint8Array, from = 0): Uint8Array {
  if (!isOpening(value[0])) return value;
  const line = new Uint8Array(Math.min(value.length, from + 2 * MAX_EXCERPT_BYTES));
  let [size, isString, isEscaped] = [0, false, false];
  for (let at = 0; at < value.length && size < line.length;) {
    const start = at;
    const byte = value[at++] as number;
    if (isString || !isSpace(byte)) {
      line[size++] = byte;
      if (byte === QUOTE && !isEscaped) isString = !isString;
      isEscaped = byte === BACKSLASH && !isEscaped;
      continue;
    }
    while (isSpace(value[at] ?? 0)) at++;
    let spaces = at - start;
    if (value.subarray(start, at).some((gapByte) => gapByte !== SPACE)) {
      spaces = isOpening(value[start - 1]) || isClosing(value[at]) ? 0 : 1;
    }
    line.fill(SPACE, size, size + spaces);
    size += spaces;
  }
  return line.subarray(0, size);
}
