import { SHA256_DIGITS } from "../../base/hash_text.ts";
import { HAS_HASH } from "../../base/text/table_columns.ts";
import { type CaseName, isValidName } from "./case_name.ts";

/** Matches an option with its value, which may have quoted parts. */
const OPTION_WITH_VALUE = /(?<!\S)--?[a-z](?:[^\s=]*\s+(?!-))?(?:'[^']*'|"[^"]*"|\S)*/gi;

const HASH_IN_FLAGS =
  "missing tab before the hash; expected NAME<TAB>FLAGS<TAB>SHA256, or a Markdown table. If the hash is part of the flags, add a tab and a name after it";

/** Validates a case's hash cell. Returns the hash in lower case, or "" if there is none. */
export function readHashCell(
  cell: string,
  { name, isRecorded }: { readonly name: string; readonly isRecorded: boolean },
  refuse: (why: string) => never,
  warn: (why: string) => void,
): string {
  const hash = cell === name ? "" : cell.toLowerCase();
  if (hash === "" || SHA256_DIGITS.test(hash)) return hash;
  const why = `${JSON.stringify(cell)} is not a SHA-256; expected 64 hex digits, or an empty cell`;
  // Earlier versions allowed a remark here, so a recorded case only gets a warning.
  if (!isRecorded || /[0-9a-f]{32}/.test(hash)) refuse(why);
  warn(why);
  return "";
}

/** Returns an error if an unnamed case's hash seems to have ended up in its flags; else null. */
export function findHashInFlags(flags: string, { name, isWritten }: CaseName): string | null {
  if (isWritten || !HAS_HASH.test(flags)) return null;
  return hasLooseHash(flags) || !isValidName(name) ? HASH_IN_FLAGS : null;
}

/** Whether the flags contain a hash that isn't an option's value, as in `--key HASH`. */
function hasLooseHash(flags: string): boolean {
  return HAS_HASH.test(flags.replaceAll(OPTION_WITH_VALUE, ""));
}
