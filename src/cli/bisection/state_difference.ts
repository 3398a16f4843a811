import { areEqual } from "../../base/bytes.ts";
import { countLines } from "../../base/text/given_text.ts";
import type { FormatDiff } from "../../diff/files/format_diff.ts";
import { LINE_ENDS } from "../../formats/lines/text_value.ts";
import { pathText } from "../../formats/path.ts";
import { absentMembers } from "../../front_door/chosen_names.ts";
import { judgeLabDumps } from "../../front_door/judge_recorded.ts";
import type { FolderLine } from "../lab_folder/folder_line.ts";

/** How two states differ. */
export interface StateDifference {
  /** `form`: the values are the same, but members of JSON are in another order, or lines have other ends. */
  readonly kind: "values" | "form";
  /** The members of JSON that have other values, if others are only in another order. */
  readonly only: readonly string[];
  /** The number of the first wrong line in the actual text; null for anything else. */
  readonly line: number | null;
}

/** Compares two states; null if they are equal, apart from what may differ. */
export async function stateDifference(
  { lab, ignoring }: FolderLine,
  expected: Uint8Array,
  actual: Uint8Array,
): Promise<StateDifference | null> {
  if (areEqual(expected, actual)) return null;
  const { comparison, text } = await judgeLabDumps([expected, actual], lab.layout, ignoring);
  if (comparison.verdict === "match") return null;
  if (text === null) return { kind: "values", only: [], line: null };
  const found = ofTexts(text);
  // The whole file has no path.
  const absent = await absentMembers(found.only, [{ bytes: expected }, { bytes: actual }]);
  return absent.length === 0 ? found : { ...found, only: [] };
}

function ofTexts({ diff, places, contents }: FormatDiff): StateDifference {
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

const SHOWN_LINES = 3;

/** The lines before a line of a text, and the heading above them, each with its number. */
export function linesBefore(text: Uint8Array, line: number): string[] {
  const lines = new TextDecoder().decode(text).split(/\r?\n/);
  const at = line - 1;
  const from = Math.max(0, at - SHOWN_LINES);
  const heading = headingAbove(lines, at);
  const shown = lines.map(
    (content, i) => `${String(i + 1).padStart(`${line}`.length)}  ${content}`,
  );
  return [
    ...(heading !== null && heading < from ? [shown[heading] ?? ""] : []),
    ...shown.slice(from, at),
  ];
}

/** What headings look like: `[units]`, `# units`, `== units ==`, `units:`. */
const HEADING = /^\s*([[#=*<]|.*:\s*$)/;

/** The last line before `at` that looks like a heading, else the last that is less indented; null if there is neither. */
function headingAbove(lines: readonly string[], at: number): number | null {
  const depthOf = (text: string): number => text.search(/\S/);
  const depth = depthOf(lines[at] ?? "");
  const above = lines.slice(0, at);
  const heading = above.findLastIndex((text) => HEADING.test(text) && depthOf(text) <= depth);
  const outer = above.findLastIndex((text) => depthOf(text) >= 0 && depthOf(text) < depth);
  const found = heading < 0 ? outer : heading;
  return found < 0 ? null : found;
}
