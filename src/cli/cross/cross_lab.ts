import type { PairDifference } from "../../front_door/group_outputs.ts";
import type { CasePlan } from "../../front_door/plan/plan_suite.ts";
import type { CaseVerdict } from "../../front_door/verdict/decide_case.ts";
import type { SuiteTally, SuiteVerdict } from "../../front_door/verdict/decide_suite.ts";
import type { Offers } from "../../front_door/verdict/offers.ts";
import type { CaseOutputs } from "../../front_door/verdict/outputs.ts";
import type { DigestList } from "../../labs/any_lab.ts";
import type { Versions } from "../../labs/version.ts";
import { areComparable, compareDigests, describeStepMismatch } from "../../recorded/digest_list.ts";
import type { RecordedCase } from "../../recorded/read_cases.ts";
import type { Case, Cross, Exam, GroupDifference, Split } from "../../report/exam/exam.ts";
import type { NamedProgram } from "../exam/program_names.ts";
import type { Interruption } from "../interruption.ts";
import type { Collected } from "../program/collect_scenario.ts";
import type { DifferingRuns } from "../program/differing_runs.ts";
import type { ProgramSettings } from "../program/program_settings.ts";
import type { UserProgram } from "../program/user_program.ts";

/** The lab operations that --cross needs. Implemented in cross_simulated.ts and cross_recorded_lab.ts. */
export interface CrossLab<One> {
  readonly id: string;
  readonly settings: ProgramSettings;
  /** How many cases the lab itself leaves out. */
  readonly leftOut?: number;
  readonly versions: Versions;
  readonly stepName: string;
  /** Whether a contract says how to compute digests. If not, two programs may do it differently. */
  readonly hasSpecifiedDigests: boolean;
  /** The flags or the input to run a program with. */
  caseOf(one: One): RecordedCase;
  commandOf(program: UserProgram, one: One, verdict: CaseVerdict): string;
  collect(program: UserProgram, one: One, plan: CasePlan): Promise<Collected>;
  decideAll(
    program: UserProgram,
    outputs: readonly CaseOutputs[],
    before: SuiteTally,
  ): Promise<SuiteVerdict>;
  findUninitialisedMemory(program: UserProgram, one: One): Promise<DifferingRuns | null>;
  /** The flags of the lab that a program seems to ignore. */
  findIgnoredFlags?(runs: ReadonlyMap<One, CaseOutputs>): Promise<Pick<Exam, "ignored_flags">>;
  /** Compares the final states; null if no difference counts. */
  compare(one: One, a: ProgramOutput, b: ProgramOutput): Promise<PairDifference | null>;
  /** Which programs match the lab's own dump and digests, if it has them. */
  baselineOf(one: One, outputs: readonly ProgramOutput[]): Promise<Cross["baseline"]>;
  /** Draws conclusions from all results. May run the programs again. */
  conclude?(
    runner: CrossRunner<One>,
    results: ReadonlyMap<One, Case>,
    interruption: Interruption,
  ): Promise<CrossFindings>;
}

/** The programs of an exam that has run. */
export interface CrossRunner<One> {
  readonly programs: readonly NamedProgram[];
  /** What all of them offer. */
  readonly offers: Offers;
  readonly lab: Pick<CrossLab<One>, "settings">;
  /** Runs two of them on one more case; null unless both give a final state, and those differ. */
  comparePair(one: One, from: string, name: string): Promise<GroupDifference | null>;
}

export interface CrossFindings extends Pick<Exam, "auto"> {
  readonly splits: Split[];
  readonly notes: string[];
}

export interface ProgramOutput extends Collected {
  readonly name: string;
  readonly program: UserProgram;
  readonly verdict: CaseVerdict;
  /** The printed hash, or else that of the dump. */
  readonly sha256: string;
}

/** The first step whose digests differ, or that only one list has; null if the lists are equal. */
export async function firstDifferentStep(a: DigestList, b: DigestList, isSpecified: boolean) {
  const check = await compareDigests(a, b);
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
    return `${program.dumpCommand(one)} ${program.writesFile(one) ? "&& mv dump.bin" : ">"} ${dumpFileOf(output)}`;
  };
  return outputs.map(save).join("; ");
}
