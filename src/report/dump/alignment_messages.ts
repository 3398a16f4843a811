import { firstDifference } from "../../base/bytes.ts";
import { hex } from "../../base/hex.ts";
import { LIMITS } from "../../base/limits.ts";
import { plural } from "../../base/text/plural.ts";
import type { NotBuffered } from "../../diagnose/check/check_submission.ts";
import type { Alignment, NoAlignment } from "../../dumps/align/align.ts";
import { type Edit, type EditPattern, similarityKey } from "../../dumps/align/edits.ts";
import type {
  ElementNames,
  FieldSample,
  Reordering,
  Swap,
} from "../../dumps/align/order_findings.ts";
import type { Leaf } from "../../dumps/layout/field_map.ts";
import { decodeValue, isNumberType, isTextType } from "../../dumps/layout/value.ts";
import type { Report } from "../schema.ts";

type AlignmentDocument = NonNullable<Report["alignment"]>;

/** How many bytes, characters and elements a sentence shows. */
const SHOWN_BYTES = 8;
const SHOWN_CHARACTERS = 40;
const SHOWN_ELEMENTS = 4;

/** Converts an alignment, if any, to its report form, with a sentence per finding. */
export function alignmentDocument(
  alignment: Alignment | NoAlignment | NotBuffered | null,
): AlignmentDocument | null {
  if (alignment === null || "skipped" in alignment) return null;
  const { edits, patterns, reordered, swapped } = alignment;
  const listed = patterns.slice(0, LIMITS.listed_patterns);
  const recurring = new Set(listed.map(({ edit }) => similarityKey(edit)));
  return {
    edits: edits
      .slice(0, LIMITS.listed_edits)
      .map((edit) => editDocument(edit, recurring.has(similarityKey(edit)))),
    edits_total: edits.length,
    edits_cap: LIMITS.listed_edits,
    patterns: listed.map(patternDocument),
    patterns_total: patterns.length,
    reordered: reordered.slice(0, LIMITS.listed_patterns).map(reorderingDocument),
    swapped: swapped.slice(0, LIMITS.listed_patterns).map(swapDocument),
    equal_bytes: alignment.equal_bytes,
    unaligned_expected_bytes: alignment.unaligned_expected_bytes,
    unaligned_actual_bytes: alignment.unaligned_actual_bytes,
    root_fields: alignment.root_fields,
    knock_on_fields: alignment.knock_on_fields,
  };
}

export function skippedDocument(
  alignment: Alignment | NoAlignment | NotBuffered | null,
): Report["alignment_skipped"] {
  if (alignment === null || !("skipped" in alignment)) return null;
  return alignment.skipped === "equal" ? null : alignment.skipped;
}

export function describeSkipped(skipped: Report["alignment_skipped"]): string | null {
  switch (skipped) {
    case "not-kept":
      return `Assay didn't look for inserted or lost bytes: your dump is over ${LIMITS.kept_submission_bytes} bytes.`;
    case "too-large":
      return `Assay didn't look for inserted or lost bytes: the differences span over ${LIMITS.align_bytes} bytes.`;
    case "too-different":
      return "No inserted or lost bytes were found within the search limits.";
    default:
      return null;
  }
}

/** If an alignment needs more sentences than this, the dumps just have little in common. */
export const MAX_REPORTED = 8;

/** Describes an alignment, reorderings first. A recurring edit is reported once. */
export function alignmentSentences({
  edits,
  edits_total,
  patterns,
  reordered,
  swapped,
}: AlignmentDocument): string[] {
  const inPatterns = patterns.reduce((sum, pattern) => sum + pattern.count, 0);
  const alone = inPatterns >= edits_total ? [] : edits.filter((edit) => !edit.is_in_pattern);
  const [first, second] = alone;
  const isMove = second?.kind === "inserted" || second?.kind === "removed";
  // A list's count changes because of the inserted or lost element, so report the element first.
  const isCount = alone.length === 2 && first?.kind === "replaced" && isMove;
  const sorted = isCount ? alone.toReversed() : alone;
  const reported = [...reordered, ...swapped, ...patterns, ...sorted];
  const more = edits_total > edits.length ? edits_total - inPatterns - alone.length : 0;
  return [
    ...reported.map(({ description }) => description),
    ...(more > 0 ? [`${plural(more, "more place")} ${more === 1 ? "differs" : "differ"}`] : []),
  ];
}

function editDocument(edit: Edit, isInPattern: boolean): AlignmentDocument["edits"][number] {
  const { root, site, detail, expected, actual } = edit;
  const leaf =
    detail.what === "value-replaced" && isTextType(detail.leaf.type) ? detail.leaf : null;
  return {
    kind: root.kind,
    offset: root.expected_offset,
    actual_offset: root.actual_offset,
    size_expected: root.expected_size,
    size_actual: root.actual_size,
    field: site.field,
    node: site.node,
    expected_bytes: hex(expected.subarray(0, LIMITS.edit_bytes)),
    actual_bytes: hex(actual.subarray(0, LIMITS.edit_bytes)),
    description: describeEdit(edit, site.path, "one"),
    ...(isInPattern && { is_in_pattern: true }),
    ...(leaf && {
      expected_text: shortValue({ leaf, bytes: expected }),
      actual_text: shortValue({ leaf, bytes: actual }),
    }),
  };
}

function patternDocument({ edit, count }: EditPattern): AlignmentDocument["patterns"][number] {
  const { kind, total } = edit.site;
  const subject =
    count === total ? `each of the ${total} ${kind}` : `${count} of the ${total} ${kind}`;
  const description = describeEdit(edit, subject, count === total ? "each" : "some");
  return { kind, edit: edit.root.kind, description, count, total };
}

/**
 * Describes an edit to `subject`, which is `one` field or element, `each` of a kind, or `some` of
 * them.
 */
function describeEdit(
  { root, detail, expected, actual }: Edit,
  subject: string,
  number: "one" | "each" | "some",
): string {
  const [is, isWith] = number === "some" ? ["are", " each"] : ["is", ""];
  const removed = plural(expected.length, "byte");
  const inserted = `${describeBytes(actual)} ${actual.length === 1 ? "was" : "were"} inserted`;
  switch (detail.what) {
    case "inserted-beside": {
      const end = detail.isAtEnd ? ", at the end of the dump" : "";
      const copy = detail.copied === null ? "" : `: a copy of ${detail.copied}`;
      const isFirst = root.expected_offset === 0 && detail.relation === "before";
      if (isFirst && isPrintedText(actual)) {
        return `${inserted} before ${subject}: the text ${printedText(actual)}`;
      }
      return `${inserted} ${detail.relation} ${subject}${number === "some" ? "" : end + copy}`;
    }
    case "inserted-inside":
      return `${inserted} inside ${subject}, after its first ${plural(detail.passed, "byte")}`;
    case "missing":
      return `${subject} (${removed}${isWith}) ${is} missing`;
    case "elements-missing":
      return `${subject} to ${detail.last} (${removed}) are missing`;
    case "part-missing": {
      const part = { start: "at the start of", end: "at the end of", inside: "inside" }[
        detail.part
      ];
      return `${describeBytes(expected)} ${expected.length === 1 ? "is" : "are"} missing ${part} ${subject}`;
    }
    case "rest-missing": {
      const rest =
        detail.remaining === 0
          ? `from ${subject} on`
          : `after the first ${plural(detail.remaining, "byte")} of ${subject}`;
      return `everything ${rest} (${removed}) is missing`;
    }
    case "fields-missing": {
      const range = `${subject} to ${detail.last}`;
      return detail.isWhole
        ? `${range} (${removed}) are missing`
        : `${removed} are missing, from inside ${range}`;
    }
    case "bytes": {
      const isOne = expected.length === 1;
      const [range, verb] = isOne ? [subject, "is"] : [`${subject} to ${detail.last}`, "are"];
      if (actual.length === 0) return `${describeBytes(expected)} ${verb} missing at ${range}`;
      const show = actual.length === expected.length ? formatExcerpt : describeBytes;
      return `${range} ${verb} ${show(actual)} instead of ${show(expected)}`;
    }
    case "fields-replaced":
      return `${removed} from ${subject} to ${detail.last} are replaced by ${plural(actual.length, "byte")}`;
    case "value-replaced":
      return `${subject} ${is} ${replacement(detail.leaf, expected, actual)}`;
    case "width-changed": {
      const extra = actual.subarray(expected.length);
      const follow = extra.length === 1 ? "follows" : "follow";
      const zeros = root.kind === "widened" ? ` (${formatExcerpt(extra)} ${follow})` : "";
      const value = detail.isSameValue || number === "some" ? "" : ", and its value differs";
      return `${subject} ${is} ${plural(actual.length, "byte")} wide instead of ${expected.length}${zeros}${value}`;
    }
  }
}

/** Whether the bytes are all printable ASCII, tabs or line ends. */
export function isPrintedText(bytes: Uint8Array): boolean {
  return bytes.every((byte) => (byte >= 0x20 && byte < 0x7f) || [0x09, 0x0a, 0x0d].includes(byte));
}

export function printedText(bytes: Uint8Array): string {
  const start = String.fromCharCode(...bytes.subarray(0, SHOWN_CHARACTERS));
  return `${JSON.stringify(start)}${bytes.length > SHOWN_CHARACTERS ? "…" : ""}`;
}

/** Describes a replaced value: `4 instead of 5`. Adds the sizes if they differ. */
function replacement(leaf: Leaf, expected: Uint8Array, actual: Uint8Array): string {
  const isSameSize = expected.length === actual.length;
  if (!isSameSize && !isTextType(leaf.type)) {
    return `replaced: ${describeBytes(actual)} instead of ${describeBytes(expected)}`;
  }
  // Show a long block from its first difference on.
  const isBlock = isSameSize && leaf.type === "hex" && expected.length > SHOWN_BYTES;
  const from = isBlock ? firstDifference(expected, actual) : 0;
  if (from > 0) {
    const rest = (bytes: Uint8Array) => `…${valueText({ leaf, bytes: bytes.subarray(from) })}`;
    return `${rest(actual)} instead of ${rest(expected)}`;
  }
  const side = (bytes: Uint8Array) =>
    `${valueText({ leaf, bytes })}${isSameSize ? "" : ` (${plural(bytes.length, "byte")})`}`;
  return `${side(actual)} instead of ${side(expected)}`;
}

function reorderingDocument(reordering: Reordering): AlignmentDocument["reordered"][number] {
  const { kind, path, order, names, places } = reordering;
  const count = order.length;
  const others = places > 1 ? ` (also in ${places - 1} more ${kind})` : "";
  const isReverse = order.every((index, i) => index === count - 1 - i);
  // Start two elements before the first misplaced one.
  const first = order.findIndex((index, i) => index !== i);
  const from = Math.max(0, Math.min(first - 2, count - SHOWN_ELEMENTS));
  const until = from + SHOWN_ELEMENTS;
  const shown = Array.from(order.slice(from, until));
  const list = (indexes: readonly number[]) => {
    const shownNames = indexes.map((index) => nameOf(names, index));
    return `${from > 0 ? "… " : ""}${shownNames.join(", ")}${until < count ? " …" : ""}`;
  };
  const orders = `expected ${list(shown.map((_, i) => from + i))}, found ${list(shown)}`;
  return {
    repeat: kind,
    count,
    places,
    description: `the ${count} elements of ${path} are all there, in ${isReverse ? "the reverse" : "another"} order: ${orders}${others}`,
  };
}

/** Labels an element by one of its strings, by a numeric field such as `id 7`, or by its index. */
function nameOf(names: ElementNames | null, index: number): string {
  const bytes = names?.values[index];
  if (names === null || bytes === undefined) return `[${index}]`;
  const { leaf, label } = names;
  const value = shortValue({ leaf, bytes });
  return isTextType(leaf.type) ? value : `${label} ${value}`;
}

function swapDocument(swap: Swap): AlignmentDocument["swapped"][number] {
  const { first, second, group, count, total, owner } = swap;
  const name = (kind: string) => (group === "" ? kind : kind.slice(group.length + 1));
  const shows = count === total ? "" : ` (visible in ${count}; the two are equal in the rest)`;
  const everywhere = total === 1 ? "" : ` in each of the ${total} ${group}${shows}`;
  const [expected, actual] = [valuesText(swap.first_values), valuesText(swap.second_values)];
  const example = `${owner || "the dump"} has ${actual}, ${expected} instead of ${expected}, ${actual}`;
  return {
    fields: [first, second],
    count,
    total,
    description: `${name(first)} and ${name(second)} are swapped${everywhere}: ${example}`,
  };
}

/** Formats one field's value, or several in parentheses. */
function valuesText(samples: readonly FieldSample[]): string {
  const values = samples.map(valueText).join(", ");
  return samples.length === 1 ? values : `(${values})`;
}

function valueText(sample: FieldSample): string {
  return isTextType(sample.leaf.type) ? `"${shortValue(sample)}"` : shortValue(sample);
}

/** Formats a field's value, truncating a long one. */
function shortValue({ leaf, bytes }: FieldSample): string {
  if (isNumberType(leaf.type)) return String(decodeValue(leaf, bytes, bytes.length));
  const isText = isTextType(leaf.type);
  const end = endOfPart(leaf, bytes, isText ? SHOWN_CHARACTERS : SHOWN_BYTES);
  return `${decodeValue(leaf, bytes.subarray(0, end), end)}${end < bytes.length ? "…" : ""}`;
}

/** Where to cut a field, at most `max` bytes from its start and never inside a UTF-8 character. */
function endOfPart({ type }: Leaf, bytes: Uint8Array, max: number): number {
  if (bytes.length <= max || type !== "utf8") return Math.min(bytes.length, max);
  const inside = (end: number) => ((bytes[end] as number) & 0xc0) === 0x80;
  return [max, max - 1, max - 2, max - 3].find((end) => !inside(end)) ?? max;
}

/** `3 bytes (00 00 00)` */
function describeBytes(bytes: Uint8Array): string {
  return `${plural(bytes.length, "byte")} (${formatExcerpt(bytes)})`;
}

/** `00 00 00`, or the first few and an ellipsis. */
function formatExcerpt(bytes: Uint8Array): string {
  const digits = Array.from(bytes.subarray(0, SHOWN_BYTES), (byte) => hex(Uint8Array.of(byte)));
  return `${digits.join(" ")}${bytes.length > SHOWN_BYTES ? " …" : ""}`;
}
