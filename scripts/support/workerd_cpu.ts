import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { compatibility, ROOT, startOracle } from "../../src/cli/oracles/local_oracle.ts";
import { type Oracle, startWorker } from "../../src/cli/oracles/miniflare_oracle.ts";
import { freePlanBindings } from "./free_plan.ts";

/**
 * The CPU time of workerd, as the scheduler counts it. Other processes don't add to it but slow it down, so the lowest of several
 * measurements is the best.
 */

/** Whether this system counts CPU time per thread. */
export const CAN_MEASURE_CPU = existsSync("/proc/self/schedstat");

/** The workerd processes that this process has started. */
function workerdPids(): number[] {
  return readdirSync("/proc").flatMap((name) => {
    if (!/^\d+$/.test(name) || !existsSync(`/proc/${name}/stat`)) return [];
    const [, command, parent] =
      /^\d+ \((.*)\) \S (\d+)/.exec(readFileSync(`/proc/${name}/stat`, "utf8")) ?? [];
    return command === "workerd" && Number(parent) === process.pid ? [Number(name)] : [];
  });
}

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
  return threads.reduce((sum, thread) => sum + timesOf(pid, thread).running, 0);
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
  /** How long the Worker's thread has waited for a core that other processes had, in milliseconds. */
  delayed(): number;
  stop(): Promise<void>;
}

async function startMetered(start: () => Promise<Oracle>): Promise<MeteredWorker> {
  const before = new Set(workerdPids());
  const { url, stop } = await start();
  const [pid] = workerdPids().filter((one) => !before.has(one));
  if (pid === undefined) throw new Error("no workerd was started");
  // Wait until it has started: it answers this request without doing any work.
  await (await fetch(`${url}/nothing`)).arrayBuffer();
  return {
    url,
    cpu: () => ({ own: timesOf(pid, pid).running, all: processCpu(pid) }),
    delayed: () => timesOf(pid, pid).delayed,
    stop,
  };
}

/** Starts the built Worker in a new isolate, with the static assets: they have the cause index. */
export function startMeteredOracle(
  bindings: Readonly<Record<string, number>>,
): Promise<MeteredWorker> {
  return startMetered(() => startOracle({ bindings }));
}

/** Starts a Worker that does nothing. */
function startEmpty(): Promise<MeteredWorker> {
  const folder = join(ROOT, "build/empty_worker");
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

/** How often to start each Worker. The lowest time counts, because other processes can only increase it. */
const STARTS = 5;

/**
 * The CPU time that starting the Worker takes beyond an empty one, in milliseconds of the thread that runs it. The platform limits
 * this time.
 */
export async function measureStartupCpu(): Promise<number> {
  const fastest = async (start: () => Promise<MeteredWorker>): Promise<number> => {
    const times: number[] = [];
    for (let i = 0; i < STARTS; i++) {
      const { cpu, stop } = await start();
      times.push(cpu().own);
      await stop();
    }
    return Math.min(...times);
  };
  // The free plan has the longest warm-up. The static assets don't count towards startup.
  const start = () =>
    startMetered(() => startOracle({ bindings: freePlanBindings(), hasPage: false }));
  return (await fastest(start)) - (await fastest(startEmpty));
}
