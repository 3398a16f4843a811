import { simulate } from "../../src/labs/expected.ts";
import { findLab } from "../../src/labs/index.ts";
import type { ConcurrentLoad } from "./concurrent_loads.ts";
import { COSTLIEST_JOB } from "./costliest_job.ts";
import { LARGE_LAB } from "./large_lab.ts";
import { DUMP_HEADERS, GOALS, type RequestRow, times } from "./row.ts";

const MB = 1_000_000;

/** Uploads a ZAB dump, which has 100 bytes per proposal. */
function upload(seed: number, proposals: number, rate: number, isCorrect: boolean): RequestRow {
  const query = `seed=${seed}&nodes=5&rounds=${Math.min(2_000_000, 10 * proposals)}&proposals=${proposals}`;
  return {
    name: "",
    // A false mismatch gets an error status, which makes the row miss its goal.
    path: `/v1/labs/zab/verify?${query}${isCorrect ? "" : "&fail=0"}`,
    headers: DUMP_HEADERS,
    bytes_per_second: rate,
    body() {
      const dump = simulate(findLab("zab").scenario(new Map(new URLSearchParams(query)))).slice();
      return isCorrect ? dump : dump.fill(0xff, dump.length - 1);
    },
  };
}

/** Clients on slow connections, which keep a dump or an event log in memory for many seconds. */
export const SLOW_LOADS: readonly ConcurrentLoad[] = [
  {
    name: "slow uploads of 26 MB at 2 MB/s, half of them wrong",
    requests: times(6, (i) => upload(i, 260_000, 2 * MB, i % 2 === 0)),
  },
  {
    name: "slow uploads of 1 MB at 0.5 MB/s",
    requests: times(64, (i) => upload(i, 10_000, MB / 2, true)),
  },
  {
    name: "slow downloads of a custom lab's 20 MB at 5 MB/s",
    requests: times(8, () => ({
      name: "",
      path: `/v1/labs/${LARGE_LAB}/expected?format=dump`,
      bytes_per_second: 5 * MB,
    })),
  },
  {
    name: "a slow upload of 26 MB, beside 5 failing jobs",
    requests: [upload(7, 260_000, MB, true), ...times(5, () => COSTLIEST_JOB)],
  },
  {
    name: "a slow upload of 27 MB, beside 3 kv hashes of a million keys",
    requests: [
      upload(7, 250_000, MB, true),
      ...times(3, (i) => ({
        name: "",
        path: `/v1/labs/kv/expected?seed=${i}&ops=1000000&keys=4294967295&workload=default`,
        delay_ms: 5_000 * (i + 1),
      })),
    ],
  },
  {
    name: "event logs of 10 MB, downloaded at 1 MB/s",
    requests: times(8, (i) => ({
      name: "",
      path: `/v1/labs/zab/events?seed=${i}&nodes=5&rounds=26000&proposals=2600`,
      bytes_per_second: MB,
    })),
  },
  {
    name: "annotated dumps of 15 MB, downloaded at 1 MB/s",
    requests: times(12, () => ({
      name: "",
      path: "/v1/labs/zab/expected/annotated?seed=1&nodes=5&rounds=20000&proposals=10000",
      bytes_per_second: MB,
    })),
    rss_mb: GOALS.live_mb,
  },
];
