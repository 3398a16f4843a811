import { LIMITS } from "../../../base/limits.ts";
import {
  areBlocks,
  differingRuns,
  excerptValues,
  formatRun,
  pathOfRun,
} from "../../../dumps/compare/block_parts.ts";
import type {
  DifferenceGroup,
  FieldDifference as ListedValue,
} from "../../../dumps/compare/comparator.ts";
import type { FieldKind } from "../../formats/kaitai/layout/field_kinds.ts";
import type { FieldRange, ParsedDump } from "../../formats/kaitai/walk/parsed_dump.ts";
import { formatLayoutPath } from "./field_paths.ts";
import type { LayoutDifference, LayoutDifferences } from "./layout_differences.ts";

/**
 * Groups the differing fields by kind. `doubles` lists the 4-byte floats that the actual dump
 * writes in 8 bytes, which need more digits.
 */
export function groupDifferences(
  differences: LayoutDifferences,
  doubles: readonly string[],
): DifferenceGroup[] {
  const groups = new Map<FieldKind, DifferenceGroup>();
  for (const [kind, { count, first_offset }] of differences.kinds) {
    if (groups.size === LIMITS.listed_groups) break;
    const name = kind.leaf?.kind ?? kind.path;
    groups.set(kind, { node: null, kind: name, count, first_offset, fields: [] });
  }
  let listed = 0;
  for (const difference of differences.stored) {
    for (const { kind, ...value } of valuesIn(differences, difference)) {
      if (listed === LIMITS.listed_differences) return [...groups.values()];
      const group = groups.get(differences.expected.kinds.first(kind));
      if (group === undefined) continue;
      const isDouble = doubles.includes(kind.path) && /^f4/.test(kind.leaf?.label ?? "");
      group.fields.push(
        isDouble ? { ...value, actual_value: asDouble(value.actual_value) } : value,
      );
      listed++;
    }
  }
  return [...groups.values()];
}

function asDouble(single: ListedValue["actual_value"]): ListedValue["actual_value"] {
  const [value] = Float32Array.of(Number(single));
  return Number.isFinite(value) && value !== 0 ? String(value) : single;
}

type ValueOfKind = ListedValue & { readonly kind: FieldKind };

/** The fields of one difference with their values; null for the dump that lacks a field. */
function* valuesIn(
  { expected: inExpected, actual: inActual }: LayoutDifferences,
  { what, ancestors, expected: expectedRows, actual: actualRows }: LayoutDifference,
): Generator<ValueOfKind> {
  if (what === "missing") {
    const around = ancestors.map((step) => step.expected);
    for (const field of fieldsIn(inExpected, expectedRows, around)) {
      yield { ...field, ...excerptValues(inExpected.shown(field.at), null) };
    }
    return;
  }
  if (what === "added") {
    const around = ancestors.map((step) => step.actual);
    for (const field of fieldsIn(inActual, actualRows, around)) {
      yield { ...field, ...excerptValues(null, inActual.shown(field.at)) };
    }
    return;
  }
  const [i, j] = [expectedRows[0], actualRows[0]];
  const kind = inExpected.kind(i);
  const path = formatLayoutPath(inExpected, ancestors, i);
  const [expected, actual] = [inExpected.bytes(i), inActual.bytes(j)];
  const offset = inExpected.start(i) >>> 3;
  const leaf = inExpected.leaf(i);
  if (!areBlocks(leaf, expected, actual)) {
    yield { kind, offset, path, ...excerptValues(inExpected.shown(i), inActual.shown(j)) };
    return;
  }
  for (const run of differingRuns(expected, actual)) {
    const [expected_value, actual_value] = [expected, actual].map((bytes) =>
      formatRun(leaf, bytes.subarray(run.from, run.until)),
    ) as [string, string];
    const name = pathOfRun(leaf, path, offset, run);
    yield { kind, offset: offset + run.from, path: name, expected_value, actual_value };
  }
}

/** The compared leaf fields in a range of siblings, nested ones included. */
function* fieldsIn(fields: ParsedDump, [from, until]: FieldRange, around: readonly number[]) {
  const inside = [...around];
  for (let at = from; at < until;) {
    while (inside.length > around.length && fields.next(inside.at(-1) as number) <= at)
      inside.pop();
    const kind = fields.kind(at);
    if (kind.ignored !== null || kind.isUnused) at = fields.next(at);
    else if (kind.leaf === null) inside.push(at++);
    else {
      yield { at, kind, offset: fields.start(at) >>> 3, path: fields.path(at, inside) };
      at++;
    }
  }
}
