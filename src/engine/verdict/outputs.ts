import type { DigestsCheck, OutputName, RunFailure } from "../../report/exam/exam.ts";
import type { Report } from "../../report/schema.ts";
import type { ProcessEnd } from "./ending.ts";

/** The outputs that a runner collects. read_outputs.ts makes them, and decide_case.ts says what they mean. */

/** The result of one execution of a program. `ending` is missing if the runner stopped it. */
export type Execution<Bytes = Uint8Array> = SuccessfulExecution<Bytes> | FailedExecution;

interface SuccessfulExecution<Bytes> {
  readonly kind: "output";
  readonly stdout: Bytes;
  readonly stderr: string;
  /** A CI job sends the hash of the output. */
  readonly sha256?: string | undefined;
  /** The size of the output, if `stdout` may be only its beginning; null if a client gave only the hash. */
  readonly size?: number | null;
}

export interface FailedExecution {
  readonly kind: "trouble";
  readonly trouble: RunFailure;
  readonly ending?: ProcessEnd | undefined;
  /** The beginning and the size of what the program printed before it ended. */
  readonly stdout?: Uint8Array;
  readonly size?: number | null;
}

/** Every runner keeps this much of the beginning of an output. */
export const HEAD_BYTES = 80;

export function sizeOfOutput({ stdout, size = stdout?.length ?? 0 }: Execution): number | null {
  return size;
}

/** Whether the program ended well, and printed nothing. */
export function isEmpty(execution: Execution | undefined): boolean {
  return execution?.kind === "output" && sizeOfOutput(execution) === 0;
}

export function isCut(execution: Execution): boolean {
  return sizeOfOutput(execution) !== (execution.stdout?.length ?? 0);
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
  /** Whether another execution with the same flags gave different output. */
  readonly varies?: boolean;
  /** The comparison in detail, if the runner asked for one: `report` for a hash or dump, `check` for digests. */
  readonly report?: Report;
  readonly check?: DigestsCheck;
}

export interface FailedOutput {
  readonly kind: "failed";
  readonly failure: RunFailure;
  /** Whether the program answered as one that doesn't have the output. That only excuses it if it does so in every case. */
  readonly isDeclined: boolean;
  /** In a custom lab: whether it printed something that isn't even an attempt at digests. */
  readonly isUnrelated?: boolean;
  /** Whether it declined --digests by printing its final state again, so that there is no output to complain about. */
  readonly isIgnored?: boolean;
  /** Set if an execution with an output flag failed: how it ended, without mentioning the flag. */
  readonly endingWithFlag?: string;
}

/** An output that can't be compared, through no fault of the program. */
export interface SkippedOutput {
  readonly kind: "skipped";
  readonly why: string;
}

export type Output = GivenOutput | FailedOutput | SkippedOutput;

export const OUTPUT_NAMES: readonly OutputName[] = ["hash", "dump", "digests"];

/** A program's outputs in one case. An output that it wasn't asked for is missing. */
export interface CaseOutputs extends Readonly<Partial<Record<OutputName, Output | undefined>>> {
  /** The output that the program must give. The others are optional. */
  readonly required: "hash" | "dump" | "either";
  /** Missing if the case is a line of flags. */
  readonly input?: "valid" | "invalid" | undefined;
  /** Whether a custom lab added --dump to the flags, which `lab.yaml` can turn off. */
  readonly assumesDumpFlag?: boolean | undefined;
  /** The optional flags of the scenario, without dashes. */
  readonly flags?: readonly string[];
  /** Those of them that Assay adds to the published flags. Set only without a final state. */
  readonly assayFlags?: readonly string[];
  /** Whether the case is there to try those flags. */
  readonly isProbe?: boolean | undefined;
  /** Whether the program declined one of them. Missing if the case doesn't show that, because the program fails without them too. */
  readonly refusesFlags?: boolean | undefined;
}

/** An output of a case; undefined if the program didn't give it. */
export function givenOutput(outputs: CaseOutputs, name: OutputName): GivenOutput | undefined {
  const output = outputs[name];
  return output?.kind === "given" ? output : undefined;
}

export function hasState({ hash, dump }: CaseOutputs): boolean {
  return hash?.kind === "given" || dump?.kind === "given";
}

export function isDeclined(output: Output | undefined): boolean {
  return output?.kind === "failed" && output.isDeclined;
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
