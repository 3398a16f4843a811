import type { Exam } from "../../exam/exam.ts";
import type { FlagSettings } from "../../exam/executions/capabilities.ts";
import { readFlagSettings } from "../../exam/plan/flag_settings.ts";
import type { Scenario } from "../../labs/lab.ts";
import { leftOutFlagOf } from "../../labs/scenario_flags.ts";
import { dumpFileField } from "../../report/text_parts/printed_files.ts";
import { type CommandLine, timeoutOf } from "../arguments/options.ts";
import { UsageError } from "../arguments/usage.ts";
import type { ExecutionSettings } from "./program.ts";

export interface ProgramSettings extends ExecutionSettings, FlagSettings {}

/** Reads --timeout, --without and --require. */
export function settingsOf(
  commandLine: CommandLine,
  lab: Parameters<typeof readFlagSettings>[1],
): ProgramSettings {
  const flags = readFlagSettings((option) => commandLine.texts(option), lab);
  return {
    ...flags,
    timeoutMilliseconds: timeoutOf(commandLine),
    namedFiles: commandLine.namedFiles,
  };
}

/** Returns the report fields that record how Assay was invoked, for printed commands. */
export function invocationFields(
  commandLine: CommandLine,
): Pick<Exam, "assay" | "timeout_seconds" | "dump_file"> {
  const isGiven = commandLine.text("timeout") !== undefined;
  return {
    assay: commandLine.assay,
    ...(isGiven && { timeout_seconds: timeoutOf(commandLine) / 1000 }),
    ...dumpFileField(commandLine.namedFiles),
  };
}

/** Throws a UsageError if the scenario needs a flag that --without excludes. */
export function checkScenarioFlags(scenario: Scenario, { without }: ExecutionSettings): void {
  const name = leftOutFlagOf(scenario, without);
  if (name !== undefined) {
    throw new UsageError(`the scenario needs --${name}, which --without excludes`);
  }
}
