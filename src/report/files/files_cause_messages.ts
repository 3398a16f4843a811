import { plural } from "../../base/text/plural.ts";
import type { Report } from "../schema.ts";
import { IN_ANOTHER_ORDER } from "../text_parts/phrases.ts";

/**
 * Describes a report's cause, if any. Older saved reports have only `other_order`, for byte orders.
 */
export function causeOfFiles({ files }: Pick<Report, "files">): string | null {
  const { cause, other_order: fields } = files ?? {};
  if (cause) return cause.description;
  return fields ? describeExactCause(fields, describeSwap) : null;
}

const SHOWN_FIELDS = 4;

/** Describes a single mistake that reproduces the actual file exactly. */
export function describeExactCause(
  fields: readonly string[],
  describeMistake: (fields: string) => string,
): string {
  const shown = fields.slice(0, SHOWN_FIELDS).join(", ");
  const hidden = fields.length - SHOWN_FIELDS;
  const listed = hidden > 0 ? `${shown} and ${plural(hidden, "other field")}` : shown;
  return `${describeMistake(listed)} reproduces these bytes exactly`;
}

export const describeSwap = (fields: string): string => `swapping the byte order of ${fields}`;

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
