import {
  areComparable,
  compareDigests,
  describeStepMismatch,
} from "../../diagnose/recorded/digest_list.ts";
import type { RecordedCase } from "../../diagnose/recorded/read_cases.ts";
import type { PairDifference } from "../../front_door/group_outputs.ts";
import type { DigestList } from "../../labs/any_lab.ts";
import type { Versions } from "../../labs/version.ts";
import type { Cross, RunFailure } from "../../report/exam/exam.ts";
import type { UserProgram } from "../program/user_program.ts";

/** The lab operations that --cross needs. Implemented in cross_simulated.ts and cross_recorded_lab.ts. */
export interface CrossLab<One> {
  readonly id: string;
  readonly versions: Versions;
  readonly stepName: string;
  /** Whether a contract says how to compute digests. If not, two programs may do it differently. */
  readonly hasSpecifiedDigests: boolean;
  /** The flags or the input to run a program with. */
  caseOf(one: One): RecordedCase;
  commandOf(program: UserProgram, one: One): string;
  run(program: UserProgram, one: One): Promise<FinalState | RunFailure>;
  comparesDigests(one: One): boolean;
  /** Compares final states with different hashes; null if no difference counts. */
  compare(one: One, a: ProgramOutput, b: ProgramOutput): Promise<PairDifference | null>;
  /** Which programs match the lab's own dump and digests, if it has them. */
  baselineOf(one: One, outputs: readonly ProgramOutput[]): Promise<Cross["baseline"]>;
}

interface FinalState {
  readonly sha256: string;
  /** null if the program was only asked for its hash. */
  readonly dump: Uint8Array | null;
}

export interface ProgramOutput extends FinalState {
  readonly name: string;
  readonly program: UserProgram;
  readonly digests: DigestList | null;
}

/** The first step whose digests differ, or that only one list has; null if the lists are equal. */
export async function firstDifferentStep(a: DigestList, b: DigestList, isSpecified: boolean) {
  // The contract's digests are hex, in either case.
  const normal = ({ first, words }: DigestList) => ({
    first,
    words: isSpecified ? words.map((word) => word.toLowerCase()) : words,
  });
  const check = await compareDigests(normal(a), normal(b));
  if (check.verdict === "match") return null;
  if (!isSpecified && !areComparable(a, b, check) && describeStepMismatch(a, b) === null) {
    return "incomparable";
  }
  return check.first_step ?? a.first + Math.min(a.words.length, b.words.length);
}

/** The file name for a program's dump in printed commands. */
export function dumpFileOf({ name }: ProgramOutput): string {
  return `${name.replaceAll("/", "_")}.bin`;
}

/** The command that saves the dumps of these programs. */
export function saveDumpsCommand(outputs: readonly ProgramOutput[], one: RecordedCase): string {
  const save = (output: ProgramOutput): string => {
    const { program } = output;
    return `${program.dumpCommand(one)} ${program.writesFile ? "&& mv dump.bin" : ">"} ${dumpFileOf(output)}`;
  };
  return outputs.map(save).join("; ");
}
