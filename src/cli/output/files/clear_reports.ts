import { mkdirSync, truncateSync } from "node:fs";
import { dirname } from "node:path";
import { type CommandLine, findPositionals } from "../../arguments/options.ts";
import { optionValues } from "../../lab_folder/lab_option.ts";
import { isOverwritten, outputFilesOf, unwritable } from "./check_files.ts";
import { fileIdentity } from "./file_identity.ts";
import { isOldReport } from "./recognise_report.ts";

/**
 * Clears output files up front. Otherwise, after a run that writes no report, CI with a reused
 * workspace would show the previous one.
 */

/**
 * Clears old reports before the command line is parsed. It may be invalid, so this touches only
 * Assay's own reports, and none that may be an input. With `readsPositionals`, every positional
 * argument is an input, as is every file in one that is a folder.
 */
export async function clearStaleReports(
  args: readonly string[],
  { readsPositionals = false } = {},
): Promise<void> {
  const reports = optionValues(args, "output").filter(
    (file) => file !== "-" && isOverwritten(file) && isOldReport(file),
  );
  if (reports.length === 0) return;
  const { findInputs, listPossibleFiles, withoutNames } = await import("./find_inputs.ts");
  const { findPathsIn } = await import("./program_files.ts");
  const compared = readsPositionals ? findPositionals(args).flatMap(listPossibleFiles) : [];
  // Treat every other argument as a possible input, in case of a typo or missing quotes.
  const others = args.filter(
    (word, i) => !word.startsWith("--output=") && args[i - 1] !== "--output",
  );
  const inputs = await findInputs(args, [
    ...compared,
    ...withoutNames(others.flatMap(findPathsIn)),
  ]);
  for (const file of reports) {
    if (inputs.has(fileIdentity(file) ?? "")) continue;
    try {
      truncateSync(file);
    } catch {
      // checkOutputs reports an unwritable file later.
    }
  }
}

/**
 * Clears all output files and creates their folders. Call this after validation, before any run.
 */
export function clearOutputs(commandLine: CommandLine): void {
  for (const file of outputFilesOf(commandLine)) {
    try {
      mkdirSync(dirname(file), { recursive: true });
      if (isOverwritten(file)) truncateSync(file);
    } catch (error) {
      throw unwritable(file, error);
    }
  }
}
