import { toNumberIfSafe } from "../../../../base/safe_integer.ts";
import type { ByteRange } from "../expressions/layout_value.ts";

/** Wider bit fields are read as bigints. */
const MAX_NUMBER_BITS = 48;

/** Reads `count` bits. The unread bits of the last byte are kept for the next bit field. */
export function readBits(
  range: ByteRange,
  dump: Uint8Array,
  count: number,
  lowFirst: boolean,
): number | bigint {
  if (range.lowFirst !== lowFirst) alignToByte(range);
  range.lowFirst = lowFirst;
  let plain = 0;
  let large = 0n;
  for (let done = 0; done < count;) {
    if (range.bitsLeft === 0) {
      range.bits = dump[range.at++] as number;
      range.bitsLeft = 8;
    }
    const size = Math.min(count - done, range.bitsLeft);
    const rest = range.bitsLeft - size;
    const chunk = lowFirst ? range.bits & ((1 << size) - 1) : range.bits >> rest;
    range.bits = lowFirst ? range.bits >> size : range.bits & ((1 << rest) - 1);
    range.bitsLeft = rest;
    if (count <= MAX_NUMBER_BITS)
      plain = lowFirst ? plain + chunk * 2 ** done : plain * 2 ** size + chunk;
    else
      large = lowFirst
        ? large | (BigInt(chunk) << BigInt(done))
        : (large << BigInt(size)) | BigInt(chunk);
    done += size;
  }
  return count <= MAX_NUMBER_BITS ? plain : toNumberIfSafe(large);
}

export function alignToByte(range: ByteRange): void {
  range.bits = 0;
  range.bitsLeft = 0;
}
