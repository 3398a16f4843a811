import { hexOffset } from "../../base/hex.ts";
import { disambiguate } from "../../files/report/disambiguate.ts";
import { describeShift, wrongWidthIn } from "../../report/diagnosis/shift_messages.ts";
import { withRebuiltDump } from "../../report/dump/rebuilt_dump.ts";
import {
  chooseFilesFinding,
  describeFilesDivergence,
  type FieldValues,
  offsetInFiles,
  valuesOf,
} from "../../report/dump/verdict_text.ts";
import type { Report } from "../../report/schema.ts";
import { partsThatDiffer } from "../../report/text_parts/format_value.ts";
import { shorten, visible } from "../../report/text_parts/visible.ts";

/** Limits for a table's cells, in characters. */
const VALUE_LENGTH = 80;
const SENTENCE_LENGTH = 200;

/** The facts in a report's verdict line, escaped and shortened for the cells of a table. */
export interface ShownDivergence {
  readonly offset: number;
  readonly field: string;
  /** Empty if the verdict doesn't compare two values. `actual` then describes the difference. */
  readonly expected: string;
  readonly actual: string;
}

export function shownDivergence(submitted: Report | null): ShownDivergence | null {
  const report = submitted && withRebuiltDump(submitted);
  const first = report?.first_divergence ?? null;
  if (report === null || first === null) return null;
  const offset = offsetInFiles(report, first);
  const shift = describeShift(report);
  const width = report.files === undefined ? wrongWidthIn(report) : null;
  const finding = report.files === undefined ? null : chooseFilesFinding(report, first);
  const values = width ? ([width.expected, width.actual] as const) : valuesOf(first);
  const path = finding ? (finding.field ?? "") : (width?.field ?? first.field);
  const field = visible(shorten(path, VALUE_LENGTH));
  const cells = shift === null ? cellsOf(finding ? finding.values : values) : null;
  if (cells !== null) return { offset, field, ...cells };
  const sentence = shift ?? describeFilesDivergence(report, first);
  return { offset, field, expected: "", actual: visible(shorten(sentence, SENTENCE_LENGTH)) };
}

/** Shortens two values to the part that differs. Returns null if they don't show a difference. */
function cellsOf(values: FieldValues | undefined) {
  if (values === undefined || values[0] === values[1]) return null;
  const [expected, actual] = disambiguate(
    partsThatDiffer(values[0] ?? "nothing", values[1] ?? "missing", VALUE_LENGTH),
  ).map(visible) as [string, string];
  return expected === actual ? null : { expected, actual };
}

export function describeOffset(offset: number): string {
  return `${hexOffset(offset)} (byte ${offset})`;
}
