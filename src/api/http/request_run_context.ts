import { Problem } from "../../base/errors.ts";
import { LIMITS, RATE_PERIOD_SECONDS } from "../../base/limits.ts";
import type { RunContext } from "../../base/run_context.ts";
import { YieldCounter } from "../../base/work.ts";
import type { Feed } from "../../diagnose/digests/feed.ts";
import { ClientAllowance, TRANSFER_MS } from "./client_allowance.ts";
import { BODY_POOL, claimForBody, claimForWork, HEAVY_LOCK, WORK_POOLS } from "./memory_pools.ts";
import { type Claim, Scheduler, Task } from "./scheduler.ts";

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
 * To prevent deadlocks, a request takes memory in a fixed order: a body pool, a work pool, then
 * HEAVY_LOCK. It gives up the lock before it waits for a work pool.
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
  /** The memory that the request needs for its work, in bytes. See {@link reserve}. */
  private neededBytes = 0;
  private isSending = false;

  constructor(signal: AbortSignal, diagnosis_work?: number, readIndex?: RunContext["readIndex"]) {
    this.signal = signal;
    this.diagnosis_work = diagnosis_work;
    this.readIndex = readIndex;
    // Leave the scheduler here: after an abort, the runtime won't even run a `finally` block.
    signal.addEventListener("abort", () => scheduler.leave(this.task));
  }

  waitForFirstTurn(): Promise<void> {
    return this.turn(null);
  }

  /** Declares the request's maximum memory in bytes and its minimum number of simulated steps. */
  declareCost(bytes: number, steps = 0): void {
    this.isHeavy ||= bytes > LIGHT_BYTES || steps > LIGHT_STEPS;
    this.neededBytes = Math.max(this.neededBytes, bytes);
  }

  /** Reserves the declared memory, and acquires HEAVY_LOCK if the request is heavy. */
  async begin(): Promise<void> {
    if (this.findMissingClaim() !== null) await this.reserve(this.neededBytes);
    if (this.isHeavy && !this.task.held.has(HEAVY_LOCK.pool)) await this.turn(HEAVY_LOCK);
  }

  /**
   * Waits until the request holds `bytes` in a work pool, replacing any earlier amount. The
   * reservation lasts until the request ends. Waiting releases HEAVY_LOCK.
   */
  async reserve(bytes: number): Promise<void> {
    this.neededBytes = bytes;
    const claim = this.findMissingClaim();
    if (claim === null) return this.setReservation(bytes);
    // Release everything first: requests that wait while holding memory could deadlock.
    for (const pool of [HEAVY_LOCK.pool, ...WORK_POOLS]) scheduler.release(this.task, pool);
    await this.turn(claim);
  }

  /** Corrects the reservation once the real size is known. Never waits: the memory is in use. */
  setReservation(bytes: number): void {
    this.neededBytes = bytes;
    const claim = claimForWork(bytes);
    const current = WORK_POOLS.find((candidate) => this.task.held.has(candidate));
    // If the pool for the new size is full, stay in the current one.
    const pool = claim && (scheduler.fits(claim) ? claim.pool : (current ?? claim.pool));
    if (pool !== null) scheduler.hold(this.task, { pool, amount: bytes });
    if (current !== undefined && current !== pool) scheduler.release(this.task, current);
  }

  /** Reserves `bytes` for a file, takes HEAVY_LOCK if the request is heavy, then calls `read`. */
  async loadFile<T>(bytes: number, read: () => Promise<T>): Promise<T> {
    await this.reserve(bytes);
    await this.begin();
    // A large read takes no turns, so extend the deadline or the request would be presumed dead.
    this.task.keepAlive(TRANSFER_MS);
    return read();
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

  async pause(): Promise<void> {
    this.sliceCount++;
    if (this.findMissingClaim() !== null) await this.reserve(this.neededBytes);
    await this.turn(this.isHeavy || this.sliceCount > LIGHT_SLICES ? HEAVY_LOCK : null);
  }

  /** Yields without taking HEAVY_LOCK, for constant-memory work such as streamed hashing. */
  giveWay(): Promise<void> {
    return this.turn(null);
  }

  /** Waits until the request holds `bytes` in a body pool, which it keeps until it ends. */
  async reserveBody(bytes: number): Promise<void> {
    const claim = claimForBody(bytes);
    if (claim !== null) await this.turn(claim);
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
   * Holds `bytes` of memory while the response is streamed. Calls `abort` if the client is too slow
   * while other requests wait. Call the returned function for each chunk, and `end(true)` after the
   * last.
   */
  beginStreaming(bytes: number, abort: () => void): (chunkBytes: number) => void {
    this.isSending = true;
    const claim = claimForWork(bytes);
    if (claim === null || this.reservedBytes >= bytes || scheduler.fits(claim)) {
      this.setReservation(bytes);
      this.release();
    } else {
      // The response is already in memory, so don't wait. Take the lock to hold off heavy requests.
      scheduler.hold(this.task, HEAVY_LOCK);
    }
    const allowance = new ClientAllowance();
    this.watchClient(allowance, abort);
    return (chunkBytes) => {
      allowance.count(chunkBytes);
      this.watchClient(allowance, abort);
    };
  }

  /** Releases HEAVY_LOCK, for example while this request waits for its client. */
  release(): void {
    scheduler.release(this.task, HEAVY_LOCK.pool);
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
    for (const cleanup of this.cleanups.splice(0)) cleanup();
    // Cancel any transfer timer.
    this.task.keepAlive();
    scheduler.leave(this.task);
  }

  private get reservedBytes(): number {
    return WORK_POOLS.reduce((sum, pool) => sum + (this.task.held.get(pool) ?? 0), 0);
  }

  /** Returns the claim still needed; null if the memory is reserved or too small to count. */
  private findMissingClaim(): Claim | null {
    return this.reservedBytes >= this.neededBytes ? null : claimForWork(this.neededBytes);
  }

  /** Starts timing the client, unless the request holds no memory and so can wait forever. */
  private watchClient(allowance: ClientAllowance, evict: () => void): void {
    if (this.task.held.size > 0) this.task.keepAlive(allowance.startWaiting(), evict);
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
