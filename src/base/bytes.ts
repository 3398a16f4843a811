/** From this length on, comparing four bytes at a time pays for the views. */
const LONG = 1024;

function viewOf({ buffer, byteOffset, length }: Uint8Array): DataView {
  return new DataView(buffer, byteOffset, length);
}

/** The first index at which two byte sequences differ. If one is a prefix of the other, the length of the shorter. */
export function firstDifference(a: Uint8Array, b: Uint8Array): number {
  const common = Math.min(a.length, b.length);
  let i = 0;
  if (common >= LONG) {
    const [one, other] = [viewOf(a), viewOf(b)];
    while (i + 4 <= common && one.getInt32(i, true) === other.getInt32(i, true)) i += 4;
  }
  while (i < common && a[i] === b[i]) i++;
  return i;
}

export function areEqual(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && firstDifference(a, b) === a.length;
}

/** How many bytes differ at the same offsets. All bytes differ that only one sequence has. */
export function countDifferences(a: Uint8Array, b: Uint8Array): number {
  const common = Math.min(a.length, b.length);
  let count = Math.max(a.length, b.length) - common;
  const from = firstDifference(a, b);
  for (let i = from; i < common; i++) if (a[i] !== b[i]) count++;
  return count;
}

/** Compares byte by byte: negative if `a` comes first. A prefix comes before the longer sequence. */
export function compareBytes(a: Uint8Array, b: Uint8Array): number {
  const at = firstDifference(a, b);
  if (at === a.length || at === b.length) return a.length - b.length;
  return (a[at] as number) - (b[at] as number);
}

/** Byte sequences one after the other, as a new one. */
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
export function mixed(hash: number, bytes: Uint8Array): number {
  let result = hash;
  for (let i = 0; i < bytes.length; i++)
    result = Math.imul(result ^ (bytes[i] as number), 0x01000193);
  return result;
}
