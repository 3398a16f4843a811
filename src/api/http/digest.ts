import { parseDictionary, serializeDictionary } from "structured-headers";
import { concatenated } from "../../base/bytes.ts";
import { Problem } from "../../base/errors.ts";
import { bytesOfHex, hex } from "../../base/hex.ts";

/**
 * The supported algorithms by RFC 9530 name, with their WebCrypto name and digest size in bytes.
 */
const ALGORITHMS = {
  "sha-256": { name: "SHA-256", size: 32 },
  "sha-512": { name: "SHA-512", size: 64 },
} as const;

/** In characters: enough for one digest from every registered algorithm. */
const MAX_HEADER_LENGTH = 1024;

export type DigestAlgorithm = keyof typeof ALGORITHMS;

/** Formats a SHA-256 as a Repr-Digest header (RFC 9530). */
export function reprDigest(sha256: string): string {
  return serializeDictionary({ "sha-256": bytesOfHex(sha256) });
}

/** A digest from a Content-Digest header (RFC 9530), which covers the bytes as sent. */
export interface DeclaredDigest {
  readonly algorithm: DigestAlgorithm;
  readonly digest: Uint8Array;
}

/**
 * Parses a Content-Digest header. Throws `invalid-header` if it is malformed or has no supported
 * algorithm, because the client would otherwise assume that its digest was checked.
 */
export function parseContentDigest(header: string): DeclaredDigest[] {
  const malformed = (what: string): Problem =>
    new Problem("invalid-header", [
      { header: "Content-Digest", detail: `Content-Digest ${what}; expected sha-256=:<base64>:` },
    ]);
  if (header.length > MAX_HEADER_LENGTH)
    throw malformed(`has more than ${MAX_HEADER_LENGTH} characters`);
  let dictionary: ReturnType<typeof parseDictionary>;
  try {
    dictionary = parseDictionary(header);
  } catch {
    throw malformed("is not an RFC 9651 dictionary");
  }
  const declared: DeclaredDigest[] = [];
  for (const [name, [value]] of dictionary) {
    if (!Object.hasOwn(ALGORITHMS, name)) continue;
    if (!(value instanceof ArrayBuffer)) throw malformed(`has no byte sequence for ${name}`);
    const algorithm = name as DigestAlgorithm;
    const { size } = ALGORITHMS[algorithm];
    if (value.byteLength !== size) {
      throw malformed(`has ${value.byteLength} bytes for ${name}, not ${size}`);
    }
    declared.push({ algorithm, digest: new Uint8Array(value) });
  }
  if (declared.length === 0) throw malformed("has neither sha-256 nor sha-512");
  return declared;
}

/** Bodies up to this size are hashed in one call, which is cheaper than setting up a stream. */
const MAX_BUFFERED_BYTES = 4_096;

/** Computes a digest chunk by chunk with workerd's crypto.DigestStream. */
export class StreamedDigest {
  private readonly name: string;
  /** Everything written so far, until it exceeds {@link MAX_BUFFERED_BYTES}; then null. */
  private buffered: Uint8Array<ArrayBuffer> | null = new Uint8Array(0);
  private stream: DigestStream | null = null;
  private writer: WritableStreamDefaultWriter<ArrayBuffer | ArrayBufferView> | null = null;

  constructor(algorithm: DigestAlgorithm) {
    this.name = ALGORITHMS[algorithm].name;
  }

  /** The caller may reuse the chunk once the promise has resolved. */
  async write(chunk: Uint8Array): Promise<void> {
    const { buffered } = this;
    if (buffered !== null && buffered.length + chunk.length <= MAX_BUFFERED_BYTES) {
      this.buffered = concatenated([buffered, chunk]);
      return;
    }
    if (this.writer === null) {
      this.stream = new crypto.DigestStream(this.name);
      this.writer = this.stream.getWriter();
      this.buffered = null;
      if (buffered !== null && buffered.length > 0) await this.writer.write(buffered);
    }
    await this.writer.write(chunk);
  }

  async finish(): Promise<Uint8Array> {
    if (this.buffered !== null)
      return new Uint8Array(await crypto.subtle.digest(this.name, this.buffered));
    await this.writer?.close();
    return new Uint8Array(await (this.stream as DigestStream).digest);
  }
}

export function checkDigest({ algorithm, digest }: DeclaredDigest, actual: Uint8Array): void {
  if (hex(digest) === hex(actual)) return;
  throw new Problem("digest-mismatch", [
    {
      header: "Content-Digest",
      detail: `Content-Digest has ${algorithm} ${hex(digest)}, but the body hashes to ${hex(actual)}`,
    },
  ]);
}
