import { plural } from "../../base/text/plural.ts";
import type { Bug } from "../../labs/parts/bug.ts";
import { describeFilesDivergence } from "../../report/dump/verdict_text.ts";
import { reportedOffset } from "../../report/files/files_summary.ts";
import type { Report } from "../../report/schema.ts";

export function describeDamage({ title, description, cause, fix }: Bug): string {
  return `${title}. ${description} Usual cause: ${cause.charAt(0).toLowerCase()}${cause.slice(1)} ${fix}`;
}

export type DecodedComparison =
  | { readonly kind: "same"; readonly size: number }
  | { readonly kind: "damage"; readonly damage: Bug }
  | { readonly kind: "format"; readonly format: string; readonly report: Report }
  | { readonly kind: "nothing"; readonly possible: readonly string[] };

/**
 * The hint for files that were compared undecoded, although they look like the encodings in
 * `forms`.
 */
export function describePastedHint(
  forms: readonly string[],
  as: string,
  shown: DecodedComparison,
): string {
  const looks = [...new Set(forms)].join(" and ");
  switch (shown.kind) {
    case "same":
      return `decoded with --as ${as}, both are the same ${plural(shown.size, "byte")}`;
    case "damage":
      return `decoded with --as ${as}, the only difference is this damage: ${describeDamage(shown.damage)}`;
    case "format":
      return `decoded with --as ${as}, they are ${shown.format}; ${describeFirst(shown.report)}`;
    case "nothing": {
      const [format] = shown.possible;
      const values = format === undefined ? "" : `, or --as ${format}, which parses both`;
      return `the text looks like ${looks}; to compare the decoded bytes, pass --as ${as}${values}`;
    }
  }
}

function describeFirst(report: Report): string {
  const first = report.first_divergence;
  if (first === null) return "they differ";
  return `byte ${reportedOffset(report.files, first.offset) ?? first.offset}: ${describeFilesDivergence(report, first)}`;
}
