/** How often a program's clock and its children are checked. */
export const TICK_MILLISECONDS = 50;

/** The most that one gap between two readings of the clock can count for. */
const MAX_GAP_MILLISECONDS = 5 * TICK_MILLISECONDS;

/**
 * The clock for every time limit on a program. It adds up short gaps instead of reading the time,
 * so a pause of the whole machine, as after `docker pause` or a laptop's sleep, hardly counts.
 */
export class TimeLimit {
  hasPassed = false;
  private left: number;
  /** The last reading of the clock. Null while it is paused. */
  private since: number | null = performance.now();
  private readonly timer: NodeJS.Timeout;

  /** Keeps this process alive until it passes or is cancelled. */
  constructor(milliseconds: number, onPassed?: () => void) {
    this.left = milliseconds;
    this.timer = setInterval(() => {
      // Pass one tick late, so that this process first reads whatever arrived in time.
      this.hasPassed = this.left <= 0;
      this.count();
      if (!this.hasPassed) return;
      this.cancel();
      onPassed?.();
    }, TICK_MILLISECONDS);
  }

  pause(): void {
    this.count();
    this.since = null;
  }

  resume(): void {
    this.since ??= performance.now();
  }

  cancel(): void {
    clearInterval(this.timer);
  }

  private count(): void {
    if (this.since === null) return;
    const now = performance.now();
    this.left -= Math.min(now - this.since, MAX_GAP_MILLISECONDS);
    this.since = now;
  }
}
