import { availableParallelism } from "node:os";
import { basename } from "node:path";
import { type ParseArgsConfig, parseArgs } from "node:util";
import { joinList } from "../../base/text/lists.ts";
import { didYouMean } from "../../base/text/near_names.ts";
import {
  COMPARE_OPTIONS,
  type CompareOptionName,
  listItems,
} from "../../files/diff/compare_options.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import { describeUnknownLab, loadLabs } from "../../labs/lab_entry.ts";
import { resolveScenario } from "../../labs/named_scenarios.ts";
import { type ParameterType, u32, u64 } from "../../labs/parts/parameter_types.ts";
import { REGISTRY } from "../../labs/registry.ts";
import { parameterOption } from "../../report/text_parts/local_commands.ts";
import {
  DUMP_FILE,
  findNamedFiles,
  type NamedFiles,
} from "../../report/text_parts/printed_files.ts";
import { labFolderOf, localLabId, warnOfHiddenFolder } from "../lab_folder/lab_option.ts";
import { describeStrayArguments, type UnusedOptions } from "./stray_arguments.ts";
import { type Invocation, UsageError } from "./usage.ts";

type Options = NonNullable<ParseArgsConfig["options"]>;

const COMPARE_OPTION_SPECS = Object.fromEntries(
  COMPARE_OPTIONS.map(({ name, kind }) => [
    name,
    { type: kind === "flag" ? "boolean" : "string", ...(kind === "list" && { multiple: true }) },
  ]),
) as Record<CompareOptionName, Options[string]>;

/** The options of all commands. Each command takes some of them. */
const OPTION_SPECS = {
  ...COMPARE_OPTION_SPECS,
  scenario: { type: "string" },
  skip: { type: "string", multiple: true },
  without: { type: "string", multiple: true },
  require: { type: "string", multiple: true },
  list: { type: "boolean" },
  "fail-fast": { type: "boolean" },
  after: { type: "string" },
  program: { type: "string" },
  names: { type: "string" },
  suite: { type: "string" },
  jobs: { type: "string" },
  timeout: { type: "string" },
  endpoint: { type: "string" },
  "known-failing": { type: "string" },
  "update-known-failing": { type: "boolean" },
  sha256: { type: "string" },
  count: { type: "string" },
  minutes: { type: "string" },
  cross: { type: "boolean" },
  failovers: { type: "boolean" },
  invariants: { type: "boolean" },
  "no-cause": { type: "boolean" },
  force: { type: "boolean" },
  keep: { type: "boolean" },
  budget: { type: "string" },
  seed: { type: "string" },
  host: { type: "string" },
  port: { type: "string" },
  from: { type: "string" },
  until: { type: "string" },
  step: { type: "string" },
  mark: { type: "string" },
  changes: { type: "boolean" },
  events: { type: "boolean" },
  fields: { type: "string" },
  update: { type: "string", multiple: true },
  test: { type: "string", multiple: true },
  reference: { type: "string" },
  steps: { type: "string" },
  format: { type: "string", multiple: true },
  output: { type: "string", multiple: true },
  color: { type: "string" },
} as const satisfies Options;

/** The options of every command that runs a program. */
export const PROGRAM_OPTIONS = ["program", "timeout", "without"] as const;
/** The options shared by `exam` and by `random` in a built-in lab. */
export const RUN_OPTIONS = [...PROGRAM_OPTIONS, "lab", "jobs", "endpoint"] as const;
export const REPORT_OPTIONS = ["format", "output", "details"] as const;

export type OptionName = keyof typeof OPTION_SPECS;
export const OPTION_NAMES = Object.keys(OPTION_SPECS) as readonly OptionName[];

export interface CommandLine extends Pick<Invocation, "assay" | "effort"> {
  readonly text: (name: OptionName) => string | undefined;
  /** All values of a repeatable option, split at commas. */
  readonly texts: (name: OptionName) => readonly string[];
  /** All values as typed, not split at commas: a command may contain them. */
  readonly all: (name: OptionName) => readonly string[];
  readonly has: (name: OptionName) => boolean;
  /** The lab parameters that were given, by their names in the API. */
  readonly parameters: ReadonlyMap<string, string>;
  readonly positionals: readonly string[];
  readonly unusedOptions: UnusedOptions;
  /** The files that printed commands must leave alone. */
  readonly namedFiles: NamedFiles;
  /** `--format F --output FILE` in pairs; a format without a file goes to standard output. */
  readonly outputs: readonly { readonly format: string; readonly file: string | null }[];
}

export interface CommandSyntax {
  /** Labs whose parameters are also accepted as options. */
  readonly labs?: readonly Lab[];
  readonly positionals?: number;
  /** The default format. */
  readonly format?: string;
  readonly repeated?: readonly OptionName[];
}

/**
 * Parses a command line that may use `optionNames`, and --color, which every command takes. Throws
 * a UsageError if it is invalid.
 */
export function readCommandLine(
  { assay, args, effort }: Invocation,
  optionNames: readonly OptionName[],
  { labs = [], positionals = 0, format = "text", repeated = [] }: CommandSyntax = {},
): CommandLine {
  const options: Options = Object.fromEntries(
    [...optionNames, "color" as const].map((name) => [name, OPTION_SPECS[name]]),
  );
  const parameterNames = new Map<string, string>();
  for (const name of labs.flatMap((lab) => Object.keys(lab.parameters))) {
    parameterNames.set(parameterOption(name), name);
    options[parameterOption(name)] = { type: "string" };
  }
  const parsed = parse(args, options);
  const passedOptions = parsed.tokens.flatMap((token) =>
    token.kind === "option" ? { name: token.name, value: token.value ?? "" } : [],
  );
  const valuesOf = (wanted: string): string[] =>
    passedOptions.filter(({ name }) => name === wanted).map(({ value }) => value);
  const isRepeatable = (name: string): boolean =>
    "multiple" in (options[name] ?? {}) || repeated.includes(name as OptionName);
  const parameters = new Map<string, string>();
  for (const { name, value } of passedOptions) {
    if (!isRepeatable(name) && valuesOf(name).length > 1) {
      throw new UsageError(`--${name} can only be passed once`);
    }
    const parameter = parameterNames.get(name);
    if (parameter !== undefined) parameters.set(parameter, value);
  }
  const outputs = outputsOf(passedOptions, format);
  const unusedOptions = new Set(
    Object.keys(options).filter((name) => isRepeatable(name) || valuesOf(name).length === 0),
  );
  if (parsed.positionals.length > positionals) {
    const hasProgram = valuesOf("program").length > 0;
    throw new UsageError(
      describeStrayArguments(parsed.positionals, positionals, unusedOptions, hasProgram),
    );
  }
  // A rerun is meant to replace a submitted dump.bin, which sha256sum's output names too.
  const texts = [
    ...parsed.positionals.filter((path) => basename(path) !== DUMP_FILE),
    ...passedOptions.flatMap(({ name, value }) => (name === "sha256" ? [] : value)),
  ];
  return {
    assay,
    effort,
    namedFiles: findNamedFiles(texts),
    text: (name) => parsed.values[name] as string | undefined,
    texts: (name) => valuesOf(name).flatMap(listItems),
    all: valuesOf,
    has: (name) => parsed.values[name] === true,
    parameters,
    positionals: parsed.positionals,
    unusedOptions,
    outputs,
  };
}

/**
 * Like {@link readCommandLine}, for a command about a scenario: it also takes --lab, --scenario and
 * the labs' parameters.
 */
export async function readScenarioCommandLine(
  call: Invocation,
  optionNames: readonly OptionName[],
  syntax: CommandSyntax = {},
): Promise<CommandLine> {
  const labs = await labsIn(call.args);
  return readCommandLine(call, ["lab", "scenario", ...optionNames], { ...syntax, labs });
}

/** Pairs each `--output` with the `--format` before it. `usual` is the default; `-` is stdout. */
function outputsOf(
  passedOptions: readonly { readonly name: string; readonly value: string }[],
  usual: string,
): CommandLine["outputs"] {
  const outputs: { format: string; file?: string }[] = [];
  for (const { name, value } of passedOptions) {
    if (name === "format") outputs.push({ format: value });
    if (name !== "output") continue;
    const last = outputs.at(-1);
    if (last === undefined) outputs.push({ format: usual, file: value });
    else if (last.file === undefined) last.file = value;
    else throw new UsageError(`--output ${value} needs its own --format before it`);
  }
  if (outputs.length === 0) outputs.push({ format: usual });
  return outputs.map(({ format, file = "-" }) => ({ format, file: file === "-" ? null : file }));
}

/** The positional arguments of a command line that may be invalid. An unknown option takes no value. */
export function findPositionals(args: readonly string[]): string[] {
  return parseArgs({ args, options: OPTION_SPECS, strict: false }).positionals;
}

function parse(args: readonly string[], options: Options) {
  try {
    return parseArgs({
      args: withDashedValues(args, options),
      options,
      allowPositionals: true,
      strict: true,
      tokens: true,
    });
  } catch (error) {
    const known = Object.keys(options).map((name) => `--${name}`);
    // Leaves out Node's advice on other ways to write the option, which doesn't fit here.
    const [message] = (error as Error).message.split(/\. To specify|\.?\n/);
    const [, unknown = ""] = /^Unknown option '--([^']+)'/.exec(message ?? "") ?? [];
    const remedy = didYouMean(unknown, Object.keys(options), `expected ${known.join(" ")}`, "--");
    throw new UsageError(`${message}; ${remedy}`);
  }
}

/**
 * Turns `--seed -1` into `--seed=-1`. No option here begins with a single dash, so such a word is a
 * value.
 */
function withDashedValues(args: readonly string[], options: Options): string[] {
  const words: string[] = [];
  for (const word of args) {
    const before = words.at(-1) ?? "";
    const isValue = /^-[^-]/.test(word) && options[before.slice(2)]?.type === "string";
    if (isValue && !words.includes("--")) words.push(`${words.pop()}=${word}`);
    else words.push(word);
  }
  return words;
}

export function requireText(commandLine: CommandLine, name: OptionName, expected: string): string {
  const text = commandLine.text(name);
  if (text === undefined || text === "") {
    throw new UsageError(`missing --${name}; expected ${expected}`);
  }
  return text;
}

export function labNames(): string {
  return joinList(
    REGISTRY.map(({ id }) => id),
    "or",
  );
}

/** Loads the built-in lab that `--lab` names. */
export function loadLabOption(commandLine: CommandLine): Promise<Lab> {
  const name = requireText(commandLine, "lab", `${labNames()}, or a custom lab's folder`);
  if (REGISTRY.some(({ id }) => id === name)) warnOfHiddenFolder(name);
  return builtInLab(name);
}

/**
 * Loads a built-in lab by name. Throws a UsageError if there is none, or if the name is a lab's
 * folder.
 */
export async function builtInLab(name: string): Promise<Lab> {
  const labEntry = REGISTRY.find(({ id }) => id === localLabId(name));
  if (labEntry !== undefined) return labEntry.load();
  if (labFolderOf(name) !== null) {
    throw new UsageError(
      `${name} is a custom lab, but this command needs a built-in one; use exam, verify, expected or bisect`,
    );
  }
  throw new UsageError(describeUnknownLab(REGISTRY, name));
}

/**
 * Loads the labs whose parameters the parser must accept. Loading all is slow, so this loads only
 * the one in --lab if that lab accounts for every flag.
 */
export async function labsIn(words: readonly string[]): Promise<readonly Lab[]> {
  const named = REGISTRY.find(({ id }) =>
    words.some((word, i) => word === `--lab=${id}` || (word === id && words[i - 1] === "--lab")),
  );
  const lab = await named?.load();
  const knownOptions = Object.keys({ ...OPTION_SPECS, ...lab?.parameters }).map(parameterOption);
  const passedFlags = words
    .filter((word) => word.startsWith("--"))
    .map((word) => word.split("=")[0]);
  const hasAll = passedFlags.every((option) => knownOptions.includes(option?.slice(2) ?? ""));
  return lab !== undefined && hasAll ? [lab] : loadLabs(REGISTRY);
}

/** Whether the command line specifies a scenario, by id or by parameters. */
export function namesScenario(commandLine: CommandLine): boolean {
  return commandLine.text("scenario") !== undefined || commandLine.parameters.size > 0;
}

/** Resolves `--scenario A` or the lab's parameters, plus any `--after T`. */
export async function resolveScenarioFlags(commandLine: CommandLine, lab: Lab): Promise<Scenario> {
  if (!namesScenario(commandLine)) {
    const required = Object.entries(lab.parameters).filter(([, { required }]) => required);
    const options = required.map(([name]) => `--${parameterOption(name)}`);
    throw new UsageError(
      `missing scenario; pass --scenario ID (see \`assay labs\`), or ${joinList(options)}`,
    );
  }
  return resolveScenario(
    lab,
    {
      scenario: commandLine.text("scenario"),
      parameters: commandLine.parameters,
      after: commandLine.text("after"),
    },
    (name) => `--${parameterOption(name)}`,
  );
}

/** Parses an integer option from `minimum` to `maximum`. Returns `fallback` if it is missing. */
export function integerOption<Fallback extends number | null>(
  commandLine: CommandLine,
  name: OptionName,
  fallback: Fallback,
  minimum: number,
  maximum: number,
): number | Fallback {
  const text = commandLine.text(name);
  return text === undefined ? fallback : readValue(`--${name}`, text, u32(minimum, maximum));
}

/** Parses an option's value. Throws a UsageError if it is invalid. */
export function readValue<T>(option: string, text: string, type: ParameterType<T>): T {
  const value = type.parse(text);
  if (value !== null) return value;
  throw new UsageError(`${option} is ${JSON.stringify(text)}; expected ${type.expected}`);
}

export function seedOf(commandLine: CommandLine): { readonly hi: number; readonly lo: number } {
  return readValue("--seed", commandLine.text("seed") ?? "1", u64);
}

/** How many programs run at a time: --jobs, or one per core. */
export function parseJobs(commandLine: CommandLine): number {
  return integerOption(commandLine, "jobs", availableParallelism(), 1, 256);
}

/** The time limit for a run of the program, in milliseconds. --timeout is in seconds. */
export function timeoutOf(commandLine: CommandLine): number {
  return integerOption(commandLine, "timeout", 60, 1, 86_400) * 1000;
}
