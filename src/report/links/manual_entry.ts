/** One section of the manual in its search index. All fields are plain text, not HTML. */
export interface ManualEntry {
  /** The page's path and the heading's anchor. */
  readonly url: string;
  /** The part of the manual, such as "Reference". */
  readonly part: string;
  readonly pageTitle: string;
  readonly heading: string;
  /** The terms that the section appears to define: its row labels and emphasised words. */
  readonly keywords: string;
  /** One line per paragraph, list item or table row. */
  readonly prose: string;
  readonly codeBlocks: string;
}
