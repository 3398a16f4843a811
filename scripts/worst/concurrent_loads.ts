import { COSTLIEST_JOB } from "./costliest_job.ts";
import { DIFF_ROWS } from "./diff_rows.ts";
import { LAB_ROWS } from "./lab_rows.ts";
import { DUMP_HEADERS, type RequestRow, times } from "./row.ts";
import { formOf } from "./two_files.ts";

export interface ConcurrentLoad {
  readonly name: string;
  readonly requests: readonly RequestRow[];
  /** The most live memory that the requests may add. The isolate's total has a separate goal. */
  readonly added_mb?: number | undefined;
  /** The most RSS that the requests may add. Unlike live memory, it includes unsent responses. */
  readonly rss_mb?: number;
  /** Whether the clients disconnect, so that no response is expected. */
  readonly clientsDisconnect?: boolean;
}

const findRow = (text: string): RequestRow =>
  LAB_ROWS.find(({ name }) => name.startsWith(text)) as RequestRow;
/** Gives the request its own seed, so that no two requests need the same dump. */
const seeded = (row: RequestRow, i: number): RequestRow => ({
  ...row,
  path: row.path.replace(/seed=\d+/, `seed=${100 + i}`),
});

const SMALL: readonly RequestRow[] = [
  { name: "", path: "/v1/labs/zab/expected?scenario=B" },
  { name: "", path: "/v1/labs/kv/digests?scenario=A&until=100" },
  { name: "", path: "/v1/labs/zab/trace?scenario=C&until=100&events=1" },
  {
    name: "",
    path: "/v1/labs/zab/verify?scenario=A&diagnosis=0&fail=0",
    body: () => "x",
    headers: DUMP_HEADERS,
  },
  { name: "", path: "/v1/labs/zab/bugs" },
  {
    name: "",
    path: "/v1/diff?fail=0",
    body: () => formOf({ expected: "tick 1\n", actual: "tick 2\n" }),
  },
  {
    name: "",
    path: "/v1/diff",
    body: () => formOf({ expected: EQUAL, actual: EQUAL }),
  },
];
/** Above the size limit for dumps that are compared while an expensive request is running. */
const EQUAL = new Uint8Array(100_000);

export const CONCURRENT_LOADS: readonly ConcurrentLoad[] = [
  {
    name: "128 requests, every fourth one costly",
    requests: times(128, (i) => {
      const costly = [...DIFF_ROWS, ...LAB_ROWS];
      return i % 4 === 0
        ? seeded(costly[(37 * i) % costly.length] as RequestRow, i)
        : { ...(SMALL[i % SMALL.length] as RequestRow), isSmall: true };
    }),
  },
  {
    name: "32 diffs",
    requests: times(32, (i) => DIFF_ROWS[(7 * i) % DIFF_ROWS.length] as RequestRow),
  },
  {
    name: "64 mixed requests",
    requests: times(64, (i) => {
      const all = [...SMALL, ...LAB_ROWS.filter(({ body }) => body === undefined)];
      const row = all[i % all.length] as RequestRow;
      return row.path.includes("seed=") ? seeded(row, i) : row;
    }),
  },
  {
    name: "5 failing jobs with 6 MB of event logs",
    requests: times(5, () => COSTLIEST_JOB),
  },
  {
    name: "32 gzip bombs",
    requests: times(32, () => findRow("verify of a gzip bomb")),
  },
  {
    name: "16 dumps of 26 MB, of 16 seeds",
    requests: times(16, (i) => seeded(findRow("zab expected, a dump of 26 MB"), i)),
  },
  {
    name: "32 clients that leave within half a second",
    requests: times(32, (i) => ({
      ...seeded(findRow("kv expected, the dump of a million keys"), i),
      disconnect_ms: 20 * i,
    })),
    clientsDisconnect: true,
  },
];
