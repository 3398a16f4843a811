import type { Change } from "../../trees/edit_script.ts";
import { alignedRangeEnd } from "../../trees/edit_script.ts";
import { isTextType } from "../layout/value.ts";
import type { FieldTable } from "./field_table.ts";
import { isNarrowing, isWidening } from "./widths.ts";

/**
 * A change in terms of the dump's fields. For `inserted` and `removed`, offsets and sizes cover
 * just those bytes; for the other kinds, whole fields.
 */
export interface FieldChange {
  readonly kind: "inserted" | "removed" | "replaced" | "widened" | "narrowed";
  readonly expected_offset: number;
  readonly actual_offset: number;
  readonly expected_size: number;
  readonly actual_size: number;
  /** The affected fields, both ends included; null for an insertion between two fields. */
  readonly fields: { readonly first: number; readonly last: number } | null;
}

/**
 * Groups the byte changes from {@link slideGaps} into field changes, in order. No two results share
 * a field.
 */
export function toFieldChanges(
  table: FieldTable,
  actual: Uint8Array,
  changes: readonly Change[],
): FieldChange[] {
  const parts = changes.flatMap((change) => splitAtFields(table, change));
  const clusters: Cluster[] = [];
  for (const part of parts) {
    const cluster = clusters.at(-1);
    const fields = longerText(table, cluster, part) ?? fieldsOf(table, actual, part);
    if (fields !== null && cluster?.fields && fields.first <= cluster.fields.last) {
      cluster.parts.push(part);
      cluster.fields.last = Math.max(cluster.fields.last, fields.last);
    } else clusters.push({ parts: [part], fields });
  }
  return clusters.map((cluster) => mergeCluster(table, actual, cluster));
}

/**
 * Converts byte changes one-to-one, for a file without a layout. Its "fields" are only hex rows, so
 * they don't split or merge changes.
 */
export function toRawFieldChanges(
  table: FieldTable,
  actual: Uint8Array,
  changes: readonly Change[],
): FieldChange[] {
  return changes.map((change) => ({ ...change, fields: fieldsOf(table, actual, change) }));
}

/** Changes that touch the same fields. */
interface Cluster {
  readonly parts: Change[];
  readonly fields: { readonly first: number; last: number } | null;
}

/**
 * Attributes an insertion to the preceding string if that string's end was just replaced, as in
 * `cmd-0` becoming `cmd-25`. Otherwise returns null.
 */
function longerText(
  table: FieldTable,
  cluster: Cluster | undefined,
  { kind, expected_offset: offset }: Change,
): { first: number; last: number } | null {
  const before = cluster?.parts.at(-1);
  if (kind !== "inserted" || before?.kind !== "replaced" || alignedRangeEnd(before) !== offset)
    return null;
  const field = table.fieldAt(offset - 1);
  return isTextType(table.leaf(field).type) ? { first: field, last: field } : null;
}

/** Splits a replacement at field boundaries. Other changes stay whole. */
function splitAtFields(table: FieldTable, change: Change): Change[] {
  if (change.kind !== "replaced") return [change];
  const parts: Change[] = [];
  const end = change.expected_offset + change.expected_size;
  const toActual = change.actual_offset - change.expected_offset;
  let start = change.expected_offset;
  while (start < end) {
    const size = Math.min(end, table.end(table.fieldAt(start))) - start;
    if (size <= 0) throw new Error(`a change at byte ${start} lies behind the last field`);
    parts.push({
      kind: "replaced",
      expected_offset: start,
      actual_offset: start + toActual,
      expected_size: size,
      actual_size: size,
    });
    start += size;
  }
  return parts;
}

function fieldsOf(
  table: FieldTable,
  actual: Uint8Array,
  part: Change,
): { first: number; last: number } | null {
  const { expected_offset: offset, expected_size: size } = part;
  if (size > 0) return { first: table.fieldAt(offset), last: table.fieldAt(offset + size - 1) };
  const singleField = (field: number) => ({ first: field, last: field });
  if (!table.isBoundary(offset)) return singleField(table.fieldAt(offset));
  const before = offset === 0 ? null : table.fieldAt(offset - 1);
  const isWider = before !== null && isWidening(table, before, bytesOf(actual, part));
  return isWider ? singleField(before) : null;
}

function mergeCluster(
  table: FieldTable,
  actual: Uint8Array,
  { parts, fields }: Cluster,
): FieldChange {
  const [first, last] = [parts[0] as Change, parts.at(-1) as Change];
  if (fields === null) return { ...first, fields };
  const whole = wholeFields(table, first, last, fields);
  const kind = kindOf(table, actual, whole);
  const isGap = parts.length === 1 && first.kind !== "replaced";
  const isPart = kind === "replaced" || !isSameValue(table, actual, whole);
  return isGap && isPart ? { ...first, fields } : { ...whole, kind };
}

/** Whether the expected and actual bytes agree up to the length of the shorter side. */
function isSameValue(
  table: FieldTable,
  actual: Uint8Array,
  whole: Omit<FieldChange, "kind">,
): boolean {
  const actualBytes = bytesOf(actual, whole);
  const end = whole.expected_offset + Math.min(whole.expected_size, whole.actual_size);
  return table.dump
    .subarray(whole.expected_offset, end)
    .every((byte, i) => byte === actualBytes[i]);
}

/** Widens a run of changes to cover whole fields, in both dumps. */
function wholeFields(
  table: FieldTable,
  first: Change,
  last: Change,
  fields: { readonly first: number; readonly last: number },
): Omit<FieldChange, "kind"> & { readonly fields: NonNullable<FieldChange["fields"]> } {
  const start = table.start(fields.first);
  const end = table.end(fields.last);
  const actualStart = first.actual_offset - (first.expected_offset - start);
  const actualEnd = last.actual_offset + last.actual_size + (end - alignedRangeEnd(last));
  return {
    expected_offset: start,
    actual_offset: actualStart,
    expected_size: end - start,
    actual_size: actualEnd - actualStart,
    fields,
  };
}

function kindOf(
  table: FieldTable,
  actual: Uint8Array,
  { fields, ...whole }: ReturnType<typeof wholeFields>,
): FieldChange["kind"] {
  const { expected_size, actual_size } = whole;
  if (fields.first !== fields.last) return "replaced";
  const actualBytes = bytesOf(actual, whole);
  if (actual_size > expected_size) {
    return isWidening(table, fields.first, actualBytes.subarray(expected_size))
      ? "widened"
      : "replaced";
  }
  const fewer = expected_size - actual_size;
  return fewer > 0 && isNarrowing(table, fields.first, fewer) ? "narrowed" : "replaced";
}

function bytesOf(
  actual: Uint8Array,
  { actual_offset, actual_size }: { readonly actual_offset: number; readonly actual_size: number },
): Uint8Array {
  return actual.subarray(actual_offset, actual_offset + actual_size);
}
