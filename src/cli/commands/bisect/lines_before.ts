const SHOWN_LINES = 3;

/** Returns numbered context for a line of a text dump: its heading and the few lines before it. */
export function linesBefore(text: Uint8Array, line: number): string[] {
  const lines = new TextDecoder().decode(text).split(/\r?\n/);
  const at = line - 1;
  const from = Math.max(0, at - SHOWN_LINES);
  const heading = headingAbove(lines, at);
  const shown = lines.map(
    (content, i) => `${String(i + 1).padStart(`${line}`.length)}  ${content}`,
  );
  return [
    ...(heading !== null && heading < from ? [shown[heading] ?? ""] : []),
    ...shown.slice(from, at),
  ];
}

/** What headings look like: `[units]`, `# units`, `== units ==`, `units:`. */
const HEADING = /^\s*([[#=*<]|.*:\s*$)/;

/**
 * The last line before `at` that looks like a heading, else the last that is less indented; null if
 * there is neither.
 */
function headingAbove(lines: readonly string[], at: number): number | null {
  const depthOf = (text: string): number => text.search(/\S/);
  const depth = depthOf(lines[at] ?? "");
  const above = lines.slice(0, at);
  const heading = above.findLastIndex((text) => HEADING.test(text) && depthOf(text) <= depth);
  const outer = above.findLastIndex((text) => depthOf(text) >= 0 && depthOf(text) < depth);
  const lineIndex = heading < 0 ? outer : heading;
  return lineIndex < 0 ? null : lineIndex;
}
