import type { Provenance } from "./expected.ts";

/**
 * The interface that all kinds of lab share. The API needs more in src/api/labs/lab_adapter.ts, exams in src/cli/exam/examine.ts
 * and bisections in src/cli/bisection/bisection.ts. Diagnosis, traces and events need a simulation. There are three kinds:
 *
 * - a simulated lab computes the expected dump (src/engine/local_checker.ts). It also knows bugs and events: labs/lab.ts;
 * - a recorded lab reads it from files (src/recorded/recorded_lab.ts), in a folder or on an oracle;
 * - a reference program writes it on demand (src/cli/lab_folder/expected_dumps.ts).
 */
export interface AnyLab<Case> {
  /** The expected dump of a case: the final dump, or the dump after step `after`. */
  dumpOf(testCase: Case, after?: number | null): Promise<ReferenceDump>;
  /** The expected digest of each step; null if the lab has no digests for the case. */
  digestsOf(testCase: Case): Promise<DigestList | null>;
  /** Lists the fields of a dump with their values; null without a layout. */
  readonly annotate: ((dump: Uint8Array) => Iterable<string>) | null;
  /** Fields that may differ, such as `saved_at`. If there are any, a different hash proves nothing. */
  readonly ignored: readonly string[];
}

/** An expected dump and its origin. */
export interface ReferenceDump {
  readonly dump: Uint8Array;
  readonly sha256: string;
  /** `recorded`: it is stored in the lab's folder. `reference`: the reference program has just written it. */
  readonly provenance: Provenance | "recorded" | "reference";
  /** The step after which it was taken; missing or null for the final dump. */
  readonly after?: number | null;
  /** Set if the lab has only the hash. `dump` then holds its digits, as programs print them. */
  readonly isHash?: true;
}

/** An expected dump, or what a manifest says about one that hasn't been read. */
export type ExpectedHash =
  ReferenceDump | (Omit<ReferenceDump, "dump"> & { readonly size_bytes: number });

/** null if only the hash is known. */
export function expectedDumpSize(expected: ExpectedHash): number | null {
  if (expected.isHash) return null;
  return "dump" in expected ? expected.dump.length : expected.size_bytes;
}

export const ONLY_HASHES = "the lab has only hashes, no dumps";

/** One digest per step, starting at step `first`, as programs print them with `--digests`. */
export interface DigestList {
  readonly first: number;
  readonly words: readonly string[];
}
