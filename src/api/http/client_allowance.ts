/** The longest that a client may stall while other requests wait for its memory. */
export const TRANSFER_MS = 10_000;
/** A client that transfers this much per TRANSFER_MS never runs out of time. */
export const STEADY_BYTES = 1024 * 1024;

/**
 * Tells a steady client from one that stalls or trickles. The client starts with TRANSFER_MS, uses
 * it up while the oracle waits for it, and earns it back by transferring bytes. Time that the
 * oracle spends on anything else isn't charged.
 */
export class ClientAllowance {
  private remainingMs = TRANSFER_MS;
  private waitingSince = 0;

  /** Starts the clock for the next chunk. Returns how long the client may take, in ms. */
  startWaiting(): number {
    this.waitingSince = Date.now();
    return this.remainingMs;
  }

  /** Charges the wait for a transferred chunk, and credits its bytes. */
  count(bytes: number): void {
    const leftMs = Math.max(0, this.remainingMs - (Date.now() - this.waitingSince));
    this.remainingMs = Math.min(TRANSFER_MS, leftMs + (TRANSFER_MS * bytes) / STEADY_BYTES);
  }
}
