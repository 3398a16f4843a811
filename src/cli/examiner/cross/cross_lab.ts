import type { CustomCase } from "../../../custom_labs/cases/read_cases.ts";
import type { Baseline, DecidedPeer, PeerOutputs } from "../../../exam/cross/decide_cross.ts";
import type { PairDifference } from "../../../exam/cross/group_outputs.ts";
import type { Case, Exam, GroupDifference, WrongPort } from "../../../exam/exam.ts";
import type { Capabilities } from "../../../exam/executions/capabilities.ts";
import type { ShownFields } from "../../../exam/executions/case_sides.ts";
import type { CaseOutputs } from "../../../exam/executions/outputs.ts";
import type { CasePlan } from "../../../exam/plan/plan_suite.ts";
import type { CaseVerdict } from "../../../exam/verdict/decide_case.ts";
import type { SuiteTally, SuiteVerdict } from "../../../exam/verdict/decide_suite.ts";
import type { AbsentCases } from "../../../exam/verdict/exam_of.ts";
import type { Versions } from "../../../labs/version.ts";
import { chooseFileName } from "../../../report/text_parts/printed_files.ts";
import type { Collected } from "../../program/collect_scenario.ts";
import type { DifferingRuns } from "../../program/differing_runs.ts";
import type { ProgramSettings } from "../../program/program_settings.ts";
import type { UserProgram } from "../../program/user_program.ts";
import type { Interruption } from "../../system/interruption.ts";
import type { ShrunkFailure } from "../cases.ts";
import type { Planner } from "../planned_runs.ts";
import type { NamedProgram } from "../program_names.ts";

/**
 * The lab operations that --cross needs. Implemented in cross_simulated.ts and
 * cross_custom_lab.ts.
 */
export interface CrossLab<TCase> extends AbsentCases {
  readonly id: string;
  readonly settings: ProgramSettings;
  readonly versions: Versions;
  readonly exportedFrom?: Exam["exported_from"];
  readonly stepName: string;
  /** Whether a contract says how to compute digests. If not, two programs may do it differently. */
  readonly hasSpecifiedDigests: boolean;
  /** The flags or the input to run a program with. */
  caseOf(testCase: TCase): CustomCase;
  /** The report fields that show where a case is and, if it failed, its input. */
  showCase?(testCase: TCase, hasPassed: boolean): Promise<ShownFields>;
  commandOf(program: UserProgram, testCase: TCase, verdict: CaseVerdict): string;
  collect(program: UserProgram, testCase: TCase, plan: CasePlan): Promise<Collected>;
  decideAll(
    program: UserProgram,
    outputs: readonly CaseOutputs[],
    before: SuiteTally,
  ): Promise<SuiteVerdict>;
  /** Reruns a failed case to detect nondeterminism or uninitialised memory. */
  findDifferingRuns(
    program: UserProgram,
    testCase: TCase,
    result: Case,
    outputs: CaseOutputs,
  ): Promise<DifferingRuns | null>;
  /** The flags of the lab that a program seems to ignore. */
  findIgnoredFlags?(
    program: UserProgram,
    runs: ReadonlyMap<TCase, CaseOutputs>,
  ): Promise<Pick<Exam, "ignored_flags">>;
  /** Compares two final states. Returns null if they match, apart from tolerated differences. */
  compare(testCase: TCase, a: ProgramOutput, b: ProgramOutput): Promise<PairDifference | null>;
  /** Which programs match the lab's own dump and digests, if it has them. */
  baselineOf(testCase: TCase, outputs: readonly ProgramOutput[]): Promise<Baseline | undefined>;
  /** Whether a case dumps a follower that the lab's events don't describe. */
  dumpsFollower?(testCase: TCase): boolean | undefined;
  /** Absent in a custom lab, which has no invariants. */
  createInvariantChecker?(interruption: Interruption): InvariantChecker<TCase>;
  /** Draws conclusions from all results. May run the programs again. */
  conclude?(
    runner: CrossRunner<TCase>,
    results: ReadonlyMap<TCase, Case>,
    shrunk: readonly ShrunkFailure<TCase>[],
    pairs: readonly DifferingPair<TCase>[],
    interruption: Interruption,
  ): Promise<Omit<CrossFindings, "notes">>;
  /** Explains these programs' wrong published hashes, without running them. */
  findWrongPorts?(
    names: readonly string[],
    results: ReadonlyMap<TCase, Case>,
    interruption: Interruption,
  ): Promise<WrongPort[]>;
}

/** Adds `cross.invariants` to a case in which the programs agree. May run one of them again. */
export type InvariantChecker<TCase> = (
  testCase: TCase,
  result: Case,
  runs: readonly ProgramRun[],
) => Promise<Case>;

/** Lets a lab's `conclude` rerun the exam's programs. */
export interface CrossRunner<TCase> {
  readonly programs: readonly NamedProgram[];
  /** The capabilities that all programs share. */
  readonly capabilities: Capabilities;
  readonly lab: Pick<CrossLab<TCase>, "settings">;
  /** A planner for examining one program alone on this exam's cases. */
  readonly plannedAlone: Planner<TCase>;
  /**
   * Compares two programs on an extra case. Returns null unless both produce states that differ.
   */
  comparePair(testCase: TCase, from: string, name: string): Promise<GroupDifference | null>;
}

/** Two programs, and the cases in which they differ. */
export interface DifferingPair<TCase> extends Pick<GroupDifference, "from" | "name"> {
  /** `from`, and the programs that agree with it in the first of `cases`. */
  readonly peers: readonly string[];
  readonly cases: readonly [DifferingCase<TCase>, ...DifferingCase<TCase>[]];
}

export interface DifferingCase<TCase> extends GroupDifference {
  readonly testCase: TCase;
  readonly hasOtherHash: boolean;
  readonly isPublished: boolean;
  readonly isExample: boolean;
}

export interface CrossFindings
  extends Pick<Exam, "auto" | "untested_heal" | "untested_partition" | "shared_property"> {
  readonly cross: Pick<
    NonNullable<Exam["cross"]>,
    "splits" | "logs" | "lacks_events" | "odd" | "wrong_ports" | "flag_without_effect"
  >;
  readonly notes: readonly string[];
}

export interface ProgramRun extends Collected, PeerOutputs {
  readonly program: UserProgram;
}

export type ProgramOutput = DecidedPeer<ProgramRun>;

/** The file name for a program's dump in printed commands. */
export function dumpFileOf({ name, program }: ProgramOutput): string {
  const { namedFiles } = program.settings;
  const file = chooseFileName(`${name.replaceAll("/", "_")}.bin`, namedFiles);
  // The next program may write to {dump} before this file is read.
  return file === program.dumpFile ? chooseFileName(`assay-${file}`, namedFiles) : file;
}

export function saveDumpsCommand(outputs: readonly ProgramOutput[], testCase: CustomCase): string {
  return outputs
    .map((output) => output.program.saveCommand(testCase, null, dumpFileOf(output)))
    .join("; ");
}
