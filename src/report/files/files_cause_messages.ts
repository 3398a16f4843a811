import { plural } from "../../base/text/plural.ts";
import type { FilesFindings } from "../../files/diff/files_findings.ts";
import type { MiscountedLengths } from "../../files/diff/layout/causes/counted_characters.ts";
import type { FilesCause } from "../../files/diff/layout/causes/files_cause.ts";
import type { OrderName } from "../../files/diff/layout/causes/named_orders.ts";
import type { KeyedDifference } from "../../files/diff/layout/keyed_differences.ts";
import type { Report } from "../schema.ts";
import { IN_ANOTHER_ORDER, NOT_EXPECTED } from "../text_parts/phrases.ts";

const ORDERS: Readonly<Record<OrderName, string>> = {
  numbers: "as numbers",
  text: "as text",
  "unsigned numbers": "as unsigned numbers",
  "little-endian bytes": "by little-endian bytes",
  descending: "in reverse",
  "UTF-8": "by UTF-8 bytes",
  "UTF-16": "by UTF-16 units",
  "without case": "case-insensitively",
  length: "by length",
};

/**
 * Describes a report's cause, if any. Older saved reports have only `other_order`, for byte orders.
 */
export function causeOfFiles({ files }: Pick<Report, "files">): string | null {
  const { cause, other_order: fields } = files ?? {};
  if (cause) return cause.description;
  return fields ? describeFilesCause({ kind: "byte-order", fields }) : null;
}

const SHOWN_FIELDS = 4;

/** Describes a single mistake that reproduces the actual file exactly. */
export function describeFilesCause(cause: FilesCause): string {
  const shown = cause.fields.slice(0, SHOWN_FIELDS).join(", ");
  const hidden = cause.fields.length - SHOWN_FIELDS;
  const fields = hidden > 0 ? `${shown} and ${plural(hidden, "other field")}` : shown;
  return `${subjectOf(cause, fields)} reproduces these bytes exactly`;
}

function subjectOf(cause: FilesCause, fields: string): string {
  switch (cause.kind) {
    case "byte-order":
      return `swapping the byte order of ${fields}`;
    case "width":
      return `writing ${fields} as ${cause.actual} instead of ${cause.expected}`;
    case "nul": {
      const counted = cause.isCounted ? ", counted in the length," : "";
      return cause.isAdded
        ? `adding a NUL after ${fields}${counted}`
        : `omitting the NUL after ${fields}${counted}`;
    }
    case "length":
      return `counting ${fields} in ${cause.unit} instead of bytes`;
    case "padding":
      return `adding C struct padding to ${fields}`;
    case "element-order": {
      const { key, expected, actual } = cause;
      if (expected === null || actual === null || actual === "descending") {
        return `${actual === null ? "reordering" : "reversing"} ${fields}`;
      }
      const by = key === null ? "" : ` by ${key}`;
      return `sorting ${fields}${by} ${ORDERS[actual]} instead of ${ORDERS[expected]}`;
    }
  }
}

/** `units[].len_name counts characters instead of bytes in 10 elements` */
export function describeLengthUnits({ unit, counts }: MiscountedLengths): string[] {
  return [...counts].map(([field, count]) => {
    const often = field.includes("[]") ? ` in ${plural(count, "element")}` : "";
    return `${field} counts ${unit} instead of bytes${often}`;
  });
}

/**
 * Describes numbers written with another width, and all other differences, in the order of the
 * expected dump.
 */
export function widthsDocument({
  layout,
  comparison,
}: FilesFindings): Pick<NonNullable<Report["files"]>, "finding" | "besides" | "besides_total"> {
  if (!layout?.widths || comparison.verdict !== "mismatch") return {};
  const { fields, expected, actual, offset } = layout.widths;
  const verb = fields.length === 1 ? "is" : "are";
  const written = `${fields.join(", ")} ${verb} written as ${actual}, not as ${expected}`;
  const values = comparison.groups.flatMap((group) => group.fields);
  const reported = [
    { offset, description: written },
    ...values.map(({ path, expected_value, actual_value, ...value }) => ({
      offset: value.offset,
      description:
        actual_value === expected_value
          ? `${path} has the same value but different bytes`
          : `${path} is ${actual_value}, expected ${expected_value}`,
    })),
  ].sort((a, b) => a.offset - b.offset);
  const [first, ...besides] = reported.map(({ description }) => description);
  const rest = { besides, besides_total: comparison.differing_fields };
  // Set `finding` only if the width is the first difference. Otherwise the report leads with the
  // earlier value.
  return first === written ? { finding: written, ...rest } : rest;
}

export function describeLayoutDifference({
  what,
  path,
  expected,
  actual,
}: Pick<KeyedDifference, "what" | "path" | "expected" | "actual">): string {
  if (what === "missing") return `${path} is missing`;
  if (what === "added") return `${path} is ${NOT_EXPECTED}`;
  return `${path} is ${actual}, expected ${expected}`;
}

/** The maximum number of element differences printed. The JSON has more. */
const SHOWN_ELEMENTS = 4;

/** Describes the differences in keyed lists, whose elements are matched regardless of position. */
export function describeElements({
  elements,
  order,
  besides,
}: NonNullable<Report["files"]>): string[] {
  // `besides` already lists these differences.
  if (!elements || besides) return [];
  const { first, total } = elements;
  // Skip what the verdict line already reports.
  const reported = order ? order.wrong : first;
  const differences = elements.differences.filter(({ path }) => path !== reported);
  const reordered = elements.reordered.filter((list) => !`.${order?.of}`.endsWith(`.${list}`));
  const all = [
    ...reordered.map((list) => `${list} are ${IN_ANOTHER_ORDER}`),
    ...differences.map(({ description }) => description),
  ];
  const more = total > 1 ? `${total} elements differ in total` : "and more in the JSON report";
  return all.length > SHOWN_ELEMENTS ? [...all.slice(0, SHOWN_ELEMENTS), more] : all;
}

type AlignmentDocument = NonNullable<Report["alignment"]>;

/** Removes the edits in keyed lists, which are reported separately. */
export function withoutKeyed(
  alignment: AlignmentDocument,
  files: Report["files"],
): AlignmentDocument {
  // `fleets[2].ships[id=7].fuel` is in the list `fleets[].ships`.
  const lists = (files?.elements?.differences ?? []).map(({ path }) =>
    kindOf(path.replace(/\[\w+=.*$/s, "")),
  );
  const isOther = (kind: string) => !lists.some((list) => `${kind}[`.startsWith(`${list}[`));
  const edits = alignment.edits.filter(({ field }) => isOther(kindOf(field)));
  return {
    ...alignment,
    edits,
    edits_total: alignment.edits_total - (alignment.edits.length - edits.length),
    patterns: alignment.patterns.filter(({ kind }) => isOther(kind)),
    reordered: alignment.reordered.filter(({ repeat }) => isOther(repeat)),
  };
}

function kindOf(path: string): string {
  return path.replaceAll(/\[\d+\]/g, "[]");
}
