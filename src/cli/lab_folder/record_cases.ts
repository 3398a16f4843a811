import { SHA256_DIGITS } from "../../base/hash_text.ts";
import { plural } from "../../base/text/plural.ts";
import { describeCases } from "../../custom_labs/cases/case_name.ts";
import { withFormerRules } from "../../custom_labs/cases/execution_rules.ts";
import type { CustomCase } from "../../custom_labs/cases/read_cases.ts";
import { findInputConversion, needsRecording } from "../../custom_labs/custom_lab.ts";
import { MANIFEST } from "../../custom_labs/golden/manifest.ts";
import { CONFIG_FILE, LabFileError } from "../../custom_labs/lab_files.ts";
import { withSource } from "../../custom_labs/served/lab_source.ts";
import { missingFlags } from "../../exam/executions/capabilities.ts";
import type { CaseOutputs } from "../../exam/executions/outputs.ts";
import type { CaseVerdict } from "../../exam/verdict/decide_case.ts";
import { type SuiteVerdict, summarizeTally } from "../../exam/verdict/decide_suite.ts";
import { REGISTRY } from "../../labs/registry.ts";
import { showProgress } from "../output/progress.ts";
import { watchCase } from "../output/terminal/status_line.ts";
import { decideWithValidInput } from "../program/collect_case.ts";
import { inParallel } from "../system/in_parallel.ts";
import type { CaseChange } from "./case_change.ts";
import { renewOffsetTable } from "./offsets/offset_table.ts";
import { notesOnPublishedHashes } from "./published_hashes.ts";
import { type RecordingRun, recordCase } from "./record_case.ts";
import { type Recorder, type Recording, type RunningRecorder, refusalOf } from "./recording.ts";
import type { Rename } from "./renamed_cases.ts";
import { withReplacedHash } from "./replaced_hash.ts";
import { RunTurns } from "./run_turns.ts";
import { updateCommand } from "./update_command.ts";

export interface CustomCases {
  /** In the order of the cases. */
  readonly recordings: readonly Recording[];
  readonly notes: string[];
  readonly isWritten: boolean;
}

/** Runs all cases, decides them together, and only then writes those that passed. */
export async function recordCases(
  recorder: Recorder,
  cases: readonly CustomCase[],
  jobs: number,
): Promise<CustomCases> {
  const {
    context: { folder },
    golden,
    program,
  } = recorder;
  const disputed = findDisputedCases(recorder, cases);
  const conversions = await inParallel(cases, jobs, (testCase) =>
    refuseConvertedInput(recorder, testCase),
  );
  const decided = await runCases(recorder, cases, jobs);
  const { outputs } = decided;
  // A conversion takes precedence over any other failure, which it may have caused.
  const recordings = decided.recordings.map((recording, i) => conversions[i] ?? recording);
  // Identify the built-in source lab before storing, since only the old dumps may reveal it.
  const lab = await withSource(golden.lab, REGISTRY);
  const changes = recordings
    .flatMap((recording) => ("change" in recording && recording.change) || [])
    .map((change) => withReplacedHash(lab, change));
  const isSettled = cases.every(
    (testCase, i) => !disputed.has(testCase) || "change" in (recordings[i] as Recording),
  );
  if (!isSettled) return { recordings, notes: [UNSETTLED], isWritten: false };
  const isStored = await golden.store(program.command, changes);
  const isRenewed = await renewOffsetTable(folder, golden);
  const notes = [
    ...(summarizeTally(decided.tally).notes ?? []),
    ...notesOnMissingFlags(outputs, decided),
    ...notesOnRenames(golden.renames),
    ...notesOnRemovals(changes),
    ...(outputs.every(mayHaveOnlyHash) ? [adviceOnHashes(folder)] : []),
    ...notesOnPublishedHashes(lab, recorder, cases, recordings),
  ];
  return { recordings, notes, isWritten: isStored || isRenewed };
}

const UNSETTLED = `nothing was written: ${MANIFEST} keeps its merge conflict until every case that differs between its sides is recorded`;

/**
 * Finds the cases for which the sides of a merge conflict have different recordings. Throws a
 * LabFileError unless --update names them all, so that neither side wins by itself.
 */
function findDisputedCases(
  { golden, mayChange, call }: Recorder,
  cases: readonly CustomCase[],
): ReadonlySet<CustomCase> {
  const names = new Set(golden.lab.manifest?.disputed);
  const disputed = cases.filter((testCase) => needsRecording(testCase) && names.has(testCase.name));
  const unnamed = disputed.filter((testCase) => !mayChange(testCase));
  if (unnamed.length === 0) return new Set(disputed);
  const command = updateCommand(call, ...unnamed.map(({ name }) => name));
  throw new LabFileError(
    `${MANIFEST}: the sides of the merge conflict have different recordings of ${describeCases(unnamed)}. Nothing was written. To replace both with the program's output: ${command}`,
  );
}

/**
 * Returns a failure if only the line ends of a case's input changed, unless --update names the
 * case. Git probably converted them, so other checkouts still need the old recording.
 */
async function refuseConvertedInput(
  { context, golden, mayChange, call }: Recorder,
  testCase: CustomCase,
): Promise<Recording | null> {
  const conversion = mayChange(testCase) ? null : await findInputConversion(golden.lab, testCase);
  if (conversion === null) return null;
  const update = `If that was deliberate, replace the recording with \`${updateCommand(call, testCase.name)}\`.`;
  const message = `${context.folder}/${conversion.change} ${update} ${conversion.advice}`;
  // As in an exam, the program isn't at fault.
  return { kind: "trouble", trouble: { kind: "oracle", message, stderr: "" } };
}

/** Runs all cases and decides them together. Writes nothing to the lab. */
export async function runCases(recorder: Recorder, cases: readonly CustomCase[], jobs: number) {
  const running = { ...recorder, turns: new RunTurns(jobs > 1 && cases.length > 1) };
  let done = 0;
  showProgress(done, cases.length);
  const ran = await inParallel(cases, jobs, async (testCase) => {
    const run = await watchCase(testCase.name, () => recordCase(running, testCase));
    showProgress(++done, cases.length);
    return run;
  });
  let decided = await decideRuns(recorder, ran);
  if (cases.some((testCase) => testCase.mayHaveFormerRules)) {
    const { recordings } = decided;
    const retried = await inParallel([...cases.entries()], jobs, async ([i, testCase]) => {
      const isRefused = !("change" in (recordings[i] as Recording));
      return (
        (isRefused && (await reproduceByFormerRules(running, testCase))) || (ran[i] as RecordingRun)
      );
    });
    decided = await decideRuns(recorder, retried);
  }
  return decided;
}

async function decideRuns({ program, golden }: Recorder, ran: readonly RecordingRun[]) {
  const outputs = ran.map((run) => run.outputs);
  const { verdicts, tally } = await decideWithValidInput(program, golden.lab.cases, outputs);
  const recordings = ran.map(
    ({ recording }, i) => refusalOf(verdicts[i] as CaseVerdict) ?? recording,
  );
  return { outputs, verdicts, tally, recordings };
}

/**
 * Retries a case under Assay 0.8's rules. Returns null unless that reproduces the recorded dump.
 */
async function reproduceByFormerRules(
  recorder: RunningRecorder,
  testCase: CustomCase,
): Promise<RecordingRun | null> {
  const { manifest } = recorder.golden.lab;
  // Trust only the original reference or --update: a buggy port must not change the rules.
  const isTrusted = recorder.program.command === manifest?.program || recorder.mayChange(testCase);
  if (!testCase.mayHaveFormerRules || !isTrusted) return null;
  const run = await recordCase(recorder, withFormerRules(testCase));
  const entry = "change" in run.recording ? run.recording.change?.entry : undefined;
  const known = manifest?.cases.get(testCase.name);
  return entry !== undefined && entry.sha256 === known?.sha256 ? run : null;
}

/**
 * Notes unsupported flags if the lab accepts either output, plus the first note on a passed case.
 */
function notesOnMissingFlags(
  outputs: readonly CaseOutputs[],
  { verdicts, tally }: SuiteVerdict,
): string[] {
  const { lacks } = missingFlags(tally.capabilities);
  const isNamed = lacks.length > 0 && outputs.some(({ required }) => required === "either");
  const remark = verdicts.find(({ outcome, note }) => outcome === "passed" && note !== null)?.note;
  return [isNamed && `the program doesn't support ${lacks.join(" or ")}`, remark].flatMap(
    (note) => note || [],
  );
}

function notesOnRenames([first, ...others]: readonly Rename[]): string[] {
  if (first === undefined) return [];
  const more = others.length > 0 ? ` (and ${plural(others.length, "more renamed case")})` : "";
  return [`${first.name} is treated as a new name for ${first.formerName}${more}`];
}

const LOSSES = [
  ["dump", "the old dumps", "only hashes are compared there"],
  [
    "digests",
    "the old digests",
    "only final states are compared there. To restore them, record a program that supports --digests",
  ],
] as const;

function notesOnRemovals(changes: readonly CaseChange[]): string[] {
  return LOSSES.flatMap(([file, what, effect]) => {
    const count = changes.filter((change) => change[file] === null).length;
    return count === 0 ? [] : `removed ${what} of ${plural(count, "case")}, so ${effect}`;
  });
}

/** Whether the recorded "dump" looks like a printed hash. */
function mayHaveOnlyHash({ dump, input }: CaseOutputs): boolean {
  if (input !== undefined) return false;
  return dump?.kind === "given" && SHA256_DIGITS.test(dump.text?.trim() ?? "");
}

function adviceOnHashes(folder: string): string {
  return `if your programs print only a hash, put the lines "assay: 1" and "output: hash" in ${folder}/${CONFIG_FILE}`;
}
