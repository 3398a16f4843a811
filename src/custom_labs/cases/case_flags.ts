import type { FlagRow } from "../../base/text/flag_table.ts";
import { shellWord } from "../../base/text/shell_word.ts";
import { OpenQuoteError, shellSyntaxIn, splitWords } from "../../base/text/split_words.ts";

/** Matches a name after spaces or a comma, which an editor may have written instead of a tab. */
const TAB_SUBSTITUTE = /( {2,}|,\s*)([A-Za-z][\w.-]*)$/;
/** Matches the dashes that word processors and spreadsheets substitute for `--`. */
const LONG_DASH = /(?:^|\s)([\u2013\u2014])\w/;

/**
 * Gives the same spelling to all flags that pass the same arguments. Flags that a shell would expand
 * are unchanged, because their arguments are unknown.
 */
export function canonicalFlags(flags: string): string {
  return shellSyntaxIn(flags) === null ? splitWords(flags).map(shellWord).join(" ") : flags;
}

/**
 * Returns a case's flags. They keep the `recorded` spelling while the arguments are the same, so
 * that respelling them doesn't change the case. Otherwise anything that a shell would expand is
 * quoted, unless an earlier version recorded it unquoted: that dump came from the expanded flags.
 */
export function quotedFlags(
  flags: string,
  recorded: string | undefined,
  refuse: (why: string) => never,
): string {
  // Keep the surrounding quotes if an earlier version recorded them as part of the flags.
  if (recorded === flags || recorded === `"${flags}"`) return recorded;
  try {
    const quoted = splitWords(flags).map(shellWord).join(" ");
    if (recorded !== undefined && canonicalFlags(recorded) === quoted) return recorded;
    return shellSyntaxIn(flags) === null ? flags : quoted;
  } catch (error) {
    if (error instanceof OpenQuoteError) refuse(error.message);
    throw error;
  }
}

/** Explains why a line may be a heading or have mistyped flags; null if it is unambiguous. */
export function findAmbiguity(row: FlagRow, rows: readonly FlagRow[]): string | null {
  const [flags = ""] = row.cells;
  // A line with one cell may use a separator that wasn't recognised.
  const [, sign = "", after = ""] = TAB_SUBSTITUTE.exec(row.written.length > 1 ? "" : flags) ?? [];
  if (sign.startsWith(",")) {
    return `found a comma before ${after}; expected a tab. If ${after} is part of the flags, add a tab and a name after it`;
  }
  if (sign !== "") return `found spaces before ${after}; expected a tab`;
  if (flags.includes("\u00a0")) {
    return "the flags contain a no-break space, perhaps from a web page; use a plain space";
  }
  const [, dash] = LONG_DASH.exec(flags) ?? [];
  if (dash !== undefined) return `the flags contain a long dash (${dash}); use -- instead`;
  const isOdd = row === rows[0] && rows.length > 1 && /^[^\d-]+$/.test(flags);
  return isOdd && rows.every((otherRow) => otherRow === row || otherRow.cells[0]?.startsWith("-"))
    ? `${JSON.stringify(flags)} may be a heading, because every other line starts with -; comment it out with #`
    : null;
}

/** Explains why flags from a file that isn't Unicode may be wrong; null if they are ASCII. */
export function findEncodingDoubt(flags: string): string | null {
  return /[^\0-\x7f]/.test(flags)
    ? `the file isn't Unicode, so ${JSON.stringify(flags)} may be wrong; save it as UTF-8`
    : null;
}
