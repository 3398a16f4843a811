/** Replaces the secrets in shell commands with variables, so that a printed command still runs. */

import { quotesOf } from "./shell_word.ts";

const NAME = String.raw`\w*(?:TOKEN|SECRET|PASSWORD|KEY)`;
const FLAG = String.raw`-[\w.-]*(?:token|secret|password|api[-_]?key)`;
const BLANK = String.raw`(?:[ \t]|\\\n)`;
const PLAIN = String.raw`(?!\$\()[^\s;&|()\x60'"\\]`;
const WORD = String.raw`(?:'[^']*'|"(?:\\.|[^"\\])*"|\\.|(?![<>])${PLAIN})*`;
const ASSIGNMENT = `(?:--env=)?(?<name>${NAME})=`;
const OPTION = `(?<flag>${FLAG})(?:=|['"]?${BLANK}+(?!${BLANK}|['"]?-))`;
const LOGIN = String.raw`://[^\s/:{]*(?:\{[^\s/}]*\}[^\s/:{]*)?:(?=(?<password>[^\s/?]+)@)`;
const BEFORE_SECRET = new RegExp(`(?<![^\\s;&|(\`'"])(?:${ASSIGNMENT}|${OPTION})|${LOGIN}`, "gi");

/** `key` and `monkey` are common in code and arguments, so they count only in {@link ASSIGNED}. */
const ORDINARY_NAME = /(?<!_|api)key$|^Key$/;
const COMMAND_START = String.raw`[;&|\n\x60)]|(?<!\w)\(|\b(?:env|export|eval|\w*sh -\w*c)[ \t=]|^`;
const PREAMBLE = String.raw`${BLANK}|['"](?=\w)|-u \w+|-[\w-]*=?|(?:if|then|else|do|time|[{!]) `;
/** The start of a command, up to the end of the assignments that precede its program. */
const ASSIGNED = new RegExp(`(?:${COMMAND_START})(?:${PREAMBLE}|\\w+=${WORD})*`, "gs");

const UNQUOTED_VALUE = new RegExp(`^${WORD}`, "s");
const QUOTED_VALUE = new RegExp(String.raw`^(?:\\[^']|${PLAIN})*`);
const QUOTED_VARIABLE = /^(\\|['"\\]*['"])?\$/;
/** A string within quotes, as in `sh -c 'KEY="a b"'`. */
const INNER_STRING = /^('\\''|'"'"'|\\?"|')((?:\\.|[^\\])*?)\1/s;
const PLACEHOLDER = /\{(dump|input|stream)\}/;
const MIN_FLAG_VALUE_LENGTH = 8;
const FROM_VARIABLE = new RegExp(
  String.raw`^\W*${NAME}="\$(\w+|\{\w+:\?\})"\W*$|\$\{${NAME}(_\d+)?:\?\}`,
  "i",
);

/** For each variable, the text that a masked command shows, and the typed text that it replaces. */
export type MaskedValues = Map<string, { readonly shown: string; readonly typed: string }>;

/** Commands that are printed together share `masked`, and avoid the variables in `allCommands`. */
export function maskCommand(
  command: string,
  masked: MaskedValues = new Map(),
  allCommands = command,
): string {
  const quotes = quotesOf(command);
  // Unless a shell may run it, quoted text is another language, where `;` starts no command.
  const hasShell = /sh |eval /.test(command);
  const unassigned = command.replace(ASSIGNED, (text, at: number) =>
    quotes[at] && !hasShell && /^\W/.test(text) ? text : " ".repeat(text.length),
  );
  // Another value of the same name gets `$API_TOKEN_2`.
  const replace = (typed: string, stem: string, start: number): string => {
    for (let count = 1; ; count++) {
      const variable = (count === 1 ? stem : `${stem}_${count}`).replace(/\W+|^(?=\d)/g, "_");
      const shown = formatVariable(variable, quotes[start], quotes[start + typed.length]);
      const known = masked.get(variable);
      if (known?.shown === shown && known.typed === typed) return shown;
      if (known || allCommands.includes(`\${${variable}:?}`)) continue;
      masked.set(variable, { shown, typed });
      return shown;
    }
  };
  let [result, end] = ["", 0];
  for (const { 0: prefix, index, groups = {} } of command.matchAll(BEFORE_SECRET)) {
    const { name = "", flag, password } = groups;
    const prefixEnd = index + prefix.length;
    if (index < end || (ORDINARY_NAME.test(name) && unassigned[prefixEnd - 1] === "=")) continue;
    const [start, typed] = findValue(command, prefixEnd, quotes, password);
    const { length } = typed.replace(/^(['"])(.*)\1$/s, "$2");
    const isSecret = length >= (flag ? MIN_FLAG_VALUE_LENGTH : 1) && !PLACEHOLDER.test(typed);
    const stem = name || (flag ? `FLAG${flag.toUpperCase()}` : "URL_PASSWORD");
    result += command.slice(end, start) + (isSecret ? replace(typed, stem, start) : typed);
    end = start + typed.length;
  }
  return result + command.slice(end);
}

/** Finds the offset and text of the value at `start`. The text is empty if it is a variable. */
function findValue(
  command: string,
  start: number,
  quotes: readonly string[],
  password?: string,
): [number, string] {
  const [rest, quote] = [command.slice(start), quotes[start]];
  if ((quote ? QUOTED_VARIABLE : /^"?[$`]/).test(rest)) return [start, ""];
  if (password !== undefined) return [start, password];
  if (!quote) return [start, UNQUOTED_VALUE.exec(rest)?.[0] ?? ""];
  const [, opener = quote, content = ""] = INNER_STRING.exec(rest) ?? [];
  if (opener !== quote) return [start + opener.length, content];
  if (rest.startsWith(quote)) return findValue(command, start + 1, quotes);
  return [start, QUOTED_VALUE.exec(rest)?.[0] ?? ""];
}

/**
 * Puts a variable in double quotes, given the quotes that are open before and after it. With `:?`,
 * a shell refuses the command if the variable is unset, instead of running another test.
 */
function formatVariable(variable: string, before = "", after = ""): string {
  return `${before === '"' ? "" : `${before}"`}\${${variable}:?}${after === '"' ? "" : `"${after}`}`;
}

/** Whether a word of a command takes a secret from a variable. */
export function hasSecretVariable(word: string): boolean {
  return FROM_VARIABLE.test(word);
}
