import { mkdirSync, truncateSync } from "node:fs";
import { dirname } from "node:path";
import { optionValues } from "../lab_folder/lab_option.ts";
import type { CommandLine } from "../options.ts";
import { isOverwritten, outputFilesOf, unwritable } from "./check_files.ts";
import { fileIdentity } from "./file_identity.ts";
import { findInputs, withoutNames } from "./find_inputs.ts";
import { findPathsIn } from "./program_files.ts";
import { isOldReport } from "./recognise_report.ts";

/** If a run ends without a report, a CI system with a reused workspace would show the previous one. So `exam` and `random` clear it. */

/** Call this before parsing. The command line may still be rejected, so it clears only Assay's reports, and none that may be an input. */
export async function clearStaleReports(args: readonly string[]): Promise<void> {
  const reports = optionValues(args, "output").filter(
    (file) => file !== "-" && isOverwritten(file) && isOldReport(file),
  );
  if (reports.length === 0) return;
  // After a mistyped option or missing quotes, any other word may be meant as an input.
  const others = args.filter(
    (word, i) => !word.startsWith("--output=") && args[i - 1] !== "--output",
  );
  const inputs = await findInputs(args, withoutNames(others.flatMap(findPathsIn)));
  for (const file of reports) {
    if (inputs.has(fileIdentity(file) ?? "")) continue;
    try {
      truncateSync(file);
    } catch {
      // checkOutputs says why it can't be written.
    }
  }
}

/** Call this after the last check of the command line, and before the first run. It clears all output files, and creates their folders. */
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
