import { hex, hexOffset } from "../base/hex.ts";
import { LIMITS } from "../base/limits.ts";
import type { OtherLeader } from "../diagnose/check/other_leader.ts";
import type { EntryAndShift } from "../dumps/align/wrong_entry.ts";
import type { Comparison } from "../dumps/compare/comparator.ts";
import type { WrongString } from "../dumps/compare/wrong_string.ts";
import { ascii, decodeValue } from "../dumps/layout/value.ts";
import type { RunbookRow } from "../labs/lab.ts";
import type { Report } from "./schema.ts";

/** Builds the report fields that come from comparing bytes, for lab dumps and arbitrary files. */

type Row = Omit<RunbookRow, "matches">;

interface DivergenceFacts extends Partial<EntryAndShift> {
  readonly row: Row | null;
  readonly published_row: Row | null;
  readonly underlying_row?: Row | undefined;
  readonly corrected_advice?: string | undefined;
  readonly is_advice_one_sided?: boolean;
  readonly other_leader?: OtherLeader | null;
  readonly string?: WrongString | null;
  readonly unreadable?: string | null;
}

function rowDocument({ id, where, culprit, published_text, encoding, source }: Row) {
  return {
    id,
    where,
    text: culprit,
    ...(published_text && { published_text }),
    ...(encoding && { encoding_text: encoding === true ? culprit : encoding }),
    source,
  };
}

/** Builds a report's `first_divergence`. Pass `values` if the field is already decoded. */
export function divergenceDocument(
  { first }: Comparison,
  {
    row,
    published_row,
    underlying_row,
    corrected_advice,
    is_advice_one_sided,
    other_leader,
    shift,
    entry,
    string,
    unreadable,
  }: DivergenceFacts,
  values?: Pick<NonNullable<Report["first_divergence"]>, "expected_value" | "actual_value">,
): Report["first_divergence"] {
  if (first === null) return null;
  const { leaf, expected, actual } = first;
  const { expected_value, actual_value } = values ?? {
    expected_value: leaf && decodeValue(leaf, expected, expected.length),
    actual_value: leaf ? decodeValue(leaf, actual, expected.length) : ascii(actual),
  };
  return {
    offset: first.offset,
    offset_hex: hexOffset(first.offset),
    field: first.path,
    field_offset: first.field_offset,
    node: first.node,
    type: leaf?.label ?? leaf?.type ?? null,
    expected_bytes: hex(expected.subarray(0, LIMITS.listed_value)),
    actual_bytes: hex(actual.subarray(0, LIMITS.listed_value)),
    expected_value,
    actual_value,
    // A dump may parse by chance despite a shift, which makes its length meaningless.
    ...(string && !shift && { string }),
    ...(shift && { shift }),
    ...(unreadable && { unreadable }),
    ...(entry && { entry }),
    ...(other_leader && { other_leader }),
    culprit: row && rowDocument(row),
    published_row: published_row && rowDocument(published_row),
    ...(underlying_row && { underlying_row: rowDocument(underlying_row) }),
    ...(corrected_advice && { corrected_advice }),
    ...(is_advice_one_sided && { is_advice_one_sided }),
    last_agreeing_field: first.last_agreeing_field,
    context: [...first.context],
  };
}

export function differencesDocument(comparison: Comparison): Report["differences"] {
  if (comparison.verdict === "match") return null;
  const groups = comparison.groups.map(({ node, kind, count, first_offset, fields }) => ({
    node,
    kind,
    count,
    first_offset,
    fields: fields.map(({ offset, path, expected_value, actual_value }) => ({
      offset,
      field: path,
      expected_value,
      actual_value,
    })),
  }));
  return {
    fields: comparison.differing_fields,
    bytes: comparison.differing_bytes,
    missing_bytes: comparison.missing_bytes,
    extra_bytes: comparison.extra_bytes,
    groups_total: comparison.groups_count,
    groups_cap: LIMITS.listed_groups,
    listed_fields: groups.reduce((sum, group) => sum + group.fields.length, 0),
    listed_fields_cap: LIMITS.listed_differences,
    groups,
  };
}
