/** Renders a search result: its heading, its page, and an excerpt with the matches marked. */

import type { ManualMatch } from "./ranking.ts";
import { expandToken, TOKEN } from "./terms.ts";

const EXCERPT_LENGTH = 140;
/** How many characters an excerpt shows before its first match. */
const LEAD_LENGTH = 40;

export function renderResultLink(match: ManualMatch): HTMLAnchorElement {
  const { url, heading, part, pageTitle } = match.entry;
  const link = Object.assign(document.createElement("a"), { href: url });
  link.append(
    renderMarked("strong", heading, match.terms),
    renderMarked("small", heading === pageTitle ? part : `${part} › ${pageTitle}`, []),
    renderMarked("span", chooseExcerpt(match), match.terms),
  );
  return link;
}

/** Quotes the line with the most terms. In a tie, prefers the line whose match comes earliest. */
function chooseExcerpt({ entry, terms }: ManualMatch): string {
  const hasProseMatch = findHits(`${entry.heading} ${entry.prose}`, terms).length > 0;
  const source = hasProseMatch ? entry.prose : `${entry.prose}\n${entry.codeBlocks}`;
  let best = { line: "", count: -1, offset: 0 };
  for (const line of source.split("\n")) {
    const hits = findHits(line, terms);
    const lineTerms = hits.flatMap(([token]) => expandToken(token));
    const count = terms.filter((term) => lineTerms.includes(term)).length;
    const offset = hits[0]?.index ?? 0;
    const isBetter = count === best.count ? offset < best.offset : count > best.count;
    if (isBetter) best = { line, count, offset };
  }
  return clipAround(best.line, best.offset);
}

function clipAround(line: string, offset: number): string {
  if (line.length <= EXCERPT_LENGTH) return line;
  const start = line.lastIndexOf(" ", offset - LEAD_LENGTH) + 1;
  const end = line.indexOf(" ", start + EXCERPT_LENGTH);
  const text = end < 0 ? line.slice(start) : `${line.slice(start, end)} …`;
  return start > 0 ? `… ${text}` : text;
}

function findHits(text: string, terms: readonly string[]): RegExpExecArray[] {
  const tokens = [...text.matchAll(TOKEN)];
  return tokens.filter(([token]) => expandToken(token).some((term) => terms.includes(term)));
}

function renderMarked(tag: string, text: string, terms: readonly string[]): HTMLElement {
  const element = document.createElement(tag);
  let end = 0;
  for (const { 0: token, index } of findHits(text, terms)) {
    const mark = Object.assign(document.createElement("mark"), { textContent: token });
    element.append(text.slice(end, index), mark);
    end = index + token.length;
  }
  element.append(text.slice(end));
  return element;
}
