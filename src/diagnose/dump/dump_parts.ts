import { concatenated } from "../../base/bytes.ts";
import type { FieldMap, Leaf } from "../../dumps/layout/field_map.ts";

/** Splits a valid dump into its nodes' fields, so that they can be replaced one by one. */

export interface DumpEdit extends DumpSpan {
  readonly bytes: Uint8Array;
}

export interface Parts {
  readonly dump: Uint8Array;
  /** The byte range of each field, by node and name. The empty name stands for the whole node. */
  readonly members: ReadonlyMap<number, ReadonlyMap<string, DumpSpan>>;
  /** The numbers to vary. In a list, only the last element's, because steps usually append. */
  readonly numbers: readonly DumpNumber[];
}

export interface DumpSpan {
  readonly start: number;
  end: number;
}

export interface DumpNumber extends DumpSpan {
  readonly node: number;
  readonly leaf: Leaf;
  readonly value: number;
}

export function findDumpParts(map: FieldMap, dump: Uint8Array): Parts {
  const names = map.leaves.map((leaf) => memberOf(map, leaf));
  const firstOfNode = map.leaves.find(({ inNode }) => inNode);
  const places: Omit<DumpNumber, "value">[] = [];
  let node = -1;
  let spans = new Map<string, DumpSpan>();
  const members = new Map([[node, spans]]);
  for (const cursor = map.cursor(dump); cursor.next();) {
    const leaf = cursor.leaf as Leaf;
    if (leaf === firstOfNode) {
      spans = new Map();
      members.set(++node, spans);
    }
    const place = { node, leaf, start: cursor.offset, end: cursor.offset + cursor.size };
    extend(spans, "", place);
    extend(spans, names[leaf.index] as string, place);
    places[(node + 1) * names.length + leaf.index] = place;
  }
  const numbers = places
    .filter(({ leaf }) => /^[ui]\d/.test(leaf.type) && !isCount(map, leaf) && leaf !== firstOfNode)
    .map(
      (field): DumpNumber => ({
        ...field,
        value: dump
          .subarray(field.start, field.end)
          .reduceRight((sum, byte) => sum * 256 + byte, 0),
      }),
    );
  return { dump, members, numbers };
}

function extend(spans: Map<string, DumpSpan>, name: string, { start, end }: DumpSpan): void {
  const span = spans.get(name);
  if (span === undefined) spans.set(name, { start, end });
  else span.end = end;
}

/** Whether a field is the length of the list or the bytes that follow it. */
function isCount({ leaves }: FieldMap, { index, repeats }: Leaf): boolean {
  const next = leaves[index + 1];
  return next !== undefined && (next.repeats.length > repeats.length || next.sizeFrom !== null);
}

/**
 * Names the node's field that contains a leaf: `history` for `nodes[].history[].zxid.epoch`, and
 * also for that list's count.
 */
function memberOf(map: FieldMap, leaf: Leaf): string {
  const { kind, inNode } = isCount(map, leaf) ? (map.leaves[leaf.index + 1] as Leaf) : leaf;
  return kind.split(".")[inNode && leaf.inNode ? 1 : 0] as string;
}

export function replaced(dump: Uint8Array, { start, end, bytes }: DumpEdit): Uint8Array {
  return concatenated([dump.subarray(0, start), bytes, dump.subarray(end)]);
}

/** Builds the edit that copies a node's field from `donor`; none if either dump lacks the field. */
export function copyField(target: Parts, donor: Parts, node: number, name: string): DumpEdit[] {
  const [span, source] = [target, donor].map(({ members }) => members.get(node)?.get(name));
  return span && source ? [{ ...span, bytes: donor.dump.subarray(source.start, source.end) }] : [];
}
