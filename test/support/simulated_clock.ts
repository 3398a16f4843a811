import { setImmediate as afterMicrotasks } from "node:timers/promises";
import { vi } from "vitest";

interface Alarm {
  readonly at: number;
  readonly ring: () => void;
}

const inOrder = (alarms: Iterable<Alarm>) => [...alarms].sort((a, b) => a.at - b.at);

/**
 * An event loop on simulated time, which replaces the global timers and `Date.now`. The "local"
 * clock shows the real time. The "deployed" one stops at the earliest timer that hasn't finished,
 * as in a Durable Object on Cloudflare.
 */
export class SimulatedClock {
  /** The time that clients experience. Add to it to simulate computing. */
  realMs = 0;
  private readonly timers = new Set<Alarm>();
  private readonly networkEvents = new Set<Alarm>();

  constructor(kind: "local" | "deployed") {
    const now = () => {
      const limit = kind === "deployed" ? inOrder(this.timers)[0]?.at : undefined;
      return Math.floor(Math.min(this.realMs, limit ?? this.realMs));
    };
    const schedule = (ring: () => void, ms: number) => {
      const alarm = { at: now() + ms, ring };
      this.timers.add(alarm);
      return { alarm };
    };
    const cancel = ({ alarm }: { alarm: Alarm }) => this.timers.delete(alarm);
    vi.stubGlobal("Date", Object.assign(class extends Date {}, { now }));
    vi.stubGlobal("setTimeout", schedule);
    vi.stubGlobal("setInterval", (callback: () => void, ms: number) => {
      const ring = () => {
        handle.alarm = schedule(ring, ms).alarm;
        callback();
      };
      const handle = schedule(ring, ms);
      return handle;
    });
    vi.stubGlobal("clearTimeout", cancel);
    vi.stubGlobal("clearInterval", cancel);
  }

  /** Waits as a client does: in real time, and without a timer. */
  waitForClient(ms: number): Promise<void> {
    return new Promise((ring) => this.networkEvents.add({ at: this.realMs + ms, ring }));
  }

  /** Runs the event loop until `work` settles, and then restores the globals. */
  async run<T>(work: Promise<T>): Promise<T> {
    let isSettled = false;
    void Promise.allSettled([work]).then(() => (isSettled = true));
    try {
      await afterMicrotasks();
      while (!isSettled) await this.runRound();
      return await work;
    } finally {
      vi.unstubAllGlobals();
    }
  }

  /** Sleeps until something is due. Then reads the sockets, and runs the timers. */
  private async runRound(): Promise<void> {
    const [next] = inOrder([...this.networkEvents, ...this.timers]);
    if (next === undefined) throw new Error("the work is waiting, but no event is pending");
    this.realMs = Math.max(this.realMs, next.at);
    for (const alarms of [this.networkEvents, this.timers]) {
      for (const alarm of inOrder(alarms).filter(({ at }) => at <= this.realMs)) {
        // Stop if a callback has cancelled this alarm, or has set an earlier one.
        if (alarm !== inOrder(alarms)[0]) break;
        alarm.ring();
        await afterMicrotasks();
        alarms.delete(alarm);
      }
    }
  }
}
