import { describeExactCause, describeSwap } from "../../report/files/files_cause_messages.ts";
import type { Report } from "../../report/schema.ts";
import { NOT_EXPECTED } from "../../report/text_parts/phrases.ts";
import type { FilesFindings } from "../diff/files_findings.ts";
import type { FilesCause } from "../diff/layout/causes/files_cause.ts";
import type { OrderName } from "../diff/layout/causes/named_orders.ts";
import type { KeyedDifference } from "../diff/layout/keyed_differences.ts";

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

export function describeFilesCause(cause: FilesCause): string {
  return describeExactCause(cause.fields, (fields) => subjectOf(cause, fields));
}

function subjectOf(cause: FilesCause, fields: string): string {
  switch (cause.kind) {
    case "byte-order":
      return describeSwap(fields);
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
