import { plural } from "../../base/text/plural.ts";
import type { CustomCase } from "../../custom_labs/cases/read_cases.ts";
import { needsRecording } from "../../custom_labs/custom_lab.ts";
import { mergeManifest } from "../../custom_labs/golden/merge_manifest.ts";
import { remarkBlocks } from "../../exam/answer/advice/advice.ts";
import { formatName } from "../../exam/case_facts.ts";
import type { Case, DigestsCheck } from "../../exam/exam.ts";
import { caseLines } from "../../exam/text/case_lines.ts";
import { failedLine } from "../../exam/text/exam_text.ts";
import { renderBlocks } from "../../report/text_parts/block.ts";
import { findingLine, type Paint, paragraphs } from "../../report/text_parts/labelled.ts";
import {
  type CommandLine,
  PROGRAM_OPTIONS,
  parseJobs,
  REPORT_OPTIONS,
  readCommandLine,
  requireText,
} from "../arguments/options.ts";
import { exitCodeOf, type Invocation, UsageError } from "../arguments/usage.ts";
import { matchingCases, selectCasesByPattern } from "../examiner/cases.ts";
import { withFolderLock } from "../lab_folder/folder_lock.ts";
import { examOfFolder } from "../lab_folder/folder_report.ts";
import { GoldenFolder } from "../lab_folder/golden_folder.ts";
import { createLabContext, folderCase, requireComparison } from "../lab_folder/lab_context.ts";
import { labFolderOf } from "../lab_folder/lab_option.ts";
import { openLabFolder, warnOfOrphanDumps, withLabFileErrors } from "../lab_folder/open_folder.ts";
import { recordCases } from "../lab_folder/record_cases.ts";
import type { Recording } from "../lab_folder/recording.ts";
import { recordingRows } from "../lab_folder/recording_rows.ts";
import { rejectBareUpdate, updateCommand } from "../lab_folder/update_command.ts";
import { writeOutputs } from "../output/exam_output.ts";
import { checkOutputs } from "../output/output.ts";
import { programOf } from "../program/program_command.ts";
import { UserProgram } from "../program/user_program.ts";
import type { HeldLock } from "../system/lock_file.ts";

const OUTCOMES = {
  new: "passed",
  updated: "passed",
  unchanged: "passed",
  rejected: "passed",
  changed: "failed",
  trouble: "trouble",
} as const;

export const hasProgress = true;

export async function run(call: Invocation): Promise<number> {
  rejectBareUpdate(call);
  const commandLine = readCommandLine(call, [
    ...([...PROGRAM_OPTIONS, "lab", "update", "force", "scenario", "jobs"] as const),
    ...REPORT_OPTIONS,
  ]);
  await checkOutputs(call, commandLine);
  const name = requireText(commandLine, "lab", "a folder with cases.tsv, such as ./skirmish");
  const folder = labFolderOf(name);
  if (folder === null) {
    throw new UsageError(`--lab ${name} isn't a folder; expected one with cases.tsv`);
  }
  const command = programOf(commandLine);
  return withFolderLock(folder, (lock) => recordIn(folder, lock, commandLine, command, call));
}

async function recordIn(
  folder: string,
  lock: HeldLock,
  commandLine: CommandLine,
  command: string,
  call: Invocation,
): Promise<number> {
  const lab = await openLabFolder(folder, undefined, mergeManifest);
  if (!lab.cases.some(needsRecording)) {
    throw new UsageError(
      `${folder} has nothing to record: lab.yaml defines the expected results. Run assay exam`,
    );
  }
  // Some of a suite's sections may have their own answers.
  const all = lab.cases
    .filter(({ expected }) => expected === undefined)
    .map((customCase) => folderCase(lab, customCase));
  const named = commandLine.texts("update").flatMap((glob) => matchingCases("--update", glob, all));
  const updated = new Set(named.map(({ customCase }) => customCase.name));
  const context = await createLabContext(commandLine, folder, lab);
  const program = new UserProgram(command, context.programSettings);
  await requireComparison(context, [program]);
  const golden = new GoldenFolder(folder, lab, lock);
  const mayChange = (customCase: CustomCase) => updated.has(customCase.name);
  const recorder = {
    context,
    golden,
    program,
    mayChange,
    call,
    isForced: commandLine.has("force"),
  };
  const requested = new Set(selectCasesByPattern(all, { scenario: commandLine.text("scenario") }));
  // Record the disputed cases even with --scenario, or one side's entry would stay unchecked.
  const disputed = new Set(golden.lab.manifest?.disputed);
  const selected = all.filter(
    (testCase) => requested.has(testCase) || disputed.has(testCase.customCase.name),
  );
  const customCases = selected.map(({ customCase }) => customCase);
  const { recordings, notes, isWritten } = await withLabFileErrors(
    folder,
    recordCases(recorder, customCases, parseJobs(commandLine)).finally(() => golden.spool.close()),
  );
  const recorded = selected.map(({ name, customCase }, i) => {
    const recording = recordings[i] as Recording;
    return {
      name: formatName(name),
      recording,
      result: caseOf(name, program, customCase, recording),
    };
  });
  const cases = recorded.map(({ result }) => result);
  const exam = examOfFolder(
    context,
    program,
    "recording",
    cases,
    notes.length > 0 ? { notes } : {},
  );
  const changed = selected
    .filter((_, i) => recordings[i]?.kind === "changed")
    .map((testCase) => testCase.customCase.name);
  warnOfOrphanDumps("record", folder, lab);
  writeOutputs(commandLine, exam, (paint, isDetailed) =>
    renderRecordingText(
      recorded.map((row) => ({ ...row, result: { ...row.result, dump_file: program.dumpFile } })),
      [
        ...renderBlocks(remarkBlocks(exam), { paint }),
        ...(lab.leftOut > 0 ? [`${plural(lab.leftOut, "case")} left out.`] : []),
        ...lab.missingInputs.map((message) => failedLine(message, paint)),
      ],
      [
        adviceOnUpdate(call, changed, paint),
        isWritten ? [paint("prose", adviceOnCommit(folder, recordings))] : [],
      ],
      paint,
      isDetailed,
    ),
  );
  return exitCodeOf(exam);
}

/** How many changed or failed cases are shown in full. */
const FULL_REPORTS = 3;

interface RecordingResult {
  readonly name: string;
  readonly recording: Recording;
  readonly result: Case;
}

function caseOf(
  name: string,
  program: UserProgram,
  customCase: CustomCase,
  recording: Recording,
): Case {
  const { kind } = recording;
  const concernsDigests = "digestsCheck" in recording || "concernsDigests" in recording;
  return {
    name,
    outcome: OUTCOMES[kind],
    command: concernsDigests ? program.digestsCommand(customCase) : program.dumpCommand(customCase),
    report: kind === "changed" ? recording.report : null,
    trouble: kind === "trouble" ? recording.trouble : null,
    ...(kind === "changed" && recording.digestsCheck && { listing: recording.digestsCheck }),
    note: null,
    seconds: null,
  };
}

/** Says how digests changed although the dump is the same. */
function describeDigestChange({ first_step, extra_lines, agrees_again }: DigestsCheck): string {
  if (first_step === null) {
    const lines = plural(Math.abs(extra_lines), extra_lines > 0 ? "more line" : "fewer line");
    return `The dump is the same, but --digests prints ${lines}.`;
  }
  const again = agrees_again === null ? "" : ` Step ${agrees_again} agrees again.`;
  return `The dump is the same, but the digest of step ${first_step} changed.${again}`;
}

function adviceOnUpdate(
  call: Invocation,
  [first, ...others]: readonly string[],
  paint: Paint,
): string[] {
  if (first === undefined) return [];
  const formatUpdate = (glob: string) => `  ${updateCommand(call, glob)}`;
  return [
    paint("prose", `Assay kept the old recording. To replace ${formatName(first)}:`),
    formatUpdate(first),
    ...(others.length > 0 ? ["To replace all changed cases:", formatUpdate("*")] : []),
  ];
}

function adviceOnCommit(folder: string, recordings: readonly Recording[]): string {
  const unrecorded = recordings.filter(({ kind }) => OUTCOMES[kind] !== "passed").length;
  const misfits = recordings.filter(
    (recording) => "fitsLayout" in recording && !recording.fitsLayout,
  ).length;
  const unready = `${folder}/golden has changed, but isn't ready`;
  if (unrecorded > 0) return `${unready}: ${plural(unrecorded, "case")} couldn't be recorded.`;
  if (misfits > 0) return `${unready}: the layout doesn't fit ${plural(misfits, "dump")}.`;
  return `Commit ${folder}/golden.`;
}

function renderRecordingText(
  recorded: readonly RecordingResult[],
  remarks: readonly string[],
  advice: readonly (readonly string[])[],
  paint: Paint,
  isDetailed = false,
): string {
  // A recording's error message may end with the command that replaces the recording.
  const unwrapped: Paint = (tone, text) => (tone === "prose" ? text : paint(tone, text));
  const rows = recordingRows(recorded, isDetailed);
  const bad = recorded.filter(({ result }) => result.outcome !== "passed");
  const blocks = bad
    .slice(0, FULL_REPORTS)
    .map(({ name, recording, result }) => [
      paint("heading", `${paint("bad", recording.kind.toUpperCase())}  ${name}`),
      ...(result.listing === undefined
        ? caseLines(result, { paint: result.trouble ? unwrapped : paint, isDetailed })
        : [findingLine(describeDigestChange(result.listing), paint)]),
    ]);
  if (bad.length > FULL_REPORTS) {
    blocks.push([`and ${bad.length - FULL_REPORTS} more; use --format json to see all`]);
  }
  return paragraphs([rows, ...blocks, remarks, ...advice]);
}
