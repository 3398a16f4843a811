import { dumpCommand } from "../../labs/parts/dump_command.ts";
import type { Report } from "../schema.ts";
import { curlVerifyCommand, localVerifyCommand } from "../text_parts/dump_commands.ts";

/**
 * Assay can't tell which program wrote a submitted dump, so printed commands use a placeholder. The
 * name in `reproduce` is only the lab's default, and may not be the user's.
 */

export const YOUR_PROGRAM = "./YOUR_PROGRAM";

/** Whether the report is for a built-in lab, whose expected dump Assay simulates. */
export function isFromBuiltInLab({ provenance }: Pick<Report, "provenance">): boolean {
  return provenance === "published" || provenance === "computed";
}

/** The scenario's flags; null outside a built-in lab. */
export function flagsOf({ reproduce }: Report): string | null {
  return reproduce.arguments?.flags.join(" ") ?? null;
}

/**
 * Explains how to fill in the placeholder in `command`. Null if it has none, or if the course's
 * program takes no subcommand.
 */
export function describePlaceholder(
  command: string | null,
  courseCommand: string | undefined,
): string | null {
  return courseCommand === undefined || !command?.includes(YOUR_PROGRAM)
    ? null
    : `Include any subcommand in ${YOUR_PROGRAM} (./${courseCommand}). After --program or PROGRAM=, put both words in one pair of quotes.`;
}

/**
 * Builds the command that checks a new dump. It uses a pipe instead of a redirect, so that running
 * it with the placeholder still in place doesn't truncate a file.
 */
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
