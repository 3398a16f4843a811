import { shellWord } from "../../base/text/shell_word.ts";
import { dumpToFileCommand } from "../../labs/parts/dump_command.ts";
import { recordingProgram } from "../../recorded/manifest.ts";
import type { Case, Exam } from "../exam/exam.ts";
import type { Report } from "../schema.ts";
import { visible } from "./visible.ts";

/** The default port of `assay serve`. */
export const DEFAULT_PORT = 8787;

/** The option of the command line that sets a lab's parameter: its name in the API, with dashes. */
export function parameterOption(name: string): string {
  return name.replaceAll("_", "-");
}

/** The parameters of a report that have a value, as text. */
export function givenParameters({ parameters }: Pick<Report, "parameters">): [string, string][] {
  return Object.entries(parameters)
    .filter(([, value]) => value !== null && !(Array.isArray(value) && value.length === 0))
    .map(([name, value]) => [name, Array.isArray(value) ? value.flat().join(",") : String(value)]);
}

/** Parameters as options: `--seed 1 --nodes 3`. */
export function parameterOptions(parameters: readonly (readonly [string, string])[]): string {
  return parameters.map(([name, text]) => `--${parameterOption(name)} ${text}`).join(" ");
}

/** The members `program` and `command` of a report's `reproduce`. */
export function programLines(command: string, after: number | null) {
  return { program: dumpToFileCommand(command, after), command };
}

/** The members of a report that say how its program was run. */
export interface RunSettings {
  readonly required?: readonly string[] | undefined;
  readonly without?: readonly string[] | undefined;
  readonly timeout_seconds?: number | undefined;
}

/** The options that run a program in the same way again, each after a space: ` --require dump --without outage`. */
export function settingsOptions({ required, without, timeout_seconds }: RunSettings): string {
  const option = (name: string, flags: readonly string[] = []) =>
    flags.length === 0 ? "" : ` --${name} ${flags.map((flag) => flag.slice(2))}`;
  const timeout = timeout_seconds === undefined ? "" : ` --timeout ${timeout_seconds}`;
  return `${option("require", required)}${option("without", without)}${timeout}`;
}

/** The commands that are printed with a program. */
export type ProgramCommand = "exam" | "random" | "bisect" | "explain";

/** The settings that a command takes: only an exam has --require. */
export function settingsFor(name: ProgramCommand, settings: RunSettings): RunSettings {
  return name === "exam" ? settings : { ...settings, required: undefined };
}

/** The flags to require if one case runs alone. There, a program may decline an output that its other cases showed it to have. */
export function requiredInRerun(
  { required = [], compared, folder }: Exam,
  { trouble_in }: Case,
): string[] {
  // Most labs in folders require the dump anyway.
  const optional =
    folder && !compared?.hash ? (["digests"] as const) : (["dump", "digests"] as const);
  const declined = optional.filter((name) => name === trouble_in && compared?.[name]);
  return [...new Set([...required, ...declined.map((name) => `--${name}`)])];
}

/** Whether --require names a flag of scenarios. The exam may then add a case that --scenario can't select in a suite file. */
export function mayAddCases({ required = [] }: RunSettings): boolean {
  return required.some((flag) => !["--hash", "--dump", "--digests"].includes(flag));
}

/** An option with any value. Without `=`, a value such as `--steps 5` would be read as an option. */
export function quotedOption(name: string, value: string): string {
  return `--${name}${value.startsWith("-") ? "=" : " "}${shellWord(visible(value))}`;
}

/** The `suite` of the exam that `assay bisect` writes. */
export const BISECTION = "bisection";

/** The suite of the exam that `assay explain` runs, whose report must not suggest that command. */
export const EXPLANATION = "explanation";

/** The reference with which `assay bisect` can show a program's first wrong state; null if none is known, or it gets no --dump-after. */
export function referenceToBisect(
  { program, without }: Pick<Exam, "program"> & RunSettings,
  { reference, recorded_by }: NonNullable<Exam["folder"]>,
): string | null {
  const known = reference ?? recordingProgram(recorded_by);
  // A program that has changed since it was recorded would agree with itself.
  return known === program || without?.includes("--dump-after") ? null : known;
}

/**
 * The `assay NAME` command for one case of a lab in a folder. `reference` is the program that writes the expected dump; null to use
 * the recorded dump.
 */
export function folderCommand(
  name: "exam" | "bisect",
  exam: Pick<Exam, "assay" | "program"> & RunSettings,
  { path, flags, suite, ignored = [], options: others = [] }: NonNullable<Exam["folder"]>,
  scenario: string,
  { reference, steps = null }: { reference: string | null; steps?: string | null },
): string {
  const { assay = "assay", program } = exam;
  const options = [
    ["lab", path],
    ...(suite === undefined ? [] : [["suite", suite]]),
    ...(flags === null ? [["scenario", scenario]] : []),
    ...(reference === null ? [] : [["reference", reference]]),
    ["program", program],
    ...(steps === null ? [] : [["steps", steps]]),
    ...ignored.map((field) => ["ignore", field]),
    ...others.map(({ name, value }) => [name, value]),
  ].map(([option = "", value = ""]) => quotedOption(option, value));
  const end = flags === null ? "" : ` -- ${visible(flags)}`.trimEnd();
  return `${assay} ${name} ${options.join(" ")}${settingsOptions(settingsFor(name, exam))}${end}`;
}
