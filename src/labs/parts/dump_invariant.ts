import type { DumpObject } from "../../dumps/layout/read_dump.ts";
import { ascii } from "../../dumps/layout/value.ts";
import type { DumpInvariant, Invariant } from "../lab.ts";

/**
 * Declares an invariant on a dump. `D` must match what {@link readDump} returns for the lab's
 * layout. The compiler can't check that, but a test does.
 */
export function dumpInvariant<D>(
  { id, statement }: Invariant,
  violations: (dump: D) => Iterable<string>,
): DumpInvariant {
  return { id, statement, violations: (dump: DumpObject) => violations(dump as D) };
}

export function findInvariant(invariants: readonly Invariant[], id: string): Invariant {
  const match = invariants.find((invariant) => invariant.id === id);
  if (match === undefined) throw new Error(`unknown invariant ${id}`);
  return match;
}

/**
 * Parses the number after `prefix`, as in `cmd-7`. Returns null unless it has at most ten digits
 * and no leading zeros.
 */
export function numberIn(text: string, prefix: string): number | null {
  const digits = text.slice(prefix.length);
  return text.startsWith(prefix) && /^(0|[1-9][0-9]{0,9})$/.test(digits) ? Number(digits) : null;
}

/** Strings in a submitted dump may be very long, so quotations are truncated. */
const MAX_QUOTED_LENGTH = 40;

/** Quotes a string from a dump, escaping all but printable ASCII as `\xNN`. */
export function quoteDumpText(text: string): string {
  const bytes = Uint8Array.from(text.slice(0, MAX_QUOTED_LENGTH), (character) =>
    character.charCodeAt(0),
  );
  return `"${ascii(bytes)}"${text.length > MAX_QUOTED_LENGTH ? "..." : ""}`;
}
