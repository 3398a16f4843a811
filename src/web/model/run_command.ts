import { didYouMean } from "../../base/text/near_names.ts";
import { asSentence } from "../../base/text/sentences.ts";
import { SCENARIO_FLAG } from "../../labs/expand_scenario.ts";
import type { LabPreview, ServedPreview } from "../../report/links/lab_previews.ts";
import type { Subject } from "../../report/links/page_url.ts";
import type { LabSummary } from "../engine/protocol.ts";
import { expandRun, type SummaryNames } from "./named_scenario.ts";
import { parseTableRow } from "./table_row.ts";

/** The run that a command specifies, as a listed scenario or as parameters. */
interface ParsedCommand {
  readonly scenario: string | null;
  readonly parameters: Readonly<Record<string, string>>;
  readonly after: string | null;
  /** One sentence for each invalid argument. */
  readonly errors: readonly string[];
}

type LabFlags = SummaryNames & Pick<LabSummary, "program">;

/**
 * Matches a word of a shell command, which may be partly quoted, or an operator that ends a command
 * or redirects it.
 */
const SHELL_TOKEN =
  /[|;&]+|(?:(?<!\S)[0-9])?[<>]+&?|(?:[^\s"'\\|;&<>]|\\[^\n]|"(?:[^"\\]|\\.)*"|'[^']*')+/gs;
const QUOTED = /\\(.)|"((?:[^"\\]|\\.)*)"|'([^']*)'/gs;
/**
 * A line continuation in a Unix or Windows shell, and the shell's `>` prompt before the next flag.
 * A backtick that ends a word is a closing quote, unless a flag follows.
 */
const LINE_CONTINUATION = /(?:[\\^]|(?<= )`|`(?=\s+-))[ \t]*\r?\n(?:>+(?= +-))?/g;
/** Flags that choose the output, not the run. */
const OUTPUT_FLAGS = ["--dump", "--digests", "--events"];
const AFTER_FLAG = "--dump-after";

/**
 * Reads the flags of the command that ran a program, which may be anywhere in the text. Returns
 * null if the text has no flags.
 */
export function parseRunCommand(text: string, lab: LabFlags): ParsedCommand | null {
  const { program, parameters } = lab;
  const names = new Map([
    ...parameters.map(({ flag, name }) => [flag, name] as const),
    [AFTER_FLAG, AFTER_FLAG],
    [SCENARIO_FLAG, SCENARIO_FLAG],
  ]);
  const known = [...names.keys(), ...OUTPUT_FLAGS];
  const words = splitCommands(parseTableRow(text) ?? text)
    .map((command) => argumentsIn(command.flatMap(splitFlag), program))
    .find((args) => args.length > 0);
  if (words === undefined) return null;
  const flagValues = new Map<string, string>();
  const errors: string[] = [];
  let hasListedFlags = false;
  let hasStrayWord = false;
  for (let i = 0; i < words.length;) {
    const word = words[i++] as string;
    if (OUTPUT_FLAGS.includes(word)) continue;
    if (!isFlag(word)) {
      // Report only the first, because the rest may be a whole log.
      if (!hasStrayWord) errors.push(`${JSON.stringify(word)} isn't a flag or a flag's value.`);
      hasStrayWord = true;
      continue;
    }
    const next = words[i];
    const value = next === undefined || isFlag(next) ? null : next;
    if (value !== null) i++;
    const name = names.get(word);
    if (name === undefined) {
      const flags: string = hasListedFlags ? "remove it." : `its flags are ${known.join(" ")}.`;
      const hint = didYouMean(word, known, flags);
      hasListedFlags ||= hint === flags;
      errors.push(`${program} doesn't support ${word}; ${hint}`);
    } else if (value === null) errors.push(`${word} needs a value.`);
    else if (flagValues.has(name)) errors.push(`${word} appears twice.`);
    else flagValues.set(name, value);
  }
  const after = flagValues.get(AFTER_FLAG) ?? null;
  flagValues.delete(AFTER_FLAG);
  const scenario = flagValues.get(SCENARIO_FLAG) ?? null;
  flagValues.delete(SCENARIO_FLAG);
  const formatName = (name: string) =>
    parameters.find((parameter) => parameter.name === name)?.flag ?? `--${name}`;
  const run = expandRun(lab, { scenario, parameters: Object.fromEntries(flagValues) }, formatName);
  return { ...run, after, errors: [...errors, ...run.errors.map(asSentence)] };
}

export const NO_FLAGS = "Found no flags. Paste the command that you ran.";

/** Parses a command into a subject of `lab`. The subject is null if there are errors. */
export function parseSubject(
  text: string,
  lab: LabFlags,
): { readonly subject: Subject | null; readonly errors: readonly string[] } {
  const command = parseRunCommand(text, lab);
  if (command === null) return { subject: null, errors: [NO_FLAGS] };
  const { errors, ...run } = command;
  return { subject: errors.length > 0 ? null : { lab: lab.id, ...run }, errors };
}

/**
 * Finds the custom lab's cases that match a command. Flags may be in any order, and the words
 * before them may be omitted.
 */
export function casesOfCommand<C extends { readonly flags: string }>(
  text: string,
  cases: readonly C[],
): C[] {
  // Keep the text itself too, because a case's flag may have a hash as its value.
  const commands = [text, parseTableRow(text) ?? []].flat().flatMap(splitCommands).map(callOf);
  const same = cases.flatMap((testCase) => {
    const { front, flags } = callOf(splitCommands(testCase.flags)[0] ?? []);
    const pasted = commands.find((command) => command.flags === flags);
    const isSame = pasted?.front.endsWith(front) || (pasted?.front === "" && flags !== "");
    return isSame && front + flags !== ""
      ? { testCase, words: pasted?.front ? front.length : 0 }
      : [];
  });
  // Prefer the longest match: `tool dump --n 1` runs the case `dump --n 1`, not `--n 1`.
  const most = Math.max(...same.map(({ words }) => words));
  return same.flatMap(({ testCase, words }) => (words === most ? [testCase] : []));
}

/** Normalises a command for comparison: the words before its first flag, and its sorted flags. */
function callOf(command: readonly string[]): { front: string; flags: string } {
  const words = command
    .slice(command.lastIndexOf("--") + 1)
    .flatMap(splitFlag)
    .filter((word) => word !== "--dump");
  const [front = "", ...flags] = words
    .map((word) => `\n${word}`)
    .join("")
    .split("\n--");
  return { front, flags: flags.sort().join("\n--") };
}

export function joinContinuedLines(text: string): string {
  return text.replace(LINE_CONTINUATION, " ");
}

/** Lists the flags in shell input, without their values. */
export function listFlagNames(text: string): string[] {
  return splitCommands(text).flat().flatMap(splitFlag).filter(isFlag);
}

/** Matches the quotes, brackets and punctuation that a log puts around a command's words. */
const PUNCTUATION = /["'`()[\]]|[,:;.](?=["'`)\]\s]|$)/g;

/** Finds each unbroken sequence of flags and their values in a line that may have other words. */
export function listFlagGroups(line: string): string[][] {
  const groups: string[][] = [[]];
  for (const word of line.replace(PUNCTUATION, " ").trim().split(/\s+/).flatMap(splitFlag)) {
    const group = groups.at(-1) as string[];
    const previous = group.at(-1) ?? "";
    const isValue = isFlag(previous) && !OUTPUT_FLAGS.includes(previous) && !isFlag(word);
    if (isValue || /^--[a-z]/i.test(word)) group.push(word);
    else if (group.length > 0) groups.push([]);
  }
  return groups.filter((group) => group.length > 0);
}

/** Splits shell input into commands and their words, dropping redirections. */
function splitCommands(text: string): string[][] {
  const commands: string[][] = [[]];
  let isFile = false;
  for (const [part] of joinContinuedLines(text).matchAll(SHELL_TOKEN)) {
    if (/^[|;&]/.test(part)) commands.push([]);
    else if (/^[0-9]?[<>]/.test(part)) isFile = true;
    else if (isFile) isFile = false;
    else
      commands
        .at(-1)
        ?.push(
          part.replace(
            QUOTED,
            (_, escaped, doubleQuoted, singleQuoted) => escaped ?? doubleQuoted ?? singleQuoted,
          ),
        );
  }
  return commands;
}

/** Extracts the program's arguments, skipping those of a launcher like `cargo run --release --`. */
function argumentsIn(words: readonly string[], program: string): string[] {
  const isProgram = (word: string) => word.replace(/\.\w+$/, "").endsWith(program);
  const programArgs = words.slice(
    Math.max(words.lastIndexOf("--"), words.findLastIndex(isProgram)) + 1,
  );
  const first = programArgs.findIndex(isFlag);
  return first < 0 ? [] : programArgs.slice(first);
}

/**
 * Splits `--seed=5` into two words. Accepts the single dash of Go programs, and the long dash that
 * chat apps substitute for `--`.
 */
function splitFlag(word: string): string[] {
  const [, name, value] = /^(?:--|-(?=[\w-]{2})|[–—])([a-z][\w-]*)(?:=(.*))?$/is.exec(word) ?? [];
  if (name === undefined) return [word];
  return value === undefined ? [`--${name}`] : [`--${name}`, value];
}

/** A word that starts with `---` is a log's separator, not a flag. */
function isFlag(word: string): boolean {
  return word.startsWith("--") && !word.startsWith("---");
}

/** Finds the lab whose program name appears in a command. */
export function labOfCommand<L extends { readonly program: string }>(
  text: string,
  labs: readonly L[],
) {
  const words = text.split(/[^\w-]+/);
  return labs.find(({ program }) => words.includes(program));
}

/**
 * Chooses the lab for pasted text: the one whose program it names, else one whose listed hash it
 * contains, else `current`. Flags can't decide, because several labs have the same ones.
 */
export function chooseLabForText(
  text: string,
  current: LabPreview | ServedPreview,
  labs: readonly (LabPreview | ServedPreview)[],
): LabPreview | ServedPreview {
  const candidates = [current, ...labs];
  // Don't leave a custom lab because of a hash: the program may wrongly follow the built-in rules.
  const byHash = "replaces" in current ? [] : candidates;
  const lowerCase = text.toLowerCase();
  const lab =
    labOfCommand(text, candidates) ??
    byHash.find(({ scenarios }) => scenarios.some(({ sha256 }) => lowerCase.includes(sha256)));
  if (lab === undefined || lab === current) return current;
  return labs.find((other) => "replaces" in other && other.replaces === lab.id) ?? lab;
}
