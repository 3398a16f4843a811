import type { Report } from "../../report/schema.ts";
import type { DigestsCheck, OutputName, RunFailure } from "../exam.ts";
import type { ProcessEnd } from "./process_end.ts";

/**
 * The outputs that a runner collects. read_outputs.ts parses them, and decide_case.ts judges them.
 */

/** The result of one execution of a program. `ending` is missing if the runner stopped it. */
export type Execution<Bytes = Uint8Array> = SuccessfulExecution<Bytes> | FailedExecution;

interface SuccessfulExecution<Bytes> {
  readonly kind: "output";
  readonly stdout: Bytes;
  readonly stderr: string;
  /** The hash of the whole output, if the curl job posted it. */
  readonly sha256?: string | undefined;
  /** The full size, if `stdout` may be truncated; null if a client posted only the hash. */
  readonly size?: number | null;
}

export interface FailedExecution {
  readonly kind: "trouble";
  readonly trouble: RunFailure;
  readonly ending?: ProcessEnd | undefined;
  /** The start and the size of whatever the program printed before it failed. */
  readonly stdout?: Uint8Array;
  readonly size?: number | null;
  /** Whether the program was killed for writing too much. */
  readonly isOverlong?: boolean;
}

/** Every runner keeps at least this many bytes of an output. */
export const HEAD_BYTES = 80;

export function sizeOfOutput({ stdout, size = stdout?.length ?? 0 }: Execution): number | null {
  return size;
}

export function isEmpty(execution: Execution | undefined): boolean {
  return execution?.kind === "output" && sizeOfOutput(execution) === 0;
}

export function isCut(execution: Execution): boolean {
  return sizeOfOutput(execution) !== (execution.stdout?.length ?? 0);
}

export interface GivenOutput {
  readonly kind: "given";
  /** The printed hash, or the hash of the dump or digests. */
  readonly sha256: string;
  /** null if nothing is expected, as with --cross. */
  readonly isExpected: boolean | null;
  /** The start of the output, if it is text. */
  readonly text?: string;
  /** Whether another execution with the same flags gave different output. */
  readonly varies?: boolean;
  /**
   * The comparison in detail, if the runner asked for one: `report` for a hash or dump, `check` for
   * digests.
   */
  readonly report?: Report;
  readonly check?: DigestsCheck;
}

export interface FailedOutput {
  readonly kind: "failed";
  readonly failure: RunFailure;
  /**
   * Whether the program behaved as if it doesn't support this output. That is allowed only if it
   * does so in every case.
   */
  readonly isDeclined: boolean;
  /** In a custom lab, whether the output isn't even an attempt at digests. */
  readonly isUnrelated?: boolean;
  /**
   * Whether the program ignored --digests and printed its final state, which needs no complaint.
   */
  readonly isIgnored?: boolean;
  /**
   * Whether the output may be declined here even if other cases give it. Digests that equal the
   * dump may be real ones, for example in a run of one step.
   */
  readonly isExcused?: boolean;
  /** Set if an execution with an output flag failed: how it ended, without mentioning the flag. */
  readonly endingWithFlag?: string;
  /** Whether the program was killed for writing too much. */
  readonly isOverlong?: boolean;
}

/** An output that can't be compared, through no fault of the program. */
export interface SkippedOutput {
  readonly kind: "skipped";
  readonly why: string;
}

export type Output = GivenOutput | FailedOutput | SkippedOutput;

export const OUTPUT_NAMES: readonly OutputName[] = ["hash", "dump", "digests"];

/** A program's outputs in one case. Outputs that weren't requested are absent. */
export interface CaseOutputs extends Readonly<Partial<Record<OutputName, Output | undefined>>> {
  /** The output that the program must give. The others are optional. */
  readonly required: "hash" | "dump" | "either";
  /** Absent unless the case has an input file. */
  readonly input?: "valid" | "invalid" | undefined;
  /** Whether a custom lab added --dump to the flags, which `lab.yaml` can turn off. */
  readonly assumesDumpFlag?: boolean | undefined;
  /** Whether the program prints digests, which the case doesn't compare. */
  readonly hasUnusedDigests?: true;
  /** The optional flags of the scenario, without dashes. */
  readonly flags?: readonly string[];
  /**
   * Those of `flags` that Assay defines and the course doesn't. Set only if there is no final
   * state.
   */
  readonly assayFlags?: readonly string[];
  /** Whether the case exists to test support for `flags`. */
  readonly isProbe?: boolean | undefined;
  /** Whether the program declined one of `flags`. Undefined if it also fails without them. */
  readonly refusesFlags?: boolean | undefined;
}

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

export function isExcused(output: Output | undefined): boolean {
  return output?.kind === "failed" && output.isExcused === true;
}

export function badOutput(message: string, stderr = ""): RunFailure {
  return { kind: "bad-output", message, stderr };
}

export function failedOutput(failure: RunFailure, isDeclined = false): FailedOutput {
  return { kind: "failed", failure, isDeclined };
}

/**
 * Builds the result for an output that the oracle or the reference couldn't check. It may be wrong,
 * so the case can't pass.
 */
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
