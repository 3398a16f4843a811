import { type Paint, paintParts, paragraphs } from "../../report/text_parts/labelled.ts";
import { type CommandHelp, formatUsage, type OptionHelp } from "./command_help.ts";

/** Flags and placeholders stand out anyway, so they lose their backticks. They still stay whole. */
const PLAIN_CODE = /`(--\w[^`]*|[A-Z]+)`/;

function paintHelp(text: string, paint: Paint): string {
  return paintParts(text.split(PLAIN_CODE), paint);
}

/** Formats two-column lists under their headings. The second column is aligned across all lists. */
export function formatLists(lists: CommandHelp["options"], paint: Paint): string[][] {
  const rows = Object.values(lists).flat();
  const indent = Math.max(0, ...rows.map(([syntax]) => syntax.length)) + 4;
  const formatRow = ([syntax, text, detailsIn]: OptionHelp) =>
    `  ${syntax}`.padEnd(indent) +
    paintHelp(detailsIn ? `${text} See \`assay ${detailsIn}\`.` : text, paint);
  return Object.entries(lists).map(([title, list]) => [
    paint("prose", `${title}:`),
    ...list.map(formatRow),
  ]);
}

export function formatCommandHelp(help: CommandHelp, paint: Paint): string {
  const examples = help.examples?.map((example) => `  ${example}`) ?? [];
  return paragraphs([
    [formatUsage(help)],
    ...help.paragraphs.map((paragraph) => [paintHelp(paragraph, paint)]),
    ...formatLists(help.options, paint),
    examples.length === 0 ? [] : [examples.length === 1 ? "Example:" : "Examples:", ...examples],
  ]);
}
