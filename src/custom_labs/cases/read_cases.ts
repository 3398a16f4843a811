import { type FlagRow, type FlagTable, readFlagTable } from "../../base/text/flag_table.ts";
import { hasGuessedFlagsColumn } from "../../base/text/table_columns.ts";
import { requireNoConflict } from "../golden/merge_conflict.ts";
import { LabFileError, type ListedFile } from "../lab_files.ts";
import { caseCellsOf } from "./case_cells.ts";
import { canonicalFlags, findAmbiguity, findEncodingDoubt, quotedFlags } from "./case_flags.ts";
import { findHashInFlags, readHashCell } from "./case_hash.ts";
import { caseNameOf, findNameError } from "./case_name.ts";
import type { OutputTraits } from "./case_output.ts";
import {
  describeColumn,
  findUncheckedHash,
  type UnusedCells,
  unusedCellsOf,
  warnOfUnusedColumns,
} from "./unused_columns.ts";

/** A case in a custom lab: one run's flags, or its input file. */
export interface CustomCase extends OutputTraits {
  /** For a case with an input, the name is a path, and may contain any character. */
  readonly name: string;
  /** The program's flags, quoted against shell expansion. See `quotedFlags` for the exception. */
  readonly flags: string;
  readonly input?: CaseInput;
  /** Only for a case inside a suite's file. */
  readonly place?: CasePlace;
  /** The expected output, unless it is recorded in `golden/`. */
  readonly expected?: ListedFile;
  /** Outputs that are just as right as `expected`. */
  readonly otherAnswers?: readonly ListedFile[];
  /** The `{optional: PATH}` fields that the case lacks, and so doesn't compare. */
  readonly lackingFields?: readonly string[];
  /** Whether the program must reject the input. Such a case has no dump. */
  readonly isRejected?: boolean;
  /** The exit codes that count as rejecting the input, if the lab specifies them. */
  readonly rejectionCodes?: readonly number[];
  /** The hash in `cases.tsv`. It overrides the recording. */
  readonly sha256?: string;
  /** Whether the case is recorded under a name that only versions up to 0.8.0 would give it. */
  readonly hasFormerName?: boolean;
  /** The line and spelling of the hash in `cases.tsv`, if the recording's hash differs. */
  readonly hashCell?: { readonly line: number; readonly text: string };
}

/** Where a case is written, and what the suite calls it. */
export interface CasePlace {
  /** The suite's file, in the lab's folder. */
  readonly path: string;
  readonly line: number;
  /** The titles of the enclosing groups and of the case. Empty if the suite gives none. */
  readonly title: string;
  /** Empty if `lab.yaml` has no sections. */
  readonly section: string;
}

/**
 * An input file. The CLI adds its source: a local `file`, its `text` if it was split from a JSON
 * file, or a `download` from an oracle.
 */
export interface CaseInput extends ListedFile {
  readonly file?: string;
  readonly text?: string;
  readonly download?: { readonly url: string; read(): Promise<Uint8Array> };
}

interface CasesOptions {
  /** The recorded cases, by name. */
  readonly recorded?: ReadonlyMap<string, Pick<CustomCase, "flags" | "sha256">> | undefined;
  /** Whether the recording relied on an inferred reading of the table. */
  readonly wasInferred?: boolean | undefined;
  /** Whether the text is valid Unicode. If not, its non-ASCII characters are unreliable. */
  readonly isUnicode?: boolean;
  readonly warn?: (warning: string) => void;
}

/**
 * Parses `FLAGS<TAB>NAME` lines with optional hashes, or a spreadsheet export. An unnamed case is
 * named after its flags. Rejects an ambiguous line, unless it is already `recorded` with those
 * flags.
 */
export function readCases(file: string, text: string, options?: CasesOptions): CustomCase[] {
  return readCaseTable(file, text, options).cases;
}

interface CaseTable {
  readonly cases: CustomCase[];
  readonly isInferred: boolean;
  readonly guessedFlagsColumn?: string;
}

/** Like {@link readCases}, but also reports what was inferred about the table's format. */
export function readCaseTable(
  file: string,
  text: string,
  { recorded, wasInferred, isUnicode = true, warn }: CasesOptions = {},
): CaseTable {
  const refuse = (line: number, message: string): never => {
    throw new LabFileError(`${file}:${line}: ${message}`);
  };
  const warnAt = (line: number, message: string) => warn?.(`${file}:${line}: ${message}`);
  requireNoConflict(file, text);
  const literal = wasInferred ? null : literalTableOf(text, recorded, refuse);
  const table = literal ?? readFlagTable(text, refuse);
  if (table.doubt !== undefined) refuse(table.doubt.line, table.doubt.why);
  const cases = new Map<string, ListedCase>();
  const unused: UnusedCells[] = [];
  for (const row of table.rows) {
    const refuseRow = (why: string) => refuse(row.line, why);
    const warnOfRow = (why: string) => warnAt(row.line, why);
    const read = readCaseRow(row, table, { recorded, isUnicode }, refuseRow, warnOfRow);
    addCase(cases, { line: row.line, testCase: read.testCase }, refuseRow);
    unused.push(read.unused);
  }
  if (cases.size === 0) throw new LabFileError(`${file}: no cases; expected FLAGS<TAB>NAME lines`);
  const { heading } = table;
  warnOfUnusedColumns(unused, heading, warnAt);
  const isGuessed = heading !== null && hasGuessedFlagsColumn(heading);
  return {
    cases: [...cases.values()].map(({ testCase }) => testCase),
    isInferred: table.isInferred,
    ...(isGuessed && { guessedFlagsColumn: describeColumn(heading.flags, heading) }),
  };
}

/** Parses one row. The order of the checks decides which of several errors is reported. */
function readCaseRow(
  row: FlagRow,
  { rows, heading }: Pick<FlagTable, "rows" | "heading">,
  { recorded, isUnicode }: Pick<CasesOptions, "recorded" | "isUnicode">,
  refuse: (why: string) => never,
  warn: (why: string) => void,
): { readonly testCase: CustomCase; readonly unused: UnusedCells } {
  const [written = ""] = row.cells;
  const cells = caseCellsOf(row, heading);
  const named = caseNameOf(row, cells.name, (name) => recorded?.has(name) ?? false);
  const { name } = named;
  const recording = recorded?.get(name);
  const isRecorded = recording !== undefined;
  const sha256 = readHashCell(cells.hash, { name, isRecorded }, refuse, warn);
  const flags = quotedFlags(written, recording?.flags, refuse);
  const unused = unusedCellsOf(row, cells.unused, sha256 !== "");
  if (flags !== recording?.flags) {
    // Reject a misplaced hash: without it, recording would accept any program's output.
    const lostHash =
      sha256 === ""
        ? (findUncheckedHash(unused, heading) ?? findHashInFlags(written, named))
        : null;
    const doubt =
      lostHash ?? findAmbiguity(row, rows) ?? (isUnicode ? null : findEncodingDoubt(written));
    if (doubt !== null) refuse(doubt);
  }
  const nameError = findNameError(named, heading !== null);
  if (nameError !== null) refuse(nameError);
  const isDisputed = sha256 !== (recording?.sha256 ?? sha256);
  const listed = sha256 && {
    sha256,
    ...(named.isFormer && { hasFormerName: true }),
    ...(isDisputed && { hashCell: { line: row.line, text: cells.hash } }),
  };
  return { testCase: { name, flags, ...listed }, unused };
}

interface ListedCase {
  readonly line: number;
  readonly testCase: CustomCase;
}

/** Adds a case, skipping exact duplicates. Rejects a different case with the same name. */
function addCase(
  cases: Map<string, ListedCase>,
  listed: ListedCase,
  refuse: (why: string) => never,
): void {
  const { name, flags, sha256 } = listed.testCase;
  // Some file systems treat Duel.bin and duel.bin as one file.
  const key = name.toLowerCase();
  const known = cases.get(key);
  if (known === undefined) cases.set(key, listed);
  else if (
    known.testCase.name !== name ||
    canonicalFlags(known.testCase.flags) !== canonicalFlags(flags) ||
    known.testCase.sha256 !== sha256
  ) {
    refuse(`the name ${known.testCase.name} is already used on line ${known.line}; choose another`);
  }
}

/**
 * Reads the table literally if that yields a recorded case, because inferring its format could
 * change what the recording means. Otherwise returns null.
 */
function literalTableOf(
  text: string,
  recorded: CasesOptions["recorded"],
  refuse: (line: number, why: string) => never,
): FlagTable | null {
  const known = new Set([...(recorded?.values() ?? [])].map(({ flags }) => canonicalFlags(flags)));
  if (known.size === 0) return null;
  const isRecorded = ({ line, cells: [flags = ""] }: FlagRow) =>
    known.has(flags) ||
    known.has(canonicalFlags(`"${flags}"`)) ||
    known.has(canonicalFlags(quotedFlags(flags, undefined, (why) => refuse(line, why))));
  try {
    const table = readFlagTable(text, refuse, { isLiteral: true });
    return table.rows.some(isRecorded) ? table : null;
  } catch (error) {
    if (error instanceof LabFileError) return null;
    throw error;
  }
}
