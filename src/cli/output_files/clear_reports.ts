import { mkdirSync, truncateSync } from "node:fs";
import { dirname } from "node:path";
import { optionValues } from "../lab_folder/lab_option.ts";
import type { CommandLine } from "../options.ts";
import { isOverwritten, outputFilesOf, unwritable } from "./check_files.ts";
import { fileIdentity } from "./file_identity.ts";
import { findInputs, withoutNames } from "./find_inputs.ts";
import { findPathsIn } from "./program_files.ts";
import { isOldReport } from "./recognise_report.ts";

/**
 * Clears output files up front. Otherwise, after a run that writes no report, CI with a reused
 * workspace would show the previous one.
 */

/**
 * Clears old reports before the command line is parsed. It may be invalid, so this touches only
 * Assay's own reports, and none that may be an input.
 */
export async function clearStaleReports(args: readonly string[]): Promise<void> {
  const reports = optionValues(args, "output").filter(
    (file) => file !== "-" && isOverwritten(file) && isOldReport(file),
  );
  if (reports.length === 0) return;
  // Treat every other argument as a possible input, in case of a typo or missing quotes.
  const others = args.filter(
    (word, i) => !word.startsWith("--output=") && args[i - 1] !== "--output",
  );
  const inputs = await findInputs(args, withoutNames(others.flatMap(findPathsIn)));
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
