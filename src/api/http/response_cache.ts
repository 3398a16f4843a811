import type { Context } from "hono";
import { areEqual } from "../../base/bytes.ts";
import { LruCache } from "./lru_cache.ts";

/** The cache's total size and maximum entry size. Frequently requested responses are small. */
const CACHE_BYTES = 1024 * 1024;
const MAX_ENTRY_BYTES = 32 * 1024;
/** Estimated size of an entry's headers, counted in addition to its body and key. */
const HEADERS_BYTES = 2 * 1024;

interface CachedResponse {
  readonly status: number;
  readonly headers: Headers;
  readonly body: ArrayBuffer;
  readonly bytes: number;
  readonly submitted: SubmittedDump | null;
}

/** The request body that a cached response belongs to, and its Content-Type. */
interface SubmittedDump {
  readonly dump: Uint8Array;
  readonly contentType: string | null;
}

/** Responses to larger request bodies aren't cached. */
const MAX_BODY_BYTES = 16 * 1024;
/** Distinct request bodies cached per URL: the correct dump, and wrong dumps from CI jobs that keep failing. */
const MAX_BODIES = 16;

/**
 * An isolate's cache of recent responses. Handlers opt in with {@link ResponseCache.markCacheable} if a response depends only on the
 * request's method, URL, Accept header and body.
 */
export class ResponseCache {
  /** The responses for each key, most recently used first. */
  private readonly entries = new LruCache<readonly CachedResponse[]>(CACHE_BYTES);
  /** Responses marked as cacheable, each with its submitted dump, if any. */
  private readonly cacheable = new WeakMap<Response, Uint8Array | null>();

  /** The cached response to a request without a body. Null on a miss, or if the client is revalidating. */
  get(c: Context): Response | null {
    const { raw } = c.req;
    const key = keyOf(raw);
    const [entry] = this.entries.peek(key) ?? [];
    if (entry === undefined || raw.headers.has("If-None-Match")) return null;
    return this.serve(key, entry);
  }

  /**
   * The cached response to a request with a body, or null. Reads the body to compare it, and restores it on a miss. Large or
   * compressed bodies, bodies with a Content-Digest and other media types always miss.
   */
  async getByBody(c: Context): Promise<Response | null> {
    const { raw } = c.req;
    const { headers } = raw;
    const key = keyOf(raw);
    const candidates = (this.entries.peek(key) ?? []).filter(
      ({ submitted }) =>
        submitted !== null &&
        headers.get("Content-Length") === String(submitted.dump.length) &&
        headers.get("Content-Type") === submitted.contentType,
    );
    if (
      candidates.length === 0 ||
      headers.has("Content-Encoding") ||
      headers.has("Content-Digest")
    ) {
      return null;
    }
    const body = await raw.arrayBuffer().catch(() => null);
    // Reading the body failed. The handler will fail too, and report the error.
    if (body === null) return null;
    const entry = candidates.find(
      ({ submitted }) => submitted && areEqual(new Uint8Array(body), submitted.dump),
    );
    if (entry !== undefined) return this.serve(key, entry);
    const { url, method, signal } = raw;
    c.req.raw = new Request(url, { method, headers, body, signal });
    return null;
  }

  /** Moves a response to the front of its key's list, replacing any entry for the same request body. */
  private use(key: string, entry: CachedResponse): void {
    const others = (this.entries.peek(key) ?? []).filter(
      ({ submitted }) =>
        submitted && entry.submitted && !areEqual(submitted.dump, entry.submitted.dump),
    );
    const retained = [entry, ...others].slice(0, MAX_BODIES);
    const bytes = retained.reduce((sum, one) => sum + one.bytes, 0);
    this.entries.use(key, retained, bytes);
  }

  private serve(key: string, entry: CachedResponse): Response {
    this.use(key, entry);
    const { status, headers, body } = entry;
    return new Response(body, { status, headers });
  }

  /**
   * Allows reusing a response for requests with the same URL, method and Accept header. If `dump` is given, the request body must
   * equal it too.
   */
  markCacheable(response: Response, dump: Uint8Array | null = null): void {
    if (dump === null || dump.length <= MAX_BODY_BYTES) this.cacheable.set(response, dump);
  }

  /** Caches a response if it is marked as cacheable. Returns the response, or a copy if its body was consumed. */
  async store(c: Context, response: Response): Promise<Response> {
    const dump = this.cacheable.get(response);
    if (dump === undefined) return response;
    const { status, headers } = response;
    const body = await response.arrayBuffer();
    const key = keyOf(c.req.raw);
    const contentType = c.req.raw.headers.get("Content-Type");
    // A submission may be a view of a much larger buffer.
    const submitted = dump === null ? null : { dump: dump.slice(), contentType };
    const size = body.byteLength + (dump?.length ?? 0);
    const bytes = size + 2 * (key.length + (contentType?.length ?? 0)) + HEADERS_BYTES;
    const entry = { status, headers: new Headers(headers), body, bytes, submitted };
    if (bytes <= MAX_ENTRY_BYTES) this.use(key, entry);
    return new Response(body, { status, headers });
  }
}

function keyOf({ method, url, headers }: Request): string {
  return `${method} ${url}\n${headers.get("Accept")}`;
}

const byRegistry = new WeakMap<object, ResponseCache>();

/** The response cache of the app with this lab registry. */
export function responseCacheOf(labs: object): ResponseCache {
  const known = byRegistry.get(labs) ?? new ResponseCache();
  byRegistry.set(labs, known);
  return known;
}
