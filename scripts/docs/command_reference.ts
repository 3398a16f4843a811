/** Generates each command's section in docs/reference/commands.md from the data behind `--help`. */

import { type CommandHelp, formatUsage } from "../../src/cli/help/command_help.ts";
import { COMMAND_HELP } from "../../src/cli/help/index.ts";
import { code, table } from "./reference.ts";

export function buildCommandReference(): string {
  return COMMAND_HELP.flatMap(buildSection).join("\n\n");
}

function buildSection(help: CommandHelp): string[] {
  const tables = Object.entries(help.options).map(([title, options]) =>
    table(
      [title.toLowerCase(), "description"],
      options.map(([syntax, description]) => [code(syntax), description]),
    ),
  );
  const examples = help.examples?.map((example) => formatBlock("sh", example));
  return [
    `## assay ${help.name}`,
    formatBlock("text", formatUsage(help)),
    ...help.paragraphs,
    ...tables,
    ...(examples === undefined ? [] : ["For example:", ...examples]),
  ];
}

function formatBlock(language: string, text: string): string {
  return `\`\`\`${language}\n${text}\n\`\`\``;
}
