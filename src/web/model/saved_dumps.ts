import { LIMITS } from "../../base/limits.ts";
import type { SavedDumps } from "../../exam/formats/html.ts";
import type { InputFile, Sides } from "../engine/protocol.ts";
import { sliceCells } from "./bytes/columns.ts";
import { listMarkedDifferences, type MarkedDifference } from "./bytes/differences.ts";
import { hasNames } from "./bytes/dump_fields.ts";
import { buildDifferenceRow } from "./bytes/field_values.ts";
import { hexLineAt, rowsAround } from "./bytes/hex_rows.ts";

const BYTES_PER_ROW = 8;
/** The most rows of bytes, or of fields, in a saved report. */
const MAX_ROWS = 1_000;

/** Collects a saved report's files, unless very large, and the rows around their differences. */
export function savedDumps(
  files: readonly InputFile[],
  sides: Sides | null,
  { notes = [], embedsFiles = false }: Partial<Pick<SavedDumps, "notes" | "embedsFiles">> = {},
): SavedDumps {
  const small = files.filter(({ bytes }) => bytes.length <= LIMITS.shown_dump_bytes);
  const common = { notes, files: small, embedsFiles };
  if (sides?.actual == null) return { ...common, fields: [], more_fields: 0, rows: [] };
  const places = listMarkedDifferences(sides);
  const shown = hasNames(sides.fields) ? places.slice(0, MAX_ROWS) : [];
  return {
    ...common,
    fields: shown.map((place) => buildDifferenceRow(place, sides)),
    more_fields: places.length - shown.length,
    rows: rowsOf(places, sides),
  };
}

function rowsOf(places: readonly MarkedDifference[], { columns }: Sides): SavedDumps["rows"] {
  const rows = rowsAround(places, Math.ceil(columns.size / BYTES_PER_ROW), BYTES_PER_ROW);
  return Array.from({ length: Math.min(rows.lines, MAX_ROWS) }, (_, i) => {
    const line = hexLineAt(rows, i);
    if ("hidden" in line) return { equal_bytes: line.hidden * BYTES_PER_ROW };
    return { cells: sliceCells(columns, line.row * BYTES_PER_ROW, (line.row + 1) * BYTES_PER_ROW) };
  });
}
