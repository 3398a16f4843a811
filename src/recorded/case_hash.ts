import { SHA256_DIGITS } from "../base/hash_text.ts";
import { HAS_HASH } from "../base/text/table_columns.ts";
import { type CaseName, isValidName } from "./case_name.ts";

/** Matches an option with its value, which may have quoted parts. */
const OPTION_WITH_VALUE = /(?<!\S)--?[a-z](?:[^\s=]*\s+(?!-))?(?:'[^']*'|"[^"]*"|\S)*/gi;

const HASH_IN_FLAGS =
  "missing tab before the hash; expected NAME<TAB>FLAGS<TAB>SHA256, or a Markdown table. If the hash is part of the flags, add a tab and a name after it";

/** Reads the hash of a case from its cell; empty if it has none. */
export function readHashCell(
  cell: string,
  { name, isRecorded }: { readonly name: string; readonly isRecorded: boolean },
  refuse: (why: string) => never,
  warn: (why: string) => void,
): string {
  const hash = cell === name ? "" : cell.toLowerCase();
  if (hash === "" || SHA256_DIGITS.test(hash)) return hash;
  const why = `${JSON.stringify(cell)} is not a SHA-256; expected 64 hex digits, or an empty cell`;
  // Earlier versions recorded cases with any remark there.
  if (!isRecorded || /[0-9a-f]{32}/.test(hash)) refuse(why);
  warn(why);
  return "";
}

/** For a case without a hash: explains why one in its flags may be meant as its own; else null. */
export function findHashInFlags(flags: string, { name, isWritten }: CaseName): string | null {
  if (isWritten || !HAS_HASH.test(flags)) return null;
  return hasLooseHash(flags) || !isValidName(name) ? HASH_IN_FLAGS : null;
}

/** Whether the flags have a hash that belongs to no option. In `--key HASH` and `--key=HASH`, it belongs to one. */
function hasLooseHash(flags: string): boolean {
  return HAS_HASH.test(flags.replaceAll(OPTION_WITH_VALUE, ""));
}
