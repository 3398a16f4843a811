/** The assumed duration of a full time slice, and of a cheap request's turn. */
const SLICE_MS = 5;
const SHORT_TURN_MS = 1;
/**
 * A smaller lag is carried over. A working clock ticks long before this many turns have run, so it
 * never causes a wait.
 */
const MIN_LAG_MS = 30;

/**
 * Estimates how far the clock has fallen behind while requests computed.
 *
 * On Cloudflare, the clock never passes the earliest pending timer (`TimerChannel::now` in
 * workerd), and a Durable Object's requests share their timers. A busy scheduler always has a 0 ms
 * timer pending, so no deadline would pass under load, and afterwards they would all pass at once.
 * Waiting for the lag moves the clock on, and takes no real time unless the estimate is too high.
 */
export class ClockLag {
  private lastReading = 0;
  private lagMs = 0;

  /** Counts a turn that is about to start. Returns how long to wait first, in ms. */
  countTurn(isFullSlice: boolean): number {
    const now = Date.now();
    if (now !== this.lastReading) this.lagMs = 0;
    const waitMs = this.lagMs >= MIN_LAG_MS ? this.lagMs : 0;
    this.lastReading = now + waitMs;
    this.lagMs += (isFullSlice ? SLICE_MS : SHORT_TURN_MS) - waitMs;
    return waitMs;
  }
}
