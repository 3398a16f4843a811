import { type Work, YieldCounter } from "../../base/work.ts";
import { type ComparedDumps, maxSearchedBytes } from "../../dumps/align/shift.ts";
import { type FieldMap, LayoutMismatch, type Leaf } from "../../dumps/layout/field_map.ts";
import { UNITS_PER_FIELD } from "../../dumps/layout/field_source.ts";
import { decodeValue } from "../../dumps/layout/value.ts";

/**
 * A node's fields outside its lists, by name and in layout order. A group such as a zxid is one
 * value, `1.20`.
 */
export type NodeState = ReadonlyMap<string, string>;

/** One node's state in both dumps. */
export interface NodeStates {
  readonly expected: NodeState;
  readonly actual: NodeState;
}

/**
 * Reads every node's state from both dumps, in id order. Returns null if the submission is too
 * large, doesn't parse, or lists different nodes.
 */
export function* readNodeStates(dumps: ComparedDumps, work?: number): Work<NodeStates[] | null> {
  const { map, expected, actual } = dumps;
  if (Math.max(expected.length, actual.length) > maxSearchedBytes(work)) return null;
  const expectedNodes = (yield* readNodes(map, expected, Infinity)) ?? [];
  const actualNodes = yield* readNodes(map, actual, expectedNodes.length);
  if (actualNodes?.length !== expectedNodes.length) return null;
  const nodes = expectedNodes.map((state, id) => ({
    expected: state,
    actual: actualNodes[id] as NodeState,
  }));
  return nodes.every((node) => node.actual.get("id") === node.expected.get("id")) ? nodes : null;
}

/** Returns null if the dump doesn't parse, or has more than `maxNodes` nodes. */
function* readNodes(map: FieldMap, dump: Uint8Array, maxNodes: number): Work<NodeState[] | null> {
  const counter = new YieldCounter();
  const cursor = map.cursor(dump);
  const nodes: Map<string, string>[] = [];
  try {
    while (cursor.next()) {
      if (counter.shouldYieldAfter(UNITS_PER_FIELD)) yield;
      const leaf = cursor.leaf as Leaf;
      if (!leaf.inNode || leaf.repeats.length > 1) continue;
      const id = cursor.indexAt(0);
      if (id >= maxNodes) return null;
      const node = nodes[id] ?? new Map<string, string>();
      nodes[id] = node;
      const name = nodeFieldName(leaf.kind);
      const value = formatValue(leaf, dump.subarray(cursor.offset, cursor.offset + cursor.size));
      node.set(name, node.has(name) ? `${node.get(name)}.${value}` : value);
    }
    return nodes;
  } catch (error) {
    if (error instanceof LayoutMismatch) return null;
    throw error;
  }
}

/** Extracts the node's field from a path: `last_zxid` from `nodes[0].last_zxid.epoch`. */
export function nodeFieldName(path: string): string {
  return path.split(".")[1] ?? "";
}

/** Formats a value by its name alone, if it has one: `Leading` rather than `Leading (2)`. */
function formatValue(leaf: Leaf, bytes: Uint8Array): string {
  const value = String(decodeValue({ ...leaf, names: null, none: null }, bytes, bytes.length));
  return value === leaf.none ? "none" : (leaf.names?.[Number(value)] ?? value);
}
