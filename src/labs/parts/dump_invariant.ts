import type { DumpObject } from "../../dumps/layout/read_dump.ts";
import { ascii } from "../../dumps/layout/value.ts";
import type { DumpInvariant, Invariant } from "../lab.ts";

/**
 * Declares an invariant that is checked on a dump. `D` must be the type that {@link readDump} returns for the lab's layout. Only a test
 * checks that.
 */
export function dumpInvariant<D>(
  { id, statement }: Invariant,
  violations: (dump: D) => Iterable<string>,
): DumpInvariant {
  return { id, statement, violations: (dump: DumpObject) => violations(dump as D) };
}

/** Finds the lab's invariant that a dump invariant checks too. */
export function findInvariant(invariants: readonly Invariant[], id: string): Invariant {
  const match = invariants.find((invariant) => invariant.id === id);
  if (match === undefined) throw new Error(`unknown invariant ${id}`);
  return match;
}

/** The number in a text such as `cmd-7`: a u32 without leading zeros, after `prefix`. Null for other texts. */
export function numberIn(text: string, prefix: string): number | null {
  const digits = text.slice(prefix.length);
  return text.startsWith(prefix) && /^(0|[1-9][0-9]{0,9})$/.test(digits) ? Number(digits) : null;
}

/** A quotation has at most this many characters, because a submitted text may be very long. */
const MAX_QUOTED_LENGTH = 40;

/** Quotes a text from a dump. Other characters than printable ASCII become `\xNN`. */
export function quoteDumpText(text: string): string {
  const bytes = Uint8Array.from(text.slice(0, MAX_QUOTED_LENGTH), (character) =>
    character.charCodeAt(0),
  );
  return `"${ascii(bytes)}"${text.length > MAX_QUOTED_LENGTH ? "..." : ""}`;
}
