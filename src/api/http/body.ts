import { Problem } from "../../base/errors.ts";
import type { Compression, Decompress } from "../../base/pace.ts";
import { checkDigest, type PromisedDigest, parseContentDigest, StreamedDigest } from "./digest.ts";

/** How many bytes to read at a time. The default reader returns pieces of 4 KiB, which takes four times as long. */
const CHUNK_BYTES = 64 * 1024;
/** Pause after this many bytes: reading what has already arrived never waits, so other requests would get no turn. */
const BYTES_AT_ONCE = 256 * 1024;

type Take = (piece: Uint8Array) => void | Promise<void>;

/** What a request's headers say about its body. */
export interface BodyPlan {
  readonly isGzip: boolean;
  readonly promised: readonly PromisedDigest[];
}

/**
 * Reads Content-Encoding and Content-Digest, so that errors in them are found before any work is done. Throws
 * `unsupported-encoding` and `invalid-header`.
 */
export function planBody(headers: Headers): BodyPlan {
  const header = headers.get("Content-Digest");
  return {
    isGzip: isGzipped(headers.get("Content-Encoding")),
    promised: header === null ? [] : parseContentDigest(header),
  };
}

/**
 * Reads a request's body to its end, decompresses it and passes it to `sink` in pieces, each valid only during the call.
 * `limit` applies to the bytes as sent and again to the decompressed ones; they are counted as they arrive, whatever
 * Content-Length says. Checks Content-Digest if it was sent.
 *
 * Throws `body-too-large`, `invalid-body` (the body breaks off or isn't gzip) and `digest-mismatch`.
 */
export async function readBody(
  request: Request,
  { isGzip, promised }: BodyPlan,
  limit: number,
  sink: Take,
): Promise<void> {
  const digests = promised.map(({ algorithm }) => new StreamedDigest(algorithm));
  const inflation = isGzip ? new Inflation(new Intake(INFLATED, limit, sink)) : null;
  const wire = new Intake(WIRE, limit, async (piece) => {
    for (const digest of digests) await digest.write(piece);
    await (inflation === null ? sink(piece) : inflation.push(piece));
  });
  try {
    if (isSmall(request)) await readAtOnce(request, wire);
    else if (request.body !== null) await readAll(request.body, wire);
    await inflation?.finish();
  } catch (error) {
    await inflation?.abort(error);
    throw error;
  }

  for (const [i, digest] of digests.entries()) {
    const actual = await digest.finish();
    const promise = promised[i];
    if (promise !== undefined) checkDigest(promise, actual);
  }
}

/** Unpacks bytes that are in memory, as carefully as a body. */
export const decompress: Decompress = async (bytes, method, take) => {
  const inflation = new Inflation(
    new Intake(INFLATED, Infinity, (piece) => take(piece.slice())),
    method,
  );
  try {
    await inflation.push(bytes);
    await inflation.finish();
    return true;
  } catch (error) {
    await inflation.abort(error);
    if (error instanceof Problem && error.code === "invalid-body") return false;
    throw error;
  }
};

function isGzipped(contentEncoding: string | null): boolean {
  const coding = (contentEncoding ?? "identity").trim().toLowerCase();
  if (coding === "identity" || coding === "") return false;
  if (coding === "gzip" || coding === "x-gzip") return true;
  throw new Problem(
    "unsupported-encoding",
    [
      {
        header: "Content-Encoding",
        detail: `Content-Encoding is ${JSON.stringify(coding.slice(0, 80))}; expected gzip or identity`,
      },
    ],
    { "Accept-Encoding": "gzip, identity" },
  );
}

/** How errors describe the size of a stream, and a stream that breaks off. */
interface StreamKind {
  readonly size: string;
  readonly broken: string;
}

const WIRE: StreamKind = {
  size: "",
  broken: "the body broke off: the connection was lost, or its framing is not valid",
};
const INFLATED: StreamKind = {
  size: " after decompression",
  broken: "the body is not one complete gzip stream, as Content-Encoding says it is",
};

/** Passes on the pieces of a stream: counts them against the limit, and lets other requests work in between. */
class Intake {
  private readonly kind: StreamKind;
  private readonly limit: number;
  private readonly sink: Take;
  private total = 0;
  private pause = BYTES_AT_ONCE;

  constructor(kind: StreamKind, limit: number, sink: Take) {
    this.kind = kind;
    this.limit = limit;
    this.sink = sink;
  }

  async take(piece: Uint8Array): Promise<void> {
    if (piece.length === 0) return;
    const { limit } = this;
    this.total += piece.length;
    if (this.total > limit) {
      const detail = `the body has more than ${limit} bytes${this.kind.size}; expected at most ${limit}`;
      throw new Problem("body-too-large", [{ detail, offset: limit }]);
    }
    await this.sink(piece);
    if (this.total < this.pause) return;
    this.pause = this.total + BYTES_AT_ONCE;
    await afterMoment().moment;
  }

  /** Waits for the stream. If that fails, throws a Problem that says how far it came. */
  unbroken<T>(promise: Promise<T>): Promise<T> {
    return promise.catch(() => {
      throw new Problem("invalid-body", [{ detail: this.kind.broken, offset: this.total }]);
    });
  }
}

/** Reads a stream to its end. */
async function readAll(stream: ReadableStream<Uint8Array>, intake: Intake): Promise<void> {
  const reader = stream.getReader({ mode: "byob" });
  let buffer = new Uint8Array(CHUNK_BYTES);
  try {
    for (;;) {
      const { value, done } = await intake.unbroken(reader.readAtLeast(CHUNK_BYTES, buffer));
      if (value !== undefined) await intake.take(value);
      if (done || value === undefined) return;
      buffer = new Uint8Array(value.buffer, 0, CHUNK_BYTES);
    }
  } catch (error) {
    await reader.cancel(error).catch(() => undefined);
    throw error;
  }
}

/** Whether Content-Length is small. The runtime then reads no more than that; chunked bodies have no Content-Length. */
function isSmall({ headers }: Request): boolean {
  const length = headers.get("Content-Length");
  return length !== null && /^[0-9]{1,5}$/.test(length) && Number(length) <= CHUNK_BYTES;
}

/** Reads a small body in one call. A reader would take longer than all checks of the body together. */
async function readAtOnce(request: Request, intake: Intake): Promise<void> {
  await intake.take(new Uint8Array(await intake.unbroken(request.arrayBuffer())));
}

/**
 * How many compressed bytes the decompressor gets at a time. It keeps all its output in memory, up to 1032 times as much, so
 * the next bytes must wait until that has been read.
 */
const SLICE_BYTES = 1024;

type Reading = ReadableStreamReadResult<Uint8Array<ArrayBuffer>>;

/** A decompressor that gets more input only after all its output has been read. */
class Inflation {
  private readonly writer: WritableStreamDefaultWriter<Uint8Array>;
  private readonly reader: ReadableStreamBYOBReader;
  private readonly intake: Intake;
  private buffer = new Uint8Array(CHUNK_BYTES);
  /** The current read. */
  private reading: Promise<Reading> | null = null;

  constructor(intake: Intake, method: Compression = "gzip") {
    const { readable, writable } = new DecompressionStream(method);
    this.writer = writable.getWriter();
    this.reader = readable.getReader({ mode: "byob" });
    this.intake = intake;
  }

  async push(piece: Uint8Array): Promise<void> {
    for (let i = 0; i < piece.length; i += SLICE_BYTES) {
      // A copy: the decompressor may keep the slice, while the piece's buffer is reused.
      await this.pushSlice(piece.slice(i, i + SLICE_BYTES));
    }
  }

  private async pushSlice(slice: Uint8Array): Promise<void> {
    await this.takeWhile(this.writer.write(slice));
    // Output is available immediately, so if a read is still waiting after a moment, there is none.
    for (let size = CHUNK_BYTES; size === CHUNK_BYTES; ) {
      const { moment, cancel } = afterMoment();
      const read = await this.intake.unbroken(Promise.race([this.read(), moment]));
      cancel();
      if (read === null) return;
      size = await this.take(read);
    }
  }

  async finish(): Promise<void> {
    await this.takeWhile(this.writer.close());
    for (;;) {
      const read = await this.intake.unbroken(this.read());
      await this.take(read);
      if (read.done) return;
    }
  }

  async abort(reason: unknown): Promise<void> {
    await Promise.allSettled([this.writer.abort(reason), this.reader.cancel(reason)]);
  }

  /** Passes on the output until a write has ended. */
  private async takeWhile(writing: Promise<void>): Promise<void> {
    const written = writing.then(() => null);
    for (;;) {
      const read = await this.intake.unbroken(Promise.race([written, this.read()]));
      if (read === null) return;
      await this.take(read);
      if (read.done) {
        await this.intake.unbroken(written);
        return;
      }
    }
  }

  private read(): Promise<Reading> {
    this.reading ??= this.reader.read(this.buffer);
    return this.reading;
  }

  /** Passes on a piece of output and returns its size in bytes. */
  private async take({ value, done }: Reading): Promise<number> {
    if (done || value === undefined) return 0;
    await this.intake.take(value);
    this.buffer = new Uint8Array(value.buffer, 0, CHUNK_BYTES);
    this.reading = null;
    return value.length;
  }
}

/** Resolves after everything that is ready has run. */
function afterMoment(): { moment: Promise<null>; cancel: () => void } {
  const { promise, resolve } = Promise.withResolvers<null>();
  const timer = setTimeout(() => resolve(null), 0);
  return { moment: promise, cancel: () => clearTimeout(timer) };
}
