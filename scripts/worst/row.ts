/** An expensive request. */
export interface RequestRow {
  readonly name: string;
  readonly path: string;
  readonly body?: () => BodyInit | Promise<BodyInit>;
  /** The bodies that the same client posts afterwards, one by one. */
  readonly laterBodies?: () => Promise<readonly BodyInit[]>;
  readonly headers?: Readonly<Record<string, string>>;
  /** A memory limit for this request alone, if it is lower than the general one. */
  readonly memory_mb?: number;
  /** Set if the request leaves nothing in the oracle's memory, so that the next row may reuse the oracle. */
  readonly isStateless?: true;
  /** Whether it is a small request, whose waiting time counts. */
  readonly isSmall?: true;
  /** The client disconnects after this time. */
  readonly disconnect_ms?: number;
}

/** Makes `count` requests from their indexes. */
export const times = (count: number, make: (i: number) => RequestRow): RequestRow[] =>
  Array.from({ length: count }, (_, i) => make(i));

/** The limits for each request. A Worker has 128 MB; about 13 are used when idle, and 8 by cached responses. */
export const GOALS = { cpu_seconds: 5, memory_mb: 96, upload_mb: 16, latency_ms: 250 } as const;
export const CONCURRENCY = 8;
/** The memory limit for several requests at once. */
export const CONCURRENT_MEMORY_MB = 128;

export const DUMP_HEADERS = { "Content-Type": "application/octet-stream" };
export const TEXT_HEADERS = { "Content-Type": "text/plain" };
