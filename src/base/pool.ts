/**
 * Only the first MAX_SHARED items are deduplicated, because callers either reuse a few items or
 * never reuse any.
 */
const MAX_SHARED = 1024;

/** Assigns an index to each item, so that a table of integers can refer to it. */
export class Pool<T> {
  private readonly items: T[] = [];
  private readonly numbers = new Map<T, number>();

  add(item: T): number {
    const known = this.numbers.get(item);
    if (known !== undefined) return known;
    if (this.items.length < MAX_SHARED) this.numbers.set(item, this.items.length);
    return this.items.push(item) - 1;
  }

  get(number: number): T {
    return this.items[number] as T;
  }

  /**
   * Returns a function that removes the items added after this call, except those among the first
   * MAX_SHARED.
   */
  mark(): () => void {
    const size = Math.max(this.items.length, MAX_SHARED);
    return () => this.items.splice(size);
  }
}
