import type { Ignoring } from "../../files/files_findings.ts";
import type { RightDump } from "../../oracle/any_lab.ts";
import { judgeRecorded } from "../../recorded/judge_recorded.ts";
import type { RecordedCase } from "../../recorded/read_cases.ts";
import type { RecordedLab } from "../../recorded/recorded_lab.ts";
import type { Report } from "../../report/schema.ts";
import { shellWord } from "../../report/words/shell_word.ts";
import type { CommandLine } from "../options.ts";
import { shownWithFile, writesFile } from "../program/dump_file.ts";

/** The command with which a program writes its dump of a case: the final one, or that after a step. */
export function dumpCommand(
  program: string,
  { flags }: RecordedCase,
  after: number | null = null,
): string {
  const isWritten = writesFile(program);
  const output = isWritten && after === null ? "" : outputFlag(after);
  return [isWritten ? shownWithFile(program) : program, flags, output]
    .filter((part) => part !== "")
    .join(" ");
}

/** The command with which a program prints the digests of a case. */
export function digestsCommand(program: string, { flags }: RecordedCase): string {
  return [program, flags, "--digests"].filter((part) => part !== "").join(" ");
}

export function outputFlag(after: number | null): string {
  return after === null ? "--dump" : `--dump-after ${after}`;
}

/** A lab in a folder, and what its dumps are compared with. */
export interface FolderSubject {
  readonly line: CommandLine;
  readonly folder: string;
  /** Whether the case was given as flags after `--`, and isn't in the lab. */
  readonly isGiven: boolean;
  readonly right: { readonly reference: string | null };
  readonly lab: RecordedLab;
  /** What may differ, beside the fields that the layout ignores. */
  readonly ignoring?: Ignoring;
}

/** The commands that reproduce a report. `program` wrote the dump. */
export function reproducedInFolder(
  { line, folder, isGiven, right: { reference } }: FolderSubject,
  program: string,
  one: RecordedCase,
  after: number | null = null,
): Report["reproduce"] {
  const options = [
    `--lab ${shellWord(folder)}`,
    ...(isGiven ? [] : [`--scenario ${one.name}`]),
    ...(reference === null ? [] : [`--reference ${shellWord(reference)}`]),
    ...(after === null ? [] : [`--after ${after}`]),
  ].join(" ");
  const ignoring = line
    .texts("ignore")
    .map((name) => ` --ignore ${shellWord(name)}`)
    .join("");
  const end = isGiven ? ` -- ${one.flags}` : "";
  return {
    program: `${dumpCommand(program, one, after)}${writesFile(program) ? "" : " > dump.bin"}`,
    curl: null,
    assay: `${line.assay} verify ${options}${ignoring} dump.bin${end}`,
    expected_dump: `${line.assay} expected ${options} --format dump --output expected.bin${end}`,
    page: null,
  };
}

/** Compares the dump that `program` wrote with the right one. `name` is what the report calls the dump. */
export function judgeInFolder(
  subject: FolderSubject,
  program: string,
  one: RecordedCase,
  right: RightDump,
  dump: Uint8Array,
  name = "the program's dump",
): Promise<Report> {
  const reproduce = reproducedInFolder(subject, program, one, right.after);
  return judgeRecorded(subject.lab, one, right, dump, name, reproduce, undefined, subject.ignoring);
}
