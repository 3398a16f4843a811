/**
 * Decides which request of an isolate works next.
 *
 * Requests take turns, one piece of work each, and a turn ends when new requests have been read, so they get in between any two.
 * After its first two turns, a request gives way to as many later turns as it has had, so cheap requests go first and costly ones still finish.
 * A request that needs memory from a pool waits until there is room, and keeps that room until it is answered or overdue.
 *
 * Nobody polls for a turn: workerd resumes a request whose promise another request resolves (`handle_cross_request_promise_resolution`, on since
 * 2024-10-14). A timer, though, ends with the request that set it, so each request sets its own.
 */

/** Memory that requests share. A claim that is larger than the pool gets it alone. */
export interface Pool {
  readonly capacity: number;
}

export interface Claim {
  readonly pool: Pool;
  readonly amount: number;
}

/** One request, as the scheduler sees it. */
export class Task {
  turns = 0;
  /** Its place in line. The lowest goes first. */
  rank = 0;
  /** Whether much work is known to come. Then it gives way as if it had done that work. */
  isCostly = false;
  readonly held = new Map<Pool, number>();
  /** When it is overdue, unless it asks for a turn before. */
  deadline = 0;
  /** Called if it loses its memory because it is overdue. */
  onOverdue: (() => void) | null = null;
}

interface Wait {
  readonly task: Task;
  readonly claim: Claim | null;
  readonly giveUpAt: number;
  /** Null while it lasts. */
  isGranted: boolean | null;
  wake(): void;
}

/** Most cheap requests need no more turns than this. In a rush they would otherwise wait for the whole line twice. */
const TURNS_IN_PLACE = 2;
/** A request gives way for at most this many turns, so a flood of cheap requests can't starve it. */
const MOST_TURNS_GIVEN = 20;
/** The runtime ends a request that exceeds its CPU limit, and tells nobody. A request that is silent for this long is overdue. */
export const SILENT_MS = 2_000;
/** How often a waiting request shows that it is alive. Without a timer of its own, workerd would also end it as hung. */
const HEARTBEAT_MS = SILENT_MS / 4;

export class Scheduler {
  private readonly waiting = new Map<Task, Wait>();
  private readonly holders = new Set<Task>();
  private running: Task | null = null;
  /** How many turns have been asked for. */
  private asked = 0;

  /** Waits for a turn, and for the claimed memory if the task doesn't hold it yet. Returns false if it has waited `patienceMs` in vain. */
  async turn(task: Task, claim: Claim | null, patienceMs: number): Promise<boolean> {
    task.rank = this.rankOf(task);
    const wait: Wait = {
      task,
      claim: claim === null || task.held.has(claim.pool) ? null : claim,
      giveUpAt: Date.now() + patienceMs,
      isGranted: null,
      wake() {},
    };
    this.waiting.set(task, wait);
    const beat = (): void => {
      task.deadline = Date.now() + SILENT_MS;
      this.dispatch();
    };
    const heartbeat = setInterval(beat, HEARTBEAT_MS);
    beat();
    while (wait.isGranted === null) {
      await new Promise<void>((resolve) => {
        wait.wake = resolve;
      });
      // Woken without a turn: the task that had it has handed it over.
      if (wait.isGranted === null) afterSockets().then(() => this.dispatch());
    }
    clearInterval(heartbeat);
    if (wait.isGranted) afterSockets().then(() => this.endTurn(task));
    return wait.isGranted;
  }

  /** Counts memory that the task has taken, whether it fits or not. */
  hold(task: Task, { pool, amount }: Claim): void {
    task.held.set(pool, amount);
    this.holders.add(task);
  }

  /** Gives back what the task holds of one pool. */
  release(task: Task, pool: Pool): void {
    task.held.delete(pool);
    this.dispatch();
  }

  /** Ends the task's turn or its wait, and gives back all its memory. */
  leave(task: Task): void {
    this.endWait(task, false);
    task.held.clear();
    this.holders.delete(task);
    this.handOver(task);
  }

  /** Ends the turn of a task that has its answer. Its timers end with it, so a waiting task is woken to set one. */
  handOver(task: Task): void {
    if (this.running === task) this.running = null;
    if (this.running !== null) return;
    const now = Date.now();
    [...this.waiting.values()].find((wait) => now < wait.task.deadline)?.wake();
  }

  private rankOf({ turns, isCostly, rank }: Task): number {
    this.asked++;
    if (isCostly) return this.asked + MOST_TURNS_GIVEN;
    if (turns > 0 && turns < TURNS_IN_PLACE) return rank;
    return this.asked + Math.min(turns, MOST_TURNS_GIVEN);
  }

  private endTurn(task: Task): void {
    if (this.running === task) this.running = null;
    this.dispatch();
  }

  /** Gives the turn to the first task that can run, unless somebody has it. */
  private dispatch(): void {
    const now = Date.now();
    if (this.running !== null && now < this.running.deadline) return;
    this.running = null;
    // Later claims don't pass one that has to wait: small ones would keep a large one out for ever.
    const full = new Set<Pool>();
    const line = [...this.waiting.values()].sort((a, b) => a.task.rank - b.task.rank);
    for (const { task, claim, giveUpAt } of line) {
      if (now >= giveUpAt) this.endWait(task, false);
      // A silent task keeps its place: its heartbeat may only be late, after somebody's long piece of work.
      else if (now >= task.deadline) continue;
      else if (claim !== null && (full.has(claim.pool) || !this.makeRoom(claim, now)))
        full.add(claim.pool);
      else {
        this.grant(task, claim);
        return;
      }
    }
  }

  /** Whether the claim fits. If it doesn't, overdue tasks lose their part of the pool. */
  private makeRoom({ pool, amount }: Claim, now: number): boolean {
    const holders = [...this.holders].filter(({ held }) => held.has(pool));
    const fits = (): boolean => {
      const used = holders.reduce((sum, { held }) => sum + (held.get(pool) ?? 0), 0);
      return used === 0 || used + amount <= pool.capacity;
    };
    for (const holder of holders) {
      if (now < holder.deadline || fits()) continue;
      holder.held.delete(pool);
      if (holder.held.size === 0) this.holders.delete(holder);
      holder.onOverdue?.();
    }
    return fits();
  }

  private grant(task: Task, claim: Claim | null): void {
    if (claim !== null) this.hold(task, claim);
    this.running = task;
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
 * Resolves when answers have been sent and new requests are in line. workerd reads its sockets only when nothing else is ready, and
 * runs timers right after that. So a first timer lets it read, and a second lets what it has read begin. Neither sleeps.
 */
function afterSockets(): Promise<unknown> {
  return afterTimer().then(afterTimer);
}
