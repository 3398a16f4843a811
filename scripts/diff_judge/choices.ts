import { Draws } from "../../src/labs/kernel/draws.ts";

/** Reading a layout takes longer than comparing two small files, so several samples share one. */
const SAMPLES_PER_GROUP = 50;

/**
 * All random decisions of a sample, as a list of small numbers. The same list gives the same
 * sample, so shortening it or lowering its numbers shrinks the sample. 0 is always the simplest
 * choice.
 */
export class Choices {
  readonly made: number[] = [];
  /** How many changes a sample has. */
  changes = 0;
  private next: (bound: number) => number;
  private readonly after: (bound: number) => number;

  private constructor(next: (bound: number) => number, after = next) {
    this.next = next;
    this.after = after;
  }

  /** Creates a sample's choices. A group of samples shares them until {@link part} is called. */
  static random(seed: number, sample: number): Choices {
    const [common, own] = [Math.floor(sample / SAMPLES_PER_GROUP), 2 ** 31 + sample].map((lo) => {
      const draws = new Draws({ hi: seed, lo });
      return (bound: number) => draws.below(bound);
    }) as [Choices["next"], Choices["next"]];
    return new Choices(common, own);
  }

  static again(list: readonly number[]): Choices {
    let at = 0;
    return new Choices((bound) => Math.min(list[at++] ?? 0, bound - 1));
  }

  /** Switches from the group's shared choices to the sample's own. */
  part(): void {
    this.next = this.after;
  }

  /** 0 .. bound-1 */
  below(bound: number): number {
    const choice = this.next(bound);
    this.made.push(choice);
    return choice;
  }

  /** True with a probability of 1 / `times`. */
  rarely(times: number): boolean {
    return this.below(times) === times - 1;
  }

  pick<T>(items: readonly T[]): T {
    return items[this.below(items.length)] as T;
  }

  /** Up to `max` items. A separate choice precedes each item, so that shrinking can remove it. */
  list<T>(max: number, make: (index: number) => T): T[] {
    const items: T[] = [];
    while (items.length < max && this.below(4) > 0) items.push(make(items.length));
    return items;
  }
}

/**
 * Shrinks a list of choices to the smallest found that still fails. Calls `fails` at most `tries`
 * times.
 */
export async function shrink(
  choices: readonly number[],
  fails: (list: readonly number[]) => Promise<readonly number[] | null>,
  tries = 4000,
): Promise<readonly number[]> {
  let best = choices;
  let left = tries;
  const attempt = async (list: readonly number[]): Promise<boolean> => {
    if (left-- <= 0) return false;
    const made = await fails(list);
    if (made === null || !isSimpler(made, best)) return false;
    best = made;
    return true;
  };
  for (let before = null as readonly number[] | null; before !== best && left > 0;) {
    before = best;
    for (let size = Math.ceil(best.length / 2); size > 0; size = Math.floor(size / 2)) {
      for (let at = best.length - size; at >= 0; at--) {
        if (await attempt([...best.slice(0, at), ...best.slice(at + size)])) at -= size - 1;
      }
    }
    for (let at = 0; at < best.length; at++) {
      const value = best[at] as number;
      for (const lower of new Set([0, value >> 1, value - 1])) {
        if (lower >= 0 && lower < value && (await attempt(best.with(at, lower)))) break;
      }
    }
  }
  return best;
}

function isSimpler(candidate: readonly number[], best: readonly number[]): boolean {
  if (candidate.length !== best.length) return candidate.length < best.length;
  const at = candidate.findIndex((choice, i) => choice !== best[i]);
  return at >= 0 && (candidate[at] as number) < (best[at] as number);
}
