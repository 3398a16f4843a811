import { Problem } from "../../base/errors.ts";
import {
  checkDigest,
  type DeclaredDigest,
  parseContentDigest,
  StreamedDigest,
} from "../http/digest.ts";

/** The read size. The default reader's 4 KiB chunks make reading four times slower. */
export const BODY_CHUNK_BYTES = 64 * 1024;
/** Yield after this many bytes: buffered reads never block, so they would starve other requests. */
const BYTES_PER_SLICE = 256 * 1024;

type ChunkSink = (chunk: Uint8Array) => void | Promise<void>;

/** A body's encoding and digests, as declared in the request headers. */
export interface BodyPlan {
  readonly isGzip: boolean;
  readonly declaredDigests: readonly DeclaredDigest[];
}

/**
 * Parses Content-Encoding and Content-Digest up front, so that a bad header fails before any work
 * is done. Throws `unsupported-encoding` or `invalid-header`.
 */
export function planBody(headers: Headers): BodyPlan {
  const header = headers.get("Content-Digest");
  return {
    isGzip: isGzipped(headers.get("Content-Encoding")),
    declaredDigests: header === null ? [] : parseContentDigest(header),
  };
}

/** A body's decompressed size according to its headers; infinite if they don't tell. */
export function announcedBytes({ headers }: Request, { isGzip }: BodyPlan): number {
  const length = headers.get("Content-Length");
  return isGzip || length === null ? Number.POSITIVE_INFINITY : Number(length);
}

/**
 * Decompresses a request body and passes it to `sink` in chunks, each valid only during the call.
 * `limit` applies both before and after decompression, to the bytes actually received. Checks
 * Content-Digest if it was sent.
 *
 * Throws `body-too-large`, `invalid-body` (truncated or not gzip) or `digest-mismatch`.
 */
export async function readBody(
  request: Request,
  { isGzip, declaredDigests }: BodyPlan,
  limit: number,
  sink: ChunkSink,
): Promise<void> {
  const digests = new Map(
    declaredDigests.map((sent) => [sent, new StreamedDigest(sent.algorithm)]),
  );
  const inflater = isGzip ? await createInflater(new LimitedSink(INFLATED, limit, sink)) : null;
  const wire = new LimitedSink(WIRE, limit, async (chunk) => {
    for (const digest of digests.values()) await digest.write(chunk);
    await (inflater === null ? sink(chunk) : inflater.push(chunk));
  });
  if (isSmall(request)) await readAtOnce(request, wire);
  else if (request.body !== null) await readAll(request.body, wire);
  inflater?.finish();

  for (const [sent, digest] of digests) checkDigest(sent, await digest.finish());
}

/** Creates a streaming gzip decompressor that writes to `intake`. */
async function createInflater(intake: LimitedSink) {
  const { Decompressor } = await import("../../base/decompressor.ts");
  const decompressor = new Decompressor("gzip");
  return {
    async push(input: Uint8Array): Promise<void> {
      for (const chunk of decompressor.push(input)) await intake.take(chunk);
      if (decompressor.isDamaged) throw intake.readError();
    },
    finish(): void {
      if (!decompressor.isComplete) throw intake.readError();
    },
  };
}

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

/** Error wording for a stream: `size` follows its byte count; `broken` describes a failed read. */
interface StreamKind {
  readonly size: string;
  readonly broken: string;
}

const WIRE: StreamKind = {
  size: "",
  broken: "the body is truncated: the connection was lost, or its framing is invalid",
};
const INFLATED: StreamKind = {
  size: " after decompression",
  broken: "Content-Encoding is gzip, but the body is not one complete gzip stream",
};

/** Forwards chunks to a sink, enforces the size limit, and regularly yields to other requests. */
class LimitedSink {
  private readonly kind: StreamKind;
  private readonly limit: number;
  private readonly sink: ChunkSink;
  private total = 0;
  private nextPauseAt = BYTES_PER_SLICE;

  constructor(kind: StreamKind, limit: number, sink: ChunkSink) {
    this.kind = kind;
    this.limit = limit;
    this.sink = sink;
  }

  async take(chunk: Uint8Array): Promise<void> {
    if (chunk.length === 0) return;
    const { limit } = this;
    this.total += chunk.length;
    if (this.total > limit) {
      const detail = `the body exceeds the limit of ${limit} bytes${this.kind.size}`;
      throw new Problem("body-too-large", [{ detail, offset: limit }]);
    }
    await this.sink(chunk);
    if (this.total < this.nextPauseAt) return;
    this.nextPauseAt = this.total + BYTES_PER_SLICE;
    await new Promise((resolve) => setTimeout(resolve, 0));
  }

  /** Awaits a read, and turns a failure into a Problem with the current offset. */
  guardRead<T>(promise: Promise<T>): Promise<T> {
    return promise.catch(() => {
      throw this.readError();
    });
  }

  readError(): Problem {
    return new Problem("invalid-body", [{ detail: this.kind.broken, offset: this.total }]);
  }
}

/** A body read in progress. It outlives the handler if the handler gives up on a slow client. */
interface Reading {
  readonly ended: Promise<void>;
}

const READINGS = new WeakMap<ReadableStream<Uint8Array>, Reading>();

/** Reads a stream to its end. After an error, the rest stays readable. */
function readAll(stream: ReadableStream<Uint8Array>, intake: LimitedSink): Promise<void> {
  const reader = stream.getReader({ mode: "byob" });
  const ended = readChunks(reader, intake).finally(() => reader.releaseLock());
  READINGS.set(stream, { ended });
  return ended;
}

async function readChunks(reader: ReadableStreamBYOBReader, intake: LimitedSink): Promise<void> {
  let buffer = new Uint8Array(BODY_CHUNK_BYTES);
  for (;;) {
    const { value, done } = await intake.guardRead(reader.readAtLeast(BODY_CHUNK_BYTES, buffer));
    if (value !== undefined) await intake.take(value);
    if (done || value === undefined) return;
    buffer = new Uint8Array(value.buffer, 0, BODY_CHUNK_BYTES);
  }
}

/** Discards the rest of a body. Stops silently after `max` bytes, or if the read fails. */
export async function discardRest(stream: ReadableStream<Uint8Array>, max: number): Promise<void> {
  await READINGS.get(stream)?.ended.catch(() => undefined);
  // Skip a body that `readAtOnce` consumed, which stays locked.
  if (stream.locked) return;
  await readAll(stream, new LimitedSink(WIRE, max, () => {})).catch(() => undefined);
}

/**
 * Whether Content-Length declares a small body. It can be trusted: the runtime reads no more than
 * that, and chunked bodies have no Content-Length.
 */
function isSmall({ headers }: Request): boolean {
  const length = headers.get("Content-Length");
  return length !== null && /^[0-9]{1,5}$/.test(length) && Number(length) <= BODY_CHUNK_BYTES;
}

/** Reads a small body in one call. Using a reader would cost more than checking the body. */
async function readAtOnce(request: Request, intake: LimitedSink): Promise<void> {
  await intake.take(new Uint8Array(await intake.guardRead(request.arrayBuffer())));
}
