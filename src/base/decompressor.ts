import {
  Z_BUF_ERROR,
  Z_NO_FLUSH,
  Z_OK,
  Z_STREAM_END,
  ZStream,
  zlibInflate,
  zlibInflateInit2,
  zlibInflateReset,
} from "pako";

/** zlib's `windowBits` parameter also selects the format. */
const WINDOW_BITS = { gzip: 31, deflate: 15, "deflate-raw": -15 };

export type Compression = keyof typeof WINDOW_BITS;

const MAX_OUTPUT_BYTES = 64 * 1024;
/** Input per step is limited too, because empty blocks take time but produce no output. */
const MAX_INPUT_BYTES = 16 * 1024;

/**
 * Decompresses in short steps, and only as far as the caller reads. Import it lazily: few requests
 * need it.
 *
 * DecompressionStream is unsuitable: in workerd it unpacks all input at once, and runtimes disagree
 * about trailing bytes. This class follows `gzip -t`: a gzip file may have several members,
 * followed by zeros. Any other trailing byte is corruption.
 */
export class Decompressor {
  private readonly stream = new ZStream();
  private readonly method: Compression;
  private state: "data" | "end" | "padding" | "damaged" = "data";

  constructor(method: Compression) {
    this.method = method;
    this.stream.output = new Uint8Array(MAX_OUTPUT_BYTES);
    zlibInflateInit2(this.stream, WINDOW_BITS[method]);
  }

  /** Whether the input so far is a complete stream. */
  get isComplete(): boolean {
    return this.state === "end" || this.state === "padding";
  }

  /** Whether the input is corrupt, regardless of what follows. */
  get isDamaged(): boolean {
    return this.state === "damaged";
  }

  /**
   * Takes more input, and yields each step's output. A chunk may be empty, and the next one
   * overwrites it.
   */
  *push(input: Uint8Array): Generator<Uint8Array> {
    const { stream } = this;
    stream.input = input;
    stream.next_in = 0;
    while (!this.isDamaged) {
      stream.avail_in = Math.min(MAX_INPUT_BYTES, input.length - stream.next_in);
      stream.next_out = 0;
      stream.avail_out = MAX_OUTPUT_BYTES;
      this.step();
      yield stream.output.subarray(0, stream.next_out);
      // After a full chunk, more output may come without more input.
      if (stream.next_in === input.length && stream.avail_out > 0) return;
    }
  }

  private step(): void {
    const { stream } = this;
    do {
      if (this.state === "data") this.inflate();
      else if (stream.avail_in > 0) this.readAfterEnd();
    } while (stream.avail_in > 0 && stream.avail_out > 0 && !this.isDamaged);
  }

  private inflate(): void {
    const status = zlibInflate(this.stream, Z_NO_FLUSH);
    if (status === Z_STREAM_END) this.state = "end";
    // Z_BUF_ERROR only means that more input is needed.
    else if (status !== Z_OK && status !== Z_BUF_ERROR) this.state = "damaged";
  }

  private readAfterEnd(): void {
    const { stream } = this;
    const isGzip = this.method === "gzip";
    if (isGzip && stream.input[stream.next_in] === 0) {
      this.state = "padding";
      stream.next_in++;
      stream.avail_in--;
    } else if (isGzip && this.state === "end") {
      this.state = "data";
      zlibInflateReset(stream);
    } else this.state = "damaged";
  }
}
