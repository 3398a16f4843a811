/**
 * Decides which request of an isolate works next.
 *
 * Requests take turns, one time slice each, and a turn ends when new requests have been read, so they get in between any two.
 * After its first two turns, a request gives way to as many later turns as it has had, so cheap requests go first and costly ones still finish.
 * A request that needs memory from a pool waits until there is room, and keeps that room until it is answered or overdue.
 *
 * Nobody polls for a turn: workerd resumes a request whose promise another request resolves (`handle_cross_request_promise_resolution`, on since
 * 2024-10-14). A timer, though, ends with the request that set it, so each request sets its own.
 *
 * The runtime kills a request that exceeds its CPU limit, and tells nobody. So waiting requests watch those that they wait for. They
 * count their own heartbeats and never compare times: deployed, each request has its own clock, which may stand still.
 */

/** Memory that requests share. A claim that is larger than the pool gets it alone. */
export interface Pool {
  readonly capacity: number;
}

export interface Claim {
  readonly pool: Pool;
  readonly amount: number;
}

/** How often a waiting request shows that it is alive, and looks at the others. Without a timer, workerd would also end it as hung. */
const HEARTBEAT_MS = 40;
/** How long a request may be silent between two turns, for example to fetch a file, while another waits for its memory. */
export const SILENT_MS = 2_000;
/** A turn lasts one {@link afterSockets}. If it outlasts this many, its timers are gone. */
const MAX_ROUNDS_OF_A_TURN = 4;

/** One request, as the scheduler sees it. */
export class Task {
  turns = 0;
  /** Its place in line. The lowest goes first. */
  rank = 0;
  /** Whether much work is known to come. Then it gives way as if it had done that work. */
  isCostly = false;
  readonly held = new Map<Pool, number>();
  /** Whether it seems to be dead, or its client too slow. Then others may take its memory. */
  isOverdue = false;
  /** Called if it loses its memory because it is overdue. */
  onOverdue: (() => void) | null = null;
  private timer: ReturnType<typeof setTimeout> | null = null;
  private maxSilentMs = SILENT_MS;
  /** For how long each waiting task has seen no sign of life. */
  private readonly silentMs = new Map<Task, number>();

  /** Shows that it is alive, and says how soon it will show that again. */
  expectBack(milliseconds = SILENT_MS, onOverdue: (() => void) | null = null): void {
    this.isOverdue = false;
    this.silentMs.clear();
    this.maxSilentMs = milliseconds;
    this.onOverdue = onOverdue;
    if (this.timer !== null) clearTimeout(this.timer);
    this.timer = null;
    if (onOverdue === null) return;
    // It times a slow client itself, so that the time before anybody waits counts too.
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
  /** Null while it lasts. */
  isGranted: boolean | null;
  wake(): void;
}

/** Most cheap requests need no more turns than this. In a rush they would otherwise wait for the whole line twice. */
const TURNS_IN_PLACE = 2;
/** A request gives way for at most this many turns, so a flood of cheap requests can't starve it. */
const MAX_TURNS_GIVEN = 20;

export class Scheduler {
  private readonly waiting = new Map<Task, Wait>();
  private readonly holders = new Set<Task>();
  /** The wait that was granted the current turn. */
  private running: Wait | null = null;
  /** How many turns have been asked for. */
  private asked = 0;

  /** Waits for a turn, and for the claimed memory if the task doesn't hold it yet. Returns false if it has waited `patienceMs` in vain. */
  async turn(task: Task, claim: Claim | null, patienceMs: number): Promise<boolean> {
    task.rank = this.rankOf(task);
    const wait: Wait = {
      task,
      claim: claim === null || task.held.has(claim.pool) ? null : claim,
      isGranted: null,
      wake() {},
    };
    this.standInLine(wait);
    const heartbeat = this.startHeartbeat(wait, patienceMs);
    while (wait.isGranted === null) {
      await new Promise<void>((resolve) => {
        wait.wake = resolve;
      });
      // Woken without a turn: the task that had it has handed it over.
      if (wait.isGranted === null) afterSockets().then(() => this.dispatch());
    }
    clearInterval(heartbeat);
    if (wait.isGranted) afterSockets().then(() => this.endTurn(wait));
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
    if (this.running?.task === task) this.running = null;
    if (this.running === null) this.waiting.values().next().value?.wake();
  }

  private standInLine(wait: Wait): void {
    wait.task.expectBack();
    this.waiting.set(wait.task, wait);
    this.dispatch();
  }

  private startHeartbeat(wait: Wait, patienceMs: number) {
    const { task, claim } = wait;
    const giveUpAt = Date.now() + patienceMs;
    let lastSeen = this.running;
    return setInterval(() => {
      if (wait.isGranted !== null) return;
      if (lastSeen !== null && lastSeen === this.running) void this.endTurnIfKilled(lastSeen);
      if (claim !== null)
        for (const holder of this.holdersOf(claim.pool)) holder.countSilence(task);
      this.standInLine(wait);
      lastSeen = this.running;
      if (Date.now() >= giveUpAt) this.endWait(task, false);
    }, HEARTBEAT_MS);
  }

  /** The time since the last heartbeat proves nothing: one long time slice may have taken all of it. */
  private async endTurnIfKilled(turn: Wait): Promise<void> {
    for (let round = 0; round < MAX_ROUNDS_OF_A_TURN; round++) {
      await afterSockets();
      if (this.running !== turn) return;
    }
    // If the task is alive after all, its next heartbeat undoes both.
    turn.task.isOverdue = true;
    this.waiting.delete(turn.task);
    this.endTurn(turn);
  }

  private rankOf({ turns, isCostly, rank }: Task): number {
    this.asked++;
    if (isCostly) return this.asked + MAX_TURNS_GIVEN;
    if (turns > 0 && turns < TURNS_IN_PLACE) return rank;
    return this.asked + Math.min(turns, MAX_TURNS_GIVEN);
  }

  private endTurn(turn: Wait): void {
    if (this.running === turn) this.running = null;
    this.dispatch();
  }

  /** Gives the turn to the first task that can run, unless somebody has it. */
  private dispatch(): void {
    if (this.running !== null) return;
    // Later claims don't pass one that has to wait: small ones would keep a large one out for ever.
    const full = new Set<Pool>();
    const line = [...this.waiting.values()].sort((a, b) => a.task.rank - b.task.rank);
    for (const wait of line) {
      const { claim } = wait;
      if (claim !== null && (full.has(claim.pool) || !this.makeRoom(claim))) full.add(claim.pool);
      else {
        this.grant(wait);
        return;
      }
    }
  }

  /** Whether the claim fits. If it doesn't, overdue tasks lose their part of the pool. */
  private makeRoom({ pool, amount }: Claim): boolean {
    const holders = this.holdersOf(pool);
    const fits = (): boolean => {
      const used = holders.reduce((sum, { held }) => sum + (held.get(pool) ?? 0), 0);
      return used === 0 || used + amount <= pool.capacity;
    };
    for (const holder of holders) {
      if (!holder.isOverdue || fits()) continue;
      holder.held.delete(pool);
      if (holder.held.size === 0) this.holders.delete(holder);
      holder.onOverdue?.();
    }
    return fits();
  }

  private holdersOf(pool: Pool): Task[] {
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
 * Resolves when answers have been sent and new requests are in line. workerd reads its sockets only when nothing else is ready, and
 * runs timers right after that. So a first timer lets it read, and a second lets what it has read begin. Neither sleeps.
 */
function afterSockets(): Promise<unknown> {
  return afterTimer().then(afterTimer);
}
