import { plural } from "../../base/text/plural.ts";
import type { Report } from "../../report/schema.ts";
import type { Difference } from "../../trees/difference.ts";
import { pathText } from "../../trees/path.ts";
import type { BinaryDiff, FileParseError } from "../diff/binary/binary_diff.ts";
import { diffDocument } from "./diff_document.ts";
import { describeDiff, describeDifference, floatNotes, formNotes } from "./difference_messages.ts";
import { describeNote } from "./format_messages.ts";

type Files = NonNullable<Report["files"]>;

export function binaryDocument(binaryDiff: BinaryDiff): Partial<Files> {
  const { format, sign, inner, diff, parseErrors, isSame } = binaryDiff;
  const read = {
    format,
    recognised_by: sign,
    ...(inner.length > 0 && { inner_formats: [...inner] }),
    ...(parseErrors.length > 0 && { faults: parseErrors.map(parseErrorDocument) }),
  };
  if (isSame) return { ...read, finding: "everything that is compared agrees" };
  // If anything is ignored, a reordered list's first differing byte may be an ignored one.
  const differences = diff.ignored.length === 0 ? diff.differences : diff.differences.map(atMove);
  const sentences = describeBinary(binaryDiff);
  return {
    ...read,
    ...diffDocument({ ...diff, differences }, 0, sentences, damageIn(binaryDiff).length),
  };
}

/** Locates a reordering at its first moved part, unless it is inside a packed file. */
function atMove(difference: Difference): Difference {
  if (difference.order === null || difference.innerOffsets) return difference;
  const [expected, actual] = difference.order.divergence;
  return { ...difference, offsets: [expected.start, actual.start] };
}

/** The parse errors that indicate a damaged file. Hitting a limit only gets a note. */
function damageIn({ parseErrors }: BinaryDiff): FileParseError[] {
  return parseErrors.filter(({ isLimit }) => !isLimit);
}

export function describeBinary(binaryDiff: BinaryDiff): string[] {
  const { diff, parseErrors, sameContent, hasSameEntries, format } = binaryDiff;
  const damage = damageIn(binaryDiff);
  // Omit the offset if the verdict line already has it, or if the difference is in an embedded file
  // and so has no outer offset.
  const describe = (difference: Difference) => {
    const isPlaced =
      (difference === diff.differences[0] && damage.length === 0) ||
      difference.innerOffsets ||
      difference.path.length === 0;
    return (isPlaced ? "" : `byte ${difference.offsets[1]}: `) + describeDifference(difference);
  };
  const each = diff.differences.map(describe);
  if (parseErrors.length > 0 && damage.length + each.length === 0) {
    return ["the bytes differ, and comparing their values hit a limit"];
  }
  // After a parse error, we can't claim that the values are the same.
  if (parseErrors.length > 0) return [...damage.map(describeParseError), ...each];
  const [first, ...rest] = each;
  if (first === undefined) return [`the bytes differ, but the ${format} values don't`];
  if (hasSameEntries) return [`the contents are the same; ${first}`, ...rest];
  if (sameContent === null) return describeDiff(diff, describe);
  return [`both unpack to the same ${plural(sameContent, "byte")}; ${first}`, ...rest];
}

function parseErrorDocument({ file, format, offset, path, message, isLimit }: FileParseError) {
  return { file, format, offset, path: path && pathText(path), message, is_limit: isLimit };
}

function describeParseError({
  file,
  format,
  offset,
  path,
  message,
  isLimit,
}: FileParseError): string {
  const whole = file === "expected" ? "the expected file" : "the file";
  const subject = path === null ? whole : `${pathText(path) || "the content"} of ${whole}`;
  const from = path === null ? ` from byte ${offset} on` : "";
  return `${subject} ${isLimit ? "is too large to" : "can't"} be read as ${format}${from}: ${message}`;
}

export function binaryNotes({ diff, parseErrors, notes }: BinaryDiff): string[] {
  const forms = parseErrors.length > 0 ? [] : formNotes(diff);
  const limits = parseErrors.filter(({ isLimit }) => isLimit).map(describeParseError);
  return [...limits, ...forms, ...floatNotes(diff), ...notes.map(describeNote)];
}
