import { hasCustomLayout } from "../files/custom_lab.ts";
import type { Report } from "../schema.ts";
import { type Block, block } from "../text_parts/block.ts";
import { dataLabel } from "../text_parts/label.ts";

type FirstDivergence = NonNullable<Report["first_divergence"]>;
type Edit = NonNullable<Report["alignment"]>["edits"][number];

/** One byte of each file in hex; empty past that file's end. `offset` is in the expected file. */
interface Column {
  readonly offset: number;
  readonly expected: string;
  readonly actual: string;
}

const ROW_BYTES = 16;
/** Placeholder for a byte that only the other file has. */
const GAP = "--";

/**
 * Builds one block per row of bytes, labelled with its offset. Without --details, only the first
 * wrong row and `neighbours` adjacent rows are shown.
 */
export function hexBlocks(report: Report, neighbours = 1): Block[] {
  const { first_divergence: first, files } = report;
  // Omit the rows for a reordered list, where they would compare unrelated elements. Custom labs
  // keep them, to locate the runbook row.
  const isReordered = files?.order && files.read_as === "layout";
  if (first === null || (isReordered && !hasCustomLayout(report))) return [];
  const columns = alignColumns(report, first);
  const rows = [...Map.groupBy(columns, (_, i) => Math.floor(i / ROW_BYTES)).values()].filter(
    (row) => row[0]?.actual !== "",
  );
  const wrong = first.context.findLastIndex(({ offset }) => offset <= first.offset);
  const from = Math.max(0, Math.min(wrong, rows.length - 1) - neighbours);
  return rows.map((row, i) => ({
    ...hexBlock(row),
    isHexRow: true,
    isDetail: i < from || i > from + neighbours,
  }));
}

/**
 * Returns the edits that shift later bytes, but only if the report lists them beside the hex rows.
 */
function shiftingEdits({ verdict, files, alignment }: Report): Edit[] {
  if (verdict !== "mismatch" || files === undefined || files.order || alignment === null) return [];
  // Edits to text files are whole lines, not bytes.
  if (files.read_as === "text") return [];
  // After a reordering, the edits refer to the restored order, not to these bytes.
  if (alignment.reordered.length + alignment.swapped.length > 0) return [];
  return alignment.edits.filter((edit) => edit.size_expected !== edit.size_actual);
}

/** Pairs the bytes around the first difference, inserting gaps to realign them after each edit. */
function alignColumns(report: Report, { context }: FirstDivergence): Column[] {
  const start = context[0]?.offset ?? 0;
  const expected = context.flatMap((row) => row.expected.match(/../g) ?? []);
  const actual = context.flatMap((row) => row.actual.match(/../g) ?? []);
  const edits = shiftingEdits(report);
  const columns: Column[] = [];
  let [i, j] = [0, 0];
  // How far the edits so far have shifted the actual bytes.
  let shift = 0;
  while (i < expected.length || j < actual.length) {
    const [edit] = edits;
    const isAtGap =
      edit && start + i >= edit.offset + Math.min(edit.size_expected, edit.size_actual);
    if (isAtGap && j - i === shift) {
      shift += edit.size_actual - edit.size_expected;
      edits.shift();
    }
    const [offset, toInsert] = [start + i, shift - (j - i)];
    const expectedByte = toInsert > 0 ? GAP : (expected[i++] ?? "");
    const actualByte = toInsert < 0 ? GAP : (actual[j++] ?? "");
    // The report holds only a few rows of each file. Stop where either excerpt ends, so that this
    // doesn't look like the end of the file.
    const isCut =
      (expectedByte === "" && start + i <= (report.expected.size_bytes ?? 0)) ||
      (actualByte === "" && start + j <= (report.actual.size_bytes ?? 0));
    if (isCut && i !== j) break;
    columns.push({ offset, expected: expectedByte, actual: actualByte });
  }
  return columns;
}

/** Renders one row of both dumps and marks the differing bytes. Equal rows take one line. */
function hexBlock(row: readonly Column[]): Block {
  const label = dataLabel((row[0]?.offset ?? 0).toString(16).padStart(8, "0"));
  const expected = row.map((column) => column.expected).join(" ");
  const actual = row.map((column) => column.actual).join(" ");
  if (expected === actual) return block(label, `  ${expected}`);
  const marks = row.map((column) => (column.expected === column.actual ? "  " : "^^"));
  const lines = [`- ${expected}`, `+ ${actual}`, `  ${marks.join(" ")}`];
  return { ...block(label, ...lines.map((line) => line.trimEnd())), painted: [2, "mark"] };
}
