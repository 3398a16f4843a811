import { allOf } from "../../base/text/plural.ts";
import type { Report } from "../schema.ts";

/** Describes a wrong list entry in a lab's dump by its key, zxid, slot or index. */

type EntrySource = Pick<Report, "first_divergence">;
type WrongEntry = NonNullable<NonNullable<Report["first_divergence"]>["entry"]>;

/** Describes an entry: `the key "k1" is missing`. `isReversed` swaps the roles of the two dumps. */
export function describeEntry(entry: WrongEntry, isReversed = false): string {
  const { kind, noun, id, other_id, field, count = 1 } = entry;
  const name = `${noun} ${id}`;
  switch (kind) {
    case "missing":
    case "extra": {
      const state = (kind === "missing") === isReversed ? "extra" : "missing";
      return count === 1 ? `${name} is ${state}` : `${name} and ${count - 1} more are ${state}`;
    }
    case "repeated":
      return `${name} appears ${isReversed ? "once, not " : ""}${count === 2 ? "twice" : `${count} times`}`;
    case "moved":
      return `${name} comes ${isReversed ? "after" : "before"} ${noun} ${other_id}`;
    case "replaced":
      return `${name} ${isReversed ? "is replaced by" : "replaces"} ${noun} ${other_id}`;
    case "changed": {
      const differs = `the ${field} of ${id.startsWith('"') ? id : name} differs`;
      if (count === 1 || isReversed) return differs;
      return `${differs}, and ${allOf(count, "entries")} have the same ${field}`;
    }
  }
}

/**
 * Describes the wrong entry as a suffix, if the first wrong field is part of its list or the list's
 * count. Otherwise returns "".
 */
export function entrySuffix({ first_divergence: first }: EntrySource, isReversed = false): string {
  return first?.entry?.is_first ? `; ${describeEntry(first.entry, isReversed)}` : "";
}

/** Describes a wrong entry that comes after the first wrong field; null if there is none. */
export function describeLaterEntry({ first_divergence: first }: EntrySource): string | null {
  const entry = first?.entry;
  return entry && !entry.is_first ? `In ${entry.list}, ${describeEntry(entry)}.` : null;
}

/** Describes the cause if a list has the correct count, but too few or too many entries. */
export function describeMiscount({ kind, list }: WrongEntry) {
  return {
    title: `The dump has ${kind === "missing" ? "fewer" : "more"} entries than its count says`,
    evidence: `The count before ${list} is correct`,
    fix: `Check that the loop that writes ${list} visits each counted entry once.`,
  };
}
