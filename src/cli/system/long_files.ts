import { createHash, type Hash } from "node:crypto";
import { closeSync, openSync, readSync, statSync } from "node:fs";
import { LIMITS } from "../../base/limits.ts";
import { isText } from "../../base/pasted/contents.ts";
import type { LongText, TextLines } from "../../files/compare/compare_long.ts";
import { UsageError } from "../arguments/usage.ts";
import { describeReadError, isLong } from "./files.ts";

const CHUNK_BYTES = 1024 * 1024;
const MAX_LINE_BYTES = 16 * CHUNK_BYTES;

export function longText(name: string): LongText {
  return { name, open: () => new FileLineReader(name) };
}

class FileLineReader implements TextLines {
  readonly name: string;
  private readonly descriptor: number;
  private readonly hash: Hash = createHash("sha256");
  /** Bytes that were read but not yet returned as lines. */
  private rest = Buffer.alloc(0);
  private isAtEnd = false;

  constructor(name: string) {
    this.name = name;
    try {
      this.descriptor = openSync(name, "r");
    } catch (error) {
      throw new UsageError(`${name}: ${describeReadError(error as NodeJS.ErrnoException)}`);
    }
    this.read();
    if (!isText(this.rest)) {
      this.close();
      throw new UsageError(
        isLong(name)
          ? `${name} exceeds the limit of ${LIMITS.file_bytes} bytes for binary files`
          : `${name} is binary, so it can't be compared with a file over ${LIMITS.file_bytes} bytes`,
      );
    }
  }

  next(): Buffer | null {
    let end = this.rest.indexOf(0x0a);
    while (end < 0 && !this.isAtEnd) {
      const { length } = this.rest;
      if (length > MAX_LINE_BYTES) {
        throw new UsageError(`${this.name} has a line of more than ${MAX_LINE_BYTES} bytes`);
      }
      this.read();
      end = this.rest.indexOf(0x0a, length);
    }
    const line = this.rest.subarray(0, end < 0 ? this.rest.length : end + 1);
    this.rest = this.rest.subarray(line.length);
    return line.length === 0 ? null : line;
  }

  get summary(): { readonly sha256: string; readonly size_bytes: number } {
    return { sha256: this.hash.copy().digest("hex"), size_bytes: statSync(this.name).size };
  }

  close(): void {
    closeSync(this.descriptor);
  }

  private read(): void {
    const chunk = Buffer.allocUnsafe(CHUNK_BYTES);
    const size = readSync(this.descriptor, chunk);
    this.isAtEnd = size === 0;
    this.hash.update(chunk.subarray(0, size));
    this.rest = Buffer.concat([this.rest, chunk.subarray(0, size)]);
  }
}
