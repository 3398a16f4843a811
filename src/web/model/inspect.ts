import { shortestSingle } from "../../dump/value.ts";

/** Reads the first bytes as numbers and as text. A value is "" if there are too few bytes. */
export function inspect(bytes: Uint8Array): { name: string; value: string }[] {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const readings: [name: string, size: number, value: () => number | bigint | string][] = [
    ["bits", 1, () => view.getUint8(0).toString(2).padStart(8, "0")],
    ["u8", 1, () => view.getUint8(0)],
    ["i8", 1, () => view.getInt8(0)],
    ["u16le", 2, () => view.getUint16(0, true)],
    ["u16be", 2, () => view.getUint16(0)],
    ["u32le", 4, () => view.getUint32(0, true)],
    ["u32be", 4, () => view.getUint32(0)],
    ["i32le", 4, () => view.getInt32(0, true)],
    ["u64le", 8, () => view.getBigUint64(0, true)],
    ["u64be", 8, () => view.getBigUint64(0)],
    ["f32le", 4, () => shortestSingle(view.getFloat32(0, true))],
    ["f32be", 4, () => shortestSingle(view.getFloat32(0))],
    ["f64le", 8, () => view.getFloat64(0, true)],
    ["f64be", 8, () => view.getFloat64(0)],
    ["text", 1, () => Array.from(bytes, characterOf).join("")],
  ];
  return readings.map(([name, size, value]) => ({
    name,
    value: bytes.length < size ? "" : String(value()),
  }));
}

/** The numbers that contain the byte `at` and are aligned as in a struct, except those that begin at `at`. */
export function alignedAround(dump: Uint8Array, at: number): ReturnType<typeof inspect> {
  return Object.entries({ u32le: 4, f32le: 4, u64le: 8, f64le: 8 }).flatMap(([type, size]) => {
    const from = at - (at % size);
    const found = inspect(dump.subarray(from, from + size)).find(({ name }) => name === type);
    return from === at || !found?.value ? [] : { name: `${type} at ${from}`, value: found.value };
  });
}

/** Shows printable ASCII as it is, any other byte as a dot, and a gap as a space. */
export function characterOf(byte: number | undefined): string {
  if (byte === undefined) return " ";
  return byte >= 0x20 && byte < 0x7f ? String.fromCharCode(byte) : "·";
}
