import { fstatSync, writeSync } from "node:fs";
import { Writable } from "node:stream";

const PAUSE_MILLISECONDS = 5;
const sleepCell = new Int32Array(new SharedArrayBuffer(4));

/**
 * Synchronous stdout for a file or pipe. Node's file stream ignores partial writes, so a full disk
 * goes unnoticed. Its pipe stream buffers all unread output, and notices a closed pipe too late.
 */
class FileStream extends Writable {
  private readonly descriptor: number;

  constructor(descriptor: number) {
    super({ decodeStrings: true });
    this.descriptor = descriptor;
  }

  override _write(chunk: Buffer, _: BufferEncoding, done: (error?: Error) => void): void {
    try {
      for (let at = 0; at < chunk.length;) at += this.writeSome(chunk, at);
    } catch (error) {
      done(error as Error);
      return;
    }
    done();
  }

  private writeSome(chunk: Buffer, at: number): number {
    try {
      return writeSync(this.descriptor, chunk, at);
    } catch (error) {
      // Retry on EAGAIN: the pipe is full, and a process that shares it made it non-blocking.
      if ((error as NodeJS.ErrnoException).code !== "EAGAIN") throw error;
      Atomics.wait(sleepCell, 0, 0, PAUSE_MILLISECONDS);
      return 0;
    }
  }
}

/** Replaces stdout, if it is a file or pipe, with a stream that writes everything or fails. */
export function installSyncStdout(): void {
  const output = fstatSync(1);
  if (!output.isFile() && !output.isFIFO()) return;
  Object.defineProperty(process, "stdout", { value: new FileStream(1), configurable: true });
}
