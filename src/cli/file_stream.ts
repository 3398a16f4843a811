import { fstatSync, writeSync } from "node:fs";
import { Writable } from "node:stream";

const PAUSE_MILLISECONDS = 5;
const sleepCell = new Int32Array(new SharedArrayBuffer(4));

/**
 * Synchronous standard output to a file or a pipe. Node's own file stream ignores a partial write, so a full disk goes unnoticed.
 * Its pipe stream buffers all unread output in memory, and notices too late that the reader has closed the pipe.
 */
class FileStream extends Writable {
  private readonly descriptor: number;

  constructor(descriptor: number) {
    super({ decodeStrings: true });
    this.descriptor = descriptor;
  }

  override _write(chunk: Buffer, _: BufferEncoding, done: (error?: Error) => void): void {
    try {
      for (let at = 0; at < chunk.length; ) at += this.writeSome(chunk, at);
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
      // The pipe is full, and another process that shares it has made it non-blocking.
      if ((error as NodeJS.ErrnoException).code !== "EAGAIN") throw error;
      Atomics.wait(sleepCell, 0, 0, PAUSE_MILLISECONDS);
      return 0;
    }
  }
}

/** From here on, output to a file or a pipe is written in full or ends in an error. */
export function installSyncStdout(): void {
  const output = fstatSync(1);
  if (!output.isFile() && !output.isFIFO()) return;
  Object.defineProperty(process, "stdout", { value: new FileStream(1), configurable: true });
}
