import { Pieces, type Work } from "../../../base/work.ts";
import type { ReadFields } from "../walk/read_fields.ts";

/** The hash of fields that may differ, and of structures with nothing else. */
const NOTHING = 0;

/** Hashes of fields and structures, without what may differ: parts with equal values have equal hashes. */
export class FieldHashes {
  readonly all: Uint32Array;
  private readonly fields: ReadFields;
  private readonly pieces = new Pieces();

  constructor(fields: ReadFields) {
    this.fields = fields;
    this.all = new Uint32Array(fields.size);
  }

  /** Calculates the hashes of some neighbours with all that is inside them. */
  *prepare(from: number, until: number): Work<void> {
    const { fields, all } = this;
    // Backwards, so that the parts of a structure come first.
    for (let at = until - 1; at >= from; at--) {
      if (this.pieces.isFull(1)) yield;
      const { ignored, isUnused, leaf, same } = fields.kind(at);
      // An equal element may lack the unused bits.
      if (ignored !== null || isUnused || all[at] !== NOTHING) continue;
      if (leaf !== null) all[at] = hashOfBytes(fields, at, same);
      else {
        let hash = NOTHING;
        for (let part = at + 1; part < fields.next(at); part = fields.next(part)) {
          const one = all[part] as number;
          if (one !== NOTHING) hash = mixed(hash === NOTHING ? same + 1 : hash, one);
        }
        all[at] = hash;
      }
    }
  }
}

function hashOfBytes(fields: ReadFields, at: number, id: number): number {
  const { dump } = fields;
  const [start, end] = [fields.start(at), fields.start(at + 1)];
  let hash = Math.imul(id + 1, 0x9e3779b1);
  if (((start | end) & 7) !== 0) {
    for (let bit = start; bit < end; bit++)
      hash = (hash << 1) | ((hash >>> 31) ^ fields.bit(at, bit));
    return mixed(hash, end - start);
  }
  for (let byte = start >>> 3; byte < end >>> 3; byte++) {
    hash = Math.imul(hash ^ (dump[byte] as number), 0x01000193);
    hash ^= hash >>> 15;
  }
  return mixed(hash, end - start);
}

/** Never NOTHING. */
function mixed(hash: number, other: number): number {
  let all = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b) ^ other;
  all = Math.imul(all ^ (all >>> 13), 0xc2b2ae35);
  return (all ^ (all >>> 16)) >>> 0 || 1;
}
