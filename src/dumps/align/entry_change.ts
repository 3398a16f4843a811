import type { EntryList, ListEntry } from "../layout/entry_lists.ts";
import type { Leaf } from "../layout/field_map.ts";

/** How one list entry differs. The report's schema documents the fields. */
export interface EntryChange {
  readonly kind: "missing" | "extra" | "repeated" | "moved" | "replaced" | "changed";
  /** Set if `id` is the entry's command, rather than its usual id. */
  readonly noun?: string;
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
  if (actual.length !== expected.length) {
    const isShorter = actual.length < expected.length;
    const [shorter, longer] = isShorter ? [actual, expected] : [expected, actual];
    const [onlyInShorter, onlyInLonger] = isShorter ? [added, lost] : [lost, added];
    const odd = isByIndex ? longer.slice(shorter.length) : onlyInLonger;
    // A lost or extra command renumbers the later ones, so the ids alone blame the end of the log.
    const commands = unmatched(byCommand(longer), byCommand(shorter));
    const isRenumbered =
      (isByIndex || onlyInShorter.length === 0) && unmatched(byCommand(odd), commands).length > 0;
    if (type.commandLeaf === null || !isRenumbered)
      return isShorter ? firstOf("missing", odd) : surplus(odd, expected, actual);
    const change = isShorter
      ? firstOf("missing", commands)
      : surplus(commands, byCommand(expected), byCommand(actual));
    return { ...change, noun: `the ${fieldName(type, type.commandLeaf)}` };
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
  if (isAdded) return surplus(added, expected, actual);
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

function surplus(entries: Entries, expected: Entries, actual: Entries): EntryChange {
  const isCopy = ({ identity }: ListEntry) => identity === entries[0]?.identity;
  const [original, another] = expected.filter(isCopy);
  const count = actual.filter(isCopy).length;
  return original && !another && count > 1
    ? { kind: "repeated", id: original.id, count }
    : firstOf("extra", entries);
}

/** Identifies entries by their commands instead of their ids. */
function byCommand(entries: Entries): ListEntry[] {
  return entries.map((entry) => ({ ...entry, id: entry.command, identity: entry.command }));
}

function fieldName({ kind }: EntryList["type"], leaf: Leaf): string {
  return leaf.kind.slice(`${kind}[].`.length);
}

/** The entries without a counterpart in `others`, matched one-to-one by identity. */
function unmatched(entries: Entries, others: Entries): ListEntry[] {
  const partners = Map.groupBy(others, ({ identity }) => identity);
  return entries.filter(({ identity }) => partners.get(identity)?.pop() === undefined);
}

function changedField(
  type: EntryList["type"],
  expected: Entries,
  actual: Entries,
  index: number,
): Pick<EntryChange, "field" | "count"> {
  const { leaves } = type.walk;
  const names = leaves.map((leaf) => fieldName(type, leaf));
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
