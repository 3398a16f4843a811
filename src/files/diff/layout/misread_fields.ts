import type { Alignment, NoAlignment } from "../../../dumps/align/align.ts";
import type { Divergence } from "../../../dumps/compare/comparator.ts";
import type { ParsedDump } from "../../formats/kaitai/walk/parsed_dump.ts";
import type { FilesExplanation } from "./explain_files.ts";

/** Says which of a layout's readings can't be trusted, because bytes were inserted or lost. */

/**
 * Whether two dumps that the layout doesn't fit are parsed at the wrong offsets. They aren't if a
 * value only breaks a constraint, or if the layout describes only the start of both.
 */
export function areMisread(expected: ParsedDump, actual: ParsedDump): boolean {
  const hasParseError = expected.parseError !== null || actual.parseError !== null;
  return hasParseError || (expected.unnamed_end === 0) !== (actual.unnamed_end === 0);
}

/**
 * Whether an encoding mistake has only moved the first wrong field. `misalignment` is null if the
 * layout fits both dumps, since inserted bytes are then whole elements.
 */
export function isShifted(
  { leaf, offset, expected }: Divergence,
  { cause, widths }: Pick<FilesExplanation, "cause" | "widths">,
  misalignment: Alignment | NoAlignment | null,
): boolean {
  // A field that the expected file lacks has no place to move from.
  if (expected.length === 0) return false;
  const isOther = (fields: readonly string[]) => !fields.includes(leaf?.kind ?? "");
  if (widths !== null) return widths.offset <= offset && isOther(widths.fields);
  if (cause?.kind === "width" || (cause?.kind === "nul" && !cause.isCounted))
    return isOther(cause.fields);
  if (cause !== null) return cause.kind === "padding";
  return misalignment !== null && firstEditOf(misalignment) === "inserted-beside";
}

/** Whether the first differing field is missing, or has bytes inserted before it. */
export function isDisplaced(alignment: Alignment | NoAlignment): boolean {
  const what = firstEditOf(alignment);
  return /^inserted-beside$|missing$/.test(what) && what !== "part-missing";
}

function firstEditOf(alignment: Alignment | NoAlignment): string {
  if ("skipped" in alignment || alignment.reordered.length > 0) return "";
  return alignment.edits[0]?.detail.what ?? "";
}
