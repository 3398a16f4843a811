import { excerpt } from "../../base/text/excerpt.ts";
import { countLines } from "../../base/text/given_text.ts";
import { equalWords } from "../../diff/files/changed_words.ts";
import type { FilesFindings } from "../../diff/files/files_findings.ts";
import type { LineDifference } from "../../diff/files/line_differences.ts";
import { TIMESTAMP } from "../../formats/lines/timestamps.ts";
import { pathText } from "../../formats/path.ts";
import type { Report } from "../schema.ts";
import { shorten, visible } from "../words/visible.ts";
import { linesApartInWords } from "./numbers_apart.ts";
import { leadingFault, partsInWords, quoted, quotedLines, SHOWN_CHARACTERS } from "./text_words.ts";

/**
 * The page's verdict on two texts. The lines stand right below it, so it has no offset, and quotes only what differs. Null if the sentence of
 * the command line says more.
 */
export function textHeadline(findings: FilesFindings, report: Report): string | null {
  const { text, actual } = findings;
  const { files, first_divergence: first } = report;
  if (report.verdict !== "mismatch" || text?.utf16 !== null || !first || !files?.finding)
    return null;
  const said = (finding: string, place = "") => visible(`${files.actual}${place}: ${finding}`);
  if (text.json !== null) {
    const [one] = text.json.differences;
    const isLost = one?.what === "missing" && one.count === 1;
    const finding = isLost ? `${pathText(one.path)} is missing` : files.finding;
    if (first.field.startsWith("line[")) return said(finding);
    const line = countLines(actual.bytes, 0, first.field_offset) + 1;
    // In JSON on one line, only the offset is a place.
    return line === 1 ? null : said(finding, `, line ${line}`);
  }
  const [one] = text.lines?.differences ?? [];
  if (one === undefined || text.lines?.moved || leadingFault(text)) return said(files.finding);
  if (one.what === "varying" && text.lines?.total === 1 && files.varying) {
    return said(`the lines differ only in ${partsInWords(files.varying.names)}`);
  }
  if (one.what === "inserted" || one.what === "missing") return said(loneInWords(one));
  if (one.what !== "changed") return said(files.finding);
  const [head = ""] = excerpt(actual.bytes).split(/\r?\n/, 1);
  const change = columnInWords(one, head) ?? changeInWords(one);
  return said(change === null ? files.finding : change + linesApartInWords(...textsOf(one)));
}

const FIRST_TIME = new RegExp(String.raw`^\[?${TIMESTAMP}\]?\s+`);

/** Lines that only one file has. A single one is quoted, without the timestamp at its start. */
function loneInWords({ expected, actual, count }: LineDifference): string {
  const { number, text = "" } = actual ?? expected ?? {};
  const [one, many] = actual ? ["was inserted", "were inserted"] : ["is missing", "are missing"];
  if (count > 1) return `${count} lines ${many} from line ${number} on`;
  return `line ${number} ${one}: ${quoted(shorten(text.replace(FIRST_TIME, ""), SHOWN_CHARACTERS))}`;
}

function textsOf({ apart, expected, actual }: LineDifference): readonly [string, string] {
  return apart ?? [expected?.text ?? "", actual?.text ?? ""];
}

/** Lines up to this length are quoted whole. */
const SHORT = 24;

/** The words from the first that differs to the last; null for short lines. */
function changeInWords(difference: LineDifference): string | null {
  const texts = textsOf(difference);
  if (texts.every(({ length }) => length <= SHORT)) return null;
  const [ours = [], theirs = []] = texts.map((text) => text.split(" "));
  const [before, after] = equalWords(ours, theirs);
  // The word before a value is often its name.
  const isNamed = [ours, theirs].every((words) => words[before]?.includes("="));
  const isPair = before + after < Math.min(ours.length, theirs.length);
  const from = isNamed && isPair ? before : Math.max(0, before - 1);
  const until = isPair || after === 0 ? after : after - 1;
  if (from + until === 0) return null;
  const [wrong, right] = quotedLines(
    [theirs, ours].map((words) => words.slice(from, words.length - until).join(" ")),
  );
  return `line ${difference.actual?.number} has ${wrong}, expected ${right}`;
}

/** The name of a column: no number, and no line of a log. */
const COLUMN = /^\p{L}[\p{L}\d_ .()/%-]{0,39}$/u;

/** The first wrong cell of a table whose first line, `head`, names the columns; null for other texts. */
function columnInWords(difference: LineDifference, head: string): string | null {
  const separator = /[,;\t]/.exec(head)?.[0];
  const number = difference.actual?.number;
  if (separator === undefined || number === 1) return null;
  const cell = new RegExp(`(?<=^|${separator})(?:"(?:[^"]|"")*"|[^${separator}]*)`, "g");
  const [heads = [], ours = [], theirs = []] = [head, ...textsOf(difference)].map(
    (line): string[] => line.match(cell) ?? [],
  );
  const names = heads.map((name) => name.replace(/^\ufeff?"?|"$/g, ""));
  const isTable = [ours, theirs].every(({ length }) => length === names.length);
  if (!isTable || !names.every((name) => COLUMN.test(name))) return null;
  const [first, ...others] = [...names.keys()].filter((i) => ours[i] !== theirs[i]);
  if (first === undefined) return null;
  const [wrong, right] = quotedLines([theirs[first] ?? "", ours[first] ?? ""]);
  const [second] = others.map((i) => names[i]);
  const more = others.length > 1 ? `${others.length} more columns differ` : `${second} differs too`;
  const rest = second === undefined ? "" : `; ${more}`;
  return `in line ${number}, ${names[first]} is ${wrong}, expected ${right}${rest}`;
}
