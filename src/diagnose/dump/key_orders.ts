import { concatenated } from "../../base/bytes.ts";
import { LIMITS } from "../../base/limits.ts";
import type { FieldMap, Leaf } from "../../dumps/layout/field_map.ts";
import type { DumpSpan } from "./dump_parts.ts";

/**
 * Generates the dumps of a program that doesn't sort a map. Only short lists are permuted, but
 * lists are usually still short in the first wrong step.
 */

/** Yields the dump with each sorted list permuted in turn, in every other order. */
export function* dumpsInOtherOrders(map: FieldMap, dump: Uint8Array): Generator<Uint8Array> {
  for (const list of sortedListsIn(map, dump)) {
    if (list.length > LIMITS.permuted_keys) continue;
    const before = dump.subarray(0, list[0]?.start);
    const after = dump.subarray(list.at(-1)?.end);
    const [_sorted, ...orders] = permutationsOf(
      list.map(({ start, end }) => dump.subarray(start, end)),
    );
    for (const order of orders) yield concatenated([before, ...order, after]);
  }
}

/** The elements of each list that is sorted by a key. */
function sortedListsIn(map: FieldMap, dump: Uint8Array): DumpSpan[][] {
  const sorted = new Set(
    map.leaves.flatMap((leaf) => (leaf.kind === leaf.keyKind ? leaf.repeats.slice(-1) : [])),
  );
  const firsts = [...sorted].map((list) =>
    map.leaves.find(({ repeats }) => repeats.at(-1) === list),
  );
  const lists: DumpSpan[][] = [];
  for (const cursor = map.cursor(dump); cursor.next();) {
    const leaf = cursor.leaf as Leaf;
    if (!sorted.has(leaf.repeats.at(-1) ?? "")) continue;
    const element = { start: cursor.offset, end: cursor.offset + cursor.size };
    const last = lists.at(-1)?.at(-1);
    if (last?.end !== element.start) lists.push([element]);
    else if (firsts.includes(leaf)) lists.at(-1)?.push(element);
    else last.end = element.end;
  }
  return lists;
}

/** Lists all permutations, starting with the given order. */
function permutationsOf<T>(items: readonly T[]): T[][] {
  if (items.length < 2) return [[...items]];
  return items.flatMap((item, i) =>
    permutationsOf(items.toSpliced(i, 1)).map((rest) => [item, ...rest]),
  );
}
