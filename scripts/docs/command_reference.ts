/** Generates each command's section in docs/reference/commands.md from the data behind `--help`. */

import { isDeepStrictEqual } from "node:util";
import { type CommandHelp, formatUsage, type OptionHelp } from "../../src/cli/help/command_help.ts";
import { COMMAND_HELP } from "../../src/cli/help/index.ts";
import { code, table } from "./reference.ts";

export function buildCommandReference(): string {
  return COMMAND_HELP.flatMap(buildSection).join("\n\n");
}

function buildSection(help: CommandHelp): string[] {
  const tables = Object.entries(help.options).map(([title, options]) =>
    table([title.toLowerCase(), "description"], buildOptionRows(help, options)),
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

/** Describes an option only under the first command that has it. Later commands link there. */
function buildOptionRows(help: CommandHelp, options: readonly OptionHelp[]): string[][] {
  const byCommand = Map.groupBy(options, (option) => findFirstCommandWith(option) ?? help);
  const described = (byCommand.get(help) ?? []).map(([syntax, text]) => [code(syntax), text]);
  byCommand.delete(help);
  const linked = [...byCommand].map(([{ name }, shared]) => [
    shared.map(([syntax]) => code(syntax.replace(/(?<=\w) .*/, ""))).join(", "),
    `See [${code(name)}](#assay-${name}).`,
  ]);
  return [...described, ...linked];
}

function findFirstCommandWith(option: OptionHelp): CommandHelp | undefined {
  return COMMAND_HELP.find(({ options }) =>
    Object.values(options)
      .flat()
      .some((other) => isDeepStrictEqual(other, option)),
  );
}

function formatBlock(language: string, text: string): string {
  return `\`\`\`${language}\n${text}\n\`\`\``;
}
