import { type Remedy, WorkLimitError } from "../../base/errors.ts";
import { releaseLarge } from "../../base/memory.ts";
import { type RunContext, runInSlices } from "../../base/run_context.ts";
import { sha256Hex } from "../../base/sha256.ts";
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
    const { limit, runContext, bytesOf, spend } = this.options;
    const before = workOf(this.run);
    await runInSlices(advance(this.run, step + 1), runContext);
    let units = workOf(this.run) - before;
    const bytes = bytesOf(this.run);
    this.hashed += bytes.length;
    if (limit !== undefined && this.hashed > limit.bytes) {
      throw new WorkLimitError("bytes to hash", limit.bytes, `step ${step}`, limit.remedyAt(step));
    }
    if (bytes !== this.last) {
      spend?.(bytes.length);
      units += unitsOfDump(bytes.length);
      if (this.last !== null) releaseLarge(this.last);
    }
    this.last = bytes;
    if (runContext?.counter.shouldYieldAfter(units)) await runContext.pause();
    return stateSha256(bytes);
  }

  /** Releases the run. No more hashes can be asked for. */
  end(): void {
    this.run.release?.();
  }
}
