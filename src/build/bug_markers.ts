/**
 * Matches a comment such as `<!-- bugs: LAB-BUG LAB-BUG -->`, which names the known bugs that break
 * a step of the specification. It must follow the step's text on the same line, because a comment
 * at the start of a line would end the Markdown paragraph.
 */
const BUG_MARKER = / *<!-- bugs: ([a-z\d -]+) -->/g;

/** Lists the bugs in all of a text's markers, as `LAB-BUG`. */
export function markedBugs(markdown: string): string[] {
  return [...markdown.matchAll(BUG_MARKER)].flatMap(([, bugs = ""]) => bugs.split(" "));
}

export function withoutBugMarkers(markdown: string): string {
  return markdown.replace(BUG_MARKER, "");
}
