import { Problem } from "../../base/errors.ts";
import { LIMITS, RATE_PERIOD_SECONDS } from "../../base/limits.ts";
import type { RunContext } from "../../base/run_context.ts";
import { YieldCounter } from "../../base/work.ts";
import { type Claim, type MemoryPool, Scheduler, Task } from "./scheduler.ts";

const scheduler = new Scheduler();

/** A lock that runs memory-heavy requests one at a time: two of the largest don't fit into an isolate (`scripts/worst/main.ts`). */
const HEAVY_LOCK: Claim = { pool: { capacity: 1 }, amount: 1 };
/** A request that may need more memory than this is heavy. */
const LIGHT_BYTES = 256 * 1024;
/** A request becomes heavy after this many time slices, since its partial results take memory. */
const LIGHT_SLICES = 10;
/** A request that simulates more steps than this is heavy. */
const LIGHT_STEPS = 20_000;
/** A request that parses more characters than this, such as hundreds of outages, is heavy. */
const LIGHT_TEXT = 16_384;

/** Memory for buffered request bodies. Large bodies have a separate pool, because smaller requests usually finish quickly. */
const BODY_POOL: MemoryPool = { capacity: LIMITS.held_bodies_bytes };
const LARGE_BODY_POOL: MemoryPool = { capacity: LIMITS.held_bodies_bytes };
const LARGE_BODY = 1024 * 1024;
/** Bodies up to this size bypass the pools. */
const SMALL_BODY = 64 * 1024;

/** How long a client may take to send a body or receive a response while other requests wait for that memory. */
const TRANSFER_MS = 10_000;

/**
 * Connects one request to the scheduler. If the client disconnects, the work is aborted with the signal's reason.
 *
 * workerd only reports a disconnect if the connection was reset. After a normal close, the request runs to its end.
 * LIMITS.waiting_seconds bounds the cost of many such clients.
 */
export class RequestRunContext implements RunContext {
  readonly isServed = true;
  readonly counter = new YieldCounter();
  readonly diagnosis_work: number | undefined;
  readonly readIndex: RunContext["readIndex"];
  /** How many time slices have ended. */
  sliceCount = 0;
  private readonly signal: AbortSignal;
  private readonly task = new Task();
  private readonly cleanups: (() => void)[] = [];
  private isHeavy = false;
  private isSending = false;

  constructor(signal: AbortSignal, diagnosis_work?: number, readIndex?: RunContext["readIndex"]) {
    this.signal = signal;
    this.diagnosis_work = diagnosis_work;
    this.readIndex = readIndex;
    // After this event the runtime runs no more code of the request, not even a `finally`.
    signal.addEventListener("abort", () => scheduler.leave(this.task));
  }

  waitForFirstTurn(): Promise<void> {
    return this.turn(null);
  }

  /** Declares the request's maximum memory in bytes and its minimum number of simulated steps. */
  declareCost(bytes: number, steps = 0): void {
    this.isHeavy ||= bytes > LIGHT_BYTES || steps > LIGHT_STEPS;
  }

  /** Acquires HEAVY_LOCK if the request is heavy. */
  async begin(): Promise<void> {
    if (this.isHeavy && !this.task.held.has(HEAVY_LOCK.pool)) await this.turn(HEAVY_LOCK);
  }

  /** Acquires HEAVY_LOCK, unless a reduced diagnosis budget keeps the request light. */
  async queue(): Promise<void> {
    if (this.diagnosis_work !== undefined) return;
    this.isHeavy = true;
    await this.begin();
  }

  /** Acquires HEAVY_LOCK, like `queue`, if the text to parse is long. */
  async beforeParsing({ length }: string | Uint8Array): Promise<void> {
    if (length > LIGHT_TEXT) await this.queue();
  }

  pause(): Promise<void> {
    this.sliceCount++;
    return this.turn(this.isHeavy || this.sliceCount > LIGHT_SLICES ? HEAVY_LOCK : null);
  }

  /** Yields without acquiring HEAVY_LOCK. For work with constant memory, such as hashing a streamed body. */
  giveWay(): Promise<void> {
    return this.turn(null);
  }

  /** Reserves `bytes` in a body pool, waiting if needed, then calls `read`. The reservation lasts until the request ends. */
  async withBodyMemory<T>(bytes: number, read: () => Promise<T>): Promise<T> {
    if (bytes <= SMALL_BODY) return read();
    await this.turn({ pool: bytes > LARGE_BODY ? LARGE_BODY_POOL : BODY_POOL, amount: bytes });
    const { promise: tooSlow, reject } = Promise.withResolvers<never>();
    this.task.keepAlive(TRANSFER_MS, () => reject(busy("your request arrived too slowly")));
    try {
      return await Promise.race([read(), tooSlow]);
    } finally {
      this.task.keepAlive();
    }
  }

  /**
   * Holds the request's memory while its response is streamed. Call the returned function when everything has been sent. Calls
   * `abort` if the client is too slow while other requests wait.
   */
  beginStreaming(abort: () => void): () => void {
    this.isSending = true;
    scheduler.hold(this.task, HEAVY_LOCK);
    this.task.keepAlive(TRANSFER_MS, abort);
    return () => this.end(true);
  }

  /** Releases HEAVY_LOCK, for example while this request waits for its client. */
  release(): void {
    scheduler.release(this.task, HEAVY_LOCK.pool);
  }

  /** Registers a callback for the end of the request, for example to free memory. */
  onEnd(cleanup: () => void): void {
    this.cleanups.push(cleanup);
  }

  /** Ends the request. If the response is still being streamed, only gives up the turn. */
  end(isSent = false): void {
    if (this.isSending && !isSent) {
      scheduler.handOver(this.task);
      return;
    }
    this.isSending = false;
    for (const cleanup of this.cleanups.splice(0)) cleanup();
    scheduler.leave(this.task);
  }

  private async turn(claim: Claim | null): Promise<void> {
    this.signal.throwIfAborted();
    this.task.isCostly ||= claim === HEAVY_LOCK || claim?.pool === LARGE_BODY_POOL;
    const isGranted = await scheduler.turn(this.task, claim, LIMITS.waiting_seconds * 1_000);
    this.signal.throwIfAborted();
    if (!isGranted) throw busy(`this request waited ${LIMITS.waiting_seconds} seconds for others`);
  }
}

function busy(why: string): Problem {
  const detail = `the oracle is busy: ${why}; try again in ${RATE_PERIOD_SECONDS} seconds`;
  return new Problem("too-many-requests", [{ detail }], {
    "Retry-After": String(RATE_PERIOD_SECONDS),
  });
}
