import type { Provenance } from "./expected.ts";

/**
 * The interface shared by all three kinds of lab:
 *
 * - a built-in lab computes the expected dump by simulation (src/engine/local_checker.ts);
 * - a custom lab reads it from stored files (src/custom_labs/custom_lab.ts);
 * - a reference program writes it on demand (src/cli/lab_folder/expected_dumps.ts).
 *
 * Diagnosis, traces and events need a simulation, so they use `Lab` in lab.ts instead.
 */
export interface AnyLab<Case> {
  /** The expected dump of a case: the final dump, or the dump after step `after`. */
  dumpOf(testCase: Case, after?: number | null): Promise<ReferenceDump>;
  /** The expected digest of each step; null if the lab has no digests for the case. */
  digestsOf(testCase: Case): Promise<DigestList | null>;
  /** Lists the fields of a dump with their values; null without a layout. */
  readonly annotate: ((dump: Uint8Array) => Iterable<string>) | null;
  /**
   * Fields that may differ, such as `saved_at`. If there are any, a hash mismatch proves nothing.
   */
  readonly ignored: readonly string[];
}

export interface ReferenceDump {
  readonly dump: Uint8Array;
  readonly sha256: string;
  /** `recorded`: stored in the lab's folder. `reference`: just written by the reference program. */
  readonly provenance: Provenance | "recorded" | "reference";
  /** The step after which the dump was taken; absent or null for the final dump. */
  readonly after?: number | null;
  /** Set if the lab has only the hash. `dump` then holds the hash as hex digits. */
  readonly isHash?: true;
}

/** An expected dump, or just its hash and size from a manifest if it hasn't been read. */
export type ExpectedHash =
  ReferenceDump | (Omit<ReferenceDump, "dump"> & { readonly size_bytes: number });

/** Returns the dump's size in bytes, or null if only its hash is known. */
export function expectedDumpSize(expected: ExpectedHash): number | null {
  if (expected.isHash) return null;
  return "dump" in expected ? expected.dump.length : expected.size_bytes;
}

export const ONLY_HASHES = "this case has only a hash, no dump";

/** One digest per step, starting at step `first`, as programs print them with `--digests`. */
export interface DigestList {
  readonly first: number;
  readonly words: readonly string[];
}
