import { fstatSync, writeSync } from "node:fs";
import { Writable } from "node:stream";

const PAUSE_MILLISECONDS = 5;
const clock = new Int32Array(new SharedArrayBuffer(4));

/**
 * Standard output to a file or a pipe, written at once. Node's own stream to a file writes once: if the disk is full, it takes the
 * part that fitted for the whole. Its stream to a pipe keeps in memory what the reader hasn't taken, and notices too late that the
 * reader has gone.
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
      // The pipe is full, and somebody else who has it doesn't want to wait for it.
      if ((error as NodeJS.ErrnoException).code !== "EAGAIN") throw error;
      Atomics.wait(clock, 0, 0, PAUSE_MILLISECONDS);
      return 0;
    }
  }
}

/** From here on, output to a file or a pipe is written in full or ends in an error. */
export function writeAtOnce(): void {
  const output = fstatSync(1);
  if (!output.isFile() && !output.isFIFO()) return;
  Object.defineProperty(process, "stdout", { value: new FileStream(1), configurable: true });
}
