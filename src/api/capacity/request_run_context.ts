import { Problem } from "../../base/errors.ts";
import { LIMITS, RATE_PERIOD_SECONDS } from "../../base/limits.ts";
import { hasSmallBudget, type RunContext } from "../../base/run_context.ts";
import { YieldCounter } from "../../base/work.ts";
import type { Feed } from "../../diagnose/digests/feed.ts";
import { ClientAllowance, DOWNLOAD_PAUSE_MS, TRANSFER_MS } from "./client_allowance.ts";
import {
  BODY_POOL,
  claimForBody,
  claimForTransfer,
  GROWING_BODIES_BYTES,
  HEAVY_LOCK,
  LARGE_BODY_POOL,
  LARGE_TRANSFER_POOL,
  LOCK_BYTES,
  SMALL_RESULT_BYTES,
  TRANSFER_POOLS,
} from "./memory_pools.ts";
import { type Claim, type MemoryPool, Scheduler, Task } from "./scheduler.ts";

const scheduler = new Scheduler();

/** A request that may need more memory than this is heavy: it must hold HEAVY_LOCK. */
const LIGHT_BYTES = 256 * 1024;
/** A request becomes heavy after this many time slices, since its partial results take memory. */
const LIGHT_SLICES = 10;
/** A request that simulates more steps than this is heavy. */
const LIGHT_STEPS = 20_000;
/** A request that parses more characters than this, such as hundreds of outages, is heavy. */
const LIGHT_TEXT = 16_384;

/**
 * Connects one request to the scheduler. If the client disconnects, the work is aborted with the
 * signal's reason.
 *
 * workerd only reports a disconnect if the connection was reset. After a normal close, the request
 * runs to its end. LIMITS.waiting_seconds bounds the cost of many such clients.
 *
 * To prevent deadlocks, a request takes memory in a fixed order: a body pool, a transfer pool, then
 * HEAVY_LOCK. It gives up the lock and its transfer memory before it waits for a transfer pool.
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
  /** The estimated memory that the request needs while it computes. */
  private workBytes = 0;
  /** The memory that the request keeps while it waits for its client. */
  private transferBytes = 0;
  private isSending = false;

  constructor(signal: AbortSignal, diagnosis_work?: number, readIndex?: RunContext["readIndex"]) {
    this.signal = signal;
    this.diagnosis_work = diagnosis_work;
    this.readIndex = readIndex;
    // Leave the scheduler here: after an abort, the runtime won't even run a `finally` block.
    signal.addEventListener("abort", () => scheduler.leave(this.task));
  }

  /** Declares the request's maximum memory in bytes and its minimum number of simulated steps. */
  declareCost(bytes: number, steps = 0): void {
    this.isHeavy ||= bytes > LIGHT_BYTES || steps > LIGHT_STEPS;
    this.workBytes = Math.max(this.workBytes, bytes);
  }

  /** Waits for the declared memory, and acquires HEAVY_LOCK if the request is heavy. */
  async begin(): Promise<void> {
    // Check before awaiting: a diagnosis begins thousands of short runs.
    if (this.findMissingClaim() !== null) await this.reserve();
    if (this.isHeavy && !this.task.held.has(HEAVY_LOCK.pool)) await this.turn(HEAVY_LOCK);
  }

  /** Acquires HEAVY_LOCK before the request takes `bytes` for a dump, unless that is small. */
  async beforeUsing(bytes: number): Promise<void> {
    if (bytes <= SMALL_RESULT_BYTES) return;
    this.declareCost(bytes);
    await this.begin();
  }

  /** Calls `read` once the request may use a file of `bytes`. */
  async loadFile<T>(bytes: number, read: () => Promise<T>): Promise<T> {
    await this.beforeUsing(bytes);
    // A large read takes no turns, so extend the deadline or the request would be presumed dead.
    this.task.keepAlive(TRANSFER_MS);
    return read();
  }

  /**
   * Computes a result that stays in memory during an upload or download. Returns it with its memory
   * reserved in a transfer pool, and with HEAVY_LOCK released.
   *
   * Only computing the result reveals its size, and an estimate would make small results wait for
   * slow clients. So if the pool has no room, this drops the result, reserves its exact size, and
   * then calls `compute` again. Dropping runs the `onEnd` cleanups that `compute` registered.
   */
  async computeForTransfer<T extends object>(
    compute: () => Promise<T>,
    sizeOf: (result: T) => number,
  ): Promise<T> {
    const earlierCleanups = this.cleanups.length;
    for (;;) {
      const kept = await compute().then((result) => (this.tryKeep(sizeOf(result)) ? result : null));
      if (kept !== null) return kept;
      this.cleanUp(earlierCleanups);
      await this.reserve();
    }
  }

  /**
   * Ends the request's work, and counts `bytes` for its response without waiting: see
   * {@link Scheduler.borrow}. Call `beginStreaming` next.
   */
  borrowForResponse(bytes: number): void {
    this.signal.throwIfAborted();
    this.end();
    scheduler.borrow(this.task, { pool: LARGE_TRANSFER_POOL, amount: bytes });
  }

  /** Acquires HEAVY_LOCK, unless a reduced diagnosis budget keeps the request light. */
  async queue(): Promise<void> {
    if (hasSmallBudget(this)) return;
    this.isHeavy = true;
    await this.begin();
  }

  /** Acquires HEAVY_LOCK, like `queue`, if the text to parse is long. */
  async beforeParsing({ length }: string | Uint8Array): Promise<void> {
    if (length > LIGHT_TEXT) await this.queue();
  }

  async pause(): Promise<void> {
    this.sliceCount++;
    await this.reserve();
    await this.turn(this.isHeavy || this.sliceCount > LIGHT_SLICES ? HEAVY_LOCK : null);
  }

  /** Yields without taking HEAVY_LOCK, for constant-memory work such as streamed hashing. */
  giveWay(): Promise<void> {
    return this.turn(null);
  }

  /** Waits until the request holds `bytes` in a body pool, which it keeps until it ends. */
  async reserveBody(bytes: number): Promise<void> {
    const claim = claimForBody(bytes);
    if (claim !== null && !this.task.held.has(claim.pool)) await this.turn(claim);
  }

  /**
   * Reserves memory for a body of unknown length that has reached `bytes`. It grows in the medium
   * pool while that needs no wait. After that it gives up its share and waits for `maxBytes`,
   * because bodies that each waited for a little more could deadlock.
   */
  async growBody(bytes: number, maxBytes: number): Promise<void> {
    const claim = claimForBody(bytes);
    if (claim === null || this.task.held.has(LARGE_BODY_POOL)) return;
    if (claimForBody(maxBytes)?.pool === LARGE_BODY_POOL) {
      if (claim.pool === BODY_POOL && this.tryGrow(claim)) return;
      scheduler.release(this.task, BODY_POOL);
    }
    await this.reserveBody(maxBytes);
  }

  /**
   * Streams an upload to `sink`. Throws `too-many-requests` if the client is too slow while other
   * requests wait for this one's memory.
   */
  async receive(feed: Feed, sink: Parameters<Feed>[0] | null): Promise<void> {
    const { promise: tooSlow, reject } = Promise.withResolvers<never>();
    const evict = () => reject(busy("your request arrived too slowly"));
    const allowance = new ClientAllowance();
    this.watchClient(allowance, evict);
    const reading = feed(async (chunk) => {
      if (sink === null) return tooSlow;
      allowance.count(chunk.length);
      await sink(chunk);
      if (sink !== null) this.watchClient(allowance, evict);
    });
    try {
      await Promise.race([reading, tooSlow]);
    } finally {
      // Drop the sink: after an eviction, the pending read would keep its dump in memory.
      sink = null;
      this.task.keepAlive();
    }
  }

  /**
   * Keeps the request's memory while the response is streamed. Calls `abort` if the client is too
   * slow while other requests need that memory. Call the returned function for each chunk, and
   * `end(true)` after the last.
   */
  beginStreaming(abort: () => void): (chunkBytes: number) => void {
    this.isSending = true;
    const allowance = new ClientAllowance(DOWNLOAD_PAUSE_MS);
    this.watchClient(allowance, abort);
    return (chunkBytes) => {
      allowance.count(chunkBytes);
      this.watchClient(allowance, abort);
    };
  }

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
    this.cleanUp(0);
    // Cancel any transfer timer.
    this.task.keepAlive();
    scheduler.leave(this.task);
  }

  private cleanUp(from: number): void {
    for (const cleanup of this.cleanups.splice(from)) cleanup();
  }

  private tryGrow(claim: Claim): boolean {
    const room = GROWING_BODIES_BYTES - scheduler.sumHeld(BODY_POOL, this.task);
    // No pool counts what a waiting body has already read, so read less as the queue gets longer.
    const readAhead = GROWING_BODIES_BYTES / (1 + scheduler.countWaiting(LARGE_BODY_POOL));
    return claim.amount <= Math.min(room, readAhead) && scheduler.tryClaim(this.task, claim);
  }

  /** The transfer pool in which the request holds `bytes` or more, if any. */
  private findPoolHolding(bytes: number): MemoryPool | undefined {
    return TRANSFER_POOLS.find((pool) => (this.task.held.get(pool) ?? 0) >= bytes);
  }

  /** The claim that the request still needs on a transfer pool, if any. */
  private findMissingClaim(): Claim | null {
    const claim = claimForTransfer(Math.max(this.transferBytes, this.workBytes - LOCK_BYTES));
    return claim === null || this.findPoolHolding(claim.amount) !== undefined ? null : claim;
  }

  /** Waits for the missing claim, if there is one. */
  private async reserve(): Promise<void> {
    const claim = this.findMissingClaim();
    if (claim === null) return;
    // Release everything first: requests that wait while holding memory could deadlock.
    this.releaseExcept(null);
    await this.turn(claim);
  }

  /** Exchanges the memory for computing for `bytes` in a transfer pool, if that needs no wait. */
  private tryKeep(bytes: number): boolean {
    this.transferBytes = bytes;
    const needed = claimForTransfer(bytes);
    // Prefer the pool that the request has already waited for, because the other one may be full.
    const claim = needed && { ...needed, pool: this.findPoolHolding(bytes) ?? needed.pool };
    if (claim !== null && !scheduler.tryClaim(this.task, claim)) return false;
    this.workBytes = 0;
    this.releaseExcept(claim);
    return true;
  }

  /** Releases HEAVY_LOCK, and the transfer memory other than `kept`. */
  private releaseExcept(kept: Claim | null): void {
    for (const pool of [HEAVY_LOCK.pool, ...TRANSFER_POOLS]) {
      if (pool !== kept?.pool) scheduler.release(this.task, pool);
    }
  }

  /** Starts timing the client. A request that holds no memory may wait forever. */
  private watchClient(allowance: ClientAllowance, evict: () => void): void {
    const remainingMs = allowance.startWaiting();
    if (this.isSending || this.task.held.size > 0) this.task.keepAlive(remainingMs, evict);
  }

  private async turn(claim: Claim | null): Promise<void> {
    this.signal.throwIfAborted();
    this.task.isCostly ||= claim !== null && claim.pool !== BODY_POOL;
    const isGranted = await scheduler.turn(this.task, claim, LIMITS.waiting_seconds * 1_000);
    this.signal.throwIfAborted();
    if (!isGranted) throw busy(`this request was queued for ${LIMITS.waiting_seconds} seconds`);
  }
}

function busy(why: string): Problem {
  const detail = `the oracle is busy (${why}); try again in ${RATE_PERIOD_SECONDS} seconds`;
  return new Problem("too-many-requests", [{ detail }], {
    "Retry-After": String(RATE_PERIOD_SECONDS),
  });
}
