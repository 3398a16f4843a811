import { plural } from "../../base/text/plural.ts";
import {
  describeFilesDivergence,
  filesSentence,
  renderVerdict,
} from "../../report/dump/verdict_text.ts";
import type { Report } from "../../report/schema.ts";
import { columnLines, indented } from "../../report/text_parts/labelled.ts";
import { visible } from "../../report/text_parts/visible.ts";
import type { Case } from "../exam.ts";

/** How many table rows, names per row and notes are shown. */
const SHOWN_ROWS = 20;
const SHOWN_NAMES = 3;
const SHOWN_NOTES = 5;

export interface WrongFile {
  readonly name: string;
  readonly finding: string;
}

/** Describes a report's first difference, without the file name and offset. */
export function findingOf(report: Report): string {
  const { files, first_divergence: first } = report;
  if (first === null) return files === undefined ? renderVerdict(report) : filesSentence(report);
  return describeFilesDivergence(report, first);
}

/** A table of files and their first differences. Files with the same finding share a row. */
export function wrongFilesTable(wrong: readonly WrongFile[]): string {
  const rows = [...Map.groupBy(wrong, ({ finding }) => finding)].map(([finding, same]) => {
    return [visible(listNames(same.map(({ name }) => name))), visible(finding)];
  });
  const hidden = rows.length - SHOWN_ROWS;
  const lines = columnLines([["file", "first difference"], ...rows.slice(0, SHOWN_ROWS)]);
  if (hidden > 0) lines.push(`and ${plural(hidden, "more finding")}`);
  return `${indented(lines).join("\n")}\n`;
}

/** A file that matches although its bytes differ, with the notes of its report. */
interface PartlyEqual extends Pick<NonNullable<Report["files"]>, "notes" | "caveat" | "finding"> {
  readonly name: string;
}

function listPartlyEqual(cases: readonly Case[]): PartlyEqual[] {
  return cases.flatMap(({ name, report }) =>
    report?.verdict === "match" && report.expected.sha256 !== report.actual.sha256
      ? { name, notes: [], ...report.files }
      : [],
  );
}

export function describeAgreeing(count: number): string {
  return `${plural(count, "file")} ${count === 1 ? "agrees" : "agree"}`;
}

/** The first line for two folders whose compared files all match, with the first caveat. */
export function describeMatchingFolders(cases: readonly Case[]): string {
  const count = cases.length;
  const [first, ...others] = listPartlyEqual(cases).filter(({ caveat }) => caveat !== undefined);
  if (first === undefined) return describeAgreeing(count);
  const more = others.length > 0 ? ` (and caveats in ${plural(others.length, "more file")})` : "";
  return `${describeAgreeing(count)}, but in ${first.name} ${first.finding}${more}`;
}

/** Ends the headline for two folders whose files agree only in a guessed pairing. */
export const GUESS_CAVEAT = "but their pairing is a guess";

export const GUESS_ADVICE =
  "to get a verdict, give the files equal names, or name each folder after the word that only its files have";

export function describeGuessedPair(otherName: string): string {
  return `has no partner of the same name, and pairing it with ${otherName} is a guess`;
}

export function describeExcludedFiles(names: readonly string[]): string[] {
  return names.length === 0 ? [] : [`ignored: ${listNames(names)}`];
}

function listNames(names: readonly string[]): string {
  const more = names.length > SHOWN_NAMES ? ` and ${names.length - SHOWN_NAMES} more` : "";
  return names.slice(0, SHOWN_NAMES).join(", ") + more;
}

/**
 * Summarizes the notes on files that match despite differing bytes. Each note names only its first
 * file.
 */
export function describePartlyEqual(cases: readonly Case[]): string[] {
  const files = listPartlyEqual(cases);
  if (files.length === 0) return [];
  const all = files.flatMap(({ name, notes }) => notes.map((note) => ({ name, note })));
  const notes = [...Map.groupBy(all, ({ note }) => note)].map(([note, [first, ...more]]) => {
    return `${first?.name}${more.length > 0 ? ` and ${more.length} more` : ""}: ${note}`;
  });
  return [
    `${plural(files.length, "file")} ${files.length === 1 ? "differs" : "differ"} only in ignored parts`,
    ...limitNotes(notes),
  ];
}

/** The first few notes, and how many more there are. */
export function limitNotes(notes: readonly string[]): string[] {
  const hidden = notes.length - SHOWN_NOTES;
  return [
    ...notes.slice(0, SHOWN_NOTES),
    ...(hidden > 0 ? [`and ${plural(hidden, "more note")}`] : []),
  ];
}
