import { accessSync, constants, realpathSync } from "node:fs";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import type { RunContext } from "../../../base/run_context.ts";
import { splitWords } from "../../../base/text/split_words.ts";
import type { CustomCase } from "../../../custom_labs/cases/read_cases.ts";
import { CASES_FILE, type CustomLab, openCustomLab } from "../../../custom_labs/custom_lab.ts";
import { UsageError, warn } from "../../arguments/usage.ts";
import type { CaseChange } from "../../lab_folder/case_change.ts";
import { GoldenFolder } from "../../lab_folder/golden_folder.ts";
import { isServedLab } from "../../lab_folder/lab_option.ts";
import { renewOffsetTable } from "../../lab_folder/offsets/offset_table.ts";
import { runCases } from "../../lab_folder/record_cases.ts";
import type { Recording } from "../../lab_folder/recording.ts";
import { isAbsent } from "../../system/files.ts";
import type { HeldLock } from "../../system/lock_file.ts";
import { appendLines } from "./extend_table.ts";
import type { RandomPlan } from "./random_runs.ts";

export interface Addition {
  /** The bytes of `cases.tsv` before the change. */
  readonly table: Uint8Array;
  readonly oldCases: readonly CustomCase[];
  readonly newCases: readonly CustomCase[];
  /** The table's lines for the new cases. */
  readonly lines: readonly string[];
}

/** The bytes of `cases.tsv`; empty if the lab has none yet. */
export async function readCaseTableBytes({ files }: CustomLab): Promise<Uint8Array> {
  return (await files.read(CASES_FILE)) ?? new Uint8Array();
}

/**
 * Records new cases, and then writes their dumps and `cases.tsv` together. Throws without changing
 * the lab if any case can't be added.
 */
export async function addCases(
  { context, reference }: RandomPlan,
  addition: Addition,
  lock: HeldLock,
  runContext: RunContext,
): Promise<void> {
  if (isServedLab(context.folder)) throw new UsageError("a served lab can't be changed remotely");
  const extended = appendLines(addition.table, addition.lines);
  const lab = await openWithTable(context.lab, extended);
  checkCases(lab.cases, [...addition.oldCases, ...addition.newCases]);
  const golden = new GoldenFolder(context.folder, lab, lock);
  try {
    const args = ["--lab", context.folder, "--program", reference.command];
    const call = { assay: context.commandLine.assay, args };
    const recorder = { call, context, golden, program: reference, mayChange: () => false };
    const { recordings } = await runCases(recorder, lab.cases.slice(addition.oldCases.length), 1);
    // Throws after a signal, so that a truncated run is never stored.
    await runContext.pause();
    const changes = recordings.flatMap(requireChange);
    if (Buffer.compare(await readCaseTableBytes(context.lab), addition.table) !== 0)
      throw new UsageError(`${CASES_FILE} was edited during the recording`);
    await golden.store(reference.command, changes, [[findWritableTable(context.folder), extended]]);
  } finally {
    golden.spool.close();
  }
  await renewOffsetTable(context.folder, golden).catch((error: Error) =>
    warn(`assay random: run assay record to update the lab's exported tests: ${error.message}`),
  );
}

/** Opens the lab as it will be with this table. */
function openWithTable({ id, files }: CustomLab, table: Uint8Array): Promise<CustomLab> {
  return openCustomLab(id, {
    read: async (path) => (path === CASES_FILE ? table : files.read(path)),
  });
}

/**
 * Checks that the extended table parses as intended. Its format is inferred from all lines, so a
 * new line can change how others are read.
 */
function checkCases(actual: readonly CustomCase[], expected: readonly CustomCase[]): void {
  const meaning = ({ name, flags, sha256 }: CustomCase) => [name, splitWords(flags), sha256];
  if (!isDeepStrictEqual(actual.map(meaning), expected.map(meaning)))
    throw new UsageError(`${CASES_FILE} would be misparsed if these flags were added`);
}

function requireChange(recording: Recording): CaseChange[] {
  if (recording.kind === "trouble")
    throw new UsageError(`the reference can't be recorded: ${recording.trouble.message}`);
  if (!("change" in recording))
    throw new UsageError("golden/ already has a different recording under that name");
  return recording.change === null ? [] : [recording.change];
}

/**
 * Resolves `cases.tsv` and checks that it is writable. It is replaced by renaming, which would
 * otherwise break a symlink and bypass write protection.
 */
function findWritableTable(folder: string): string {
  const file = join(folder, CASES_FILE);
  if (isAbsent(file)) return file;
  accessSync(file, constants.W_OK);
  return realpathSync(file);
}
