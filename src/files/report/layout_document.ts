import { LIMITS } from "../../base/limits.ts";
import { plural } from "../../base/text/plural.ts";
import type { Report } from "../../report/schema.ts";
import type { Difference } from "../../trees/difference.ts";
import type { LayoutFindings } from "../diff/layout/layout_findings.ts";
import type { ResizedField } from "../diff/layout/resized_field.ts";
import { differenceDocument, floatsDocument } from "./diff_document.ts";
import { describeDifference, floatNotes } from "./difference_messages.ts";

type Files = NonNullable<Report["files"]>;
type ReportedMembers = Pick<
  Files,
  "finding" | "besides" | "besides_total" | "differences" | "floats"
>;

/**
 * Lists the differing fields as data. Adds sentences only if the first wrong field alone would
 * mislead.
 */
export function layoutDocument({ reported, resized, distances }: LayoutFindings): ReportedMembers {
  if (resized) return resizedDocument(resized);
  if (!reported) return {};
  const [finding = "", ...besides] = reported.differences.map(describeField);
  return {
    ...(reported.isReordered && { finding, besides, besides_total: reported.total - 1 }),
    differences: reported.differences.map((difference) => differenceDocument(difference, 0)),
    ...(distances?.floats && { floats: floatsDocument(distances.floats) }),
  };
}

function describeField(difference: Difference): string {
  const [expected, actual] = [difference.expected, difference.actual].map(
    (side) => side && side.end - side.start,
  );
  const isResized = Number.isInteger(expected) && Number.isInteger(actual) && expected !== actual;
  const sizes = isResized ? ` (${plural(actual as number, "byte")} instead of ${expected})` : "";
  return describeDifference(difference) + sizes;
}

function resizedDocument({ path, sizes: [expected, actual], next }: ResizedField): ReportedMembers {
  const moved = next.isLast ? next.path : `${next.path} and later fields`;
  return {
    finding: `${path} takes ${plural(actual, "byte")}, expected ${expected}`,
    besides: [
      `${moved} only moved, from byte ${next.offset} to ${next.offset + actual - expected}`,
    ],
    besides_total: 1,
  };
}

/**
 * The report's notes on how the layout fits, and on what wasn't compared. `expected` and `actual`
 * are the files' names.
 */
export function layoutNotes(findings: LayoutFindings, expected: string, actual: string): string[] {
  const { distances, parseResults, cause } = findings;
  return [
    ...(distances ? floatNotes(distances) : []),
    ...(findings.ignores_nothing
      ? [
          "ignored fields were compared too: the layout doesn't fit, so they may overlap other fields",
        ]
      : []),
    ...findings.uncompared.map(
      (name) => `--only ${name} compares nothing: neither file has it, or it is ignored`,
    ),
    ...findings.by_index.map(
      (list) =>
        `${list} was compared by index, because over ${LIMITS.waiting_elements} elements may differ; run assay diff to find missing and moved ones`,
    ),
    ...parseResults[0].warnings,
    ...parseResults.flatMap(({ parseError, violations, shortness }, i) => {
      const file = i === 0 ? expected : actual;
      // Omit the actual file's parse errors if a cause already explains them.
      if (i === 1 && cause !== null) return [];
      const all =
        parseError === null ? violations : [`can't be fully parsed: ${parseError}`, ...violations];
      const notes = all.map((note) => `${file}: ${note}`);
      return i === 0 && shortness !== null ? [shortness, ...notes] : notes;
    }),
  ];
}
