import { cpuOf, megabytesOf } from "../bench/workerd_process.ts";
import { poll } from "./poll.ts";
import { prepareRequests } from "./prepared.ts";
import type { RequestRow } from "./row.ts";
import { send } from "./send.ts";
import { type Latency, startSender } from "./small_requests.ts";
import { withOracle } from "./started_oracle.ts";

export interface Cost {
  readonly status: string;
  readonly seconds: number;
  readonly cpu: number;
  readonly rss: number;
  /**
   * The median latency of the rows marked `isSmall`. Without such rows, the maximum latency of a
   * repeated probe request.
   */
  readonly latency: Latency;
}

/** Sends requests at once, and measures their cost and how long small requests waited. */
export async function measureCost(rows: readonly RequestRow[]): Promise<Cost> {
  return withOracle(rows, async ({ origin, pid }) => {
    const requests = await prepareRequests(origin, rows);
    const small = requests.filter((_, i) => rows[i]?.isSmall === true);
    const probe = await prepareRequests(origin, [{ name: "", path: "/v1/labs" }]);
    const others = await startSender({ pid, requests: small.length === 0 ? probe : small });
    const idle = megabytesOf(pid);
    let max = idle;
    const stopPolling = poll(() => {
      max = Math.max(max, megabytesOf(pid));
    }, 2);
    const [cpu, start] = [cpuOf(pid), performance.now()];
    others.begin();
    const statuses = await Promise.all(
      requests.flatMap((request, i) => (rows[i]?.isSmall ? [] : [send(request, rows[i] ?? {})])),
    );
    const seconds = (performance.now() - start) / 1000;
    const latency = await others.end();
    await stopPolling();
    return {
      status: [...new Set(statuses)].join("/"),
      seconds,
      cpu: (cpuOf(pid) - cpu) / rows.length,
      rss: max - idle,
      latency,
    };
  });
}
