import { areEqual } from "../../base/bytes.ts";
import { type Pace, paced } from "../../base/pace.ts";
import { charactersOf, countLines, encodingOf, GivenText } from "../../base/text/given_text.ts";
import { aligningBy, aligningFields, alignmentLimits } from "../align/align.ts";
import { endOf, equalEnds } from "../align/edit_script.ts";
import { Comparator, type Comparison } from "../stream/comparator.ts";
import { lineAt, RawFields } from "../stream/raw_fields.ts";
import type { Compared, Ignoring, TwoFiles } from "./files_findings.ts";
import { movedBytes } from "./moved_bytes.ts";
import { recurringBytes } from "./recurring_bytes.ts";
import { type TextDifferences, textDifferences } from "./text_differences.ts";

/** The number of bytes around the difference that a report shows. */
const SHOWN_BYTES = 64;
/** How far to look back for the beginning of a line. */
const LINE_BYTES = 1024;

/** Compares two files without a layout: as JSON, as lines of text, or as bytes. */
export async function compareRaw(
  [expected, given]: TwoFiles,
  ignoring: Ignoring,
  pace: Pace | undefined,
): Promise<Compared> {
  const ends = equalEnds(expected, given);
  const isEqual = ends.prefix === Math.max(expected.length, given.length);
  const recoded = isEqual ? null : recodedTexts([expected, given]);
  const areTexts =
    recoded !== null || (isText(expected, ends.prefix) && isText(given, ends.prefix));
  const text =
    recoded !== null
      ? await recodedDifferences(recoded, ignoring, pace)
      : areTexts && !isEqual
        ? await textDifferences([expected, given], ignoring, null, pace)
        : null;
  // What may differ counts as equal.
  const actual = text?.isSame ? expected : given;
  const { prefix, suffix } = text?.isSame ? equalEnds(expected, actual) : ends;
  const line = areTexts ? expected.lastIndexOf(0x0a, Math.max(0, prefix - 1)) + 1 : prefix;
  // Changes of whole lines may reach into the equal ends.
  const ofLines = recoded === null && !text?.isSame ? text?.lines?.changes : null;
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
  const limits = alignmentLimits(pace?.diagnosis_work);
  return {
    read_as: areTexts ? "text" : "bytes",
    base: start.offset + base,
    left_out: start.offset + base + cut,
    // The other line may be longer or shorter.
    comparison:
      areTexts && first !== null
        ? { ...comparison, first: { ...first, actual: lineAt(theirs, first.field_offset) } }
        : comparison,
    alignment:
      text === null
        ? await paced(aligningFields(fields, ours, theirs, limits), pace)
        : text.isSame
          ? { skipped: "equal" }
          : changes === undefined || ours.length === 0
            ? { skipped: "too-different" }
            : await paced(aligningBy(changes, fields, ours, theirs), pace),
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
    readings: null,
  };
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

/** Two texts in UTF-8. */
interface RecodedTexts {
  readonly texts: TwoFiles;
  /** The file that was UTF-16; null if both were. */
  readonly utf16: "expected" | "actual" | null;
}

/** The texts of two files if one of them is UTF-16, as PowerShell writes it, or both are; otherwise null. */
function recodedTexts(files: TwoFiles): RecodedTexts | null {
  const [isOurs, isTheirs] = files.map((bytes) => isText(bytes)) as [boolean, boolean];
  if (isOurs && isTheirs) return null;
  // Two dumps with numbers may look like texts in UTF-16, but have no mark.
  if (!isOurs && !isTheirs && !files.every(hasMark)) return null;
  const texts = files.map((bytes) =>
    isText(bytes) ? bytes : new TextEncoder().encode(new GivenText(bytes).text),
  ) as [Uint8Array, Uint8Array];
  const isWide = files.some((bytes) => encodingOf(bytes) !== "utf-8");
  if (!isWide || !texts.every((text) => isText(text))) return null;
  const utf16 = isOurs ? "actual" : isTheirs ? "expected" : null;
  // If only the order of the bytes in each character differs, bytes tell more.
  return utf16 === null && areEqual(...texts) ? null : { texts, utf16 };
}

function hasMark([first = 0, second = 0]: Uint8Array): boolean {
  return (first === 0xff && second === 0xfe) || (first === 0xfe && second === 0xff);
}

/** Compares the texts, and tells places as they are in the UTF-16 of the actual file. */
async function recodedDifferences(
  { texts, utf16 }: RecodedTexts,
  ignoring: Ignoring,
  pace: Pace | undefined,
): Promise<TextDifferences> {
  const found = await textDifferences(texts, ignoring, utf16, pace);
  if (utf16 !== null) return found;
  const inFile = (offset: number, text = texts[1]) =>
    2 + 2 * charactersOf(text.subarray(0, offset));
  const { json, lines, broken } = found;
  const placed = <T extends { readonly start: number; readonly offset: number }>(one: T): T => ({
    ...one,
    start: inFile(one.start),
    offset: inFile(one.offset),
  });
  return {
    ...found,
    broken: broken && placed(broken),
    json: json && {
      ...json,
      differences: json.differences.map((one) => ({
        ...one,
        offsets: [inFile(one.offsets[0], texts[0]), inFile(one.offsets[1])],
        holder: one.holder === null ? null : inFile(one.holder),
      })),
    },
    lines: lines && {
      ...lines,
      differences: lines.differences.map(placed),
      moved: lines.moved && placed(lines.moved),
      changes: null,
    },
  };
}

/** How many bytes to check to recognise text. */
const SAMPLE_BYTES = 8000;

/** Whether the beginning of a file and the bytes around the difference only have control characters that occur in text. */
export function isText(bytes: Uint8Array, around = 0): boolean {
  const samples = [0, Math.max(0, around - LINE_BYTES)].map((from) =>
    bytes.subarray(from, from + SAMPLE_BYTES),
  );
  return samples.every((sample) =>
    sample.every((byte) => byte >= 0x20 || (byte >= 9 && byte <= 13)),
  );
}
