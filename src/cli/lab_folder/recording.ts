import type { CustomCase } from "../../custom_labs/cases/read_cases.ts";
import type { DigestsCheck, RunFailure } from "../../exam/exam.ts";
import { badOutput } from "../../exam/executions/outputs.ts";
import type { CaseVerdict } from "../../exam/verdict/decide_case.ts";
import type { Report } from "../../report/schema.ts";
import type { Invocation } from "../arguments/usage.ts";
import type { UserProgram } from "../program/user_program.ts";
import type { CaseChange } from "./case_change.ts";
import type { GoldenFolder } from "./golden_folder.ts";
import type { CustomLabContext } from "./lab_context.ts";
import type { RunTurns } from "./run_turns.ts";

export interface Recorder {
  readonly context: CustomLabContext;
  readonly golden: GoldenFolder;
  readonly program: UserProgram;
  /** Whether --update allows replacing this case's recording. */
  readonly mayChange: (testCase: CustomCase) => boolean;
  /** The current `assay record` command, for suggesting it with `--update`. */
  readonly call: Pick<Invocation, "assay" | "args">;
  /** Whether to record a dump that the layout doesn't fit. */
  readonly isForced?: boolean;
}

/** A recorder whose cases are running. Each run of the program must take a turn. */
export interface RunningRecorder extends Recorder {
  readonly turns: RunTurns;
  /** The check of the first changed output. Resolves to null if a run alone repeats it. */
  firstChangeCheck?: Promise<Recording | null>;
}

/** The result of recording a case. After `changed` and `trouble`, its old files stay. */
export type Recording =
  { readonly kind: "rejected" } | AcceptedRecording | ChangedRecording | FailedRecording;

interface ChangedRecording {
  readonly kind: "changed";
  /** The hash of the program's new output. */
  readonly sha256: string;
  readonly report: Report;
  readonly digestsCheck?: DigestsCheck;
}

export interface AcceptedRecording {
  readonly kind: "new" | "updated" | "unchanged";
  readonly sha256: string;
  readonly notes: readonly string[];
  /** The notes without sizes, so that similar cases can share a row. */
  readonly summary: readonly string[];
  readonly fitsLayout: boolean;
  /** null if there is nothing to write. */
  readonly change: CaseChange | null;
}

export interface FailedRecording {
  readonly kind: "trouble";
  readonly trouble: RunFailure;
  /** Set if the dump is fine and only the output of --digests is invalid. */
  readonly concernsDigests?: true;
}

export function recordingFailure(message: string): FailedRecording {
  return { kind: "trouble", trouble: badOutput(message) };
}

/** The failure of a case whose `what` is the same in two runs alone, but differs in parallel. */
export function interferenceFailure(what: string): FailedRecording {
  return recordingFailure(
    `${what} changed only when other cases ran at the same time, so parallel runs seem to interfere. Check whether they share a file, or pass --jobs 1`,
  );
}

/** Converts a verdict's run failure, if it has one, to a failed recording. */
export function refusalOf({ trouble, shownBy }: CaseVerdict): FailedRecording | null {
  return (
    trouble && { kind: "trouble", trouble, ...(shownBy === "digests" && { concernsDigests: true }) }
  );
}
