import { setTimeout as wait } from "node:timers/promises";
import { NoResponseError, warn } from "../arguments/usage.ts";
import { requestDeadline } from "./request_deadline.ts";

/** The pauses between tries, if the oracle doesn't say how long to wait. */
const PAUSE_SECONDS = [1, 2, 4];
/** Limits on the length and number of waits that Retry-After may ask for. */
const MAX_WAIT_SECONDS = 300;
const MAX_WAITS = 10;

/** A failure worth retrying: 429, 5xx or a lost connection. */
export class TransientError extends NoResponseError {
  /** The Retry-After header in seconds, if any. */
  readonly retryAfter: number | null;

  constructor(message: string, retryAfter: number | null = null) {
    super(message);
    this.retryAfter = retryAfter;
  }
}

/** Repeats requests to one oracle after a {@link TransientError}. */
export class Retrier {
  private readonly endpoint: string;
  private readonly sleep: (milliseconds: number) => Promise<unknown>;
  /** All parallel requests wait until this timestamp. */
  private busyUntil = 0;
  /**
   * Once a request has used up its tries, others get one try until one succeeds. Otherwise every
   * case would wait for a dead oracle.
   */
  private hasGivenUp = false;

  constructor(endpoint: string, sleep: Retrier["sleep"] = waitBeforeDeadline) {
    this.endpoint = endpoint;
    this.sleep = sleep;
  }

  async run<T>(request: () => Promise<T>): Promise<T> {
    for (let waits = 0; ; waits++) {
      await this.sleep(Math.max(0, this.busyUntil - Date.now()));
      try {
        const response = await request();
        this.hasGivenUp = false;
        return response;
      } catch (error) {
        if (!(error instanceof TransientError)) throw error;
        const seconds = error.retryAfter ?? PAUSE_SECONDS[waits] ?? Number.POSITIVE_INFINITY;
        this.hasGivenUp ||= seconds > MAX_WAIT_SECONDS || waits === MAX_WAITS;
        if (this.hasGivenUp) throw error;
        this.pause(seconds, error.retryAfter === null ? "is unavailable" : "is busy");
      }
    }
  }

  private pause(seconds: number, reason: string): void {
    const now = Date.now();
    if (seconds > 0 && this.busyUntil <= now) {
      warn(`${this.endpoint} ${reason}; retrying in ${seconds} s`);
    }
    this.busyUntil = Math.max(this.busyUntil, now + seconds * 1000);
  }
}

/** Sleeps, but wakes at the request deadline, so that the next request fails at once. */
function waitBeforeDeadline(milliseconds: number): Promise<unknown> {
  return wait(milliseconds, null, { signal: requestDeadline() }).catch(() => null);
}

/** Retry-After is in seconds or a date (RFC 9110, 10.2.3). */
export function retryAfterOf(headers: Headers): number | null {
  const retryAfter = headers.get("Retry-After") ?? "";
  const seconds = /^\d+$/.test(retryAfter)
    ? Number(retryAfter)
    : Math.ceil((Date.parse(retryAfter) - Date.now()) / 1000);
  return Number.isNaN(seconds) ? null : Math.max(0, seconds);
}
