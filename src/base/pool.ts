/** Readers use a few items over and over, or else a new one each time, which isn't worth remembering. */
const MAX_SHARED = 1024;

/** Gives items numbers, so that a table of integers can refer to them. */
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

  /** Returns a function that frees the items that are added from here on, unless they are shared. */
  mark(): () => void {
    const size = Math.max(this.items.length, MAX_SHARED);
    return () => this.items.splice(size);
  }
}
