import { formatU64, moduloU32, type U64 } from "../../base/u64.ts";
import { HI, LO, SplitMix64 } from "./splitmix64.ts";

/** A seeded random source for generating scenarios and test traffic reproducibly. */
export class Draws {
  private readonly generator: SplitMix64;

  constructor(seed: U64) {
    this.generator = new SplitMix64(seed.hi, seed.lo);
  }

  /** Draws an integer in 0 .. bound - 1. */
  below(bound: number): number {
    const { out } = this.generator;
    this.generator.next();
    return moduloU32(out[HI] as number, out[LO] as number, bound);
  }

  /** Draws an integer in minimum .. maximum, inclusive. */
  between(minimum: number, maximum: number): number {
    return minimum + this.below(maximum - minimum + 1);
  }

  pick<T>(items: readonly T[]): T {
    return items[this.below(items.length)] as T;
  }

  /** Draws a u64 in decimal. Half of the draws are edge cases: 0, below 100, or the maximum. */
  u64(): string {
    const { out } = this.generator;
    this.generator.next();
    const any = formatU64({ hi: out[HI] as number, lo: out[LO] as number });
    return this.pick([any, any, any, String(this.below(100)), "0", "18446744073709551615"]);
  }
}
