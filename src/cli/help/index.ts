import { ENGINE_VERSION } from "../../labs/version.ts";
import { type Paint, paragraphs } from "../../report/text_parts/labelled.ts";
import { labNames } from "../arguments/options.ts";
import { wrapText } from "../output/terminal/layout.ts";
import { BASIC_COMMANDS } from "./basic_commands.ts";
import type { CommandHelp } from "./command_help.ts";
import { CUSTOM_LAB_COMMANDS } from "./custom_lab_commands.ts";
import { DEBUGGING_COMMANDS } from "./debugging_commands.ts";
import { EXPLORING_COMMANDS } from "./exploring_commands.ts";
import { EXAMPLE_LAB } from "./shared_options.ts";
import { formatCommandHelp, formatLists } from "./terminal.ts";

const GROUPS = {
  "Start here": BASIC_COMMANDS,
  "Test further and debug": DEBUGGING_COMMANDS,
  "Explore a lab": EXPLORING_COMMANDS,
  "Custom labs and binary files": CUSTOM_LAB_COMMANDS,
};

export const COMMAND_HELP: readonly CommandHelp[] = Object.values(GROUPS).flat();

/** The width of help in a pipe or a wide terminal. */
const MAX_COLUMNS = 100;

/** Formats the help for a command, or the overview of all commands if no name is given. */
export function formatHelp(name?: string, columns = MAX_COLUMNS): string {
  const help = COMMAND_HELP.find((command) => command.name === name);
  const render = (paint: Paint) => (help ? formatCommandHelp(help, paint) : formatOverview(paint));
  return wrapText(render, Math.min(columns, MAX_COLUMNS));
}

function formatOverview(paint: Paint): string {
  const lists = Object.entries(GROUPS).map(
    ([title, commands]) =>
      [title, commands.map(({ name, summary }) => [`assay ${name}`, summary] as const)] as const,
  );
  return paragraphs([
    [paint("prose", `assay ${ENGINE_VERSION}, a conformance oracle on the command line`)],
    ...formatLists(Object.fromEntries(lists), paint),
    [
      paint("prose", "If you implemented Assay's specification, test your program against it:"),
      `  assay exam --lab ${EXAMPLE_LAB} --suite auto --program ./my-program`,
      paint("prose", "If you followed the course, compare your ports with each other:"),
      `  assay exam --lab ${EXAMPLE_LAB} --suite auto --cross --program ./a --program ./b`,
    ],
    [
      paint(
        "prose",
        `--lab takes a built-in lab (${labNames()}) or a custom lab, which is a folder of test cases for your own program. Custom labs work with exam, random, verify, expected, bisect, diff, annotate, record, export and serve.`,
      ),
    ],
    [
      paint(
        "prose",
        "Assay exits with 0 if everything matches, 1 if something differs, and 2 if there is no verdict: the command line was invalid, or the program crashed, hit the timeout or printed something other than a hash.",
      ),
    ],
    [
      paint("prose", "Run `assay COMMAND --help` to see a command's options."),
      paint("prose", "To turn colours on or off, add `--color always` or `--color never`."),
    ],
  ]);
}
