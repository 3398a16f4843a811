import { LIMITS } from "../../base/limits.ts";
import { enlarged, releaseLarge } from "../../base/memory.ts";
import { sha256Hex } from "../../base/sha256.ts";
import { Comparator, type Comparison } from "../../diff/stream/comparator.ts";
import type { Expected } from "../../labs/expected.ts";

/** A submitted dump, which was compared while it arrived, or only a hash. */
export type Submission = DumpSubmission | HashSubmission;

export interface DumpSubmission {
  readonly kind: "dump";
  readonly sha256: string;
  readonly comparison: Comparison;
  /** The dump; null if it was too large to be kept. */
  readonly bytes: Uint8Array | null;
}

export interface HashSubmission {
  readonly kind: "hash";
  /** In lower case. */
  readonly sha256: string;
}

/** Compares a dump while it arrives in pieces. Keeps up to LIMITS.kept_submission_bytes for stages that need the whole dump. */
export class SubmissionReader {
  private readonly comparator: Comparator;
  /** Null once the dump is too large. */
  private kept: Uint8Array | null;
  private size = 0;

  constructor({ scenario, dump }: Expected) {
    this.comparator = new Comparator(scenario.lab.field_map, dump);
    this.kept = new Uint8Array(Math.min(dump.length + 1, LIMITS.kept_submission_bytes));
  }

  /** The caller may reuse the piece afterwards. */
  push(piece: Uint8Array): void {
    this.comparator.push(piece);
    this.keep(piece);
    this.size += piece.length;
  }

  /** Returns the submission after all pieces were pushed. `sha256` is the hash of the whole dump. */
  finish(sha256: string): DumpSubmission {
    const bytes = this.kept?.subarray(0, this.size) ?? null;
    return { kind: "dump", sha256, comparison: this.comparator.finish(), bytes };
  }

  private keep(piece: Uint8Array): void {
    if (this.kept === null) return;
    const needed = this.size + piece.length;
    if (needed > LIMITS.kept_submission_bytes) {
      releaseLarge(this.kept);
      this.kept = null;
      return;
    }
    if (needed > this.kept.length) {
      const length = Math.min(Math.max(needed, 2 * this.kept.length), LIMITS.kept_submission_bytes);
      this.kept = enlarged(this.kept, length);
    }
    this.kept.set(piece, this.size);
  }
}

/** The submission for a dump that is already in memory. */
export async function submissionOf(expected: Expected, dump: Uint8Array): Promise<DumpSubmission> {
  const reader = new SubmissionReader(expected);
  reader.push(dump);
  return reader.finish(await sha256Hex(dump));
}
