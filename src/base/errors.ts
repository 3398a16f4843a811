/** Every error code, with its HTTP status. A mismatch between two dumps is a result, not an error. */
export const PROBLEMS = {
  "invalid-parameters": { status: 400, title: "The parameters are not valid" },
  "invalid-body": { status: 400, title: "The body is not valid" },
  "invalid-header": { status: 400, title: "A header is not valid" },
  "digest-mismatch": { status: 400, title: "The body doesn't match Content-Digest" },
  "work-limit-exceeded": { status: 400, title: "The request needs too much work" },
  "origin-not-allowed": { status: 403, title: "Web pages from this origin can't use this URL" },
  "not-found": { status: 404, title: "There is nothing at this URL" },
  "needs-simulation": { status: 404, title: "The lab's dumps are recorded, not simulated" },
  "method-not-allowed": { status: 405, title: "This URL doesn't support this method" },
  "not-acceptable": { status: 406, title: "No format in Accept is available" },
  "body-too-large": { status: 413, title: "The body is too large" },
  "unsupported-media-type": { status: 415, title: "The media type is not supported" },
  "unsupported-encoding": { status: 415, title: "The Content-Encoding is not supported" },
  "too-many-requests": { status: 429, title: "Too many requests" },
  "oracle-inconsistent": { status: 500, title: "The oracle contradicts a published hash" },
  "lab-file": { status: 500, title: "A lab file can't be used" },
  "internal-error": { status: 500, title: "The oracle failed" },
  unavailable: { status: 503, title: "The oracle is temporarily unavailable" },
} as const;

/** The status for a client that disconnected before the response. The client never sees it. */
export const CLIENT_GONE = 499;

export type ProblemCode = keyof typeof PROBLEMS;

/** An error in a parameter, a header or the body. */
export interface ProblemItem {
  readonly detail: string;
  readonly parameter?: string;
  readonly header?: string;
  /** A JSON pointer (RFC 6901) into a JSON body. */
  readonly pointer?: string;
  /** A 0-based offset into the body, in bytes. */
  readonly offset?: number;
}

/** An invalid request or an internal failure. The API sends it as problem details (RFC 9457). */
export class Problem extends Error {
  readonly code: ProblemCode;
  readonly items: readonly ProblemItem[];
  /** Extra response headers, for example Allow. */
  readonly headers: Readonly<Record<string, string>>;

  constructor(
    code: ProblemCode,
    items: readonly ProblemItem[],
    headers: Readonly<Record<string, string>> = {},
  ) {
    super(items.map((item) => item.detail).join("; "));
    this.name = "Problem";
    this.code = code;
    this.items = items;
    this.headers = headers;
  }
}

/**
 * Advice on staying within a limit. `expected` completes "use …". `parameter` is set if changing
 * one parameter is enough.
 */
export interface Remedy {
  readonly expected: string;
  readonly parameter?: string;
}

const LESS_WORK: Remedy = {
  expected: "fewer rounds, nodes, proposals or operations",
};

/** A simulation, dump or response would exceed one of {@link LIMITS}. */
export class WorkLimitError extends Problem {
  constructor(what: string, limit: number, reached: string, remedy: Remedy = LESS_WORK) {
    const { expected, ...place } = remedy;
    const whose = remedy === LESS_WORK ? "the scenario needs" : "the response needs";
    const detail = `${whose} more than ${limit} ${what} (limit reached at ${reached}); use ${expected}`;
    super("work-limit-exceeded", [{ ...place, detail }]);
    this.name = "WorkLimitError";
  }
}
