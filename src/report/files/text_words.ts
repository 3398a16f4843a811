import { firstDifference } from "../../base/bytes.ts";
import { hex, hexOffset } from "../../base/hex.ts";
import { losslessBytes } from "../../base/text/lossless_text.ts";
import { plural } from "../../base/text/plural.ts";
import type { BrokenJson, JsonDiff } from "../../diff/files/json_diff.ts";
import type {
  LineDifference,
  LineDifferences,
  LineEnd,
  MovedLines,
} from "../../diff/files/line_differences.ts";
import type { TextDifferences, TextNote } from "../../diff/files/text_differences.ts";
import { TIMESTAMPS } from "../../formats/lines/timestamps.ts";
import { pathText } from "../../formats/path.ts";
import type { Report } from "../schema.ts";
import { shorten } from "../words/visible.ts";
import { diffDocument, orderOfDiff } from "./diff_document.ts";
import {
  diffInWords,
  FROM_A_MAP,
  floatNotes,
  formNotes,
  isAllLines,
  textsOf,
} from "./difference_words.ts";
import { linesApartInWords } from "./numbers_apart.ts";
import { toldApart } from "./told_apart.ts";

type Files = NonNullable<Report["files"]>;

/** What is wrong in two texts: the first of it, and the rest. */
export function textDocument(
  text: TextDifferences | null,
  verdict: Report["verdict"],
): Pick<
  Files,
  "finding" | "besides" | "besides_total" | "only_space" | "varying" | "differences" | "floats"
> {
  if (text === null) return {};
  // The first line says it all.
  const isResized = verdict === "truncated" || verdict === "trailing-bytes";
  if (isResized && !text.json?.total) return { besides: [] };
  const { json, lines, isSame, utf16, marked } = text;
  if (isSame) return { finding: "everything that is compared agrees" };
  if (json !== null && json.total === 0 && utf16 === null && marked === null) {
    const finding = "only white space between the values of the JSON differs";
    return { finding, besides: [], besides_total: 0, only_space: true };
  }
  const told = json === null ? linesInWords(lines, text.isPart) : diffInWords(json);
  const broken = leadingFault(text);
  if (broken !== null) told.unshift(brokenInWords(broken));
  if (utf16 !== null) told.unshift(UTF_16[utf16]);
  // JSON is read behind the mark. In other texts it is a part of line 1, which the note explains.
  if (marked !== null && json !== null) told.push(MARK[marked]);
  if (json !== null) return diffDocument(json, text.offset, told);
  const [finding = "", ...besides] = told;
  const total = told.length + (lines?.total ?? 0) - (lines?.differences.length ?? 0);
  return { finding, besides, besides_total: total - 1, ...varyingDocument(text) };
}

/** What remains if the parts that vary are ignored, where the user hasn't done so. */
function varyingDocument({ lines, isPart }: TextDifferences): Pick<Files, "varying"> {
  if (!lines?.varying?.lines) return {};
  const other = lines.differences.find(({ what }) => what !== "varying");
  const line = lines.moved?.first ?? (other?.actual ?? other?.expected)?.number ?? null;
  return {
    varying: {
      names: [...lines.varying.grouped],
      lines: isPart ? null : lines.varying.lines,
      first_other_line: isPart ? null : line,
    },
  };
}

/** Where to look if parts of lines vary; null if none do. */
export function varyingInWords({ files }: Pick<Report, "files">): string | null {
  if (files?.varying === undefined) return null;
  const { names, lines, first_other_line: line } = files.varying;
  const parts = partsInWords(names);
  if (line !== null) return `Apart from ${parts}, the first difference is in line ${line}.`;
  return lines === null
    ? `The ${parts} differ.`
    : `Apart from ${parts}, the compared lines are the same.`;
}

/** Names for --ignore in a sentence: `timestamps and pid= values`. */
export function partsInWords(names: readonly string[]): string {
  return names.map((name) => (name.endsWith("=") ? `${name} values` : name)).join(" and ");
}

/** The first `most` of the other differences, and how many more there are. */
export function shownBesides({ besides = [], besides_total = 0 }: Files, most: number): string[] {
  const shown = besides.slice(0, most);
  const hidden = besides_total - shown.length;
  return hidden > 0 ? [...shown, `and ${hidden} more`] : shown;
}

/** Invalid JSON is the finding, unless a line says more: one that was inserted or lost, or an earlier step of a trace. */
export function leadingFault({ broken, json, lines }: TextDifferences): BrokenJson | null {
  if (json !== null) {
    const [value] = json.differences;
    const side = broken && value?.what === "changed" ? value[broken.file] : null;
    return broken && side && side.start <= broken.offset && broken.offset <= side.end
      ? broken
      : null;
  }
  const [first] = lines?.differences ?? [];
  if (!broken?.isBegun || first?.what !== "changed" || lines?.moved !== null) return null;
  return broken.isLines && (first[broken.file]?.number ?? 0) < broken.line ? null : broken;
}

function brokenInWords({ file, found, before, line, column }: BrokenJson): string {
  const invalid = `the ${file === "expected" ? "expected file" : "file"} is not valid JSON`;
  if (found === null) return `${invalid}: it ends too early`;
  const after = before === null ? "" : ` after ${quoted(before)}`;
  return `${invalid}: unexpected ${quoted(found)}${after} in line ${line}, column ${column}`;
}

const UTF_16 = {
  actual: "the text is UTF-16, expected UTF-8; in PowerShell, > may write it so",
  expected: "the text is UTF-8, expected UTF-16",
} as const;

const MARK = {
  actual: "the text begins with a byte order mark (BOM); save it as UTF-8 without one",
  expected: "the text lacks the byte order mark (BOM) with which the expected one begins",
} as const;

function linesInWords(lines: LineDifferences | null, isPart: boolean): string[] {
  if (lines === null) return [];
  const { differences, moved, varying } = lines;
  const told = differences.map((one) =>
    lineInWords(isPart && one.what === "varying" ? { ...one, count: 1 } : one, varying),
  );
  return moved === null ? told : [movedInWords(moved, differences.length === 0), ...told];
}

/** What stands in another order at the first difference; null if something else differs there. */
export function textOrder({ json, lines }: TextDifferences): NonNullable<Files["order"]> | null {
  if (json !== null) return orderOfDiff(json);
  if (lines === null || lines.moved === null) return null;
  const { moved, total } = lines;
  return { of: "lines", count: moved.count, description: movedInWords(moved, total === 0) };
}

/** Lines in another order as a sentence. */
function movedInWords({ first, count }: MovedLines, isSame: boolean): string {
  const what = isSame
    ? `the same ${plural(count, "line")} in another order, from line ${first} on`
    : `the lines from line ${first} on are in another order`;
  return what + FROM_A_MAP;
}

/** Characters of a line that stand in a sentence, and those before the first difference. */
export const SHOWN_CHARACTERS = 60;
const BEFORE = 8;

/** A text with double quotes in it gets single ones, so that they need no backslashes. */
export function quoted(text: string): string {
  const double = JSON.stringify(text);
  if (!text.includes('"') || text.includes("'")) return double;
  return `'${double.slice(1, -1).replaceAll('\\"', '"')}'`;
}

/** Two versions of a line in quotes. Long ones are cut around their first difference. */
export function quotedLines(texts: readonly string[]): string[] {
  const [one = [], other = []] = texts.map((text) => [...text]);
  const differing = one.findIndex((character, i) => character !== other[i]);
  const isLong = Math.max(one.length, other.length) > SHOWN_CHARACTERS;
  const from = isLong ? Math.max(0, (differing < 0 ? one.length : differing) - BEFORE) : 0;
  const until = from + SHOWN_CHARACTERS;
  const parts = [one, other].map((line) => {
    const part = quoted(line.slice(from, until).join(""));
    return `${from > 0 ? "..." : ""}${part}${until < line.length ? "..." : ""}`;
  });
  return toldApart(parts);
}

function lineInWords(
  { what, expected, actual, count, apart }: LineDifference,
  varying: LineDifferences["varying"],
): string {
  const line = actual ?? expected;
  const number = line?.number;
  const text = quoted(shorten(line?.text ?? "", SHOWN_CHARACTERS));
  switch (what) {
    case "changed": {
      const [right, wrong] = apart ?? [expected?.text ?? "", actual?.text ?? ""];
      const [theirs, ours] = quotedLines([wrong, right]);
      return `line ${number} is ${theirs}, expected ${ours}${linesApartInWords(right, wrong)}`;
    }
    case "varying": {
      const which = count === 1 ? "differs" : `and ${plural(count - 1, "more line")} differ`;
      const only = varying?.isOnly ? "only " : "";
      const parts = varying?.grouped.map((name) =>
        name === TIMESTAMPS ? "a timestamp" : `the ${name} value`,
      );
      const [right, wrong] = (apart ?? []).map((one) => shorten(one, 2 * SHOWN_CHARACTERS));
      return `line ${number} ${which} ${only}in ${parts?.join(" or ")}: ${wrong}, expected ${right}`;
    }
    case "inserted":
      return count === 1
        ? `line ${number} was inserted: ${text}`
        : `${count} lines were inserted from line ${number} on: ${text}, ...`;
    case "missing":
      return count === 1
        ? `line ${number} is missing: ${text}`
        : `${count} lines are missing from line ${number} on: ${text}, ...`;
    case "end": {
      const which = count === 1 ? `line ${number}` : `${count} lines`;
      const [theirs, ours] = [actual, expected].map((one) => END[one?.end ?? "none"]);
      return `the end of ${which} is ${theirs}, expected ${ours}`;
    }
  }
}

/** How the end of a line is called. */
const END: Readonly<Record<LineEnd, string>> = {
  LF: "LF",
  "CR LF": "CR LF",
  none: "missing",
};

/** What users must know to judge a comparison of texts. */
export function textNotes(text: TextDifferences | null, verdict: Report["verdict"]): string[] {
  if (text === null) return [];
  const { notes, marked, json, broken } = text;
  const isNoted =
    broken !== null && (leadingFault(text) === null || (json === null && verdict !== "mismatch"));
  return [
    ...(marked !== null && json === null ? [MARK[marked]] : []),
    ...(json === null ? [] : [...formNotes(json), ...floatNotes(json)]),
    ...notes.map(noteInWords),
    ...(isNoted
      ? [`${json === null ? "compared as text, because " : ""}${brokenInWords(broken)}`]
      : []),
  ];
}

function noteInWords(note: TextNote): string {
  switch (note.why) {
    case "no-json":
      return `${note.name} was not applied: at least one file isn't JSON. In text, you can ignore timestamps, the value of a word such as pid=, or a line such as line[3]`;
    case "only-json":
      return `all lines were compared: --only ${note.name} needs two files of JSON`;
    case "spans":
      return "your text was read with the expected bytes in place of the ignored ones";
    case "spans-break-json":
      return "the ranges of bytes were not ignored, because they cover different parts of the JSON in the two files; ignore members by name instead";
    case "not-found":
      if (note.near !== null) return `neither file has ${note.name}; did you mean ${note.near}?`;
      return note.name === TIMESTAMPS
        ? `neither file has a member ${TIMESTAMPS}; in JSON, name the member with the time, such as line[].time`
        : `neither file has ${note.name}`;
    case "too-deep":
      return "compared as text: the JSON is nested too deep to compare its values";
    case "given-up":
      return "too much differs to find everything that was inserted or lost: the rest is compared place by place";
  }
}

type Place = Pick<
  NonNullable<Report["first_divergence"]>,
  | "offset"
  | "offset_hex"
  | "field"
  | "field_offset"
  | "type"
  | "expected_bytes"
  | "actual_bytes"
  | "expected_value"
  | "actual_value"
  | "context"
>;

/**
 * The first difference of two texts: the value or line that is wrong, and where it stands in the actual file. `first` is the first byte
 * that differs.
 */
export function textPlace(text: TextDifferences, first: number): Place | null {
  const place = placeIn(text, first - text.offset);
  if (place === null || text.offset === 0) return place;
  const offset = text.offset + place.offset;
  const field_offset = text.offset + place.field_offset;
  return { ...place, offset, offset_hex: hexOffset(offset), field_offset };
}

function placeIn(text: TextDifferences, first: number): Place | null {
  const { json, lines, utf16 } = text;
  if (utf16 !== null) {
    const [expected, actual] = utf16 === "actual" ? ["UTF-8", "UTF-16"] : ["UTF-16", "UTF-8"];
    return placeOf("encoding", "utf8", { start: 0, offset: 0 }, expected ?? "", actual ?? "");
  }
  if (json !== null) return placeInJson(json, first);
  if (lines === null) return null;
  if (lines.moved !== null) return placeOf("lines", "utf8", lines.moved, null, null);
  const broken = leadingFault(text);
  if (broken?.file === "actual") {
    const own = lines.differences.find(({ actual }) => actual?.number === broken.line);
    const [right, wrong] = [own?.expected?.text ?? null, own?.actual?.text ?? broken.found];
    return placeOf(`line ${broken.line}`, "utf8", broken, right, wrong);
  }
  const [line] = lines.differences;
  if (line === undefined) return null;
  const { expected, actual } = line;
  const number = (actual ?? expected)?.number;
  return placeOf(`line ${number}`, "utf8", line, expected?.text ?? null, actual?.text ?? null);
}

/** null if only white space differs. */
function placeInJson(
  { differences: [value], ignored, hasText }: JsonDiff,
  first: number,
): Place | null {
  if (value === undefined) return null;
  const { path, offsets, holder, order } = value;
  const [ours, theirs] = textsOf(value);
  const start = offsets[1];
  // An ignored byte is no wrong one.
  const offset =
    ignored.length === 0
      ? first
      : start + firstDifference(losslessBytes(ours), losslessBytes(theirs));
  const [expected, actual] = order
    ? [null, null]
    : [value.expected && ours, value.actual && theirs];
  // Lists of known failures have this name for a line of a file that isn't all JSON.
  const line = hasText && pathText(path.slice(0, 2)).replace(/\[(\d+)\]$/, " $1");
  return placeOf(
    isAllLines(path) ? "lines" : line || pathText(path),
    "json",
    { start: holder ?? start, offset },
    expected,
    actual,
  );
}

function placeOf(
  field: string,
  type: string,
  { start, offset }: { readonly start: number; readonly offset: number },
  expected_value: string | null,
  actual_value: string | null,
): Place {
  const bytesOf = (text: string | null) => hex(losslessBytes(text ?? ""));
  return {
    offset,
    offset_hex: hexOffset(offset),
    field,
    field_offset: start,
    type,
    expected_bytes: bytesOf(expected_value),
    actual_bytes: bytesOf(actual_value),
    expected_value,
    actual_value,
    context: [],
  };
}
