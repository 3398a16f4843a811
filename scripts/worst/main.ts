/**
 * `node scripts/worst/main.ts` runs the most expensive valid requests that we know against the Worker in workerd, each alone and eight
 * times at once, and also mixed requests. Meanwhile it sends small requests. It prints the cost of each row and how long the
 * small requests waited, and fails if a row misses a goal. `node scripts/worst/main.ts TEXT` only runs rows whose names contain TEXT.
 *
 * Memory is measured in two ways, both as the highest value above idle in MB. "held" is what counts for a Worker's limit: the
 * isolate's heap objects, including garbage, and its buffers, as the inspector reports them between two time slices. "RSS"
 * covers the whole process, with freed memory that the allocator keeps (about 25 MB) and Miniflare's isolates. Only "held" has
 * goals. CPU, latency and RSS are measured in a separate run, because inspecting costs time.
 *
 * On a busy machine a small request also waits for other processes. Its goal therefore applies to the lower of two values: its
 * waiting time, and the CPU time that workerd used meanwhile.
 */

import { CONCURRENT_LOADS } from "./concurrent_loads.ts";
import { measureCost, measurePeakMemory } from "./costs.ts";
import { BINARY_ROWS, DIFF_ROWS } from "./diff_rows.ts";
import { LAB_ROWS } from "./lab_rows.ts";
import { CONCURRENCY, CONCURRENT_MEMORY_MB, GOALS, type RequestRow, times } from "./row.ts";
import { stopCachedOracles } from "./started_oracle.ts";

const ROWS = [...LAB_ROWS, ...DIFF_ROWS, ...BINARY_ROWS];

const wanted = process.argv[2] ?? "";
let missed = 0;
console.log(
  `${"".padEnd(58)}at once  status  seconds  CPU s each  held MB  RSS MB  small request ms  busy ms`,
);

async function measureAndPrint(
  name: string,
  requests: readonly RequestRow[],
  memory: number,
  clientsDisconnect = false,
): Promise<void> {
  const { status, seconds, cpu, rss, latency } = await measureCost(requests);
  const held = await measurePeakMemory(requests);
  // Above CONCURRENCY requests, the latency goal only applies if the load includes small requests, and then to their median.
  const isCrowd = requests.length > CONCURRENCY && !requests.some(({ isSmall }) => isSmall);
  const isMissed =
    cpu > GOALS.cpu_seconds ||
    held > memory ||
    (!isCrowd && Math.min(latency.wait, latency.busy) > GOALS.latency_ms) ||
    !(clientsDisconnect ? /^(left|200)(\/(left|200))*$/ : /^[24]\d\d(\/[24]\d\d)*$/).test(status);
  if (isMissed) missed++;
  const figures = [
    name.padEnd(58),
    String(requests.length).padStart(7),
    status.padStart(8),
    seconds.toFixed(1).padStart(9),
    cpu.toFixed(2).padStart(12),
    held.toFixed(0).padStart(9),
    rss.toFixed(0).padStart(8),
    latency.wait.toFixed(0).padStart(18),
    latency.busy.toFixed(0).padStart(9),
  ];
  console.log(`${figures.join("")}${isMissed ? "  MISSED" : ""}`);
}

for (const row of ROWS.filter(({ name }) => name.includes(wanted))) {
  await measureAndPrint(row.name, [row], row.memory_mb ?? GOALS.memory_mb);
  await measureAndPrint(
    row.name,
    times(CONCURRENCY, () => row),
    CONCURRENT_MEMORY_MB,
  );
}
for (const { name, requests, memory_mb, clientsDisconnect } of CONCURRENT_LOADS) {
  if (name.includes(wanted)) await measureAndPrint(name, requests, memory_mb, clientsDisconnect);
}
await stopCachedOracles();
console.log(missed === 0 ? "every row is within the goals" : `${missed} rows miss a goal`);
process.exitCode = missed === 0 ? 0 : 1;
