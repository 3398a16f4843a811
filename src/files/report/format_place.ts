import { firstDifference } from "../../base/bytes.ts";
import { hex, hexOffset } from "../../base/hex.ts";
import type { Contents } from "../../base/pasted/contents.ts";
import { excerpts } from "../../base/text/excerpt.ts";
import { countLines } from "../../base/text/input_text.ts";
import { losslessBytes } from "../../base/text/lossless_text.ts";
import type { Report } from "../../report/schema.ts";
import { pathText } from "../../trees/path.ts";
import type { Span } from "../../trees/tree.ts";
import { escapePair, unescapePath } from "../diff/escaped_text.ts";
import type { FormatDiff } from "../diff/format_diff.ts";
import type { LineDifference } from "../diff/line_tracker.ts";
import type { BrokenJson } from "../formats/json/json_parse_error.ts";
import { LineMask } from "../formats/lines/line_mask.ts";
import { lineAround, textEnd } from "../formats/lines/text_value.ts";
import { isAllLines, textsOf } from "./difference_messages.ts";

/**
 * The location of the first divergence between two text files. Known-failing lists store `field`,
 * so its form must not change: `line 3`, even in a table.
 */

type DivergenceLocation = Pick<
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
 * Locates the wrong value or line in the actual file; null to use the byte comparison's result.
 * `first` is the first differing byte's offset.
 */
export function formatPlace(
  formatDiff: FormatDiff,
  verdict: Report["verdict"],
  first: number,
): DivergenceLocation | null {
  const before = formatDiff.start?.offset ?? 0;
  const isSized =
    verdict !== "mismatch" && (formatDiff.places !== null || formatDiff.diff.total === 0);
  if (isSized || formatDiff.contents[0].encoding === null) return null;
  const place = placeIn(formatDiff, first - before);
  if (place === null) return null;
  const field_offset = before + place.field_offset;
  // Clamp to the field's start, because the first differing byte may be whitespace before it.
  const offset = Math.max(before + place.offset, field_offset);
  return { ...place, offset, offset_hex: hexOffset(offset), field_offset };
}

/** Replaces the byte comparison's values: with the first wrong lines, masked, if there are any. */
export function maskedValues(formatDiff: FormatDiff | null): Partial<DivergenceLocation> {
  if (formatDiff === null) return { expected_value: "(hidden)", actual_value: "(hidden)" };
  const first = formatDiff.places?.first;
  const place = first
    ? placeOfLine(formatDiff, first, 0)
    : placeOf("", "", { start: 0, offset: 0 });
  const { expected_value, actual_value, expected_bytes, actual_bytes } = place;
  return { expected_value, actual_value, expected_bytes, actual_bytes };
}

/** Locates an encoding mismatch, using each file's first bytes as the values. */
export function encodingPlace([inExpected, inActual]: Contents): Partial<DivergenceLocation> {
  const [expected, actual] = [hex(inExpected.head), hex(inActual.head)];
  return {
    field: "encoding",
    field_offset: 0,
    type: "hex",
    expected_bytes: expected,
    actual_bytes: actual,
    expected_value: expected,
    actual_value: actual,
  };
}

function placeIn(formatDiff: FormatDiff, first: number): DivergenceLocation | null {
  const { contents, places, hasOtherEncoding } = formatDiff;
  const [, actual] = contents;
  if (places === null) return placeInJson(formatDiff, first);
  if (places.moved !== null) {
    const moved = actual.fileOffset(places.moved.start);
    const offset = mayIgnoreBytes(formatDiff) ? moved : first;
    return placeOf("lines", "utf8", { start: Math.min(moved, offset), offset });
  }
  // Leave an encoding mismatch to the byte comparison, which puts a byte order mark in line 1.
  if (hasOtherEncoding || places.first === null) return null;
  const broken = leadingParseError(formatDiff);
  if (broken?.file !== "actual") return placeOfLine(formatDiff, places.first, first);
  const line = lineAtError(formatDiff);
  const { expected_value: right = null, actual_value: wrong = broken.found } = line
    ? placeOfLine(formatDiff, line, first)
    : {};
  const at = { start: actual.fileOffset(broken.start), offset: actual.fileOffset(broken.offset) };
  return placeOf(`line ${broken.line}`, "utf8", at, right as string | null, wrong as string | null);
}

/** Whether the first differing byte may be ignored. `ignored` omits the masks in wrong lines. */
function mayIgnoreBytes({ ignored, masks }: FormatDiff): boolean {
  return ignored.length > 0 || LineMask.of(masks) !== null;
}

/** The differing line that has the JSON syntax error, if there is one. */
export function lineAtError({ diff, broken }: FormatDiff): LineDifference | null {
  const line = broken && diff.differences.find(({ actual }) => actual?.start === broken.start);
  return line ? { what: line.what, offsets: [line.expected?.start ?? 0, broken.start] } : null;
}

/** A difference's line number in the actual file, or in the expected one for a missing line. */
export function lineNumberAt(
  { contents, start }: FormatDiff,
  { what, offsets }: LineDifference,
): number {
  const side = what === "missing" ? 0 : 1;
  return (start?.line ?? 0) + countLines(contents[side].bytes, 0, offsets[side]) + 1;
}

function placeOfLine(
  formatDiff: FormatDiff,
  place: LineDifference,
  first: number,
): DivergenceLocation {
  const { contents, masks } = formatDiff;
  const [inExpected, inActual] = [
    lineAt(formatDiff, 0, place.offsets[0]),
    lineAt(formatDiff, 1, place.offsets[1]),
  ];
  // If only a cell is missing or added, both files still have the line.
  const lacks = (what: LineDifference["what"]) => place.what === what && !place.isCell;
  const none = new Uint8Array(0);
  const texts = escapePair(
    contents,
    excerpts(lacks("added") ? none : inExpected.text, lacks("missing") ? none : inActual.text),
  );
  const mask = LineMask.of(masks);
  const masked = (rest: Uint8Array) => mask?.apply(rest) ?? rest;
  const equal =
    lacks("added") || lacks("missing")
      ? 0
      : firstDifference(masked(inExpected.rest), masked(inActual.rest));
  const wrong = place.offsets[1] + (mask?.offsetIn(inActual.rest, equal) ?? equal);
  const { fileOffset } = contents[1];
  const at = {
    start: fileOffset(inActual.start),
    offset: mayIgnoreBytes(formatDiff) ? fileOffset(wrong) : first,
  };
  const [expected, actual] = [lacks("added") ? null : texts[0], lacks("missing") ? null : texts[1]];
  const line = placeOf(`line ${lineNumberAt(formatDiff, place)}`, "utf8", at, expected, actual);
  if (expected !== actual) return line;
  // Only the line endings differ, so include them in the values.
  const escaped = (end: string) => end.replace(/../g, "\\x$&");
  return {
    ...line,
    expected_bytes: line.expected_bytes + inExpected.end,
    actual_bytes: line.actual_bytes + inActual.end,
    expected_value: expected + escaped(inExpected.end),
    actual_value: actual + escaped(inActual.end),
  };
}

/**
 * The line that contains `offset`: its `text`, the `rest` from that offset on, and its line `end`
 * in hex.
 */
function lineAt({ contents, maskedLines }: FormatDiff, side: 0 | 1, offset: number) {
  const { bytes } = contents[side];
  const { start, end: until, next } = lineAround(bytes, offset);
  const line = maskedLines
    ? (maskedLines[side]?.get(start) ?? new Uint8Array())
    : bytes.subarray(start, next);
  const text = line.subarray(0, textEnd(line, 0, line.length));
  const rest = bytes.subarray(offset, until);
  return { start, text, rest, end: hex(bytes.subarray(until, next)) };
}

/**
 * The JSON syntax error to report first. Null if a line difference says more: an inserted or lost
 * line, or an earlier step of a trace.
 */
export function leadingParseError({ broken, diff, places }: FormatDiff): BrokenJson | null {
  const [first] = diff.differences;
  const side = broken && first?.what === "changed" ? first[broken.file] : null;
  if (!broken || !side) return null;
  if (places === null)
    return side.start <= broken.offset && broken.offset <= side.end ? broken : null;
  const isEarlier = broken.isLines && side.start < broken.start;
  return broken.isBegun && places.moved === null && !isEarlier ? broken : null;
}

/** Locates the first difference in JSON; null if only whitespace differs. */
function placeInJson(
  {
    diff: {
      differences: [value],
    },
    contents,
    ignored,
    hasText,
  }: FormatDiff,
  first: number,
): DivergenceLocation | null {
  if (value === undefined) return null;
  const { path, offsets, holder, order } = value;
  const [inExpected, inActual] = textsOf(value);
  const start = offsets[1];
  // If anything is ignored, `first` may be an ignored byte. Use the first moved part instead, or
  // the first byte at which the two values differ.
  const written = (i: 0 | 1, side: Span | null) =>
    contents[i].bytes.subarray(side?.start ?? 0, side?.end ?? 0);
  const inValue = order
    ? contents[1].fileOffset(order.divergence[1].start)
    : start + firstDifference(written(0, value.expected), written(1, value.actual));
  const offset = ignored.length === 0 ? first : inValue;
  const [expected, actual] = order
    ? [null, null]
    : [value.expected && inExpected, value.actual && inActual];
  // In a file that mixes JSON and text, use the name `line 3`, which known-failing lists store.
  const line = hasText && pathText(path.slice(0, 2)).replace(/\[(\d+)\]$/, " $1");
  return placeOf(
    isAllLines(path) ? "lines" : line || unescapePath(pathText(path)),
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
  expected_value: string | null = null,
  actual_value: string | null = null,
): DivergenceLocation {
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
