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
 * Hashes a run's state, cached by array, since a run returns the same array until its state
 * changes. For a small state, calling WebCrypto costs more than the rest of a step.
 */
export async function stateSha256(state: Uint8Array): Promise<string> {
  const known = hashes.get(state);
  if (known !== undefined) return known;
  const hash = await sha256Hex(state);
  hashes.set(state, hash);
  return hash;
}

/** Hashes the `--digests` output for these digests, one per step. */
export function digestListSha256(digests: readonly string[]): Promise<string> {
  return textSha256(digests.map((hash, step) => `${step} ${hash}\n`).join(""));
}

/** Hashes the whole `--digests` output of a new run, and releases the run. */
export async function hashDigestsOf(run: Run, runContext?: RunContext): Promise<string> {
  const states = new StateHashes(run, { runContext, bytesOf: (state) => state.digestInput() });
  try {
    return await digestListSha256(await states.between(0, run.steps));
  } finally {
    states.end();
  }
}

interface HashingOptions {
  readonly runContext: RunContext | undefined;
  bytesOf(run: Run): Uint8Array;
  /** The maximum number of bytes to hash in total. An unchanged state counts each time. */
  readonly limit?: {
    readonly bytes: number;
    /** What to suggest if `step` exceeds the limit. */
    remedyAt(step: number): Remedy;
  };
  /** Called with the size of each new state, but not for unchanged ones, which cost nothing. */
  spend?(bytes: number): void;
}

/** Hashes a run's states in step order, freeing the bytes of earlier states. */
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
   * Hashes the state after `step`; -1 is the initial state. Throws a WorkLimitError if the hashing
   * or the simulation exceeds its limit.
   */
  async after(step: number): Promise<string> {
    const { runContext } = this.options;
    const before = workOf(this.run);
    await runInSlices(advance(this.run, step + 1), runContext);
    if (this.takeState(step, before)) await runContext?.pause();
    return stateSha256(this.last as Uint8Array);
  }

  /** Hashes the states after steps `from` .. `until` - 1. Avoids awaiting for unchanged states. */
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

  /**
   * Stores the current state in `last`. Charges for its size, and for the run's work since
   * `before`. Returns whether to pause.
   */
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
      // Free even small states: a search creates them faster than the GC collects them.
      if (this.last !== null) release(this.last);
    }
    this.last = bytes;
    return runContext?.counter.shouldYieldAfter(units) ?? false;
  }

  end(): void {
    this.run.release?.();
  }
}
