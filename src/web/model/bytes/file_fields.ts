import type { FieldSource } from "../../../dumps/layout/field_source.ts";
import { rowEnd, unnamedLeaf } from "../../../dumps/layout/unnamed_bytes.ts";
import type { Leaf } from "../../../dumps/layout/walk.ts";
import { keyInPath } from "../../../files/diff/layout/field_paths.ts";
import type { ParsedDump } from "../../../files/formats/kaitai/walk/parsed_dump.ts";
import type { Sides } from "../../engine/protocol.ts";
import { type Columns, coveredOffsets, wrongBytes } from "./columns.ts";
import { type CloneableLeaf, type Fields, fieldsOfDump, formatFieldPath } from "./dump_fields.ts";

/** Strips a leaf's functions, which can't be sent between threads. */
function toCloneableLeaf({ whole, ...leaf }: Leaf): CloneableLeaf {
  const sent = Object.entries(leaf).filter(([, value]) => typeof value !== "function");
  return {
    ...(Object.fromEntries(sent) as unknown as CloneableLeaf),
    is_part: whole !== undefined,
  };
}

/**
 * Collects the fields parsed with a user's layout. `ignored` holds the paths of fields whose
 * differences don't count.
 */
export function fieldsByLayout(
  source: FieldSource,
  read: ParsedDump,
  options: { readonly ignored: ReadonlySet<string>; readonly hasKeys: boolean },
): Fields {
  const fields = fieldsOfDump(source, read.dump);
  const ignoredLeaves = new Set(
    read.kinds.all.map(({ ignored, leaf }) => ignored !== null && leaf?.index),
  );
  const ignored = new Set<number>();
  for (const [field, index] of options.ignored.size > 0 ? fields.leaf_indexes.entries() : []) {
    const isIgnored = index > 0 && ignoredLeaves.has(source.leaves[index]?.whole?.index ?? index);
    if (isIgnored || options.ignored.has(formatFieldPath(fields, field))) ignored.add(field);
  }
  const keys = options.hasKeys ? keysOf(read) : undefined;
  return { ...fields, leaves: fields.leaves.map(toCloneableLeaf), ignored, keys };
}

/** Builds the `keys` of {@link Fields}. */
function keysOf(read: ParsedDump): Map<string, string> {
  const keys = new Map<string, string>();
  const ancestors: number[] = [];
  for (let at = 0; at < read.size; at++) {
    while (ancestors.length > 0 && read.next(ancestors.at(-1) as number) <= at) ancestors.pop();
    const key = keyInPath(read, at, read.kind(at).field?.key ?? null);
    if (key !== null) keys.set(read.path(at, ancestors), key);
    ancestors.push(at);
  }
  return keys;
}

/**
 * Splits a file without a layout into unnamed fields of at most one row. Each run of differing
 * bytes starts a new field.
 */
export function sidesWithoutLayout(
  expected: Uint8Array,
  actual: Uint8Array | null,
  columns: Columns,
): Sides {
  const isWrong = wrongBytes(columns, expected, actual);
  const [from, until] = coveredOffsets(columns, "expected");
  const starts: number[] = [];
  for (let at = from, end = from; at < until; at++) {
    if (at < end && isWrong(at) === isWrong(at - 1)) continue;
    starts.push(at);
    end = rowEnd(at, until);
  }
  const count = starts.push(until) - 1;
  const fields: Fields = {
    leaves: [toCloneableLeaf(unnamedLeaf(0))],
    starts: Int32Array.from(starts),
    leaf_indexes: new Uint16Array(count),
    indexes: new Int32Array(0),
    depth: 0,
    ignored: new Set(),
  };
  return { expected, actual, columns, fields };
}
