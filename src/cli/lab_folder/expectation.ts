import { once } from "../../base/once.ts";
import { sha256Hex } from "../../base/sha256.ts";
import type { CustomCase } from "../../custom_labs/cases/read_cases.ts";
import {
  type CustomLab,
  digestsSha256,
  expectationOf,
  hasChangedInput,
} from "../../custom_labs/custom_lab.ts";
import { digestText } from "../../custom_labs/golden/digest_list.ts";
import type { RunFailure } from "../../exam/exam.ts";
import type { DigestList, ExpectedHash, ReferenceDump } from "../../labs/any_lab.ts";
import { UsageError } from "../arguments/usage.ts";
import {
  type ExpectedDumpSource,
  type ExpectedOutput,
  ReferenceFailure,
} from "./expected_dumps.ts";

/**
 * The expected outputs of a case. The methods take the program's output, and may throw a
 * {@link NoExpectationError}.
 */
export interface Expectation {
  /** The expected hash, which is enough to check a printed one. */
  readonly hash: ExpectedHash;
  readonly hasDigests: boolean;
  dumpFor(actual: Uint8Array): Promise<ReferenceDump>;
  /** `actual` is null if the program's digests can't be read. */
  digestsFor(actual: DigestList | null): Promise<DigestList | null>;
}

/** A case's expected output is unavailable, so the case has no verdict. */
export class NoExpectationError extends UsageError {
  readonly trouble: RunFailure;

  constructor(cause: UsageError) {
    super(cause.message);
    const rerun = cause instanceof ReferenceFailure && { command: cause.command };
    this.trouble = { kind: "oracle", message: cause.message, stderr: "", ...rerun };
  }
}

function orNoExpectation<T>(read: Promise<T>): Promise<T> {
  return read.catch((error) => {
    throw error instanceof UsageError ? new NoExpectationError(error) : error;
  });
}

export function expectationFrom({ dump, digests }: ExpectedOutput): Expectation {
  return {
    hash: dump,
    hasDigests: digests !== null,
    dumpFor: async () => dump,
    digestsFor: async () => digests,
  };
}

/** Eagerly loads a case's expected dump and digests. */
export async function readExpectation(
  source: ExpectedDumpSource,
  testCase: CustomCase,
): Promise<Expectation> {
  return expectationFrom(await orNoExpectation(source.of(testCase)));
}

/**
 * Loads a served lab's expected outputs lazily, to save requests. An output that matches the
 * manifest's hash stands in for the expected file, so only files that differ are fetched.
 */
export async function servedExpectation(
  source: ExpectedDumpSource,
  lab: CustomLab,
  testCase: CustomCase,
): Promise<Expectation> {
  const known = hasChangedInput(lab, testCase) ? undefined : expectationOf(lab, testCase);
  if (known === undefined) return readExpectation(source, testCase);
  const dump = once(() => orNoExpectation(source.dumpOf(testCase)));
  const digests = once(() => orNoExpectation(source.digestsOf(testCase)));
  const { sha256, size_bytes, digests_sha256 } = known;
  const listed = { sha256, provenance: "recorded" } as const;
  const isFile = size_bytes !== null && testCase.prints !== "hash";
  return {
    hash: isFile ? { ...listed, size_bytes } : await dump(),
    // Older manifests don't say whether there are digests.
    hasDigests: (digests_sha256 === undefined ? await digests() : digests_sha256) !== null,
    dumpFor: async (actual) =>
      isFile && (await sha256Hex(actual)) === sha256 ? { ...listed, dump: actual } : dump(),
    digestsFor: async (actual) =>
      actual && (await digestsSha256(digestText(actual))) === digests_sha256 ? actual : digests(),
  };
}
