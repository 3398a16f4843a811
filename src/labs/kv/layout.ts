import type { U64 } from "../../base/u64.ts";
import {
  type Layout,
  magic,
  named,
  repeatKeyed,
  type Sequence,
  text,
  u32le,
  u64le,
} from "../../dumps/layout/layout.ts";
import { type KeySlots, keyText } from "./key_slots.ts";
import type { OperationLog } from "./operation_log.ts";
import type { StateMachine } from "./state_machine.ts";

/** A replica's state, from which the snapshot's fields are read. */
export interface Snapshot {
  readonly state: StateMachine;
  readonly commit_index: number;
  readonly current_term: number;
  readonly keys: KeySlots;
  readonly log: OperationLog;
}

/** A key and its value. The value is only null if a known bug writes an empty one. */
export interface Entry {
  readonly key: string;
  readonly value: U64 | null;
}

const VALUE_BYTES = 8;

/**
 * Lists the live keys in byte order (k10 before k2). Entries are created lazily, since there may be
 * a million.
 */
function entries({ state, keys, log }: Snapshot): Sequence<Entry> {
  const slots = state.inOrder();
  return {
    length: slots.length,
    at(index) {
      const slot = slots[index];
      if (slot === undefined) return undefined;
      const value = log.value(state.writerOf(slot) as number);
      return { key: keyText(keys.numberOf(slot)), value };
    },
  };
}

/** Materialises all entries, for encoding bugs that reorder them. */
export function allEntries(snapshot: Snapshot): Entry[] {
  const sequence = entries(snapshot);
  return Array.from({ length: sequence.length }, (_, i) => sequence.at(i) as Entry);
}

/** The dump format, as specified in docs/specification/kv.md, "Snapshot". */
export const layout: Layout<Snapshot> = [
  magic("DSEDKV20"),
  u64le("commit_index", ({ commit_index }) => commit_index),
  u64le("current_term", ({ current_term }) => current_term, "always 1"),
  u32le("live_keys", ({ state }) => state.live_keys),
  named(
    "the key",
    repeatKeyed(
      "entries",
      "live_keys",
      "key",
      entries,
      u32le("key_len", ({ key }: Entry) => key.length),
      text("key", "key_len", ({ key }) => key, "ASCII: k0, k1, …, in ascending byte order"),
      u32le("value_len", () => VALUE_BYTES, "always 8"),
      u64le("value", ({ value }) => value ?? 0, "0 .. 9999"),
    ),
  ),
];
