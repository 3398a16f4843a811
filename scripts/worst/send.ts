import { setTimeout as pause } from "node:timers/promises";
import { PROBLEMS } from "../../src/base/errors.ts";
import type { PreparedRequest } from "./prepared.ts";
import type { RequestRow } from "./row.ts";

/** A request that takes longer is aborted, and its row misses the goal. */
const TIMEOUT_MS = 300_000;
const CHUNK_BYTES = 64 * 1024;
/** The most attempts that a slow client makes while the oracle is busy. */
const MAX_ATTEMPTS = 3;

type Client = Pick<RequestRow, "delay_ms" | "disconnect_ms" | "bytes_per_second">;

/** Sends a request and those that follow it. Resolves to the last status, or to what went wrong. */
export async function send(request: PreparedRequest, client: Client, attempt = 1): Promise<string> {
  const { url, method, headers, body, next } = request;
  const { delay_ms, disconnect_ms, bytes_per_second: rate } = client;
  if (delay_ms !== undefined) await pause(delay_ms);
  const signal = AbortSignal.timeout(disconnect_ms ?? TIMEOUT_MS);
  const upload = body === null || rate === undefined ? { body } : throttleUpload(body, rate);
  try {
    const response = await fetch(url, { method, headers, signal, ...upload });
    await readResponse(response, rate);
    const isBusy = response.status === PROBLEMS["too-many-requests"].status;
    if (isBusy && rate !== undefined && attempt < MAX_ATTEMPTS) {
      await pause(1_000 * Number(response.headers.get("Retry-After")));
      return await send(request, client, attempt + 1);
    }
    return next && response.ok ? await send(next, client) : String(response.status);
  } catch (error) {
    const { name, message, cause } = error as Error;
    if (name !== "TimeoutError") return `failed: ${message}: ${cause}`;
    return disconnect_ms === undefined ? "no answer" : "left";
  }
}

async function readResponse({ body, headers }: Response, rate: number | undefined): Promise<void> {
  const waitFor = rate === undefined ? null : createThrottle(rate);
  let unread = Number(headers.get("Content-Length") ?? Number.POSITIVE_INFINITY);
  for await (const chunk of body ?? []) {
    unread -= chunk.length;
    // Don't sleep after the last byte: fetch fails if workerd has closed the connection by then.
    if (waitFor !== null && unread === 0) return;
    await waitFor?.(chunk.length);
  }
}

/** Returns a function that sleeps for the time it takes to transfer a number of bytes. */
function createThrottle(bytesPerSecond: number): (bytes: number) => Promise<void> {
  return (bytes) => pause((1_000 * bytes) / bytesPerSecond);
}

function throttleUpload(body: ArrayBuffer, bytesPerSecond: number) {
  const waitFor = createThrottle(bytesPerSecond);
  let offset = 0;
  const chunks = new ReadableStream<Uint8Array>({
    async pull(controller) {
      if (offset === body.byteLength) return controller.close();
      const chunk = new Uint8Array(body, offset, Math.min(CHUNK_BYTES, body.byteLength - offset));
      offset += chunk.length;
      await waitFor(chunk.length);
      controller.enqueue(chunk);
    },
  });
  return { body: chunks, duplex: "half" };
}
