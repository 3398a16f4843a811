import { LIMITS } from "../../../base/limits.ts";
import { SCENARIO_FLAG } from "../../../labs/expand_scenario.ts";
import type { ScenarioPreview } from "../../../report/links/lab_previews.ts";
import { joinContinuedLines, listFlagGroups, listFlagNames } from "../run_command.ts";

/** Splits text from a terminal or a CI log into lines, and finds the commands among them. */

/** Matches a colour code. Copying may drop its escape character, or show it as `^[` or `␛`. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: colour codes start with this character
const COLOUR = /(?:\x1b|\^\[|␛)\[[\d;]{0,32}[mK]|\[[\d;]{1,32}m/g;
/** `cargo run` repeats its command, which would count as a second run. */
const CARGO_ECHO = /^Running `/;
/** A line that ends in a hash is complete, so flags on the next line start another command. */
const WRAPPED_FLAG = /\n(?=[ \t]*--[a-z])(?<![0-9a-f]{64}.{0,40}\r?\n)/gi;

export function stripColours(text: string): string {
  return text.replace(COLOUR, "");
}

/** Lists the non-empty lines, without colours. A wrapped command becomes one line. */
export function splitPastedLines(text: string): string[] {
  return joinContinuedLines(stripColours(text))
    .replace(WRAPPED_FLAG, " ")
    .split("\n")
    .flatMap(splitAtPrompt)
    .map((line) => line.trim())
    .filter((line) => line !== "" && !CARGO_ECHO.test(line));
}

/** Separates a hash from the next command, if that was typed on the same line. */
function splitAtPrompt(line: string): string[] {
  const isStuck = /^[0-9a-f]{64}(?!\s).*[$#%>❯➜λ] \S/i.test(line) && findLeadingHash(line) !== null;
  return isStuck ? [line.slice(0, 64), line.slice(64)] : [line];
}

/** Recognises the flags of the labs' programs, as opposed to those of a build or a hash tool. */
export interface RunFlags {
  /** Extracts the program's flags from a line that may have other words; null if it has none. */
  find(line: string): string | null;
  /** Whether the hash is an input: a custom lab's flag may have one as its value. */
  isValue(sha256: string): boolean;
}

export function createRunFlags(cases: readonly Pick<ScenarioPreview, "flags">[]): RunFlags {
  const names = new Set([SCENARIO_FLAG, ...cases.flatMap(({ flags }) => listFlagNames(flags))]);
  const values = new Set(cases.flatMap(({ flags }) => flags.toLowerCase().split(/\W+/)));
  // Split only lines that contain a flag's name, because a log may have a million lines.
  const words = [...names].map((name) => name.slice(2));
  const mayHaveFlags = (line: string) =>
    line.length <= LIMITS.scenario_body_bytes && words.some((word) => line.includes(word));
  return {
    find(line) {
      const groups = mayHaveFlags(line) ? listFlagGroups(line) : [];
      const own = groups.filter((group) => group.some((word) => names.has(word)));
      return own.length === 0 ? null : own.flat().join(" ");
    },
    isValue: (sha256) => values.has(sha256),
  };
}

const LEADING_PROMPT = /^\S*[$#%>❯] +/;
/**
 * Matches a hash with a shell prompt stuck to it, since programs print no trailing newline. A
 * prompt may start with hex digits (`dev@host:~$`), but not with as many as a longer hash has.
 */
const HASH_AND_PROMPT = /^([0-9a-f]{64})(?:$|[^0-9a-z]|(?![0-9a-f]{16}|[0-9]+[$%]).*[$#%>@❯➜λ])/i;

/** Finds the hash that starts a line or follows its prompt, in lower case. */
export function findLeadingHash(line: string): string | null {
  const match =
    HASH_AND_PROMPT.exec(line) ?? HASH_AND_PROMPT.exec(line.replace(LEADING_PROMPT, ""));
  return match?.[1]?.toLowerCase() ?? null;
}

/** Whether a line is a shell prompt with nothing typed after it. */
export function isBarePrompt(line: string): boolean {
  return /[$#%>❯➜λ]$/.test(line);
}
