import { LIMITS } from "../../base/limits.ts";
import { finished } from "../../base/work.ts";
import type { Findings } from "../../diagnose/check/check_submission.ts";
import type { Alignment } from "../../dumps/align/align.ts";
import { type DumpWithFields, pairFields } from "../../dumps/align/field_partners.ts";
import { DividedBlocks } from "../../dumps/compare/divided_blocks.ts";
import type { FieldMap } from "../../dumps/layout/field_map.ts";
import { isReadable } from "../../dumps/layout/fields.ts";
import { LayoutFields } from "../../files/formats/kaitai/layout/layout_fields.ts";
import type { ParsedDump } from "../../files/formats/kaitai/walk/parsed_dump.ts";
import { withEqualRanges } from "../../trees/edit_script.ts";
import { bitFieldsOf } from "../model/bytes/bit_fields.ts";
import {
  cellOf,
  columnsByOffset,
  layOutColumns,
  sliceColumns,
  wrongBytes,
} from "../model/bytes/columns.ts";
import { listMarkedDifferences } from "../model/bytes/differences.ts";
import { fieldsOfDump } from "../model/bytes/dump_fields.ts";
import { cacheValues } from "../model/bytes/field_values.ts";
import { fieldsByLayout, sidesWithoutLayout } from "../model/bytes/file_fields.ts";
import type { Sides } from "./protocol.ts";

type Changes = Alignment["changes"];
type AlignedDumps = readonly [expected: Uint8Array, actual: Uint8Array | null, changes: Changes];

/** Prepares two dumps of a lab for display, or one; null if they are too large. */
export function sidesOf(
  map: FieldMap,
  expected: Uint8Array,
  actual: Uint8Array | null,
  alignment: Findings["alignment"],
): Sides | null {
  if (isTooLarge(expected, actual)) return null;
  const changes = changesIn(alignment);
  const actualOnly = actual && isReadable(map, actual) ? sidesOf(map, actual, null, null) : null;
  const parsedActual = actualOnly && {
    ...actualOnly,
    ...pairDumpFields([map, expected], [map, actualOnly.expected], changes),
  };
  const columns = alignColumns(expected, actual, parsedActual?.changes ?? changes);
  return { expected, actual, columns, fields: fieldsOfDump(map, expected), parsedActual };
}

/** Prepares any files for display, with their layout's fields, if any. `ignored` lists paths. */
export function sidesOfFiles(
  [expected, actual, changes]: AlignedDumps,
  [read, other]: readonly (ParsedDump | null)[],
  options = { ignored: new Set<string>(), hasKeys: false },
): Sides | null {
  if (isTooLarge(expected, actual)) return null;
  if (!read) return sidesWithoutLayout(expected, actual, alignColumns(expected, actual, changes));
  const source = new LayoutFields(read);
  const canPair =
    other?.parseError === null && !read.parseError && other.unnamed_end <= read.unnamed_end;
  const pairs = canPair
    ? pairDumpFields([source, expected], [new LayoutFields(other), other.dump], changes)
    : null;
  const columns = alignColumns(expected, actual, pairs?.changes ?? changes);
  const divided = new DividedBlocks(source, {
    isWrong: wrongBytes(columns, expected, actual),
    isWhole: (field) => actual === null || pairs?.resized.has(field) === true,
  });
  const actualOnly = canPair ? sidesOfFiles([other.dump, null, null], [other], options) : null;
  const parsedActual = actualOnly &&
    pairs && { ...actualOnly, ...pairs, partners: divided.spread(expected, pairs.partners) };
  const sides = {
    expected,
    actual,
    columns,
    parsedActual,
    fields: fieldsByLayout(divided, read, options),
  };
  const differing = new Set(listMarkedDifferences(sides).map(({ field }) => field));
  const bits = bitFieldsOf(read, sides, differing);
  return { ...sides, values: { ...cacheValues(source.leaves, sides, differing), bits } };
}

/** For large files: the number of cells shown before the first difference, and in total. */
const [EXCERPT_LEAD_CELLS, EXCERPT_CELLS] = [64, 64 * 1024];

/**
 * Prepares an excerpt of large files, without field names, around `offset` in the actual file (or
 * around the gap before that byte).
 */
export function sidesAround(offset: number, ...shown: AlignedDumps): Sides {
  const all = alignColumns(...shown);
  const cell = cellOf(all, "actual", offset - 1) ?? 0;
  const from = Math.max(0, cell - (cell % 16) - EXCERPT_LEAD_CELLS);
  return {
    ...sidesWithoutLayout(shown[0], shown[1], sliceColumns(all, from, from + EXCERPT_CELLS)),
    isExcerpt: true,
  };
}

export function changesIn(alignment: Findings["alignment"]): Changes {
  return alignment !== null && "changes" in alignment ? alignment.changes : null;
}

function isTooLarge(expected: Uint8Array, actual: Uint8Array | null): boolean {
  return Math.max(expected.length, actual?.length ?? 0) > LIMITS.shown_dump_bytes;
}

/** Aligns inserted and missing bytes with gaps. Without `changes`, pairs bytes by offset. */
function alignColumns(...[expected, actual, changes]: AlignedDumps) {
  if (changes !== null) return layOutColumns(withEqualRanges(changes, expected.length));
  return columnsByOffset(expected.length, (actual ?? expected).length);
}

/**
 * Pairs the corresponding fields of two dumps. Gaps can't show reordering, so reordered elements
 * are paired by index.
 */
function pairDumpFields(expected: DumpWithFields, actual: DumpWithFields, changes: Changes) {
  return finished(pairFields(expected, actual, changes ?? "index"));
}
