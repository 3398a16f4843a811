/** The SHA-256 of empty input. sha256sum prints it if a program had no output. */
export const EMPTY_SHA256 = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";

/** Matches a bare SHA-256: 64 hex digits, upper or lower case. */
export const SHA256_DIGITS = /^[0-9A-Fa-f]{64}$/;

/** Matches a SHA-256 in a request. One that was read from a file or a pipe ends in a newline. */
export const SENT_SHA256 = /^[0-9A-Fa-f]{64}(\r?\n)?$/;

/**
 * `HASH`, or a line of GNU sha256sum: there `*` marks binary mode and `\` an escaped file name. Registries write
 * `sha256:HASH`.
 */
const PLAIN = /^(?:\\|sha256:)?([0-9a-f]{64})(?: [ *][^\n]+)?$/i;
/** `SHA256 (dump.bin) = HASH`: BSD, sha256sum --tag; `SHA2-256(dump.bin)= HASH`: openssl dgst. */
const TAGGED = /^\\?SHA(?:2-)?256 ?\([^\n]+\) ?= ([0-9a-f]{64})$/i;
/** Upper bound on a hash tool's output for one file. */
const MAX_CHARACTERS = 4_096;
/** Match the multi-line output of Windows tools. Certutil's output is localised, and may have spaces between the bytes. */
const WINDOWS_PATTERNS = [
  // A row of Get-FileHash.
  /^SHA256 +([0-9a-f]{64})(?: .*)?$/gim,
  // Get-FileHash | Format-List.
  /^Algorithm *: SHA256\s+Hash *: ([0-9a-f]{64})$/gim,
  // certutil -hashfile FILE SHA256.
  /^.*\bSHA256\b.*:\n((?:[0-9a-f]{2} ?){32})$/gim,
];

/**
 * Finds the SHA-256 in a text and returns it in lower case. The text is 64 hex digits or the output of a hash program, with
 * white space around it. Returns null if there is no hash, or more than one.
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

/** Tells the user which texts are read as a hash. */
export const HASH_EXPECTED = "64 hex digits, or what sha256sum, Get-FileHash or certutil prints";
