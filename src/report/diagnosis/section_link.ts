import { LABEL_WIDTH } from "../words/labelled.ts";
import { anchorOfHeading, specificationOf } from "./specification_address.ts";

/** How a log names a section of the specification: `LAB.md, "Node state"`. */
const CITATION = /\b([a-z]+)\.md, "([^"]+)"/;
/** Matches a line's label or indentation. */
const MARGIN = new RegExp(`^(?: {0,2}[a-z][a-z ]{${LABEL_WIDTH - 2}} | *)`);

/**
 * Adds the URL of the first section that a log names, below that line. An oracle's reader has no checkout with these files. A log
 * that already links to that page stays as it is.
 */
export function withSectionLink(log: string, origin: string): string {
  const lines = log.split("\n");
  const at = lines.findIndex((line) => CITATION.test(line));
  const line = lines[at] ?? "";
  const [, page, title] = CITATION.exec(line) ?? [];
  if (page === undefined || title === undefined) return log;
  const url = `${origin}${specificationOf(page)}#`;
  if (log.includes(url)) return log;
  const margin = " ".repeat(MARGIN.exec(line)?.[0].length ?? 0);
  return lines.toSpliced(at + 1, 0, margin + url + anchorOfHeading(title)).join("\n");
}
