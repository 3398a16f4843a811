import type { ByteChange, Layout, RepeatField } from "../../dumps/layout/layout.ts";
import { layoutEditor } from "../../dumps/layout/layout_bugs.ts";
import { allEntries, type Entry, layout, type Snapshot } from "./layout.ts";

/** Simulates the key orders of some languages' maps. */

/** Builds a layout that writes `items` instead of the sorted entries. */
export function layoutWithEntries(
  items: (snapshot: Snapshot) => Entry[],
): readonly [Layout<Snapshot>] {
  return layoutEditor(layout).at(["entries"], (field) => [
    { ...(field as RepeatField<Snapshot>), items },
  ]);
}

export const keyNumber = ({ key }: Entry): number => Number(key.slice(1));

/** The live keys' slots in insertion order, and the peak number of live keys. */
interface InsertionOrder {
  readonly slots: Iterable<number>;
  readonly max: number;
}

/** Replays the log to find the insertion order. A key that is deleted and put again goes last. */
function insertionOrderOf({ state, log }: Snapshot): InsertionOrder {
  const live = new Set<number>();
  let max = 0;
  for (let entry = 0; entry < state.applied; entry++) {
    const slot = log.slot[entry] as number;
    if (log.is_put[entry] === 0) live.delete(slot);
    else live.add(slot);
    max = Math.max(max, live.size);
  }
  return { slots: live, max };
}

function entriesOf(snapshot: Snapshot, slots: Iterable<number>): Entry[] {
  const bySlot = new Map(
    allEntries(snapshot).map((entry) => [snapshot.keys.slotOf(keyNumber(entry)), entry]),
  );
  return [...slots].flatMap((slot) => bySlot.get(slot) ?? []);
}

export function byInsertion(snapshot: Snapshot): Entry[] {
  return entriesOf(snapshot, insertionOrderOf(snapshot).slots);
}

const INITIAL_BUCKETS = 16;

/** Sorts the live keys as Java's HashMap iterates them: by bucket, then by insertion. */
export function byJavaHash(snapshot: Snapshot): Entry[] {
  const { slots, max } = insertionOrderOf(snapshot);
  let buckets = INITIAL_BUCKETS;
  // A HashMap grows when it is three quarters full, and never shrinks.
  while (4 * max > 3 * buckets) buckets *= 2;
  return entriesOf(snapshot, slots)
    .map((entry) => ({ entry, bucket: javaHash(entry.key) & (buckets - 1) }))
    .sort((a, b) => a.bucket - b.bucket)
    .map(({ entry }) => entry);
}

export const layoutChanges: readonly ByteChange[] = [
  {
    id: "entries:order-of-java-hash-map",
    kind: "entries",
    sentence: "entries are in the order of Java's HashMap, not sorted by key.",
    layout: layoutWithEntries(byJavaHash)[0] as Layout<never>,
  },
];

function javaHash(text: string): number {
  let hash = 0;
  for (let i = 0; i < text.length; i++) hash = (Math.imul(hash, 31) + text.charCodeAt(i)) | 0;
  return hash ^ (hash >>> 16);
}
