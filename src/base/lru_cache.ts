/** A cache with a size limit in bytes. Evicts the least recently used values first. */
export class LruCache<Value, Key = string> {
  /** Ordered from least to most recently used. */
  private readonly entries = new Map<Key, { readonly value: Value; readonly bytes: number }>();
  private readonly maxBytes: number;
  private bytes = 0;

  constructor(maxBytes: number) {
    this.maxBytes = maxBytes;
  }

  /** Returns a value without marking it as used. */
  peek(key: Key): Value | undefined {
    return this.entries.get(key)?.value;
  }

  /**
   * Stores a value as the most recently used, and evicts entries until the cache fits. A value that
   * can't fit isn't stored.
   */
  use(key: Key, value: Value, bytes: number): void {
    this.drop(key);
    if (bytes > this.maxBytes) return;
    this.entries.set(key, { value, bytes });
    this.bytes += bytes;
    for (const oldest of this.entries.keys()) {
      if (this.bytes <= this.maxBytes) return;
      this.drop(oldest);
    }
  }

  drop(key: Key): void {
    this.bytes -= this.entries.get(key)?.bytes ?? 0;
    this.entries.delete(key);
  }
}
