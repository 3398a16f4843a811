import type { EntryList, ListEntry } from "../layout/entry_lists.ts";

/** How one list entry differs. The report's schema documents the fields. */
export interface EntryChange {
  readonly kind: "missing" | "extra" | "repeated" | "moved" | "replaced" | "changed";
  readonly id: string;
  readonly other_id?: string;
  readonly field?: string;
  readonly count?: number;
}

type Entries = readonly ListEntry[];

/**
 * Finds the entry that explains why two lists have different lengths, or else the first that
 * differs. Returns null if they are equal.
 */
export function compareEntries(
  type: EntryList["type"],
  expected: Entries,
  actual: Entries,
): EntryChange | null {
  const [lost, added] = [unmatched(expected, actual), unmatched(actual, expected)];
  // Without a key, a changed entry looks both lost and added, so compare by index.
  const isByIndex = type.by === null && lost.length > 0 && added.length > 0;
  const surplus = (entries: Entries): EntryChange => {
    const isCopy = ({ identity }: ListEntry) => identity === entries[0]?.identity;
    const [original, another] = expected.filter(isCopy);
    const count = actual.filter(isCopy).length;
    return original && !another && count > 1
      ? { kind: "repeated", id: original.id, count }
      : firstOf("extra", entries);
  };
  if (actual.length < expected.length) {
    return firstOf("missing", isByIndex ? expected.slice(actual.length) : lost);
  }
  if (actual.length > expected.length) {
    return surplus(isByIndex ? actual.slice(expected.length) : added);
  }
  const index = firstDifferentEntry(expected, actual);
  const [right, wrong] = [expected[index], actual[index]];
  if (right === undefined || wrong === undefined) return null;
  const [isLost, isAdded] = [lost[0] === right, added[0] === wrong];
  if (right.identity === wrong.identity || (isByIndex && (isLost || isAdded))) {
    return { kind: "changed", id: right.id, ...changedField(type, expected, actual, index) };
  }
  // Compare by identity: if a wrong key equals a later one, `added` holds that later entry instead.
  if (isLost && added[0]?.identity === wrong.identity) {
    return { kind: "replaced", id: wrong.id, other_id: right.id };
  }
  if (isLost) return firstOf("missing", lost);
  if (isAdded) return surplus(added);
  const early = expected.findLast(({ identity }) => identity === wrong.identity) as ListEntry;
  return { kind: "moved", id: early.id, other_id: right.id };
}

/** The index at which two lists diverge, or the expected one ends. */
export function firstDifferentEntry(expected: Entries, actual: Entries): number {
  const index = expected.findIndex(({ fields }, i) => fields.join() !== actual[i]?.fields.join());
  return index < 0 ? expected.length : index;
}

function firstOf(kind: "missing" | "extra", entries: Entries): EntryChange {
  return { kind, id: (entries[0] as ListEntry).id, count: entries.length };
}

/** The entries without a counterpart in `others`, matched one-to-one by identity. */
function unmatched(entries: Entries, others: Entries): ListEntry[] {
  const partners = Map.groupBy(others, ({ identity }) => identity);
  return entries.filter(({ identity }) => partners.get(identity)?.pop() === undefined);
}

function changedField(
  { kind, walk: { leaves } }: EntryList["type"],
  expected: Entries,
  actual: Entries,
  index: number,
): Pick<EntryChange, "field" | "count"> {
  const names = leaves.map((leaf) => leaf.kind.slice(`${kind}[].`.length));
  // Skip length fields: the string that they measure is more informative.
  const at = names.findIndex(
    (name, i) =>
      expected[index]?.fields[i] !== actual[index]?.fields[i] &&
      leaves.every(({ sizeFrom }) => sizeFrom !== name),
  );
  const isUniform = (entries: Entries) =>
    entries.every(({ fields }) => fields[at] === entries[0]?.fields[at]);
  const isShared = isUniform(actual) && !isUniform(expected);
  return { field: names[at] as string, ...(isShared && { count: actual.length }) };
}
