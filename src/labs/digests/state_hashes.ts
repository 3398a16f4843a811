import { type Remedy, WorkLimitError } from "../../base/errors.ts";
import { release } from "../../base/memory.ts";
import { type RunContext, runInSlices } from "../../base/run_context.ts";
import { sha256Hex, textSha256 } from "../../base/sha256.ts";
import { unitsOfDump } from "../../base/work.ts";
import { advance, workOf } from "../expected.ts";
import type { Run } from "../lab.ts";

/** Cached hashes, keyed by the array that a run returned for a state. */
const hashes = new WeakMap<Uint8Array, string>();

/**
 * The SHA-256 of a run's state. A run returns the same array while its state doesn't change, and that is hashed only once:
 * for a small state, calling WebCrypto costs more than everything else in a step.
 */
export async function stateSha256(state: Uint8Array): Promise<string> {
  const known = hashes.get(state);
  if (known !== undefined) return known;
  const hash = await sha256Hex(state);
  hashes.set(state, hash);
  return hash;
}

/** The SHA-256 of what --digests prints for these digests, one for each step. */
export function digestListSha256(digests: readonly string[]): Promise<string> {
  return textSha256(digests.map((hash, step) => `${step} ${hash}\n`).join(""));
}

interface HashingOptions {
  readonly runContext: RunContext | undefined;
  /** The bytes of a state to hash. */
  bytesOf(run: Run): Uint8Array;
  /** The maximum number of bytes to hash in total. An unchanged state counts each time. */
  readonly limit?: {
    readonly bytes: number;
    /** What to suggest if `step` exceeds the limit. */
    remedyAt(step: number): Remedy;
  };
  /** Called with the size of each new state. Unchanged states are neither written nor hashed again. */
  spend?(bytes: number): void;
}

/** Hashes the states of a run that only moves forward. Bytes of earlier states are freed. */
export class StateHashes {
  private readonly run: Run;
  private readonly options: HashingOptions;
  private hashed = 0;
  private last: Uint8Array | null = null;

  constructor(run: Run, options: HashingOptions) {
    this.run = run;
    this.options = options;
  }

  /**
   * The hash of the state after `step`; -1 is the initial state. Throws a WorkLimitError if there are too many bytes to hash
   * or the simulation exceeds its limits.
   */
  async after(step: number): Promise<string> {
    const { runContext } = this.options;
    const before = workOf(this.run);
    await runInSlices(advance(this.run, step + 1), runContext);
    if (this.takeState(step, before)) await runContext?.pause();
    return stateSha256(this.last as Uint8Array);
  }

  /** The hashes after the steps `from` .. `until` - 1. Most steps change nothing, and for those it awaits nothing. */
  async between(from: number, until: number): Promise<string[]> {
    if (from >= until) return [];
    let hash = await this.after(from);
    const collected = [hash];
    for (let step = from + 1; step < until; step++) {
      const { run, last } = this;
      const before = workOf(run);
      run.step();
      if (this.takeState(step, before)) await this.options.runContext?.pause();
      if (this.last !== last) hash = await sha256Hex(this.last as Uint8Array);
      collected.push(hash);
    }
    return collected;
  }

  /** Writes the current state into `last`, and counts that and the run's work since `before`. Returns whether it is time to pause. */
  private takeState(step: number, before: number): boolean {
    const { limit, runContext, bytesOf, spend } = this.options;
    let units = workOf(this.run) - before;
    const bytes = bytesOf(this.run);
    this.hashed += bytes.length;
    if (limit !== undefined && this.hashed > limit.bytes) {
      throw new WorkLimitError("bytes to hash", limit.bytes, `step ${step}`, limit.remedyAt(step));
    }
    if (bytes !== this.last) {
      spend?.(bytes.length);
      units += unitsOfDump(bytes.length);
      // Small states too: a search hashes thousands of them, faster than they are collected.
      if (this.last !== null) release(this.last);
    }
    this.last = bytes;
    return runContext?.counter.shouldYieldAfter(units) ?? false;
  }

  /** Releases the run. No more hashes can be asked for. */
  end(): void {
    this.run.release?.();
  }
}
