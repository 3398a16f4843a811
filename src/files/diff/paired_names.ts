export interface PairedNames {
  /** In natural order: 9.bin before 10.bin. */
  readonly pairs: readonly (readonly [a: string, b: string])[];
  /** Names without a partner. */
  readonly only: readonly [a: readonly string[], b: readonly string[]];
  /** How different names were paired, as sentences. */
  readonly notes: readonly string[];
  /** For each pair of similar names, by its first name: the word that only each has, or "". */
  readonly differingWords: ReadonlyMap<string, TwoWords>;
}

type TwoWords = readonly [a: string, b: string];

interface SimilarName {
  readonly name: string;
  readonly words: TwoWords;
}

const WORD = /[^\s_./\\-]*\p{L}[^\s_./\\-]*/gu;

/** Matches the paths of the metadata files of macOS Finder and Windows Explorer. */
export const DESKTOP_METADATA = /(^|\/)(\.DS_Store|Thumbs\.db|desktop\.ini|\._[^/]*)$/i;

/**
 * Pairs file names that are equal, or differ only in case or Unicode form. If none do, pairs names
 * that differ in one word.
 */
export function pairNames(a: readonly string[], b: readonly string[]): PairedNames {
  const [left, right] = [new Set(a), new Set(b)];
  const pairs: (readonly [string, string])[] = [];
  const pair = (expectedName: string, actualName: string): void => {
    pairs.push([expectedName, actualName]);
    left.delete(expectedName);
    right.delete(actualName);
  };
  for (const name of left) if (right.has(name)) pair(name, name);
  const notes: string[] = [];
  const near = Map.groupBy(right, normaliseName);
  for (const expectedName of left) {
    const [actualName, ...more] = near.get(normaliseName(expectedName)) ?? [];
    if (actualName === undefined || more.length > 0 || !right.has(actualName)) continue;
    const isCase = expectedName.normalize("NFC") !== actualName.normalize("NFC");
    const how = isCase ? "letter case" : "Unicode normalisation";
    notes.push(`${expectedName} and ${actualName} differ in ${how}`);
    pair(expectedName, actualName);
  }
  // If some names match exactly, job1.passed and job1.failed are a real difference, not a naming
  // pattern.
  const similar = pairs.length === 0 ? pairByWordSubstitution(a, b) : null;
  const differingWords = new Map<string, TwoWords>();
  for (const [expectedName, { name, words }] of similar?.pairs ?? []) {
    pair(expectedName, name);
    differingWords.set(expectedName, words);
  }
  if (similar !== null) notes.push(`files were paired by similar names: ${similar.how}`);
  const natural = new Intl.Collator("en", { numeric: true });
  pairs.sort(([nameA], [nameB]) => natural.compare(nameA, nameB));
  return { pairs, only: [[...left], [...right]], notes, differingWords };
}

/** Whether `word` is a whole word of a path, apart from case and Unicode form. */
export function hasWord(path: string, word: string): boolean {
  return normaliseName(path).match(WORD)?.includes(normaliseName(word)) === true;
}

/**
 * Folds case and Unicode composition (é as one or two code points), which some file systems ignore.
 */
function normaliseName(name: string): string {
  return name.normalize("NFC").toLowerCase();
}

/**
 * Pairs names by the one-word substitution that fits the most files, such as a project's name. One
 * side may lack the word.
 */
function pairByWordSubstitution(expected: readonly string[], actual: readonly string[]) {
  const [expectedNames, actualNames] = [namesByRest(expected), namesByRest(actual)];
  /** For each substitution of a word, the file names that it pairs. */
  const pairsBySubstitution = new Map<string, Map<string, SimilarName>>();
  for (const [rest, inExpected] of expectedNames) {
    const inActual = actualNames.get(rest);
    if (
      inExpected === null ||
      inActual == null ||
      differOnlyInDigits(inExpected.word, inActual.word)
    )
      continue;
    const [word, otherWord] = [inExpected.word, inActual.word];
    const isWord = word !== "" && otherWord !== "";
    const how = isWord ? `${otherWord} replaces ${word}` : `ignoring ${word || otherWord}`;
    const pairs = pairsBySubstitution.get(how) ?? new Map<string, SimilarName>();
    pairs.set(inExpected.name, { name: inActual.name, words: [word, otherWord] });
    pairsBySubstitution.set(how, pairs);
  }
  const [best, next] = [...pairsBySubstitution].sort(([, a], [, b]) => b.size - a.size);
  // Require two pairs and a clear winner: accepted.txt and rejected.txt also differ in one word.
  if (best === undefined || best[1].size < 2 || best[1].size === next?.[1].size) return null;
  return { how: best[0], pairs: best[1] };
}

/** Detects words like step1 and step2, which name different steps and must not be paired. */
function differOnlyInDigits(word: string, otherWord: string): boolean {
  return word.replaceAll(/\d+/g, "") === otherWord.replaceAll(/\d+/g, "");
}

/**
 * Indexes each name by what remains when one word is removed. A key that several names share maps
 * to null.
 */
function namesByRest(names: readonly string[]) {
  const byRest = new Map<string, { readonly name: string; readonly word: string } | null>();
  for (const name of names) {
    const rests = [{ rest: name, word: "" }];
    for (const { 0: word, index } of name.matchAll(WORD)) {
      const [before, after] = [name.slice(0, index), name.slice(index + word.length)];
      rests.push({ rest: `${before}*${after}`, word });
      // Also drop the separator beside the word.
      rests.push({ rest: before.replace(/[\s_-]$/, "") + after, word });
      if (before === "") rests.push({ rest: after.replace(/^[\s_-]/, ""), word });
    }
    for (const { rest, word } of rests) {
      // A shared extension isn't enough to pair two names.
      if (!/[\p{L}\d]/u.test(rest.replace(/\.[^.]*$/, ""))) continue;
      const known = byRest.get(rest);
      byRest.set(rest, known === undefined || known?.name === name ? { name, word } : null);
    }
  }
  return byRest;
}
