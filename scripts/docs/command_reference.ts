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

/** Describes an option under only one command. The others link straight to it. */
function buildOptionRows(help: CommandHelp, options: readonly OptionHelp[]): string[][] {
  const byCommand = Map.groupBy(options, (option) => findDescribingCommand(option) ?? help);
  const described = (byCommand.get(help) ?? []).map(([syntax, text]) => [code(syntax), text]);
  byCommand.delete(help);
  const linked = [...byCommand].map(([{ name }, shared]) => [
    shared.map(([syntax]) => code(syntax.replace(/(?<=\w) .*/, ""))).join(", "),
    `See [${code(name)}](#assay-${name}).`,
  ]);
  return [...described, ...linked];
}

function findDescribingCommand(option: OptionHelp): CommandHelp | undefined {
  const [, , detailsIn] = option;
  if (detailsIn !== undefined) return COMMAND_HELP.find(({ name }) => name === detailsIn);
  return COMMAND_HELP.find(({ options }) =>
    Object.values(options)
      .flat()
      .some((other) => isDeepStrictEqual(other, option)),
  );
}

function formatBlock(language: string, text: string): string {
  return `\`\`\`${language}\n${text}\n\`\`\``;
}
