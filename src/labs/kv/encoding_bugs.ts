import { formatU64 } from "../../base/u64.ts";
import {
  editLayout,
  type IntegerField,
  type Layout,
  type RepeatField,
  text,
  u32le,
} from "../../dumps/layout/layout.ts";
import { bigEndian, constantText, layoutEditor, withType } from "../../dumps/layout/layout_bugs.ts";
import type { BugDefinition } from "../parts/bug.ts";
import { keyText } from "./key_slots.ts";
import { allEntries, type Entry, layout, type Snapshot } from "./layout.ts";
import { byInsertion, keyNumber, layoutWithEntries } from "./map_orders.ts";

const { changed, at } = layoutEditor(layout);

/** Sorts the live keys by the number in their name, parsing each number only once. */
function byNumber(snapshot: Snapshot): Entry[] {
  return allEntries(snapshot)
    .map((entry) => ({ entry, number: keyNumber(entry) }))
    .sort((a, b) => a.number - b.number)
    .map(({ entry }) => entry);
}

/**
 * Lists the entries plus a tombstone for each deleted key. With `includesDeadKeys`, that includes
 * keys that were never put.
 */
function withTombstones(snapshot: Snapshot, includesDeadKeys: boolean): Entry[] {
  const { state, log, keys } = snapshot;
  const isTombstone = new Map<number, boolean>();
  for (let entry = 0; entry < state.applied; entry++) {
    const slot = log.slot[entry] as number;
    if (log.is_put[entry] === 1) isTombstone.set(slot, false);
    else if (includesDeadKeys || isTombstone.has(slot)) isTombstone.set(slot, true);
  }
  const deleted = [...isTombstone].flatMap(([slot, is]) =>
    is ? [{ key: keyText(keys.numberOf(slot)), value: null }] : [],
  );
  return [...allEntries(snapshot), ...deleted].sort((a, b) => (a.key < b.key ? -1 : 1));
}

function tombstones(includesDeadKeys: boolean): Layout<Snapshot> {
  return withEmptyValues((snapshot) => withTombstones(snapshot, includesDeadKeys));
}

/** The layout for a replica that also holds the empty key, with an empty value. */
export const layoutWithEmptyKey = withEmptyValues((snapshot) => [
  { key: "", value: null },
  ...allEntries(snapshot),
]);

/** Builds a layout that writes `items`, whose values may be empty. */
function withEmptyValues(items: (snapshot: Snapshot) => Entry[]): Layout<Snapshot> {
  return editLayout(layout, (field, kind) => {
    switch (kind) {
      case "live_keys":
        return [u32le(kind, (snapshot: Snapshot) => items(snapshot).length)];
      case "entries":
        return [{ ...(field as RepeatField<Snapshot>), items }];
      case "entries[].value_len":
        return [u32le("value_len", ({ value }: Entry) => (value === null ? 0 : 8))];
      case "entries[].value":
        return [text("value", "value_len", valueBytes)];
      default:
        return [field];
    }
  });
}

/** Encodes a value as a string of eight bytes, or "" for a tombstone. */
function valueBytes({ value }: Entry): string {
  if (value === null) return "";
  const half = (word: number): number[] => [0, 8, 16, 24].map((shift) => (word >>> shift) & 0xff);
  return String.fromCharCode(...half(value.lo), ...half(value.hi));
}

const VALUE = "entries[].value";
const VALUE_LEN = "entries[].value_len";
const KEY_LEN = "entries[].key_len";

/** Bugs of programs that simulate the cluster correctly but write a wrong snapshot. */
export const encodingBugs: readonly BugDefinition<Layout<Snapshot>>[] = [
  {
    id: "magic-nul",
    title: "The magic is followed by a NUL",
    description: "The magic has nine bytes, ending with a NUL.",
    effect: "Everything from byte 8 on comes one byte late.",
    cause: "C and C++: strcpy, or sizeof of the literal, copies the terminator.",
    runbook: "magic",
    fix: "Copy eight bytes: memcpy with the length of the text.",
    variants: at(["magic"], () => [constantText("magic", "DSEDKV20\0")]),
  },
  {
    id: "magic-digit",
    title: "The magic ends with a wrong digit",
    description: "The magic is DSEDKV21 instead of DSEDKV20.",
    effect: "Only byte 7 differs.",
    cause: "A typo, or the number of another lab.",
    runbook: "magic",
    fix: "Write the eight bytes DSEDKV20.",
    variants: at(["magic"], () => [constantText("magic", "DSEDKV21")]),
  },
  {
    id: "keys-numeric",
    title: "Keys are sorted as numbers",
    description: "Live keys are sorted by the number in their name: k2 before k10.",
    effect: "With ten keys or more, the entries are in the wrong order.",
    cause: "Keys are stored as integers, or sorted by a natural sort.",
    runbook: "keys",
    fix: "Sort the keys as bytes: k10 comes before k2.",
    variants: layoutWithEntries(byNumber),
  },
  {
    id: "keys-first-written",
    title: "Keys are in insertion order",
    description: "Live keys are in the order in which they were put, or put again after a Del.",
    effect: "The entries are in the wrong order.",
    cause: "A map that preserves insertion order: JavaScript's Map, Python's dict, an IndexMap.",
    runbook: "keys",
    fix: "Sort the keys as bytes before writing.",
    variants: layoutWithEntries(byInsertion),
  },
  {
    id: "keys-descending",
    title: "Keys are in descending order",
    description: "Live keys are in descending byte order.",
    effect: "The entries are in reverse order.",
    cause: "A comparator with swapped operands, or a reversed iterator.",
    runbook: "keys",
    fix: "Sort the keys in ascending order.",
    variants: layoutWithEntries((of) => allEntries(of).reverse()),
  },
  {
    id: "big-endian",
    title: "Integers are big-endian",
    description:
      "Every integer, including the value, is written with its most significant byte first.",
    effect: "Nearly all integers differ, starting with commit_index.",
    cause: "Network byte order by habit: htonl, Java's DataOutputStream, Go's binary.BigEndian.",
    runbook: null,
    fix: "Write every integer in little-endian order.",
    variants: changed(bigEndian),
  },
  {
    id: "value-big-endian",
    title: "Values are big-endian",
    description: "Only values are written with their most significant byte first.",
    effect: "Only the values differ.",
    cause: "Values are encoded when they are put, not by the snapshot code.",
    runbook: "value",
    fix: "Store values as little-endian u64.",
    variants: at([VALUE], (field) => [withType(field as IntegerField<unknown>, "u64be")]),
  },
  {
    id: "value-u32",
    title: "Values are four bytes",
    description: "A value is written as a u32, and value_len is 4.",
    effect: "value_len differs in every entry, and each entry is four bytes too short.",
    cause: "Values are below 10000 and were stored in an int.",
    runbook: "value",
    fix: "Write values as u64, with value_len 8.",
    variants: changed((field, kind) => {
      if (kind === VALUE_LEN) return [u32le(field.name, () => 4)];
      if (kind !== VALUE) return [field];
      return [u32le(field.name, ({ value }: Entry) => value?.lo ?? 0)];
    }),
  },
  {
    id: "value-decimal",
    title: "Values are decimal text",
    description: "A value is written as decimal digits, and value_len counts them.",
    effect: "value_len differs in every entry, and the value is readable text.",
    cause: "The state machine keeps strings, as a key/value store does.",
    runbook: "value",
    fix: "Write values as little-endian u64, with value_len 8.",
    variants: changed((field, kind) => {
      if (kind === VALUE_LEN) return [u32le(field.name, (of: Entry) => decimal(of).length)];
      return kind === VALUE ? [text(field.name, "value_len", decimal)] : [field];
    }),
  },
  {
    id: "count-u64",
    title: "live_keys is a u64",
    description: "live_keys is written as a u64.",
    effect: "There are four extra zero bytes after live_keys.",
    cause: "A size_t or usize was written directly. Rust's bincode does this with all lengths.",
    runbook: "key-set",
    fix: "Write live_keys as a u32.",
    variants: at(["live_keys"], (field) => [withType(field as IntegerField<unknown>, "u64le")]),
  },
  {
    id: "lengths-u16",
    title: "Lengths are u16",
    description: "key_len and value_len are written as u16.",
    effect: "Four bytes are missing from every entry.",
    cause: "Java's writeUTF and many wire formats use 16-bit lengths.",
    runbook: "key-set",
    fix: "Write key_len and value_len as u32.",
    variants: at([KEY_LEN, VALUE_LEN], (field) => [
      withType(field as IntegerField<unknown>, "u16le"),
    ]),
  },
  {
    id: "indexes-u32",
    title: "commit_index and current_term are u32",
    description: "commit_index and current_term are written as u32.",
    effect: "Eight bytes are missing before live_keys.",
    cause: "Indexes were stored in an int.",
    runbook: "current_term",
    fix: "Write both as u64.",
    variants: at(["commit_index", "current_term"], (field) => [
      withType(field as IntegerField<unknown>, "u32le"),
    ]),
  },
  {
    id: "term-missing",
    title: "current_term is left out",
    description: "current_term is not written.",
    effect: "Eight bytes are missing after commit_index.",
    cause: "The term never changes in this lab, so the program doesn't have it.",
    runbook: "current_term",
    fix: "Write current_term, which is always 1, as a u64.",
    variants: at(["current_term"], () => []),
  },
  {
    id: "value-unprefixed",
    title: "Values have no length",
    description: "value_len is left out.",
    effect: "Four bytes are missing from every entry.",
    cause: "The value has a fixed size, so its length seemed unnecessary.",
    runbook: "value",
    fix: "Write value_len, which is always 8, as a u32 before each value.",
    variants: at([VALUE_LEN], () => []),
  },
  {
    id: "tombstones",
    title: "Deleted keys are still written",
    description: "Deleted keys are still written, with value_len 0, and live_keys counts them.",
    effect: "live_keys is too high, and there are entries without a value.",
    cause: "A Del stores an empty value instead of removing the key.",
    runbook: "key-set",
    fix: "Remove the key from the map.",
    variants: [tombstones(false), tombstones(true)],
  },
];

function decimal({ value }: Entry): string {
  return value === null ? "" : formatU64(value);
}
