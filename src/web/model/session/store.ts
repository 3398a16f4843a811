import { hex } from "../../../base/hex.ts";
import { LIMITS } from "../../../base/limits.ts";

/** An immutable value that is too large for a history entry, which has only its id. */
export interface Held {
  readonly id: string;
  /** The bytes of memory that it takes, roughly. */
  readonly size: number;
}

/** The values that Back and Forward can restore, by id, with the least recently used first. */
export type Store = ReadonlyMap<string, Held>;

const MAX_HELD_BYTES = 4 * LIMITS.body_bytes;

/** Random, because history entries outlive the page, and a reload must not reuse their ids. */
export function newId(): string {
  return hex(crypto.getRandomValues(new Uint8Array(8)));
}

/** Adds values, and forgets the oldest ones that exceed the memory budget. */
export function hold(store: Store, ...values: readonly (Held | null)[]): Store {
  const next = new Map(store);
  for (const value of values.filter((candidate) => candidate !== null)) {
    next.delete(value.id);
    next.set(value.id, value);
  }
  let total = [...next.values()].reduce((sum, { size }) => sum + size, 0);
  for (const { id, size } of next.values()) {
    if (total <= MAX_HELD_BYTES) break;
    next.delete(id);
    total -= size;
  }
  return next;
}

/** Returns null if a reload or the memory budget has lost the value. */
export function recall<T extends Held>(store: Store, id: string | null | undefined): T | null {
  return (store.get(id ?? "") as T | undefined) ?? null;
}
