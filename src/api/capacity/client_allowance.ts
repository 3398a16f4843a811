/** How long a new client may stall while other requests wait for its memory. */
export const TRANSFER_MS = 10_000;
/** A client that transfers this much per TRANSFER_MS never runs out of time. */
export const STEADY_BYTES = 1024 * 1024;
/**
 * The longest pause that a download can earn. `curl --limit-rate` reads up to 10 MB at once, and
 * then sleeps. This is below LIMITS.waiting_seconds, so that one stalled client causes no 429.
 */
export const DOWNLOAD_PAUSE_MS = 50_000;

/**
 * Tells a steady client from one that stalls or trickles. The client starts with TRANSFER_MS, uses
 * it up while the oracle waits for it, and earns it back by transferring bytes. Time that the
 * oracle spends on anything else isn't charged.
 */
export class ClientAllowance {
  private remainingMs = TRANSFER_MS;
  private waitingSince = 0;
  private totalEarnedMs = 0;
  private readonly maxPauseMs: number;

  constructor(maxPauseMs = TRANSFER_MS) {
    this.maxPauseMs = maxPauseMs;
  }

  /** Starts the clock for the next chunk. Returns how long the client may take, in ms. */
  startWaiting(): number {
    this.waitingSince = Date.now();
    return this.remainingMs;
  }

  /** Charges the wait for a transferred chunk, and credits its bytes. */
  count(bytes: number): void {
    const leftMs = Math.max(0, this.remainingMs - (Date.now() - this.waitingSince));
    const earnedMs = (TRANSFER_MS * bytes) / STEADY_BYTES;
    this.totalEarnedMs += earnedMs;
    // Save up only half, because socket buffers take a few MB even if the client reads nothing.
    const maxSavedMs = Math.min(this.maxPauseMs, Math.max(TRANSFER_MS, this.totalEarnedMs / 2));
    this.remainingMs = Math.min(maxSavedMs, leftMs + earnedMs);
  }
}
