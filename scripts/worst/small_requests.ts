import { once } from "node:events";
import { request } from "node:http";
import { setTimeout as pause } from "node:timers/promises";
import { type MessagePort, parentPort, Worker, workerData } from "node:worker_threads";
import { cpuOf } from "../bench/workerd_process.ts";
import type { PreparedRequest } from "./prepared.ts";

/** How long a small request waited, and the CPU time of workerd meanwhile, in milliseconds. */
export interface Latency {
  readonly wait: number;
  readonly busy: number;
}

interface SenderOptions {
  readonly pid: number;
  /** Sent concurrently. A single request is repeated until the parent thread stops it. */
  readonly requests: readonly PreparedRequest[];
}

interface Sender {
  begin(): void;
  end(): Promise<Latency>;
}

/** How many of the small requests are sent before the measurement. */
const WARM_UP_REQUESTS = 30;

/**
 * Sends small requests from a separate thread, so that sending large ones doesn't delay them.
 * Resolves when the thread is ready.
 */
export async function startSender(options: SenderOptions): Promise<Sender> {
  const thread = new Worker(new URL(import.meta.url), { workerData: options });
  await once(thread, "message");
  const latency = once(thread, "message");
  return {
    begin: () => thread.postMessage("begin"),
    async end() {
      thread.postMessage("end");
      const [measured] = await latency;
      return measured;
    },
  };
}

/**
 * The clock starts once the socket is connected. Otherwise the last of many concurrent requests
 * would include the 100 ms or more that this thread needs to create the others.
 */
async function latencyOf(
  { url, body, ...options }: PreparedRequest,
  pid: number,
): Promise<Latency> {
  const sending = request(url, options);
  const [socket] = await once(sending, "socket");
  if (socket.connecting) await once(socket, "connect");
  const [sent, spent] = [performance.now(), cpuOf(pid)];
  const [response] = await once(sending.end(body && new Uint8Array(body)), "response");
  await once(response.resume(), "end");
  if (response.statusCode !== 200) throw new Error(`${url} got ${response.statusCode}`);
  return { wait: performance.now() - sent, busy: 1_000 * (cpuOf(pid) - spent) };
}

/** The quantile of the latencies: 0.5 is the median, 1 the maximum. */
function quantile(latencies: readonly Latency[], fraction: number): Latency {
  const of = (values: readonly number[]): number =>
    values.toSorted((a, b) => a - b)[Math.ceil(fraction * values.length) - 1] ?? 0;
  return {
    wait: of(latencies.map(({ wait }) => wait)),
    busy: of(latencies.map(({ busy }) => busy)),
  };
}

async function send({ pid, requests }: SenderOptions, parent: MessagePort): Promise<Latency> {
  const [only, ...others] = requests;
  if (only === undefined) throw new Error("there is nothing to send");
  // Warm up: in real use, both the oracle and the client have already compiled this code.
  for (const warmUp of requests.slice(0, WARM_UP_REQUESTS)) await latencyOf(warmUp, pid);
  const { promise: begun, resolve: begin } = Promise.withResolvers<void>();
  let isOver = false;
  parent.on("message", (message) => {
    if (message === "begin") begin();
    else isOver = true;
  });
  parent.postMessage("ready");
  await begun;
  if (others.length > 0) {
    return quantile(await Promise.all(requests.map((prepared) => latencyOf(prepared, pid))), 0.5);
  }
  const latencies: Latency[] = [];
  do {
    latencies.push(await latencyOf(only, pid));
    await pause(10);
  } while (!isOver);
  return quantile(latencies, 1);
}

if (parentPort !== null) {
  parentPort.postMessage(await send(workerData as SenderOptions, parentPort));
  parentPort.close();
}
