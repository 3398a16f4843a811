import type { Work } from "../../../base/work.ts";
import type { Divergence } from "../../../dumps/compare/comparator.ts";
import { DumpParseError } from "../../formats/kaitai/expressions/dump_expressions.ts";
import type { LayoutFile } from "../../formats/kaitai/layout/read_layout.ts";
import { formatParsedField } from "../../formats/kaitai/naming/format_value.ts";
import type { ParsedField } from "../../formats/kaitai/walk/parsed_field.ts";
import { DumpWalk } from "../../formats/kaitai/walk/walk_dump.ts";
import type { TwoFiles } from "../files_findings.ts";
import type { FieldDivergence } from "./wrong_field.ts";

/**
 * Names a difference in bytes that only a Kaitai instance describes; null if no instance covers
 * them.
 */
export function* findWrongInstance(
  layout: LayoutFile,
  [expected, actual]: TwoFiles,
  first: Divergence,
): Work<FieldDivergence | null> {
  const { offset } = first;
  const inExpected = yield* findInstanceField(
    layout,
    expected,
    ({ start, end }) => start <= offset && offset < end,
  );
  if (inExpected === null || inExpected.field === null) return null;
  const path = inExpected.path();
  const isSame = ({ field, index }: ParsedField) =>
    field === inExpected.field && index === inExpected.index;
  const inActual = yield* findInstanceField(
    layout,
    actual,
    (parsedField) => isSame(parsedField) && parsedField.path() === path,
  );
  const bytes = (dump: Uint8Array, parsedField: ParsedField | null) =>
    dump.subarray(parsedField?.start ?? 0, parsedField?.end ?? 0);
  const { doc, culprit } = inExpected.field;
  return {
    first: {
      ...first,
      path,
      field_offset: inExpected.start,
      expected: bytes(expected, inExpected),
      actual: bytes(actual, inActual),
    },
    wrong: {
      ...{ kind: path.replace(/\[\d+\]/g, "[]"), type: inExpected.type.label, doc, culprit },
      runbookRow: culprit,
      expected: formatParsedField(inExpected),
      actual: inActual === null ? null : formatParsedField(inActual),
    },
  };
}

/** The first field that satisfies `isWanted` in a Kaitai instance with a `pos`, or null. */
export function* findInstanceField(
  layout: LayoutFile,
  dump: Uint8Array,
  isWanted: (parsedField: ParsedField) => boolean,
): Work<ParsedField | null> {
  if (!layout.hasPlaced) return null;
  const walk = new DumpWalk(layout, dump).withInstances().withValues();
  try {
    for (let reached = walk.step(); reached !== "end"; reached = walk.step()) {
      if (reached === "pause") yield;
      else if (walk.isInInstance && isWanted(walk.parsedField)) return walk.parsedField;
    }
  } catch (error) {
    // A parse error just ends the search.
    if (!(error instanceof DumpParseError)) throw error;
  }
  return null;
}
