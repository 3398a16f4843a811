import { setTimeout as pause } from "node:timers/promises";
import { Inspector } from "./inspector.ts";
import { type PreparedRequest, prepareRequests } from "./prepared.ts";
import type { RequestRow } from "./row.ts";
import { type Latency, startSender } from "./small_requests.ts";
import { withOracle } from "./started_oracle.ts";
import { cpuOf, megabytesOf } from "./workerd_process.ts";

/** After this time a row is stopped and counts as missed. */
const TIMEOUT_MS = 300_000;

export interface Cost {
  readonly status: string;
  readonly seconds: number;
  readonly cpu: number;
  readonly rss: number;
  /** The median latency of the rows marked `isSmall`. Without such rows, the maximum latency of a repeated probe request. */
  readonly latency: Latency;
}

async function send(
  { url, next, ...init }: PreparedRequest,
  disconnectMs: number | undefined,
): Promise<string> {
  const signal = AbortSignal.timeout(disconnectMs ?? TIMEOUT_MS);
  try {
    const response = await fetch(url, { ...init, signal });
    for await (const _ of response.body ?? []);
    return next && response.ok ? await send(next, disconnectMs) : String(response.status);
  } catch (error) {
    const { name, message, cause } = error as Error;
    if (name !== "TimeoutError") return `failed: ${message}: ${cause}`;
    return disconnectMs === undefined ? "no answer" : "left";
  }
}

/** Calls `sample` repeatedly until the returned function is called. */
function poll(sample: () => void | Promise<void>, milliseconds: number): () => Promise<void> {
  let isOver = false;
  const ended = (async () => {
    while (!isOver) {
      await sample();
      await pause(milliseconds);
    }
  })();
  return () => {
    isOver = true;
    return ended;
  };
}

/** Sends requests at once, and measures their cost and how long small requests waited. */
export async function measureCost(rows: readonly RequestRow[]): Promise<Cost> {
  return withOracle(false, rows, async ({ origin, pid }) => {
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
      requests.flatMap((one, i) => (rows[i]?.isSmall ? [] : [send(one, rows[i]?.disconnect_ms)])),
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

/** The isolate's peak memory above idle while it serves the requests concurrently, in megabytes. */
export async function measurePeakMemory(rows: readonly RequestRow[]): Promise<number> {
  return withOracle(true, rows, async ({ origin, inspector: address }) => {
    const inspector = await Inspector.open(address as URL);
    const { idle, peak } = await watchMemory(origin, inspector, rows);
    inspector.close();
    return peak - idle;
  });
}

/** Sends requests at once. Returns the isolate's total memory before them and at its peak, in megabytes. */
export async function watchMemory(
  origin: string,
  inspector: Inspector,
  rows: readonly RequestRow[],
): Promise<{ idle: number; peak: number; statuses: string[] }> {
  const requests = await prepareRequests(origin, rows);
  const idle = await inspector.retained(origin);
  let peak = idle;
  const stopPolling = poll(async () => {
    peak = Math.max(peak, await inspector.held());
  }, 5);
  const statuses = await Promise.all(
    requests.map((request, i) => send(request, rows[i]?.disconnect_ms)),
  );
  await stopPolling();
  return { idle, peak, statuses };
}
