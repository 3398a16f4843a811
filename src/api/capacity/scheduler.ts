/**
 * A cooperative scheduler for the requests of an isolate.
 *
 * Requests take turns of one time slice. The runtime reads new requests between any two turns.
 * After its first two turns, a request moves back in the queue by one place per turn used, so cheap
 * requests go first and costly requests still finish. A request that needs memory from a pool waits
 * for free capacity, and holds it until the request ends or is overdue.
 *
 * There is no polling for turns: workerd resumes a request whose promise another request resolves
 * (`handle_cross_request_promise_resolution`, on since 2024-10-14). A Worker's timers end with the
 * request that set them, so each request sets its own.
 *
 * The runtime silently kills a request that exceeds its CPU limit, so waiting requests monitor the
 * requests that block them. They count their own heartbeats instead of comparing times: in
 * production, each of a Worker's requests has its own clock, which may not advance. A Durable
 * Object's requests share one, which the scheduler must keep moving: see {@link ClockLag}.
 */
import { ClockLag } from "./clock_lag.ts";

/** A memory budget that requests share. A claim above its capacity waits for the pool to empty. */
export interface MemoryPool {
  readonly capacity: number;
}

export interface Claim {
  readonly pool: MemoryPool;
  readonly amount: number;
}

/**
 * How often a waiting request signals that it is alive and checks on others. Without a timer,
 * workerd would kill it as hung.
 */
const HEARTBEAT_MS = 40;
/**
 * How long a request may be silent between turns, for example to fetch a file, while another waits
 * for its memory.
 */
export const SILENT_MS = 2_000;
/**
 * A turn normally lasts one {@link afterSockets} round. After this many, presume the request dead.
 */
const MAX_ROUNDS_PER_TURN = 4;

/** One request, as the scheduler sees it. */
export class Task {
  turns = 0;
  /** Position in the queue. The lowest rank runs first. */
  rank = 0;
  /** Whether the task is known to be expensive. It then gets the lowest priority at once. */
  isCostly = false;
  readonly held = new Map<MemoryPool, number>();
  /** Whether the task seems dead or its client too slow. Other tasks may then take its memory. */
  isOverdue = false;
  /** When the task becomes overdue, by its own clock. */
  deadline = 0;
  /** Called when an overdue task loses its memory. */
  onOverdue: (() => void) | null = null;
  private timer: ReturnType<typeof setTimeout> | null = null;
  private maxSilentMs = SILENT_MS;
  /** How long this task has been silent, as counted by each waiting task. */
  private readonly silentMs = new Map<Task, number>();

  /** Marks the task as alive. It becomes overdue after `milliseconds` without another call. */
  keepAlive(milliseconds = SILENT_MS, onOverdue: (() => void) | null = null): void {
    this.isOverdue = false;
    this.silentMs.clear();
    this.maxSilentMs = milliseconds;
    this.deadline = Date.now() + milliseconds;
    this.onOverdue = onOverdue;
    if (this.timer !== null) clearTimeout(this.timer);
    this.timer = null;
    if (onOverdue === null) return;
    // A slow client gets a real timer, so that time also counts while no other task is waiting.
    this.timer = setTimeout(() => {
      this.isOverdue = true;
    }, milliseconds);
  }

  /** Counts one heartbeat of a task that waits for this one's memory. */
  countSilence(observer: Task): void {
    const silentMs = (this.silentMs.get(observer) ?? 0) + HEARTBEAT_MS;
    this.silentMs.set(observer, silentMs);
    this.isOverdue ||= silentMs >= this.maxSilentMs;
  }
}

interface Wait {
  readonly task: Task;
  readonly claim: Claim | null;
  /** Null while the task is still waiting. */
  isGranted: boolean | null;
  /** Set if the turn starts by waiting for the clock, so that it may last any number of rounds. */
  isDelayed?: true;
  wake(): void;
}

/**
 * A request keeps its rank for this many turns, enough for most cheap requests. Under load they
 * would otherwise queue twice.
 */
const TURNS_AT_SAME_RANK = 2;
/**
 * A request moves back by at most this many places, so a flood of cheap requests can't starve it.
 */
const MAX_RANK_PENALTY = 20;

export class Scheduler {
  private readonly waiting = new Map<Task, Wait>();
  private readonly holders = new Set<Task>();
  private readonly loans = new Map<Task, Claim>();
  /** The wait that was granted the current turn. */
  private running: Wait | null = null;
  private turnsRequested = 0;
  private readonly clockLag = new ClockLag();

  /**
   * Waits for a turn, and for the claimed memory if the task doesn't hold it yet. Returns false
   * after `timeoutMs`.
   */
  async turn(task: Task, claim: Claim | null, timeoutMs: number): Promise<boolean> {
    task.rank = this.rankOf(task);
    const wait: Wait = {
      task,
      claim: claim === null || task.held.has(claim.pool) ? null : claim,
      isGranted: null,
      wake() {},
    };
    this.enqueue(wait);
    const heartbeat = this.startHeartbeat(wait, timeoutMs);
    while (wait.isGranted === null) {
      await new Promise<void>((resolve) => {
        wait.wake = resolve;
      });
      // Woken by `handOver` without a turn, so this task must schedule the next dispatch.
      if (wait.isGranted === null) afterSockets().then(() => this.dispatch());
    }
    clearInterval(heartbeat);
    if (!wait.isGranted) return false;
    const lagMs = this.clockLag.countTurn(task.turns > TURNS_AT_SAME_RANK);
    if (lagMs > 0) {
      // Keep the turn meanwhile, or the next task's timers would stop the clock again.
      wait.isDelayed = true;
      await new Promise((resolve) => setTimeout(resolve, lagMs));
    }
    afterSockets().then(() => this.endTurn(wait));
    return true;
  }

  /**
   * Takes memory without waiting, or resizes the task's share of the pool. Returns false if the
   * claim doesn't fit, or would overtake a waiting one.
   */
  tryClaim(task: Task, claim: Claim): boolean {
    const { pool, amount } = claim;
    const share = task.held.get(pool) ?? 0;
    if (share === 0 && this.countWaiting(pool) > 0) return false;
    if (amount > share && !this.tryFit(task, claim)) return false;
    this.hold(task, claim);
    return true;
  }

  /**
   * Counts memory that a task already uses, even if it doesn't fit. A loan never delays or evicts a
   * holder, but overdue borrowers are evicted whenever a new claim or loan overfills the pool.
   */
  borrow(task: Task, claim: Claim): void {
    task.keepAlive();
    this.loans.set(task, claim);
    this.recallLoans(claim.pool);
  }

  countWaiting(pool: MemoryPool): number {
    return [...this.waiting.values()].filter(({ claim }) => claim?.pool === pool).length;
  }

  /** How much of a pool is held, not counting the share of `except`. */
  sumHeld(pool: MemoryPool, except?: Task): number {
    const others = this.holdersOf(pool).filter((holder) => holder !== except);
    return others.reduce((sum, { held }) => sum + (held.get(pool) ?? 0), 0);
  }

  /** Releases the task's share of one pool. */
  release(task: Task, pool: MemoryPool): void {
    task.held.delete(pool);
    this.dispatch();
  }

  /** Ends the task's turn or its wait, and gives back all its memory. */
  leave(task: Task): void {
    this.endWait(task, false);
    task.held.clear();
    this.holders.delete(task);
    this.loans.delete(task);
    this.handOver(task);
  }

  /**
   * Ends a finished task's turn. Its timers die with it, so a waiting task is woken to dispatch.
   */
  handOver(task: Task): void {
    if (this.running?.task === task) this.running = null;
    if (this.running === null) this.waiting.values().next().value?.wake();
  }

  private enqueue(wait: Wait): void {
    wait.task.keepAlive();
    this.waiting.set(wait.task, wait);
    this.dispatch();
  }

  private startHeartbeat(wait: Wait, timeoutMs: number) {
    const { task, claim } = wait;
    const giveUpAt = Date.now() + timeoutMs;
    let lastSeen = this.running;
    return setInterval(() => {
      if (wait.isGranted !== null) return;
      if (lastSeen !== null && lastSeen === this.running) void this.endTurnIfKilled(lastSeen);
      if (claim !== null)
        for (const holder of this.holdersOf(claim.pool)) holder.countSilence(task);
      this.enqueue(wait);
      lastSeen = this.running;
      if (Date.now() >= giveUpAt) this.endWait(task, false);
    }, HEARTBEAT_MS);
  }

  /**
   * Ends a turn that still hasn't finished after a few more rounds. One missed heartbeat doesn't
   * prove that the task was killed: a long time slice causes that too.
   */
  private async endTurnIfKilled(turn: Wait): Promise<void> {
    for (let round = 0; round < MAX_ROUNDS_PER_TURN; round++) {
      await afterSockets();
      if (this.running !== turn) return;
    }
    // Mark the task overdue and dequeue it. If it is alive, its next heartbeat undoes both.
    if (!turn.isDelayed) turn.task.isOverdue = true;
    this.waiting.delete(turn.task);
    this.endTurn(turn);
  }

  private rankOf({ turns, isCostly, rank }: Task): number {
    this.turnsRequested++;
    if (isCostly) return this.turnsRequested + MAX_RANK_PENALTY;
    if (turns > 0 && turns < TURNS_AT_SAME_RANK) return rank;
    return this.turnsRequested + Math.min(turns, MAX_RANK_PENALTY);
  }

  private endTurn(turn: Wait): void {
    if (this.running === turn) this.running = null;
    this.dispatch();
  }

  /** Gives the turn to the first task that can run, unless a task is running. */
  private dispatch(): void {
    if (this.running !== null) return;
    // Claims on a pool are granted in order. Otherwise small claims could starve a large one.
    const full = new Set<MemoryPool>();
    const queue = [...this.waiting.values()].sort((a, b) => a.task.rank - b.task.rank);
    for (const wait of queue) {
      const { task, claim } = wait;
      if (claim !== null && (full.has(claim.pool) || !this.tryFit(task, claim))) {
        full.add(claim.pool);
      } else {
        this.grant(wait);
        return;
      }
    }
  }

  /** Tries to make room for a claim by evicting overdue tasks. Returns whether it now fits. */
  private tryFit(task: Task, { pool, amount }: Claim): boolean {
    const others = this.holdersOf(pool).filter((holder) => holder !== task);
    const fits = (): boolean => {
      const used = this.sumHeld(pool, task);
      return used === 0 || used + amount <= pool.capacity;
    };
    for (const holder of others) {
      if (!holder.isOverdue || fits()) continue;
      holder.held.delete(pool);
      if (holder.held.size === 0) this.holders.delete(holder);
      holder.onOverdue?.();
    }
    return fits();
  }

  private hold(task: Task, { pool, amount }: Claim): void {
    task.held.set(pool, amount);
    this.holders.add(task);
    this.recallLoans(pool);
  }

  private recallLoans(pool: MemoryPool): void {
    const loans = [...this.loans].filter(([, claim]) => claim.pool === pool);
    let used = loans.reduce((sum, [, { amount }]) => sum + amount, this.sumHeld(pool));
    for (const [borrower, { amount }] of loans) {
      // Compare times: a killed borrower's timer never fires, and no waiting task watches it.
      if (used <= pool.capacity || Date.now() < borrower.deadline) continue;
      used -= amount;
      this.loans.delete(borrower);
      borrower.onOverdue?.();
    }
  }

  private holdersOf(pool: MemoryPool): Task[] {
    return [...this.holders].filter(({ held }) => held.has(pool));
  }

  private grant(wait: Wait): void {
    const { task, claim } = wait;
    if (claim !== null) this.hold(task, claim);
    this.running = wait;
    task.turns++;
    this.endWait(task, true);
  }

  private endWait(task: Task, isGranted: boolean): void {
    const wait = this.waiting.get(task);
    if (wait === undefined) return;
    this.waiting.delete(task);
    wait.isGranted = isGranted;
    wait.wake();
  }
}

const afterTimer = () => new Promise((resolve) => setTimeout(resolve, 0));

/**
 * Resolves once pending responses are sent and new requests are queued. workerd reads its sockets
 * only when idle, and runs timers right after that. The first timer lets it read, and the second
 * lets the new requests start. Neither sleeps.
 */
function afterSockets(): Promise<unknown> {
  return afterTimer().then(afterTimer);
}
