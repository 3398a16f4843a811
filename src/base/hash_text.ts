/** The SHA-256 of empty input, which sha256sum prints if a program had no output. */
export const EMPTY_SHA256 = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";

export const SHA256_DIGITS = /^[0-9A-Fa-f]{64}$/;

/** Matches a SHA-256 in a request. A trailing newline is allowed, as from a file or pipe. */
export const SENT_SHA256 = /^[0-9A-Fa-f]{64}(\r?\n)?$/;

/**
 * Matches `HASH`, a registry's `sha256:HASH`, or a line from GNU sha256sum, in which `*` marks
 * binary mode and `\` an escaped file name.
 */
const PLAIN = /^(?:\\|sha256:)?([0-9a-f]{64})(?: [ *][^\n]+)?$/i;
/**
 * Matches `SHA256 (FILE) = HASH` (BSD, sha256sum --tag) and `SHA2-256(FILE)= HASH` (openssl dgst).
 */
const TAGGED = /^\\?SHA(?:2-)?256 ?\([^\n]+\) ?= ([0-9a-f]{64})$/i;
/** Upper bound on a hash tool's output for one file. */
const MAX_CHARACTERS = 4_096;
/**
 * Match the multi-line output of Windows tools. Certutil's output is localised, and may have spaces
 * between the bytes.
 */
const WINDOWS_PATTERNS = [
  // A row of Get-FileHash.
  /^SHA256 +([0-9a-f]{64})(?: .*)?$/gim,
  // Get-FileHash | Format-List.
  /^Algorithm *: SHA256\s+Hash *: ([0-9a-f]{64})$/gim,
  // certutil -hashfile FILE SHA256.
  /^.*\bSHA256\b.*:\n((?:[0-9a-f]{2} ?){32})$/gim,
];

/**
 * Extracts a SHA-256, in lower case, from 64 hex digits or a hash tool's output. Surrounding white
 * space is ignored. Returns null unless there is exactly one hash.
 */
export function hashInText(text: string): string | null {
  const words = text.trim();
  const singleLineHash = (PLAIN.exec(words) ?? TAGGED.exec(words))?.[1];
  if (singleLineHash !== undefined) return singleLineHash.toLowerCase();
  if (words.length > MAX_CHARACTERS) return null;
  const lines = words.replace(/[ \t\r]+$/gm, "");
  const [match, secondMatch] = WINDOWS_PATTERNS.flatMap((pattern) => [...lines.matchAll(pattern)]);
  if (match === undefined || secondMatch !== undefined) return null;
  return (match[1] as string).replaceAll(" ", "").toLowerCase();
}

export const HASH_EXPECTED = "64 hex digits, or what sha256sum, Get-FileHash or certutil prints";
