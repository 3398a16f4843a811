import type { DigestsCheck, OutputName, RunFailure } from "../../report/exam/exam.ts";
import type { Report } from "../../report/schema.ts";
import type { ProcessEnd } from "./ending.ts";

/** The outputs that a runner collects. read_outputs.ts makes them, and decide_case.ts says what they mean. */

/** The result of one start of a program. `ending` is missing if the runner stopped the program. */
export type Start<Bytes = Uint8Array> = GoodStart<Bytes> | FailedStart;

interface GoodStart<Bytes> {
  readonly kind: "output";
  readonly stdout: Bytes;
  readonly stderr: string;
  /** A CI job sends the hash of the output, and may cut `stdout` short. */
  readonly sha256?: string | undefined;
  readonly isCut?: boolean;
}

export interface FailedStart {
  readonly kind: "trouble";
  readonly trouble: RunFailure;
  readonly ending?: ProcessEnd | undefined;
}

/** A hash, a dump or digests that the program gave. */
export interface GivenOutput {
  readonly kind: "given";
  /** The printed hash, or the hash of the dump or digests. */
  readonly sha256: string;
  /** null if nothing is expected, as with --cross. */
  readonly isExpected: boolean | null;
  /** Its first characters, if it is text. */
  readonly text?: string;
  /** Whether another start with the same flags gave something else. */
  readonly varies?: boolean;
  /** The comparison in detail, if the runner asked for one: `report` for a hash or dump, `check` for digests. */
  readonly report?: Report;
  readonly check?: DigestsCheck;
}

export interface FailedOutput {
  readonly kind: "failed";
  readonly failure: RunFailure;
  /** Whether the program seems not to know the flag: it ended with an error of its own, or printed something else. */
  readonly isDeclined: boolean;
  /** How the program ended, if it didn't end well. Equal texts mean equal ends. */
  readonly end?: string;
}

/** An output that can't be compared, through no fault of the program. */
export interface SkippedOutput {
  readonly kind: "skipped";
  readonly why: string;
}

export type Output = GivenOutput | FailedOutput | SkippedOutput;

export const OUTPUT_NAMES: readonly OutputName[] = ["hash", "dump", "digests"];

/** A flag that no program has. */
export const UNKNOWN_FLAG = "--no-such-flag";

/** A program's outputs in one case. An output that it wasn't asked for is missing. */
export interface CaseOutputs extends Readonly<Partial<Record<OutputName, Output | undefined>>> {
  /** The output that the program must give. The others are optional. */
  readonly required: "hash" | "dump" | "either";
  /** Missing if the case is a line of flags. */
  readonly input?: "valid" | "invalid" | undefined;
  /** The answer to {@link UNKNOWN_FLAG}, read as a dump. A program that answers an optional flag in the same way doesn't have it. */
  readonly unknownFlag?: Output | undefined;
}

/** The run failure for unusable output. */
export function badOutput(message: string, stderr = ""): RunFailure {
  return { kind: "bad-output", message, stderr };
}

export function failedOutput(failure: RunFailure, isDeclined = false): FailedOutput {
  return { kind: "failed", failure, isDeclined };
}

/** For an output that the oracle or the reference couldn't check. It may be wrong, so the case can't pass. */
export function uncheckedOutput(message: string): FailedOutput {
  return failedOutput({ kind: "oracle", message, stderr: "" });
}

export function withReport(output: GivenOutput, report: Report): GivenOutput {
  return { ...output, isExpected: report.verdict === "match", report };
}

export function checkedDigests(check: DigestsCheck): GivenOutput {
  return {
    kind: "given",
    sha256: check.actual_sha256,
    isExpected: check.verdict === "match",
    check,
  };
}
