import type { Context } from "hono";
import { areEqual } from "../../base/bytes.ts";
import { RecentlyUsed } from "./recently_used.ts";

/** The most bytes that an isolate keeps, and the largest answer that it keeps: popular answers are small. */
const KEPT_BYTES = 1024 * 1024;
const LARGEST_KEPT = 32 * 1024;
/** Counted in addition to each answer's body and key: its headers. */
const HEADERS_BYTES = 2 * 1024;

interface CachedResponse {
  readonly status: number;
  readonly headers: Headers;
  readonly body: ArrayBuffer;
  readonly bytes: number;
  readonly to: SubmittedDump | null;
}

/** The request body that an answer belongs to, and its Content-Type. */
interface SubmittedDump {
  readonly dump: Uint8Array;
  readonly contentType: string | null;
}

/** Answers to larger bodies aren't kept. */
const LARGEST_BODY = 16 * 1024;
/** How many bodies of one URL have their answers kept: the correct dump, and wrong ones of jobs that still fail. */
const MAX_BODIES = 16;

/**
 * Recent answers of an isolate, to be sent again without being made again. Only answers that depend on nothing but the request's
 * method, URL, Accept header and body are kept; their handlers say so with {@link HotAnswers.mayKeep}.
 */
export class HotAnswers {
  /** By key, the latest first. */
  private readonly answers = new RecentlyUsed<readonly CachedResponse[]>(KEPT_BYTES);
  /** Answers that may be kept, each with the submitted dump it belongs to, if there is one. */
  private readonly keepable = new WeakMap<Response, Uint8Array | null>();

  /** The kept answer to a request without a body. Null if there is none, or if the client wants to revalidate. */
  get(c: Context): Response | null {
    const { raw } = c.req;
    const key = keyOf(raw);
    const [answer] = this.answers.peek(key) ?? [];
    if (answer === undefined || raw.headers.has("If-None-Match")) return null;
    return this.given(key, answer);
  }

  /**
   * The kept answer to a request with a body, or null. To compare the bodies, this reads the request's body and puts it back.
   * Large or compressed bodies, those with a Content-Digest and those of another media type are left to the handler.
   */
  async getTo(c: Context): Promise<Response | null> {
    const { raw } = c.req;
    const { headers } = raw;
    const key = keyOf(raw);
    const candidates = (this.answers.peek(key) ?? []).filter(
      ({ to }) =>
        to !== null &&
        headers.get("Content-Length") === String(to.dump.length) &&
        headers.get("Content-Type") === to.contentType,
    );
    if (
      candidates.length === 0 ||
      headers.has("Content-Encoding") ||
      headers.has("Content-Digest")
    ) {
      return null;
    }
    const body = await raw.arrayBuffer().catch(() => null);
    // The body broke off. The handler can't read it either and reports that.
    if (body === null) return null;
    const answer = candidates.find(({ to }) => to && areEqual(new Uint8Array(body), to.dump));
    if (answer !== undefined) return this.given(key, answer);
    const { url, method, signal } = raw;
    c.req.raw = new Request(url, { method, headers, body, signal });
    return null;
  }

  /** Makes an answer the latest of its key, in place of another to the same body. */
  private use(key: string, answer: CachedResponse): void {
    const others = (this.answers.peek(key) ?? []).filter(
      ({ to }) => to && answer.to && !areEqual(to.dump, answer.to.dump),
    );
    const kept = [answer, ...others].slice(0, MAX_BODIES);
    const bytes = kept.reduce((sum, one) => sum + one.bytes, 0);
    this.answers.use(key, kept, bytes);
  }

  private given(key: string, answer: CachedResponse): Response {
    this.use(key, answer);
    const { status, headers, body } = answer;
    return new Response(body, { status, headers });
  }

  /**
   * Allows keeping a response for all requests with the same URL, method and Accept header. If `dump` is given, only for requests
   * with that body.
   */
  mayKeep(response: Response, dump: Uint8Array | null = null): void {
    if (dump === null || dump.length <= LARGEST_BODY) this.keepable.set(response, dump);
  }

  /** Keeps a response with its headers if that is allowed. Returns the response or an equal one. */
  async keep(c: Context, response: Response): Promise<Response> {
    const dump = this.keepable.get(response);
    if (dump === undefined) return response;
    const { status, headers } = response;
    const body = await response.arrayBuffer();
    const key = keyOf(c.req.raw);
    const contentType = c.req.raw.headers.get("Content-Type");
    // A submission may be a view of a much larger buffer.
    const to = dump === null ? null : { dump: dump.slice(), contentType };
    const size = body.byteLength + (dump?.length ?? 0);
    const bytes = size + 2 * (key.length + (contentType?.length ?? 0)) + HEADERS_BYTES;
    const answer = { status, headers: new Headers(headers), body, bytes, to };
    if (bytes <= LARGEST_KEPT) this.use(key, answer);
    return new Response(body, { status, headers });
  }
}

function keyOf({ method, url, headers }: Request): string {
  return `${method} ${url}\n${headers.get("Accept")}`;
}

const byRegistry = new WeakMap<object, HotAnswers>();

/** The kept answers of an application, which is identified by its registry of labs. */
export function hotAnswersOf(labs: object): HotAnswers {
  const known = byRegistry.get(labs) ?? new HotAnswers();
  byRegistry.set(labs, known);
  return known;
}
