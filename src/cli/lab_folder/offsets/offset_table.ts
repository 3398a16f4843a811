/**
 * The table that exported tests read. Users keep their copies of those tests, so a row's meaning
 * can never change:
 *
 *     hint            TEXT
 *     file            PATH  CHECKSUM  REMEDY                a file that the table was made from
 *     unused          PATH                                  a file that no case needs
 *     pattern         GLOB  REMEDY                          each match must have a row above
 *     note            TEXT                                  for the test's log
 *     missing         TEXT                                  lost inputs; fails after the cases ran
 *     rejection-code  CODE                                  from lab.yaml
 *     beyond-course   NAME                                  course-based programs may differ here
 *     course          TEXT                                  for the log, if only such cases fail
 *     verify          OPTIONS                               of assay verify, for the next row's case
 *     case            NAME  EXPECTED  INPUT  URL  FLAG...   no EXPECTED file: the program must fail
 *     field           START  END  TYPE  PATH  HINT          for the case above; HINT is a row index
 *                     [SIZE]                                for a list's count, an element's least size
 *     total           COUNT                                 of case and missing rows; the last row
 *
 * Tests skip unknown kinds of rows, so one that doesn't know `missing` falls short of the total and
 * fails. More rows than the total are fine: git merges two branches that each add a case without
 * adding up their totals. A macOS metadata file needs no row (metadata_files.ts).
 */

import { areEqual } from "../../../base/bytes.ts";
import { plural } from "../../../base/text/plural.ts";
import { shellSyntaxIn, splitWords } from "../../../base/text/split_words.ts";
import type { CustomCase } from "../../../custom_labs/cases/read_cases.ts";
import {
  CASES_FILE,
  type CustomLab,
  goldenFile,
  ignoredBy,
  readGoldenDump,
} from "../../../custom_labs/custom_lab.ts";
import { hasBuiltJson } from "../../../custom_labs/json_suites/suite_pieces.ts";
import {
  CONFIG_FILE,
  LAYOUT_FILE,
  LabFileError,
  OFFSET_TABLE,
  readLabText,
} from "../../../custom_labs/lab_files.ts";
import { knownScenario } from "../../../custom_labs/served/case_parameters.ts";
import { simulatedLab } from "../../../engine/local_checker.ts";
import { isDecoding } from "../../../files/compare/decoded_files.ts";
import type { Scenario } from "../../../labs/lab.ts";
import { findLabByMagic } from "../../../labs/lab_entry.ts";
import { isBeyondCourse } from "../../../labs/parts/course.ts";
import { REGISTRY } from "../../../labs/registry.ts";
import { BEYOND_COURSE } from "../../../report/course/course_messages.ts";
import {
  DEFAULT_PORT,
  parameterOptions,
  quotedOption,
} from "../../../report/text_parts/local_commands.ts";
import { notice } from "../../arguments/usage.ts";
import type { GoldenFolder } from "../golden_folder.ts";
import { openLabFolder } from "../open_folder.ts";
import { type FieldSpan, fieldSpans } from "./field_spans.ts";
import { NO_HINT, ONLY_DUMPS } from "./test_messages.ts";
import { watchedFileRows } from "./watched_files.ts";

const HEADING = "# Generated for the tests from assay export --test. Don't edit.";

type Row = readonly (string | number)[];

interface TestCase extends CustomCase {
  /** The expected dump's path; empty for an input that must be rejected. */
  readonly file: string;
  readonly fields: readonly FieldSpan[];
  /** The built-in scenario that gives the same dump; null unless all earlier cases have one too. */
  readonly scenario: Scenario | null;
}

/**
 * Builds the table. Throws a LabFileError if comparing exact bytes can't give the lab's verdicts.
 */
export async function offsetTable(lab: CustomLab): Promise<string> {
  requireExactBytes(lab);
  const cases: TestCase[] = [];
  for (const customCase of lab.cases) {
    cases.push(await testCase(lab, customCase, cases.at(-1)?.scenario !== null));
  }
  const builtIn = cases.at(-1)?.scenario ? cases.map(({ scenario }) => scenario) : null;
  const hints = new Map<string, number>();
  const fieldRow = ({ start, end, type, path, hint, elementSize }: FieldSpan): Row => {
    const hintRow = hints.get(hint) ?? hints.size + 1;
    hints.set(hint, hintRow);
    return ["field", start, end, type, path, hintRow, ...(elementSize ? [elementSize] : [])];
  };
  const caseRows = cases.flatMap((exportedCase, i) => [
    ["verify", verifyOptionsOf(exportedCase, builtIn?.[i] ?? null)],
    caseRow(exportedCase, requestOf(lab, exportedCase, builtIn?.[i] ?? null)),
    ...exportedCase.fields.map(fieldRow),
  ]);
  const used = cases.flatMap(({ input, file }) => [input?.path ?? "", file]).filter(Boolean);
  const beyondCourse = cases.filter((_, i) => builtIn?.[i] && isBeyondCourse(builtIn[i]));
  const rows = [
    [HEADING],
    ...[...hints.keys()].map((hint) => ["hint", oneLine(hint) || NO_HINT]),
    ...(await watchedFileRows(lab, used, OFFSET_TABLE)),
    ...(lab.leftOut > 0
      ? [["note", `${CONFIG_FILE} leaves out ${plural(lab.leftOut, "case")}`]]
      : []),
    ...((await hasDigests(lab)) ? [["note", ONLY_DUMPS]] : []),
    ...lab.missingInputs.map((message) => ["missing", oneLine(message)]),
    ...(cases[0]?.rejectionCodes ?? []).map((code) => ["rejection-code", code]),
    ...beyondCourse.map(({ name }) => ["beyond-course", name]),
    ...(beyondCourse.length > 0 ? [["course", BEYOND_COURSE]] : []),
    ...caseRows,
    ["total", cases.length + lab.missingInputs.length],
  ];
  return rows.map((row) => `${row.join("\t")}\n`).join("");
}

/** Regenerates a lab's table, if it has one, after a recording. Returns whether it changed. */
export async function renewOffsetTable(folder: string, golden: GoldenFolder): Promise<boolean> {
  const before = await readLabText(golden.lab.files, OFFSET_TABLE);
  if (before === null || isForeignTable(before)) return false;
  const table = await offsetTable(await openLabFolder(folder)).catch((error) => {
    if (!(error instanceof LabFileError)) throw error;
    notice(`assay record: the exported tests of ${folder} will fail: ${error.message}`);
    // Write only the error: an exported test fails without cases, and prints this line.
    return `# ${oneLine(error.message)}\n`;
  });
  if (table !== before) golden.write(OFFSET_TABLE, table);
  return table !== before;
}

/**
 * Whether the text at the table's path is the user's own. Every version's table has a heading like
 * {@link HEADING}, or only an error, even if it is truncated or has conflict markers.
 */
export function isForeignTable(text: string): boolean {
  return !/assay export --test|^(# .*\s*)?$|^<{7,} /.test(text);
}

export async function hasDigests({ files, cases }: CustomLab): Promise<boolean> {
  for (const { name } of cases) {
    if ((await files.read(goldenFile(name, "digests"))) !== null) return true;
  }
  return false;
}

function requireExactBytes({ cases, ignored, isSplit, options, printsHash }: CustomLab): void {
  if (isSplit) {
    throw new LabFileError(
      `${CONFIG_FILE}: the cases are inside JSON files, but an exported test needs a file for each; use assay exam`,
    );
  }
  if (printsHash) {
    throw new LabFileError(
      `${CONFIG_FILE}: output is hash, but an exported test compares dumps; use assay exam`,
    );
  }
  const spelling = isDecoding(options.as) ? [`the spelling of ${options.as}`] : [];
  const names = [...ignored, ...spelling];
  if (names.length === 0) return;
  const isInConfig = ignoredBy(options).length + spelling.length > 0 || cases.some(hasBuiltJson);
  const file = isInConfig ? CONFIG_FILE : LAYOUT_FILE;
  throw new LabFileError(
    `${file}: ${names.join(", ")} may differ, but an exported test compares exact bytes; use assay exam`,
  );
}

/** Reads what the table needs from a case's dump, so that only one dump is in memory at a time. */
async function testCase(
  lab: CustomLab,
  customCase: CustomCase,
  mayBeBuiltIn: boolean,
): Promise<TestCase> {
  if (customCase.isRejected) return { ...customCase, file: "", fields: [], scenario: null };
  const { dump, isHash } = await readGoldenDump(lab, customCase);
  if (isHash) {
    throw new LabFileError(
      `${CASES_FILE}: ${customCase.name} has only a hash, but an exported test compares dumps; run assay record with a program that writes them`,
    );
  }
  return {
    ...customCase,
    file: customCase.expected?.path ?? goldenFile(customCase.name),
    fields: fieldSpans(lab.layout, dump),
    scenario: mayBeBuiltIn ? await builtInScenario(customCase.flags, dump) : null,
  };
}

function caseRow({ name, flags, file, input }: TestCase, request: string): Row {
  const refuse = (why: string): never => {
    const source = input === undefined ? CASES_FILE : CONFIG_FILE;
    throw new LabFileError(`${source}: an exported test can't run ${JSON.stringify(name)}: ${why}`);
  };
  if (shellSyntaxIn(flags) !== null) {
    refuse("its flags go through a shell; quote them, and run assay record");
  }
  const url = `"\${ORACLE:-http://127.0.0.1:${DEFAULT_PORT}}/v1/labs/${request}&format=text"`;
  const row = ["case", name, file, input?.path ?? "", url, ...splitWords(flags)];
  return /[\t\r\n]/.test(row.join("")) ? refuse("a flag or path has a tab or a line break") : row;
}

/** Also escapes `!`, which a shell expands inside the double quotes around the URL. */
function encodeForUrl(text: string): string {
  return encodeURIComponent(text).replaceAll("!", "%21");
}

/** Builds a case's verify URL path. Prefers the built-in lab, which can diagnose causes. */
function requestOf(lab: CustomLab, { name }: TestCase, builtIn: Scenario | null): string {
  if (builtIn === null) return `${encodeForUrl(lab.id)}/verify?scenario=${encodeForUrl(name)}`;
  return `${builtIn.lab.id}/verify?${builtIn.query.map((pair) => pair.join("=")).join("&")}`;
}

/** Like {@link requestOf}. For a custom lab, the test adds --lab, since only it knows the path. */
function verifyOptionsOf({ name }: TestCase, builtIn: Scenario | null): string {
  if (builtIn === null) return quotedOption("scenario", name);
  return parameterOptions([["lab", builtIn.lab.id], ...builtIn.query]);
}

/** A case as a scenario of a built-in lab. Null unless its dump matches the simulation. */
async function builtInScenario(flags: string, dump: Uint8Array): Promise<Scenario | null> {
  const lab = await findLabByMagic(REGISTRY, dump)?.load();
  const scenario = lab && knownScenario(lab, flags);
  if (!scenario) return null;
  return areEqual(dump, (await simulatedLab(lab).dumpOf(scenario)).dump) ? scenario : null;
}

function oneLine(text: string): string {
  return text.replaceAll(/\s+/g, " ").trim();
}
