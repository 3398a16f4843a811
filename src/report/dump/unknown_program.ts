import { dumpCommand } from "../../labs/parts/dump_command.ts";
import type { Report } from "../schema.ts";

/** A submitted dump doesn't say which program wrote it. `reproduce` has the lab's usual name, which a report must not pass off as the user's. */

export const YOUR_PROGRAM = "./YOUR_PROGRAM";

/** Whether Assay has simulated the expected dump. */
export function isOfBuiltInLab({ provenance }: Pick<Report, "provenance">): boolean {
  return provenance === "published" || provenance === "computed";
}

/** The scenario's flags; null if the report has no command line. */
export function flagsOf({ reproduce: { command } }: Report): string | null {
  return /--.*/.exec(command ?? "")?.[0] ?? null;
}

/** The command that checks a new dump. It is a pipe, so that pasting it with the placeholder empties no file. */
export function rerunWithPlaceholder(report: Report): string | null {
  const { curl, assay } = report.reproduce;
  const flags = flagsOf(report);
  const check = curl?.replace("@dump.bin", "@-") ?? assay?.replace(/ dump\.bin$/, " -");
  if (flags === null || check === undefined) return null;
  return `${dumpCommand(`${YOUR_PROGRAM} ${flags}`, report.after)} | ${check}`;
}
