/**
 * `node scripts/worst/main.ts [TEXT...]` sends the most expensive known valid requests to the
 * Worker in workerd, each alone and eight at once, then mixed loads and slow clients. It prints the
 * cost of each row and the latency of concurrent small requests, and fails if a row misses a goal.
 * TEXT selects rows by part of their name. It needs Go, for the curl jobs that fill the caches.
 *
 * Memory is in MB, and is sampled between time slices, so a short peak can be missed:
 * - "live" is the isolate's heap objects and buffers after a garbage collection, with full caches.
 * - "held" is the same total, including garbage.
 * - "RSS" is what the requests add to a new workerd process. It includes freed memory that the
 *   allocator keeps (about 25 MB), and response bodies that the runtime holds outside the heap.
 * Every row has a goal for live memory, and some have one for RSS.
 * Mixed loads and slow clients also run in the Durable Object. CPU, latency and RSS are measured in
 * a separate run, because the inspector slows the Worker down.
 *
 * On a busy machine a small request also waits for other processes. The latency goal therefore
 * applies to the lower of its waiting time and the CPU time that workerd used meanwhile.
 */

import { CONCURRENT_LOADS, type ConcurrentLoad } from "./concurrent_loads.ts";
import { measureCost } from "./costs.ts";
import { BINARY_ROWS, DIFF_ROWS } from "./diff_rows.ts";
import { LAB_ROWS } from "./lab_rows.ts";
import { FilledOracle, type MemoryUse, type Placement } from "./live_memory.ts";
import { CONCURRENCY, GOALS, times } from "./row.ts";
import { SLOW_LOADS } from "./slow_loads.ts";
import { stopCachedOracle } from "./started_oracle.ts";

const ROWS = [...LAB_ROWS, ...DIFF_ROWS, ...BINARY_ROWS];

const texts = process.argv.slice(2);
const isWanted = ({ name }: { readonly name: string }): boolean =>
  texts.length === 0 || texts.some((text) => name.includes(text));
const filledOracles = new Map<Placement, FilledOracle>();
let missed = 0;
console.log(
  `${"".padEnd(58)}at once  status  live MB  held MB  seconds  CPU s each  RSS MB  small request ms  busy ms`,
);

async function measureMemory(placement: Placement, load: ConcurrentLoad): Promise<MemoryUse> {
  const oracle = filledOracles.get(placement) ?? (await FilledOracle.start(placement));
  filledOracles.set(placement, oracle);
  return oracle.measure(load.requests);
}

function isExpectedStatus(
  status: string,
  { clientsDisconnect, requests }: ConcurrentLoad,
): boolean {
  if (clientsDisconnect) return /^(left|200)(\/(left|200))*$/.test(status);
  // Slow clients retry, so they must succeed.
  if (requests.some((row) => row.bytes_per_second !== undefined)) return status === "200";
  return /^[24]\d\d(\/[24]\d\d)*$/.test(status);
}

function meetsMemoryGoals({ status, before, live }: MemoryUse, load: ConcurrentLoad): boolean {
  const addedMb = load.added_mb ?? GOALS.live_mb;
  return live <= GOALS.live_mb && live - before <= addedMb && isExpectedStatus(status, load);
}

function formatMemory({ status, live, held }: MemoryUse, name: string, count: number): string {
  const megabytes = [live, held].map((value) => value.toFixed(0).padStart(9)).join("");
  return name.padEnd(58) + String(count).padStart(7) + ` ${status}`.padStart(8) + megabytes;
}

function printRow(text: string, isWithinGoals: boolean): void {
  if (!isWithinGoals) missed++;
  console.log(isWithinGoals ? text : `${text}  MISSED`);
}

async function measureInWorker(load: ConcurrentLoad): Promise<void> {
  const { name, requests } = load;
  const { status, seconds, cpu, rss, latency } = await measureCost(requests);
  const memory = await measureMemory("Worker", load);
  // Above CONCURRENCY requests, the latency goal only applies if the load includes small requests,
  // and then to their median.
  const isCrowd = requests.length > CONCURRENCY && !requests.some(({ isSmall }) => isSmall);
  const statuses = new Set(`${status}/${memory.status}`.split("/"));
  const both = { ...memory, status: [...statuses].join("/") };
  const figures = [
    formatMemory(both, name, requests.length),
    seconds.toFixed(1).padStart(9),
    cpu.toFixed(2).padStart(12),
    rss.toFixed(0).padStart(8),
    latency.wait.toFixed(0).padStart(18),
    latency.busy.toFixed(0).padStart(9),
  ];
  const isPrompt = isCrowd || Math.min(latency.wait, latency.busy) <= GOALS.latency_ms;
  const isCheap = cpu <= GOALS.cpu_seconds && rss <= (load.rss_mb ?? Number.POSITIVE_INFINITY);
  printRow(figures.join(""), isCheap && isPrompt && meetsMemoryGoals(both, load));
}

async function measureInDurableObject(load: ConcurrentLoad): Promise<void> {
  const memory = await measureMemory("Durable Object", load);
  const text = formatMemory(memory, "  in the Durable Object", load.requests.length);
  printRow(text, meetsMemoryGoals(memory, load));
}

for (const row of ROWS.filter(isWanted)) {
  await measureInWorker({ name: row.name, requests: [row], added_mb: row.added_mb });
  await measureInWorker({ name: row.name, requests: times(CONCURRENCY, () => row) });
}
for (const load of [...CONCURRENT_LOADS, ...SLOW_LOADS].filter(isWanted)) {
  await measureInWorker(load);
  await measureInDurableObject(load);
}
await stopCachedOracle();
for (const oracle of filledOracles.values()) await oracle.stop();
console.log(missed === 0 ? "every row is within the goals" : `${missed} rows miss a goal`);
process.exitCode = missed === 0 ? 0 : 1;
