import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { compatibility, PROJECT_ROOT, startOracle } from "../../src/cli/oracles/local_oracle.ts";
import { type MiniflareOracle, startWorker } from "../../src/cli/oracles/miniflare_oracle.ts";
import { fullOrShort } from "./bench_size.ts";
import { median } from "./median.ts";
import { unlessExited, workerdPids } from "./workerd_process.ts";

/**
 * Reads workerd's CPU time from the Linux scheduler. The same work takes more CPU time on a busy
 * machine, so measure several times.
 */

/** Whether this system counts CPU time per thread. */
export const CAN_MEASURE_CPU = existsSync("/proc/self/schedstat");

/** How long one thread has run, and how long it has waited for a free core, in milliseconds. */
function timesOf(pid: number, thread: number): { running: number; delayed: number } {
  const [running, delayed] = readFileSync(`/proc/${pid}/task/${thread}/schedstat`, "utf8").split(
    " ",
  );
  return { running: Number(running) / 1e6, delayed: Number(delayed) / 1e6 };
}

/** The CPU time of all threads of a process. */
function processCpu(pid: number): number {
  const threads = readdirSync(`/proc/${pid}/task`).map(Number);
  const times = threads.map((thread) => unlessExited(() => timesOf(pid, thread).running) ?? 0);
  return times.reduce((sum, time) => sum + time, 0);
}

/** CPU time in milliseconds. */
export interface Cpu {
  /** The thread that runs the Worker and its HTTP. */
  readonly own: number;
  /** All threads, including those for compiling and garbage collection. */
  readonly all: number;
}

/** A workerd process whose CPU time is measured. */
export interface MeteredWorker {
  readonly url: string;
  /** The CPU time since the process began. */
  cpu(): Cpu;
  /** How long the Worker's thread has waited for a free core, in milliseconds. */
  delayed(): number;
  stop(): Promise<void>;
}

async function startMetered(start: () => Promise<MiniflareOracle>): Promise<MeteredWorker> {
  const before = new Set(workerdPids());
  const { url, stop } = await start();
  const [pid] = workerdPids().filter((candidate) => !before.has(candidate));
  if (pid === undefined) throw new Error("no workerd was started");
  // Wait for startup to finish, with a request that costs the Worker almost nothing.
  await (await fetch(`${url}/nothing`)).arrayBuffer();
  return {
    url,
    cpu: () => ({ own: timesOf(pid, pid).running, all: processCpu(pid) }),
    delayed: () => timesOf(pid, pid).delayed,
    stop,
  };
}

/**
 * Starts the built Worker in a new isolate. By default it gets the static assets, which include the
 * cause index.
 */
export function startMeteredOracle(
  settings: Parameters<typeof startOracle>[0],
): Promise<MeteredWorker> {
  return startMetered(() => startOracle(settings));
}

function startEmpty(): Promise<MeteredWorker> {
  const folder = join(PROJECT_ROOT, "build/empty_worker");
  mkdirSync(folder, { recursive: true });
  const scriptPath = join(folder, "worker.js");
  writeFileSync(scriptPath, "export default { fetch: () => new Response(null) };\n");
  return startMetered(() =>
    startWorker({
      scriptPath,
      compatibility: compatibility(),
      page: null,
      port: 0,
      bindings: {},
      isInspected: false,
    }),
  );
}

/**
 * How often to start each Worker. We compare medians, because the ratio of the lowest times varies
 * more on a busy machine.
 */
const STARTS = 15;

/** CPU times in milliseconds, of the thread that runs the Worker. */
export interface StartupCpu {
  /** Starting workerd with an empty Worker. It shows how fast the machine is at the moment. */
  readonly baseline: number;
  /** The time that the oracle adds to the baseline. The platform limits it. */
  readonly oracle: number;
}

export async function measureStartupCpu(): Promise<StartupCpu> {
  // The static assets don't count towards startup.
  const settings = { hasPage: false };
  const emptyTimes: number[] = [];
  const oracleTimes: number[] = [];
  // Alternate, so that a change in the machine's load affects both.
  for (let i = 0; i < fullOrShort(STARTS, 1); i++) {
    emptyTimes.push(await readCpuAndStop(await startEmpty()));
    oracleTimes.push(await readCpuAndStop(await startMeteredOracle(settings)));
  }
  const baseline = median(emptyTimes);
  return { baseline, oracle: median(oracleTimes) - baseline };
}

async function readCpuAndStop({ cpu, stop }: MeteredWorker): Promise<number> {
  const { own } = cpu();
  await stop();
  return own;
}
