import { areEqual } from "../../base/bytes.ts";
import { countLines } from "../../base/text/input_text.ts";
import { absentMembers } from "../../files/compare/field_selection.ts";
import type { CompareSettings } from "../../files/diff/files_findings.ts";
import type { FormatDiff } from "../../files/diff/format_diff.ts";
import { LINE_ENDS } from "../../files/formats/lines/text_value.ts";
import { pathText } from "../../trees/path.ts";
import type { CustomLab } from "../custom_lab.ts";
import { compareLabDumps } from "./check_custom.ts";

export interface StateDifference {
  /** `form` means that only the order of JSON fields or the line endings differ. */
  readonly kind: "values" | "form";
  /** The JSON fields whose values differ. Empty unless the form differs too. */
  readonly only: readonly string[];
  /** The first wrong line in the actual text; null if the files aren't compared by line. */
  readonly line: number | null;
}

/** Compares two states. Returns null if they differ at most in ignored fields. */
export async function stateDifference(
  { lab, settings }: { readonly lab: CustomLab; readonly settings: CompareSettings },
  expected: Uint8Array,
  actual: Uint8Array,
): Promise<StateDifference | null> {
  if (areEqual(expected, actual)) return null;
  const { comparison, text, folder } = await compareLabDumps(
    [expected, actual],
    lab.layout,
    settings,
  );
  if (comparison.verdict === "match") return null;
  // In a folder, other files may have wrong values, and lines aren't those of the dump.
  if (text === null || folder !== undefined) return { kind: "values", only: [], line: null };
  const difference = classifyTextDiff(text);
  // Drop the paths if `only` can't select one of them, such as the root value.
  const absent = await absentMembers(difference.only, [{ bytes: expected }, { bytes: actual }]);
  return absent.length === 0 ? difference : { ...difference, only: [] };
}

function classifyTextDiff({ diff, places, contents }: FormatDiff): StateDifference {
  const { differences, total } = diff;
  if (places === null) {
    const values = differences.filter(({ form }) => form === null);
    const isForm = differences.length === total && values.length === 0;
    const only = values.length < differences.length ? values.map(({ path }) => pathText(path)) : [];
    return { kind: isForm ? "form" : "values", only, line: null };
  }
  const isForm =
    differences.length === total && differences.every(({ form }) => form === LINE_ENDS);
  const start = places.moved === null ? places.first?.offsets[1] : undefined;
  const line = start === undefined ? null : countLines(contents[1].bytes, 0, start) + 1;
  return { kind: isForm ? "form" : "values", only: [], line };
}
