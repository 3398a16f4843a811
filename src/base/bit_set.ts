/** An immutable set of the integers 0 .. `max`. It takes one bit for each, where a Set takes about 40 bytes for each member. */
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
