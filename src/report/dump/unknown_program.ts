import { dumpCommand } from "../../labs/parts/dump_command.ts";
import type { Report } from "../schema.ts";
import { curlVerifyCommand, localVerifyCommand } from "../words/dump_commands.ts";

/** A submitted dump doesn't say which program wrote it. `reproduce` has the lab's usual name, which a report must not pass off as the user's. */

export const YOUR_PROGRAM = "./YOUR_PROGRAM";

/** Whether Assay has simulated the expected dump. */
export function isOfBuiltInLab({ provenance }: Pick<Report, "provenance">): boolean {
  return provenance === "published" || provenance === "computed";
}

/** The scenario's flags; null outside a built-in lab. */
export function flagsOf({ reproduce }: Report): string | null {
  return reproduce.arguments?.flags.join(" ") ?? null;
}

/** The line below a command with the placeholder; null unless the course's program takes a subcommand. */
export function describePlaceholder(courseCommand: string | undefined): string | null {
  return courseCommand === undefined
    ? null
    : `${YOUR_PROGRAM} includes any subcommand, such as ./${courseCommand}. Quote it unless it starts the command.`;
}

/** The command that checks a new dump. It is a pipe, so that pasting it with the placeholder empties no file. */
export function rerunWithPlaceholder({ lab, after, reproduce }: Report): string | null {
  if (reproduce.arguments === undefined) return null;
  const { flags, query, assay = "assay" } = reproduce.arguments;
  const { origin } = reproduce;
  const check =
    origin === undefined
      ? localVerifyCommand(assay, lab, query, "-")
      : curlVerifyCommand(origin, lab, query, "-");
  const dump = dumpCommand([YOUR_PROGRAM, ...flags].join(" "), after);
  return `${dump} | ${check}`;
}
