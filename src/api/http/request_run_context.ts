import { Problem } from "../../base/errors.ts";
import { LIMITS, RATE_PERIOD_SECONDS } from "../../base/limits.ts";
import type { RunContext } from "../../base/run_context.ts";
import { YieldCounter } from "../../base/work.ts";
import { type Claim, type Pool, Scheduler, Task } from "./scheduler.ts";

const scheduler = new Scheduler();

/** The right to take much memory. One request has it at a time: two of the largest don't fit into an isolate (`scripts/worst.ts`). */
const MUCH_MEMORY: Claim = { pool: { capacity: 1 }, amount: 1 };
/** A request is heavy if it may need more memory than this… */
const LIGHT_BYTES = 256 * 1024;
/** …or has done more time slices, since what it has made so far takes memory too… */
const LIGHT_SLICES = 10;
/** …or simulates more steps… */
const LIGHT_STEPS = 20_000;
/** …or parses a longer text, such as hundreds of outages. */
const LIGHT_TEXT = 16_384;

/** The bodies that are in memory. Large ones have a pool of their own, because the others are mostly answered soon. */
const BODIES: Pool = { capacity: LIMITS.held_bodies_bytes };
const LARGE_BODIES: Pool = { capacity: LIMITS.held_bodies_bytes };
const LARGE_BODY = 1024 * 1024;
/** Smaller bodies don't count. */
const SMALL_BODY = 64 * 1024;

/** How long a client may take to send a body or to receive an answer while others wait for that memory. */
const TRANSFER_MS = 10_000;

/**
 * Tells the scheduler what one request needs. If the client has gone away, the work ends with the signal's reason as an error.
 *
 * workerd reports a lost client only if its connection was reset. If the connection was closed, the request runs to its end. The
 * limit on waiting bounds what many such clients can cost.
 */
export class RequestRunContext implements RunContext {
  readonly isServed = true;
  readonly counter = new YieldCounter();
  readonly diagnosis_work: number | undefined;
  readonly readIndex: RunContext["readIndex"];
  /** How many time slices have ended. */
  worked = 0;
  private readonly signal: AbortSignal;
  private readonly task = new Task();
  private readonly endings: (() => void)[] = [];
  private isHeavy = false;
  private isSending = false;

  constructor(signal: AbortSignal, diagnosis_work?: number, readIndex?: RunContext["readIndex"]) {
    this.signal = signal;
    this.diagnosis_work = diagnosis_work;
    this.readIndex = readIndex;
    // After this event the runtime runs no more code of the request, not even a `finally`.
    signal.addEventListener("abort", () => scheduler.leave(this.task));
  }

  /** Waits for the first turn. */
  arrive(): Promise<void> {
    return this.turn(null);
  }

  /** Says how much memory the request may need, in bytes, and how many steps it simulates at least. */
  weigh(bytes: number, steps = 0): void {
    this.isHeavy ||= bytes > LIGHT_BYTES || steps > LIGHT_STEPS;
  }

  /** If the request may need much memory, waits for it. */
  async begin(): Promise<void> {
    if (this.isHeavy && !this.task.held.has(MUCH_MEMORY.pool)) await this.turn(MUCH_MEMORY);
  }

  /** Waits for much memory, unless the diagnosis is limited to so little work that it needs no more than other requests. */
  async queue(): Promise<void> {
    if (this.diagnosis_work !== undefined) return;
    this.isHeavy = true;
    await this.begin();
  }

  /** Waits for much memory before a long text is parsed. */
  async beginReading({ length }: string): Promise<void> {
    if (length > LIGHT_TEXT) await this.queue();
  }

  pause(): Promise<void> {
    this.worked++;
    return this.turn(this.isHeavy || this.worked > LIGHT_SLICES ? MUCH_MEMORY : null);
  }

  /** Pauses work that takes no memory however long it lasts, such as hashing a body while it arrives. */
  giveWay(): Promise<void> {
    return this.turn(null);
  }

  /** Reads a body of up to `bytes` when there is room for it. The room is free again when the request has been answered. */
  async reading<T>(bytes: number, read: () => Promise<T>): Promise<T> {
    if (bytes <= SMALL_BODY) return read();
    await this.turn({ pool: bytes > LARGE_BODY ? LARGE_BODIES : BODIES, amount: bytes });
    const { promise: tooSlow, reject } = Promise.withResolvers<never>();
    this.task.expectBack(TRANSFER_MS, () => reject(busy("your request arrived too slowly")));
    try {
      return await Promise.race([read(), tooSlow]);
    } finally {
      this.task.expectBack();
    }
  }

  /**
   * Keeps the request's memory while its answer is sent in pieces. Call the returned function when everything has been sent. If the
   * client is too slow while others wait, `breakOff` is called.
   */
  sending(breakOff: () => void): () => void {
    this.isSending = true;
    scheduler.hold(this.task, MUCH_MEMORY);
    this.task.expectBack(TRANSFER_MS, breakOff);
    return () => this.end(true);
  }

  /** Lets others take much memory, for example while this request waits for its client. */
  release(): void {
    scheduler.release(this.task, MUCH_MEMORY.pool);
  }

  /** Registers a function to call when the request has been answered, for example to free memory. */
  whenAnswered(ending: () => void): void {
    this.endings.push(ending);
  }

  /** Ends the request after its answer, unless that is still being sent. */
  end(isSent = false): void {
    if (this.isSending && !isSent) {
      scheduler.handOver(this.task);
      return;
    }
    this.isSending = false;
    for (const ending of this.endings.splice(0)) ending();
    scheduler.leave(this.task);
  }

  private async turn(claim: Claim | null): Promise<void> {
    this.signal.throwIfAborted();
    this.task.isCostly ||= claim === MUCH_MEMORY || claim?.pool === LARGE_BODIES;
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
