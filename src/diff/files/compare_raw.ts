import { LIMITS } from "../../base/limits.ts";
import { type Pace, paced } from "../../base/pace.ts";
import { countLines } from "../../base/text/given_text.ts";
import type { Work } from "../../base/work.ts";
import {
  type Alignment,
  aligningBy,
  aligningFields,
  alignmentLimits,
  type NoAlignment,
} from "../align/align.ts";
import { type Change, endOf, equalEnds } from "../align/edit_script.ts";
import type { Alignable } from "../align/reading.ts";
import { Comparator, type Comparison } from "../stream/comparator.ts";
import { lineAt, RawFields } from "../stream/raw_fields.ts";
import { compareFormats } from "./compare_formats.ts";
import type { Compared, Ignoring, TwoFiles } from "./files_findings.ts";
import { type FormatDiff, isAboutLines } from "./format_diff.ts";
import { movedBytes } from "./moved_bytes.ts";
import { recogniseFiles } from "./recognise_files.ts";
import { recurringBytes } from "./recurring_bytes.ts";

/** The number of bytes around the difference that a report shows. */
const SHOWN_BYTES = 64;
/** How far to look back for the beginning of a line. */
const LINE_BYTES = 1024;

/** Compares two files without a layout: in a format of the table, or as bytes. */
export async function compareRaw(
  [expected, given]: TwoFiles,
  ignoring: Ignoring,
  pace: Pace | undefined,
): Promise<Compared> {
  const ends = equalEnds(expected, given);
  const isEqual = ends.prefix === Math.max(expected.length, given.length);
  const kind = await recogniseFiles([expected, given], ignoring, pace);
  const areTexts = kind.contents[0].encoding !== null;
  const text = isEqual ? null : await compareFormats([expected, given], kind, ignoring, pace);
  // A part of a file has no binary format.
  const isPlain =
    isEqual || kind.binary.length === 0 || ignoring.start || isAboutLines(text, ignoring);
  const { binary, doubts } = isPlain
    ? { binary: null, doubts: [] }
    : await import("../binary/compare_binary.ts").then(({ compareBinary }) =>
        compareBinary([expected, given], kind.binary, ignoring, pace),
      );
  // What may differ counts as equal.
  const isSame = (binary ?? text)?.isSame === true;
  const actual = isSame ? expected : given;
  const { prefix, suffix } = isSame ? equalEnds(expected, actual) : ends;
  const line = areTexts ? expected.lastIndexOf(0x0a, Math.max(0, prefix - 1)) + 1 : prefix;
  // Changes of whole lines may reach into the equal ends.
  const ofLines = isSame ? null : text?.changes;
  const [earliest, latest] = [ofLines?.[0], ofLines?.at(-1)];
  const begin = Math.min(
    Math.max(line, prefix - LINE_BYTES),
    earliest?.expected_offset ?? Infinity,
  );
  const after = latest === undefined ? suffix : Math.min(suffix, expected.length - endOf(latest));
  const from = begin - SHOWN_BYTES;
  // Rows of bytes begin at multiples of 16.
  const base = Math.max(0, 16 * Math.floor(from / 16));
  const cut = Math.max(0, after - SHOWN_BYTES);
  const parts = [expected, actual].map((bytes) => bytes.subarray(base, bytes.length - cut));
  const [ours, theirs] = parts as [Uint8Array, Uint8Array];
  const { start = { line: 0, offset: 0 } } = ignoring;
  const linesBefore = areTexts ? start.line + countLines(expected.subarray(0, base)) : null;
  const fields = new RawFields(ours, theirs, start.offset + base, linesBefore);
  const comparison = await compared(fields, ours, theirs, pace);
  const { first } = comparison;
  const changes = ofLines?.map((change) => ({
    ...change,
    expected_offset: change.expected_offset - base,
    actual_offset: change.actual_offset - base,
  }));
  const aligning = aligningRaw(
    text,
    changes,
    { map: fields, expected: ours, actual: theirs },
    pace,
  );
  return {
    read_as: areTexts ? "text" : "bytes",
    base: start.offset + base,
    left_out: start.offset + base + cut,
    // The other line may be longer or shorter.
    comparison:
      areTexts && first !== null
        ? { ...comparison, first: { ...first, actual: lineAt(theirs, first.field_offset) } }
        : comparison,
    alignment: isSame ? { skipped: "equal" } : await paced(aligning, pace),
    changes: changes ?? null,
    wrong: null,
    cause: null,
    keyed: null,
    counted: null,
    widths: null,
    moved:
      text === null && first !== null ? movedBytes(expected, actual, { prefix, suffix }) : null,
    // A part of a file says nothing about all of its differences.
    recurring:
      text === null && ignoring.start === undefined ? recurringBytes(expected, actual, ends) : null,
    text,
    binary,
    doubts,
    readings: null,
  };
}

/** The whole search can take seconds, which is too long for files that a format has already explained. */
const STEPS_BESIDE_A_FORMAT = LIMITS.align_steps / 64;

/** Takes the `changes` of lines if there are any. Otherwise it searches the bytes, unless the format has found another order. */
function* aligningRaw(
  text: FormatDiff | null,
  changes: readonly Change[] | undefined,
  { map, expected, actual }: Pick<Alignable, "map" | "expected" | "actual">,
  pace: Pace | undefined,
): Work<Alignment | NoAlignment> {
  const limits = alignmentLimits(pace?.diagnosis_work);
  if (text === null) return yield* aligningFields(map, expected, actual, limits);
  // The format has told the differences, so a long search would add little.
  const steps = Math.min(limits.steps, STEPS_BESIDE_A_FORMAT);
  const search = aligningFields(map, expected, actual, { ...limits, steps });
  const isShort = Math.max(expected.length, actual.length) <= LIMITS.ordered_bytes;
  if (changes === undefined) {
    const isOrder = text.diff.differences.some(({ order }) => order !== null);
    return isShort && !isOrder ? yield* search : { skipped: "too-different" };
  }
  if (expected.length === 0) return { skipped: "too-different" };
  // No line has moved, but bytes may have within their lines.
  if (isShort && changes.every((one) => one.expected_size === one.actual_size)) {
    const found = yield* search;
    if ("skipped" in found && found.skipped === "by-offset-is-as-good") return found;
  }
  return yield* aligningBy(changes, map, expected, actual);
}

/** How many bytes are compared between two looks at whether others wait. */
const PIECE_BYTES = 64 * 1024;

async function compared(
  fields: RawFields,
  expected: Uint8Array,
  actual: Uint8Array,
  pace: Pace | undefined,
): Promise<Comparison> {
  const comparator = new Comparator(fields, expected);
  for (let at = 0; at < actual.length; at += PIECE_BYTES) {
    comparator.push(actual.subarray(at, at + PIECE_BYTES));
    if (pace?.pieces.isFull(PIECE_BYTES >>> 4)) await pace.pause();
  }
  return comparator.finish();
}
