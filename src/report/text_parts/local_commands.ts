import { parameterTextsOf } from "../../labs/parts/parameter_types.ts";
import type { Report } from "../schema.ts";
import { visibleWord } from "./visible.ts";

/** The default port of `assay serve`. */
export const DEFAULT_PORT = 8787;

export function parameterOption(name: string): string {
  return name.replaceAll("_", "-");
}

/** Lists the parameters with which a report's case ran. A program may lack a default's flag. */
export function passedParameters(
  report: Pick<Report, "parameters" | "reproduce">,
): [string, string][] {
  const query = report.reproduce.arguments?.query;
  return parameterTextsOf(report.parameters).filter(
    ([name]) => query === undefined || name in query,
  );
}

/** Formats parameters as options: `--seed 1 --nodes 3`. */
export function parameterOptions(parameters: readonly (readonly [string, string])[]): string {
  return parameters.map(([name, text]) => `--${parameterOption(name)} ${text}`).join(" ");
}

/** The report fields that record how the program was run. */
export interface RunSettings {
  readonly required?: readonly string[] | undefined;
  readonly without?: readonly string[] | undefined;
  readonly timeout_seconds?: number | undefined;
}

/**
 * Formats the settings as options, each with a leading space: ` --require dump --without outage`.
 */
export function settingsOptions({ required, without, timeout_seconds }: RunSettings): string {
  const option = (name: string, flags: readonly string[] = []) =>
    flags.length === 0 ? "" : ` --${name} ${flags.map((flag) => flag.slice(2))}`;
  const timeout = timeout_seconds === undefined ? "" : ` --timeout ${timeout_seconds}`;
  return `${option("require", required)}${option("without", without)}${timeout}`;
}

/** The `assay` commands that reports suggest with a --program option. */
export type ProgramCommand = "exam" | "random" | "bisect" | "explain" | "trace";

/** Drops the settings that a command doesn't support: only `exam` has --require. */
export function settingsFor(name: ProgramCommand, settings: RunSettings): RunSettings {
  return name === "exam" ? settings : { ...settings, required: undefined };
}

/**
 * Formats an option with a shell-quoted value. A value that starts with `-` is joined with `=`, or
 * it would be parsed as an option.
 */
export function quotedOption(name: string, value: string): string {
  return `--${name}${value.startsWith("-") ? "=" : " "}${visibleWord(value)}`;
}
