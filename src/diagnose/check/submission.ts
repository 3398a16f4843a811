import { areEqual } from "../../base/bytes.ts";
import { hex } from "../../base/hex.ts";
import { LIMITS } from "../../base/limits.ts";
import { enlarged, releaseLarge } from "../../base/memory.ts";
import type { RunContext } from "../../base/run_context.ts";
import { sha256Hex } from "../../base/sha256.ts";
import { unitsOfDump } from "../../base/work.ts";
import { Comparator, type Comparison } from "../../dumps/compare/comparator.ts";
import type { Expected } from "../../labs/expected.ts";
import type { Feed } from "../digests/feed.ts";

/** A submitted dump, which was compared while it arrived, or only a hash. */
export type Submission = DumpSubmission | HashSubmission;

export interface DumpSubmission {
  readonly kind: "dump";
  readonly sha256: string;
  readonly comparison: Comparison;
  /** The dump; null if it was too large to buffer. */
  readonly bytes: Uint8Array | null;
}

export interface HashSubmission {
  readonly kind: "hash";
  /** In lower case. */
  readonly sha256: string;
}

/**
 * Compares a dump while it arrives in chunks. Keeps up to LIMITS.kept_submission_bytes for stages
 * that need the whole dump.
 */
class SubmissionReader {
  private readonly comparator: Comparator;
  /** Null once the dump is too large. */
  private buffered: Uint8Array | null;
  size = 0;

  constructor({ scenario, dump }: Expected) {
    this.comparator = new Comparator(scenario.lab.field_map, dump);
    this.buffered = new Uint8Array(Math.min(dump.length + 1, LIMITS.kept_submission_bytes));
  }

  /** Compares and buffers a chunk. The caller may reuse it afterwards. */
  push(chunk: Uint8Array): void {
    this.comparator.push(chunk);
    this.keep(chunk);
    this.size += chunk.length;
  }

  /** Returns the submission after the last chunk. `sha256` is the hash of the whole dump. */
  finish(sha256: string): DumpSubmission {
    const bytes = this.buffered?.subarray(0, this.size) ?? null;
    return { kind: "dump", sha256, comparison: this.comparator.finish(), bytes };
  }

  private keep(chunk: Uint8Array): void {
    if (this.buffered === null) return;
    const needed = this.size + chunk.length;
    if (needed > LIMITS.kept_submission_bytes) {
      releaseLarge(this.buffered);
      this.buffered = null;
      return;
    }
    if (needed > this.buffered.length) {
      const length = Math.min(
        Math.max(needed, 2 * this.buffered.length),
        LIMITS.kept_submission_bytes,
      );
      this.buffered = enlarged(this.buffered, length);
    }
    this.buffered.set(chunk, this.size);
  }
}

/** The submission for a dump that is already in memory. */
export async function buildDumpSubmission(
  expected: Expected,
  dump: Uint8Array,
): Promise<DumpSubmission> {
  const reader = new SubmissionReader(expected);
  reader.push(dump);
  return reader.finish(await sha256Hex(dump));
}

/**
 * A dump that is still arriving. The front end supplies the hasher, because WebCrypto can't hash a
 * stream.
 */
export interface DumpStream {
  readonly feed: Feed;
  readonly sha256: { write(chunk: Uint8Array): Promise<void>; finish(): Promise<Uint8Array> };
}

/**
 * Compares a dump while it arrives. The usual case, a correct dump in one chunk, isn't hashed, and
 * its `bytes` are `expected.dump` itself.
 */
export async function readSubmission(
  expected: Expected,
  { feed, sha256 }: DumpStream,
  runContext: RunContext | undefined,
): Promise<DumpSubmission> {
  // Created at the first chunk, so that a client that sends nothing holds no buffer.
  let reader: SubmissionReader | undefined;
  let isCorrect = false;
  await feed(async (chunk) => {
    reader ??= new SubmissionReader(expected);
    // More bytes follow a correct dump, so it needs a hash after all.
    if (isCorrect) await sha256.write(expected.dump);
    isCorrect = reader.size === 0 && areEqual(chunk, expected.dump);
    reader.push(chunk);
    if (isCorrect) return;
    await sha256.write(chunk);
    // Don't pause while the dump is being buffered: many paused requests would exhaust memory.
    if (reader.size <= LIMITS.kept_submission_bytes) return;
    if (runContext?.counter.shouldYieldAfter(unitsOfDump(chunk.length)))
      await runContext.giveWay?.();
  });
  reader ??= new SubmissionReader(expected);
  if (isCorrect) return { ...reader.finish(expected.sha256), bytes: expected.dump };
  return reader.finish(hex(await sha256.finish()));
}
