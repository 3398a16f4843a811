import { areEqual } from "../../base/bytes.ts";
import { LruCache } from "../../base/lru_cache.ts";
import type { AppContext, Middleware } from "../http/app_env.ts";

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
/** The most bodies cached per URL: the correct dump, and wrong ones from failing CI jobs. */
const MAX_BODIES = 16;

/** Caches recent responses in the isolate. A handler opts in by setting `cacheable`. */
export function responseCache(): Middleware {
  const cache = new ResponseCache();
  return async (c, next) => {
    const { method } = c.req;
    if (method === "HEAD") return next();
    const cached = method === "POST" ? await cache.getByBody(c) : cache.get(c);
    if (cached !== null) return cached;
    await next();
    const { response, dump = null } = c.get("cacheable") ?? {};
    // Skip caching if the handler ended up sending a different response, such as 304.
    if (response !== c.res || (dump?.length ?? 0) > MAX_BODY_BYTES) return;
    // Clear `c.res` first, or Hono would copy every header into the new response again.
    c.res = undefined;
    c.res = await cache.store(c, response, dump);
  };
}

class ResponseCache {
  /** The responses for each key, most recently used first. */
  private readonly entries = new LruCache<readonly CachedResponse[]>(CACHE_BYTES);

  /**
   * Looks up a request without a body. Returns null on a miss, or if the client is revalidating.
   */
  get(c: AppContext): Response | null {
    const { raw } = c.req;
    const key = keyOf(raw);
    const [entry] = this.entries.peek(key) ?? [];
    if (entry === undefined || raw.headers.has("If-None-Match")) return null;
    return this.serve(key, entry);
  }

  /**
   * Looks up a request by its body, which is restored on a miss. A large or compressed body, a
   * Content-Digest or a different Content-Type always misses.
   */
  async getByBody(c: AppContext): Promise<Response | null> {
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
    // Treat an unreadable body as a miss. The handler will fail too, and report the error.
    if (body === null) return null;
    const entry = candidates.find(
      ({ submitted }) => submitted && areEqual(new Uint8Array(body), submitted.dump),
    );
    if (entry !== undefined) return this.serve(key, entry);
    const { url, method, signal } = raw;
    c.req.raw = new Request(url, { method, headers, body, signal });
    return null;
  }

  /**
   * Moves a response to the front of its key's list, replacing any entry for the same request body.
   */
  private use(key: string, entry: CachedResponse): void {
    const others = (this.entries.peek(key) ?? []).filter(
      ({ submitted }) =>
        submitted && entry.submitted && !areEqual(submitted.dump, entry.submitted.dump),
    );
    const retained = [entry, ...others].slice(0, MAX_BODIES);
    const bytes = retained.reduce((sum, cached) => sum + cached.bytes, 0);
    this.entries.use(key, retained, bytes);
  }

  private serve(key: string, entry: CachedResponse): Response {
    this.use(key, entry);
    const { status, headers, body } = entry;
    return new Response(body, { status, headers });
  }

  /**
   * Caches a response unless it is too large. Always consumes its body, so send the returned copy
   * instead.
   */
  async store(c: AppContext, response: Response, dump: Uint8Array | null): Promise<Response> {
    const { status, headers } = response;
    const body = await response.arrayBuffer();
    const key = keyOf(c.req.raw);
    const contentType = c.req.raw.headers.get("Content-Type");
    // Copy the dump, since it may be a view of a much larger buffer.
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
