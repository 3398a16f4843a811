/**
 * Builds the manual's search index. It reads the rendered HTML instead of the Markdown, so that
 * entries have the served text and anchors.
 */

import type { ManualEntry } from "../report/links/manual_entry.ts";
import type { RenderedPage } from "./manual_markup.ts";
import type { Page } from "./manual_sources.ts";

/** Captures a heading's anchor, its content, and everything up to the next heading. */
const SECTION = /<h\d id="([^"]*)">(.*?)<\/h\d>(.*?)(?=<h\d id="|$)/gs;
const CODE_BLOCK = /<pre\b.*?<\/pre>/gs;
/** The first cell of a table row, a cell with a single word or number, or emphasised text. */
const KEYWORD = /<tr>\s*<td.*?<\/td>|<td>\w+<\/td>|<(strong|em)>.*?<\/\1>/gs;
/** Anything longer is a sentence, not a term that is being defined. */
const MAX_KEYWORD_LENGTH = 32;
const BLOCK_END = /<\/(?:p|li|tr)>/;
/** The end of a table cell, if the next one in its row has content. */
const CELL_BOUNDARY = /<\/t[dh]>\s*(?=<t[dh][^>]*>(?!<\/))/g;

/** Returns an entry for each of a page's headings. `part` is the title of the page's tab. */
export function indexPage(page: Page & RenderedPage, part: string): ManualEntry[] {
  return [...page.markup.matchAll(SECTION)].map(([, anchor, heading = "", body = ""]) => {
    const prose = body.replace(CODE_BLOCK, "").replace(CELL_BOUNDARY, " · ");
    const keywords = (body.match(KEYWORD) ?? []).map(extractText);
    return {
      url: `${page.address}#${anchor}`,
      part,
      pageTitle: extractText(page.title),
      heading: extractText(heading),
      keywords: keywords.filter(({ length }) => length <= MAX_KEYWORD_LENGTH).join("\n"),
      prose: extractLines(prose.split(BLOCK_END)),
      codeBlocks: extractLines(body.match(CODE_BLOCK) ?? []),
    };
  });
}

function extractLines(blocks: readonly string[]): string {
  return blocks.map(extractText).filter(Boolean).join("\n");
}

function extractText(markup: string): string {
  return markup
    .replace(/<[^>]*>/g, "")
    .replace(/\s+/g, " ")
    .replaceAll("&lt;", "<")
    .replaceAll("&gt;", ">")
    .replaceAll("&quot;", '"')
    .replaceAll("&#39;", "'")
    .replaceAll("&amp;", "&")
    .trim();
}
