import { plural } from "../../base/text/plural.ts";
import type { Difference } from "../../diff/difference.ts";
import type { FilesFindings } from "../../diff/files/files_findings.ts";
import type { ResizedField } from "../../diff/layout/resized_field.ts";
import type { Report } from "../schema.ts";
import { differenceDocument, floatsDocument } from "./diff_document.ts";
import { differenceInWords } from "./difference_words.ts";

type Files = NonNullable<Report["files"]>;
type Told = Pick<Files, "finding" | "besides" | "besides_total" | "differences" | "floats">;

/** The differences of a layout's fields as data. They are put in words here only if the first wrong field would mislead. */
export function layoutDocument({ told, resized, distances }: FilesFindings): Told {
  if (resized) return resizedDocument(resized);
  if (!told) return {};
  const [finding = "", ...besides] = told.differences.map(fieldInWords);
  return {
    ...(told.isReordered && { finding, besides, besides_total: told.total - 1 }),
    differences: told.differences.map((one) => differenceDocument(one, 0)),
    ...(distances?.floats && { floats: floatsDocument(distances.floats) }),
  };
}

function fieldInWords(difference: Difference): string {
  const [expected, actual] = [difference.expected, difference.actual].map(
    (side) => side && side.end - side.start,
  );
  const isResized = Number.isInteger(expected) && Number.isInteger(actual) && expected !== actual;
  const sizes = isResized ? ` (${plural(actual as number, "byte")} instead of ${expected})` : "";
  return differenceInWords(difference) + sizes;
}

function resizedDocument({ path, sizes: [expected, actual], next }: ResizedField): Told {
  const moved = next.isLast ? next.path : `${next.path} and the later fields`;
  return {
    finding: `${path} takes ${plural(actual, "byte")}, expected ${expected}`,
    besides: [
      `${moved} only moved, from byte ${next.offset} to ${next.offset + actual - expected}`,
    ],
    besides_total: 1,
  };
}
