import { paragraphs, wrapped } from "../../report/text_parts/labelled.ts";
import { type CommandHelp, formatUsage, type OptionHelp } from "./command_help.ts";

const WIDTH = 100;
const NO_BREAK_SPACE = "\u00a0";

/**
 * Wraps prose without splitting code. Flags and placeholders stand out anyway, so they lose their
 * backticks.
 */
export function wrapProse(prose: string, width = WIDTH): string[] {
  const plain = prose.replace(/`([^`]+)`/g, (span, code: string) =>
    (/^--\w|^[A-Z]+$/.test(code) ? code : span).replaceAll(" ", NO_BREAK_SPACE),
  );
  return wrapped(plain, width).map((line) => line.replaceAll(NO_BREAK_SPACE, " "));
}

/** Formats two-column lists under their headings. The second column is aligned across all lists. */
export function formatLists(lists: CommandHelp["options"]): string[][] {
  const rows = Object.values(lists).flat();
  const indent = Math.max(0, ...rows.map(([syntax]) => syntax.length)) + 4;
  const formatRow = ([syntax, text, detailsIn]: OptionHelp) =>
    wrapProse(detailsIn ? `${text} See \`assay ${detailsIn}\`.` : text, WIDTH - indent).map(
      (line, i) => (i === 0 ? `  ${syntax}` : "").padEnd(indent) + line,
    );
  return Object.entries(lists).map(([title, list]) => [`${title}:`, ...list.flatMap(formatRow)]);
}

export function formatCommandHelp(help: CommandHelp): string {
  const examples = help.examples?.map((example) => `  ${example}`) ?? [];
  return paragraphs([
    [formatUsage(help)],
    ...help.paragraphs.map((paragraph) => wrapProse(paragraph)),
    ...formatLists(help.options),
    examples.length === 0 ? [] : [examples.length === 1 ? "Example:" : "Examples:", ...examples],
  ]);
}
