/** Guesses which flag an argument lacks. The guess is only for error messages, and never runs. */

import { hashInText } from "../../base/hash_text.ts";
import { plural } from "../../base/text/plural.ts";
import { shellWord } from "../../base/text/shell_word.ts";
import { REGISTRY } from "../../labs/registry.ts";
import { labNamed } from "../../labs/usual_names.ts";
import { hasLabFiles } from "../lab_folder/lab_option.ts";
import { isAbsent } from "../system/files.ts";
import { UsageError } from "./usage.ts";

/** The options that the command accepts, but that weren't passed or may be repeated. */
export type UnusedOptions = ReadonlySet<string>;

const matches = (pattern: RegExp) => (word: string) => pattern.test(word);
const isBuiltInLab = (word: string) => labNamed(REGISTRY, word) !== undefined;

/** Recognises an option's value. The first unused option that fits wins. */
const VALUE_TESTS: Readonly<Record<string, (word: string) => boolean>> = {
  lab: (word) => isBuiltInLab(word) || hasLabFiles(word),
  sha256: (word) => hashInText(word) !== null,
  scenario: matches(/^[A-Z]\d*$/),
  suite: matches(/^(published|basic|catalogue|thorough|auto)$|\.tsv$/),
  endpoint: matches(/^https?:\/\//),
  layout: matches(/\.ksy$/),
  proto: matches(/\.proto$/),
  test: matches(/^(go|rust|cpp)$/),
  port: matches(/^\d+$/),
  count: matches(/^\d+$/),
  format: matches(/^(text|json|markdown|junit|sarif|tap|html|svg|annotated)$/),
};

/** Rewrites `LAB/A`, `seed=42` or a recognised value as flags; null for any other word. */
function guessFlags(word: string, unused: UnusedOptions): string | null {
  const [, prefix = "", separator, rest = ""] = /^([\w-]+)([=/])([^=].*)$/.exec(word) ?? [];
  if (separator === "=" && unused.has(prefix)) return `--${prefix} ${shellWord(rest)}`;
  if (separator === "/" && isBuiltInLab(prefix) && VALUE_TESTS["scenario"]?.(rest)) {
    return [prefix, rest].flatMap((part) => guessFlags(part, unused) ?? []).join(" ") || null;
  }
  const [name] =
    Object.entries(VALUE_TESTS).find(([option, fits]) => unused.has(option) && fits(word)) ?? [];
  return name === undefined ? null : `--${name} ${shellWord(word)}`;
}

/** Returns `did you mean --scenario A?`, or null if no word looks like an option's value. */
export function suggestFlags(words: readonly string[], unused: UnusedOptions): string | null {
  const guesses = words.flatMap((word) => guessFlags(word, unused) ?? []);
  // Keep one guess per option, because most options can't be repeated.
  const byOption = Map.groupBy(guesses, (guess) => guess.split(" ")[0]);
  const flags = [...byOption.values()].map(([first]) => first);
  return flags.length === 0 ? null : `did you mean ${flags.join(" ")}?`;
}

/** Throws a UsageError if a file argument doesn't exist, and looks like an option's value. */
export function rejectValueAsFile(word: string, unused: UnusedOptions): void {
  // A word with an extension was meant as a file, so no flag would help.
  if (!isAbsent(word) || /^\S*\.\w+$/.test(word)) return;
  const suggestion = suggestFlags([word], unused);
  if (suggestion !== null) throw new UsageError(`${word}: no such file; ${suggestion}`);
}

/** Describes positional arguments that exceed the command's `max`, and how to fix them. */
export function describeStrayArguments(
  words: readonly string[],
  max: number,
  unused: UnusedOptions,
  hasProgram: boolean,
): string {
  const isValue = (word: string) => guessFlags(word, unused) !== null;
  // In `verify LAB dump.bin`, the stray argument is the first one, not the one beyond `max`.
  const stray = (max > 0 ? words.find(isValue) : undefined) ?? (words[max] as string);
  const issue = `unexpected argument ${JSON.stringify(stray)}`;
  if (hasProgram && !isValue(stray)) {
    const repeat = unused.has("program") ? ", and repeat --program for each program" : "";
    return `${issue}; quote a command that contains spaces${repeat}`;
  }
  const suggestion = suggestFlags(words, unused);
  const isProgram = !hasProgram && unused.has("program") && !words.every(isValue);
  if (isProgram) {
    return `${issue}; ${suggestion === null ? "" : `${suggestion} Also `}pass your program with --program`;
  }
  return `${issue}; ${suggestion ?? describeExpected(max, unused)}`;
}

/** Lists the unused options whose values are names, since any word could be one of those. */
function describeExpected(max: number, unused: UnusedOptions): string {
  const names = ["lab", "scenario", "output"].filter((name) => unused.has(name));
  const examples = names.map((name) => `--${name}`).join(" or ");
  const expected = max === 0 ? "only options" : `at most ${plural(max, "argument")}, plus options`;
  return `expected ${expected}${examples && ` such as ${examples}`}`;
}
