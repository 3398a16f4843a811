/**
 * An immutable set of integers in 0 .. `max`. It uses one bit per integer, whereas a Set needs
 * about 40 bytes per member.
 */
export class BitSet {
  private readonly bits: Uint8Array;

  constructor(max: number, members: Iterable<number>) {
    const bits = new Uint8Array((max >> 3) + 1);
    for (const member of members)
      bits[member >> 3] = (bits[member >> 3] ?? 0) | (1 << (member & 7));
    this.bits = bits;
  }

  has(member: number): boolean {
    return ((this.bits[member >> 3] ?? 0) & (1 << (member & 7))) !== 0;
  }
}
