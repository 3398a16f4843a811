import type { Content } from "../../base/pasted/contents.ts";
import { plural } from "../../base/text/plural.ts";
import { quoted } from "../../base/text/quoted.ts";
import type { Report } from "../../report/schema.ts";
import { HIDDEN_VALUES, MASKED_WORDS } from "../../report/unmasked.ts";
import type { Diff, Difference } from "../../trees/difference.ts";
import { type FormatDiff, type FormatNote, withHint } from "../diff/format_diff.ts";
import type { BrokenJson } from "../formats/json/json_parse_error.ts";
import { TIMESTAMPS } from "../formats/lines/timestamps.ts";
import { diffDocument, orderOfDiff } from "./diff_document.ts";
import { describeDiff, floatNotes, formNotes, isAllLines } from "./difference_messages.ts";
import { leadingParseError, lineNumberAt } from "./format_place.ts";

type Files = NonNullable<Report["files"]>;

/** Builds the report fields for the differences between two text files. */
export function formatDocument(
  formatDiff: FormatDiff | null,
  verdict: Report["verdict"],
): Partial<Files> {
  if (formatDiff === null) return {};
  const { format, diff, contents, hasOtherEncoding, start } = formatDiff;
  if (formatDiff.isSame) return { format, finding: "everything that is compared agrees" };
  if (verdict === "truncated" || verdict === "trailing-bytes") {
    // List no differences if the sizes alone describe the mismatch.
    const isUnreported = formatDiff.places !== null && start !== null;
    if (diff.total === 0 || isUnreported) return { format, besides: [] };
  }
  if (diff.total === 0 && !hasOtherEncoding) {
    const finding = "only the whitespace between JSON values differs";
    return { format, finding, besides: [], besides_total: 0, only_space: true };
  }
  const broken = leadingParseError(formatDiff);
  const reported = [
    ...(broken === null ? [] : [describeInvalidJson(broken)]),
    ...describeDiff(reportedDifferences(formatDiff)),
    ...(hasOtherEncoding ? [describeEncoding(...contents)] : []),
  ];
  const more = Number(broken !== null) + Number(hasOtherEncoding);
  return {
    format,
    ...diffDocument(diff, start?.offset, reported, more),
    ...varyingDocument(formatDiff),
  };
}

/**
 * Simplifies the differences for printing: consecutive lines aren't listed, and counts are dropped
 * if only part of the file was compared.
 */
export function reportedDifferences({ diff, format, start }: FormatDiff): Diff {
  const areRuns = format === "text" && diff.differences.every(({ order }) => order === null);
  const differences = diff.differences.map((difference) => {
    if (start !== null) return { ...difference, count: 1, others: [] };
    return areRuns ? { ...difference, others: [] } : difference;
  });
  return { ...diff, differences: format === "text" ? differences : withRowsEarly(differences) };
}

/**
 * Moves missing and extra rows right after the first difference. They are often at the end of the
 * file, where a short report would leave them out.
 */
function withRowsEarly(differences: readonly Difference[]): Difference[] {
  const isRow = ({ what, path }: Difference) =>
    (what === "missing" || what === "added") &&
    (path.length === 1 ? !("name" in (path[0] ?? {})) : isAllLines(path.slice(0, -1)));
  const rest = differences.slice(1);
  return [
    ...differences.slice(0, 1),
    ...rest.filter(isRow),
    ...rest.filter((other) => !isRow(other)),
  ];
}

function describeEncoding(expected: Content, actual: Content): string {
  const ignore = "to ignore this, pass --ignore 'text encoding'";
  if (expected.encoding !== actual.encoding) {
    const shell = expected.encoding === "UTF-8" ? " (PowerShell's > may cause this)" : "";
    return `the text is ${actual.encoding}, expected ${expected.encoding}${shell}; ${ignore}`;
  }
  return actual.hasMark
    ? `the text starts with an unexpected byte order mark (BOM); ${ignore}`
    : `the text is missing the expected byte order mark (BOM); ${ignore}`;
}

/** Reports what would still differ if the user ignored varying parts such as timestamps. */
function varyingDocument(formatDiff: FormatDiff): Pick<Files, "varying"> {
  const { places, start } = formatDiff;
  if (!places?.varying) return {};
  const { grouped, varying, firstOther } = places;
  return {
    varying: {
      names: [...grouped],
      lines: start === null ? varying : null,
      first_other_line: start === null && firstOther ? lineNumberAt(formatDiff, firstOther) : null,
    },
  };
}

function describeInvalidJson({
  file,
  found: unexpected,
  before,
  line,
  column,
}: BrokenJson): string {
  const invalid = `the ${file === "expected" ? "expected file" : "file"} is not valid JSON`;
  if (unexpected === null) return `${invalid}: it ends too early`;
  const after = before === null ? "" : ` after ${quoted(before)}`;
  return `${invalid}: unexpected ${quoted(unexpected)}${after} at line ${line}, column ${column}`;
}

/** Describes the first difference if it is a reordering; otherwise null. */
export function formatOrder({ diff, places }: FormatDiff): NonNullable<Files["order"]> | null {
  if (places === null) return orderOfDiff(diff);
  const differences = diff.differences.filter(({ order }) => order?.of === "elements");
  const order = orderOfDiff({ ...diff, differences });
  return order && places.moved && { ...order, count: places.moved.count };
}

export function formatNotes(formatDiff: FormatDiff | null): string[] {
  if (formatDiff === null) return [];
  const { format, diff, notes, broken, contents, start } = formatDiff;
  const isJson = format === "json";
  const isEmpty = start === null && diff.total > 0 && contents[1].bytes.length === 0;
  const isNoted = !isEmpty && broken !== null && leadingParseError(formatDiff) === null;
  return [
    ...(isEmpty ? ["the file is empty"] : []),
    ...formNotes(diff),
    ...floatNotes(diff),
    ...notes.map(describeNote),
    ...(isNoted
      ? [`${isJson ? "" : "compared as text, because "}${describeInvalidJson(broken)}`]
      : []),
  ];
}

export function describeNote(note: FormatNote): string {
  switch (note.why) {
    case "unread":
      return `neither file can be read as ${note.name}; the expected file fails at byte ${note.parseError.offset}: ${note.parseError.message}`;
    case "possible":
      return `both files also parse as ${note.names.join(" and as ")}, possibly by chance; to compare values, pass --as ${note.names[0]}`;
    case "other-format":
      return `compared as text: at least one file can't be read as ${note.name}`;
    case "no-names":
      return `${note.name} was not applied: the files aren't both JSON or both CSV. In text, you can ignore timestamps, a named value such as pid=, or a line such as line[3]`;
    case "all-lines":
      return `all lines were compared: --only ${note.name} needs two JSON or CSV files`;
    case "all-fields":
      return `every field was compared, because "only" selected nothing: ${note.reason}`;
    case "spans":
      return "ignored bytes in your text were replaced with the expected ones";
    case "spans-break-json":
      return "the byte ranges were not ignored, because they cover different JSON in each file; ignore fields by name instead";
    case "not-found":
      if (note.hint) return `neither file has ${withHint(note.name, note.hint)}`;
      if (note.near !== null) return `neither file has ${note.name}; did you mean ${note.near}?`;
      return note.name === TIMESTAMPS
        ? `neither file has a ${TIMESTAMPS} field; for JSON, specify the time field, such as line[].time`
        : `neither file has ${note.name}`;
    case "ragged-row":
      return `line[${note.line}]${note.file === "expected" ? " of the expected file" : ""} has ${plural(note.cells, "cell")} instead of ${note.columns}, so its columns are unknown and the whole row was compared`;
    case "ambiguous-table":
      return `compared as text: the separator may be ${note.separators.map((separator) => quoted(separator)).join(" or ")}; add a header row of plain names`;
    case "too-deep":
      return "compared as text: the JSON is nested too deeply to compare its values";
    case "masked-words":
      return MASKED_WORDS;
    case "hidden-values":
      return HIDDEN_VALUES;
    case "given-up":
      return "too many differences to find every insertion and deletion; the rest was compared by position";
  }
}
