import { randomUUID } from "node:crypto";
import { closeSync, openSync, readSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { UsageError } from "../arguments/usage.ts";

const MEMORY_BYTES = 64 * 1024 * 1024;

/**
 * Holds outputs until all cases have run. Overflow goes to an unlinked temporary file, so a crash
 * leaves nothing behind.
 */
export class DumpSpool {
  private freeMemory: number;
  private descriptor: number | null = null;
  private size = 0;

  constructor(memoryBytes = MEMORY_BYTES) {
    this.freeMemory = memoryBytes;
  }

  /** Stores the bytes, and returns a function that retrieves them. */
  keep(bytes: Uint8Array): () => Uint8Array {
    if (bytes.length > this.freeMemory) return this.append(bytes);
    this.freeMemory -= bytes.length;
    // Copy, because a view would retain its whole buffer.
    const copy = new Uint8Array(bytes);
    return () => copy;
  }

  close(): void {
    if (this.descriptor !== null) closeSync(this.descriptor);
  }

  private append(bytes: Uint8Array): () => Uint8Array {
    try {
      this.descriptor ??= openNameless();
      writeFileSync(this.descriptor, bytes);
    } catch (error) {
      throw new UsageError(`${tmpdir()} can't hold the new dumps: ${(error as Error).message}`);
    }
    const [descriptor, position, length] = [this.descriptor, this.size, bytes.length];
    this.size += length;
    return () => {
      const read = new Uint8Array(length);
      if (readSync(descriptor, read, { position }) === length) return read;
      throw new Error("its temporary copy is truncated");
    };
  }
}

function openNameless(): number {
  const file = join(tmpdir(), `assay-dumps-${randomUUID()}`);
  const descriptor = openSync(file, "wx+", 0o600);
  rmSync(file);
  return descriptor;
}
