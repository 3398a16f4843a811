/** Splits the manual and its queries into search terms. */

/** A word, a number, or a whole name such as `--known-failing` or `last_zxid`. */
export const TOKEN = /(?:--)?[\p{L}\d]+(?:[-_][\p{L}\d]+)*/gu;
const WORD_BOUNDARY = /[-_]+|(?<=[a-z])(?=[A-Z][a-z])/;
const PLURAL_ENDING = /(?<=sh|tch|ss|x)es$|(?<=\w\w[^su])s$/;
const VERB_ENDING = /(?<=[a-z]{4})(ing|ed)$|(?<=[a-z]{5})e$/;
const STOP_WORD = /^(an?|and|are|can|do|does|for|how|i|in|is|it|my|of|on|the|to|what|why|with)$/;

export function splitTokens(text: string): string[] {
  return text.match(TOKEN) ?? [];
}

/** Like `splitTokens`, but also splits names into their words. */
export function splitNames(text: string): string[] {
  return splitTokens(text).flatMap((token) => token.split(WORD_BOUNDARY).filter(Boolean));
}

/** Removes case and common endings, so that "Comparing files" finds "compare a file". */
export function stemToken(token: string): string {
  return token.toLowerCase().replace(PLURAL_ENDING, "").replace(VERB_ENDING, "");
}

/** Lists the terms that find a token: itself, a flag without its dashes, and a name's words. */
export function expandToken(token: string): string[] {
  const spellings = [token, token.replace(/^--/, ""), ...splitNames(token)];
  // Keep the unstemmed word too, so that a half-typed ending still matches as a prefix.
  return [...new Set(spellings.flatMap((word) => [word.toLowerCase(), stemToken(word)]))];
}

/** Drops the filler from a question, unless nothing would be left. */
export function dropStopWords(tokens: string[]): string[] {
  const keywords = tokens.filter((token) => !STOP_WORD.test(token.toLowerCase()));
  return keywords.length > 0 ? keywords : tokens;
}
