/** Finds the sections of the manual that best match a query. */

import MiniSearch, { type SearchOptions } from "minisearch";
import type { ManualEntry } from "../../report/links/manual_entry.ts";
import { dropStopWords, expandToken, splitNames, splitTokens, stemToken } from "./terms.ts";

/** Ranks a section that defines a term above one that mentions it, and sample output last. */
const FIELD_WEIGHTS = { heading: 3, keywords: 1.5, pageTitle: 0.7, prose: 1, codeBlocks: 0.3 };
/** Multiplies the score of a section that has the query's words next to each other. */
const PHRASE_WEIGHT = 2;

const STRICT: SearchOptions = {
  tokenize: (query) => dropStopWords(splitTokens(query)),
  processTerm: stemToken,
  combineWith: "AND",
  boost: FIELD_WEIGHTS,
  prefix: (term) => term.length > 1,
  // The scores of a prefix's completions add up, so keep them well below an exact match.
  weights: { prefix: 0.1, fuzzy: 0.1 },
  // Penalise length less than usual, because the longest sections are reference tables.
  bm25: { k: 1.2, b: 0.3, d: 0.5 },
};

/** Allows typos, except in numbers, and names that are joined differently. */
const LENIENT: SearchOptions = {
  ...STRICT,
  tokenize: (query) => dropStopWords(splitNames(query)),
  fuzzy: (term) => (/\d/.test(term) ? false : 0.25),
  maxFuzzy: 2,
};

/** Tried in order, until one has results. */
const ATTEMPTS: readonly SearchOptions[] = [STRICT, LENIENT, { ...LENIENT, combineWith: "OR" }];

export interface ManualMatch {
  readonly entry: ManualEntry;
  /** The section's terms that matched. */
  readonly terms: readonly string[];
}

/** Returns all matches, best first. */
export type ManualSearch = (query: string) => ManualMatch[];

export async function createManualSearch(entries: readonly ManualEntry[]): Promise<ManualSearch> {
  const index = new MiniSearch({
    fields: Object.keys(FIELD_WEIGHTS),
    tokenize: splitTokens,
    processTerm: expandToken,
  });
  // Add the entries in chunks, so that the reader can keep typing.
  await index.addAllAsync(entries.map((entry, id) => ({ ...entry, id })));
  const texts = entries.map(({ heading, prose }) => normalisePhrase(`${heading} ${prose}`));
  const searchWords: ManualSearch = (query) => {
    const phrase = normalisePhrase(query);
    const weights = texts.map((text) => (text.includes(phrase) ? PHRASE_WEIGHT : 1));
    const boostDocument = (id: number) => weights[id] ?? 1;
    for (const options of ATTEMPTS) {
      const results = index.search(query, { ...options, boostDocument });
      if (results.length === 0) continue;
      return results.map(({ id, terms }) => ({ entry: entries[id] as ManualEntry, terms }));
    }
    return [];
  };
  return (query) => {
    const defining = findDefinitions(entries, query);
    const isNew = ({ entry }: ManualMatch) => !defining.some((match) => match.entry === entry);
    return [...defining, ...searchWords(query).filter(isNew)];
  };
}

/**
 * Finds the sections that define the label of a pasted message, such as `crashed: …`. The rest of
 * the message has the user's paths and numbers, which match other sections by chance.
 */
function findDefinitions(entries: readonly ManualEntry[], query: string): ManualMatch[] {
  const [, label] = /^([a-z-]+): /.exec(query) ?? [];
  if (label === undefined) return [];
  return entries
    .filter(({ keywords }) => keywords.split(/\n|, /).includes(label))
    .map((entry) => ({ entry, terms: [label] }));
}

function normalisePhrase(text: string): string {
  return text
    .toLowerCase()
    .replace(/[\W_]+/g, " ")
    .trim();
}
