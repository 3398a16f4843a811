/** From this length on, comparing four bytes at a time is worth the cost of creating DataViews. */
const MIN_WORDWISE_BYTES = 1024;

interface NodeGlobals {
  readonly Buffer?: { readonly compare: (a: Uint8Array, b: Uint8Array) => number };
}

/**
 * Node's `memcmp`; null in other runtimes. On blocks of BLOCK bytes, it is several times as fast as
 * a loop.
 */
const nativeCompare = (globalThis as NodeGlobals).Buffer?.compare ?? null;
const BLOCK = 1 << 16;

export function viewOf({ buffer, byteOffset, length }: Uint8Array): DataView {
  return new DataView(buffer, byteOffset, length);
}

/** Counts the equal bytes starting at `i` in `a` and `j` in `b`, up to `max`. */
export function equalAfter(a: DataView, i: number, b: DataView, j: number, max: number): number {
  let size = max < BLOCK ? 0 : equalBlockBytes(a, i, b, j, max);
  size += 4 * equalWords(a, i + size, b, j + size, 4, (max - size) >> 2);
  while (size < max && a.getUint8(i + size) === b.getUint8(j + size)) size++;
  return size;
}

/** Like {@link equalAfter}, but counts backwards from the bytes before `i` and `j`. */
export function equalBefore(a: DataView, i: number, b: DataView, j: number, max: number): number {
  let size = 4 * equalWords(a, i - 4, b, j - 4, -4, max >> 2);
  while (size < max && a.getUint8(i - size - 1) === b.getUint8(j - size - 1)) size++;
  return size;
}

/** Like {@link equalAfter}, but counts only whole blocks. Returns 0 outside of Node. */
function equalBlockBytes(a: DataView, i: number, b: DataView, j: number, max: number): number {
  if (nativeCompare === null) return 0;
  const block = ({ buffer, byteOffset }: DataView, at: number) =>
    new Uint8Array(buffer, byteOffset + at, BLOCK);
  let size = 0;
  while (size + BLOCK <= max && nativeCompare(block(a, i + size), block(b, j + size)) === 0)
    size += BLOCK;
  return size;
}

/** Counts equal 4-byte words. V8 runs this loop three times as fast in a function of its own. */
function equalWords(
  a: DataView,
  i: number,
  b: DataView,
  j: number,
  step: number,
  max: number,
): number {
  let count = 0;
  for (let at = 0; count < max && a.getInt32(i + at, true) === b.getInt32(j + at, true); at += step)
    count++;
  return count;
}

/** Finds the first index at which `a` and `b` differ, or the shorter length if one is a prefix. */
export function firstDifference(a: Uint8Array, b: Uint8Array): number {
  const common = Math.min(a.length, b.length);
  if (common >= MIN_WORDWISE_BYTES) return equalAfter(viewOf(a), 0, viewOf(b), 0, common);
  let i = 0;
  while (i < common && a[i] === b[i]) i++;
  return i;
}

export function areEqual(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && firstDifference(a, b) === a.length;
}

/**
 * Compares two ranges in place. For short ranges, creating subarrays would take longer than the
 * comparison.
 */
export function areEqualSpans(
  a: Uint8Array,
  start: number,
  end: number,
  b: Uint8Array,
  otherStart: number,
  otherEnd: number,
): boolean {
  if (end - start !== otherEnd - otherStart) return false;
  for (let i = 0; i < end - start; i++) if (a[start + i] !== b[otherStart + i]) return false;
  return true;
}

/** Counts the offsets at which the bytes differ. Extra bytes of the longer sequence count too. */
export function countDifferences(a: Uint8Array, b: Uint8Array): number {
  const common = Math.min(a.length, b.length);
  let count = Math.max(a.length, b.length) - common;
  const from = firstDifference(a, b);
  for (let i = from; i < common; i++) if (a[i] !== b[i]) count++;
  return count;
}

/**
 * Compares lexicographically: negative if `a` comes first. A prefix precedes the longer sequence.
 */
export function compareBytes(a: Uint8Array, b: Uint8Array): number {
  const at = firstDifference(a, b);
  if (at === a.length || at === b.length) return a.length - b.length;
  return (a[at] as number) - (b[at] as number);
}

export function concatenated(parts: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
  const result = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let offset = 0;
  for (const part of parts) {
    result.set(part, offset);
    offset += part.length;
  }
  return result;
}

/** Mixes bytes into a fast 32-bit hash (FNV-1a). It may collide. */
export function mixHash(hash: number, bytes: Uint8Array): number {
  let result = hash;
  for (let i = 0; i < bytes.length; i++)
    result = Math.imul(result ^ (bytes[i] as number), 0x01000193);
  return result;
}

/** Converts each CRLF to LF. A CR on its own stays. */
export function withLf(bytes: Uint8Array): Uint8Array {
  return bytes.filter((byte, i) => byte !== 0x0d || bytes[i + 1] !== 0x0a);
}

/** Whether all bytes are printable ASCII. */
export function isPrintableAscii(bytes: Uint8Array): boolean {
  return bytes.every((byte) => byte >= 0x20 && byte < 0x7f);
}
