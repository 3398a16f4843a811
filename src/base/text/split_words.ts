export class OpenQuoteError extends Error {
  constructor(quote: string) {
    super(`missing closing quote (${quote})`);
    this.name = "OpenQuoteError";
  }
}

/**
 * A quoted string, ordinary text, or one character. A backslash doesn't escape letters or digits,
 * so `\d` and `C:\saves` stay intact.
 */
const TOKEN =
  /'(?<single>[^']*)'|"(?<double>(?:[^"\\]|\\.)*)"|\\(?<escaped>[^A-Za-z0-9])|(?<bare>[\w,:./-]+|.)/gs;

/**
 * Splits flags into words. Quotes and backslashes work as in a shell, but nothing is expanded: `$`,
 * `*` and `>` are literal. So is `#`, unless `hasComments` is set. Throws OpenQuoteError for an
 * unclosed quote.
 */
export function splitWords(line: string, { hasComments = false } = {}): string[] {
  const words: string[] = [];
  let word: string | null = null;
  for (const { groups } of line.matchAll(TOKEN)) {
    const { single, double, escaped, bare = "" } = groups ?? {};
    if (bare === "'" || bare === '"') throw new OpenQuoteError(bare);
    if (bare === "#" && hasComments && word === null) break;
    if (/\s/.test(bare)) {
      if (word !== null) words.push(word);
      word = null;
    } else {
      const text = single ?? double?.replaceAll(/\\([\\"$`])/g, "$1") ?? escaped ?? bare;
      word = `${word ?? ""}${text}`;
    }
  }
  return word === null ? words : [...words, word];
}

/** Characters that need no quoting in a shell. */
const PLAIN = /[\w@%+=:,./ \t-]|[^\0-\x7f\s]/;

/**
 * Finds the first character that a shell might expand, execute or split differently from
 * {@link splitWords}; null if there is none.
 */
export function shellSyntaxIn(line: string): string | null {
  for (const { groups } of line.matchAll(TOKEN)) {
    const { double, escaped, bare } = groups ?? {};
    if (bare !== undefined && !PLAIN.test(bare)) return bare;
    if (escaped === "\n") return escaped;
    const [active] = double?.replaceAll(/\\[^\n]/g, "").match(/[$`\\]/) ?? [];
    if (active !== undefined) return active;
  }
  return null;
}
