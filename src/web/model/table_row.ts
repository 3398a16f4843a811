/**
 * Matches a line's flags, if a hash follows them. A table that was copied from a web page may lose
 * its separators, so the hash is the last 64 of a run of hex digits.
 */
const FLAGS_BEFORE_HASH = /^(?=(.*?)--[a-z])\1(.*?)[0-9a-f]{64}(?![0-9a-f])/im;

/**
 * Extracts the flags from a row of a table of flags and hashes, in Markdown, TSV or plain text.
 * Returns null if the text has no such row.
 */
export function parseTableRow(text: string): string | null {
  const match = FLAGS_BEFORE_HASH.exec(text);
  if (match === null) return null;
  const [, front = "", flags = ""] = match;
  // On a later line of a command, these would be only some of the flags.
  if (/--[a-z]/i.test(text.slice(0, match.index))) return null;
  return `${front.split(CELL_EDGE).at(-1)} ${flags.split(CELL_EDGE)[0]}`.trim();
}

/** Whether the text is a row with only flags and values before its hash, unlike a log's line. */
export function isTableRow(text: string): boolean {
  const row = parseTableRow(text);
  if (row === null) return false;
  const words = row.slice(row.search(/--[a-z]/i)).split(/\s+/);
  const isValue = (word: string, i: number) =>
    words[i - 1]?.startsWith("--") === true && !/[:)\]]$/.test(word);
  return words.every((word, i) => word.startsWith("--") || isValue(word, i));
}

const CELL_EDGE = /[|`#]|\t(?!\s*--)/;
