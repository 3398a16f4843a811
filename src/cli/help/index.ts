import { ENGINE_VERSION } from "../../labs/version.ts";
import { paragraphs } from "../../report/text_parts/labelled.ts";
import { labNames } from "../options.ts";
import { BASIC_COMMANDS } from "./basic_commands.ts";
import type { CommandHelp } from "./command_help.ts";
import { CUSTOM_LAB_COMMANDS } from "./custom_lab_commands.ts";
import { DEBUGGING_COMMANDS } from "./debugging_commands.ts";
import { EXPLORING_COMMANDS } from "./exploring_commands.ts";
import { EXAMPLE_LAB } from "./shared_options.ts";
import { formatCommandHelp, formatLists, wrapProse } from "./terminal.ts";

const GROUPS = {
  "Start here": BASIC_COMMANDS,
  "Test further and debug": DEBUGGING_COMMANDS,
  "Explore a lab": EXPLORING_COMMANDS,
  "Custom labs and binary files": CUSTOM_LAB_COMMANDS,
};

export const COMMAND_HELP: readonly CommandHelp[] = Object.values(GROUPS).flat();

/** Formats the help for a command, or the overview of all commands if no name is given. */
export function formatHelp(name?: string): string {
  const help = COMMAND_HELP.find((command) => command.name === name);
  return help === undefined ? formatOverview() : formatCommandHelp(help);
}

function formatOverview(): string {
  const lists = Object.entries(GROUPS).map(
    ([title, commands]) =>
      [title, commands.map(({ name, summary }) => [`assay ${name}`, summary] as const)] as const,
  );
  return paragraphs([
    [`assay ${ENGINE_VERSION}, a conformance oracle on the command line`],
    ...formatLists(Object.fromEntries(lists)),
    [
      "If you implemented Assay's specification, test your program against it:",
      `  assay exam --lab ${EXAMPLE_LAB} --suite auto --program ./my-program`,
      "If you followed the course, compare your ports with each other:",
      `  assay exam --lab ${EXAMPLE_LAB} --suite auto --cross --program ./a --program ./b`,
    ],
    wrapProse(
      `--lab takes a built-in lab (${labNames()}) or a custom lab, which is a folder of test cases for your own program. Custom labs work with exam, random, verify, expected, bisect, diff, annotate, record, export and serve.`,
    ),
    wrapProse(
      "Assay exits with 0 if everything matches, 1 if something differs, and 2 if there is no verdict: the command line was invalid, or the program crashed, hit the timeout or printed something other than a hash.",
    ),
    ["Run `assay COMMAND --help` to see a command's options."],
  ]);
}
