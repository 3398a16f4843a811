export interface RequestRow {
  readonly name: string;
  readonly path: string;
  readonly body?: () => BodyInit | Promise<BodyInit>;
  /** The bodies that the same client posts afterwards, one by one. */
  readonly laterBodies?: () => Promise<readonly BodyInit[]>;
  readonly headers?: Readonly<Record<string, string>>;
  /** The most live memory that this request may add when it is sent alone. */
  readonly added_mb?: number;
  /**
   * Set if the request leaves nothing in the oracle's memory, so that the next row may reuse the
   * oracle.
   */
  readonly isStateless?: true;
  /** Set for small requests, whose latency is measured. */
  readonly isSmall?: true;
  /** The client starts after this time, so that the other requests are under way. */
  readonly delay_ms?: number;
  /** The client disconnects after this time. */
  readonly disconnect_ms?: number;
  /** Makes the client send and receive at this rate, and retry after a 429. */
  readonly bytes_per_second?: number;
}

export const times = (count: number, make: (i: number) => RequestRow): RequestRow[] =>
  Array.from({ length: count }, (_, i) => make(i));

/** `live_mb` is for the whole isolate, which has 128 MB. The other goals are for each request. */
export const GOALS = { cpu_seconds: 5, live_mb: 120, upload_mb: 16, latency_ms: 250 } as const;
export const CONCURRENCY = 8;

export const DUMP_HEADERS = { "Content-Type": "application/octet-stream" };
export const TEXT_HEADERS = { "Content-Type": "text/plain" };
