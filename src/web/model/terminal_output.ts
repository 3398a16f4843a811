import { hashInText } from "../../base/hash_text.ts";
import { SCENARIO_FLAG } from "../../labs/expand_scenario.ts";
import type { LabPreview } from "../../report/exam/lab_previews.ts";
import { joinContinuedLines, listFlags } from "./run_command.ts";

/** A hash that the user copied from a terminal. */
export interface TerminalOutput {
  readonly sha256: string;
  /** The command that ran the program; null if the text doesn't include it. */
  readonly command: string | null;
  /** Whether the text has several hashes, or several commands that the hash may belong to. */
  readonly isAmbiguous: boolean;
}

/** Longer text is more likely to be a dump or a log. */
const MAX_CHARACTERS = 8_192;

/**
 * Matches a hash with a shell prompt stuck to it, since programs print no trailing newline. A
 * prompt may start with hex digits (`dev@host:~$`), but not with as many as a longer hash has.
 */
const HASH_AND_PROMPT = /^([0-9a-f]{64})(?:$|[^0-9a-z]|(?![0-9a-f]{16}|[0-9]+[$%]).*[$#%>@❯➜λ])/i;
/** A line of a dump in hex or base64, which may look like a hash. */
const ENCODED_LINE = /^(?:[0-9a-f]+|[0-9a-z+/]{64,})$/i;
/** `cargo run` repeats its command, which would count as a second run. */
const CARGO_ECHO = /^Running `/;
const LEADING_PROMPT = /^\S*[$#%>❯] +/;

/**
 * Finds a hash at the start of a line, and the command above it. Returns null if there is none. A
 * hash that follows flags or a label on the same line is from a table, so it doesn't count.
 */
export function parseTerminalOutput(
  text: string,
  labs: readonly Pick<LabPreview, "scenarios">[],
): TerminalOutput | null {
  if (text.length > MAX_CHARACTERS) return null;
  const lines = joinContinuedLines(text)
    .replace(/\n(?=[ \t]*--[a-z])/g, " ")
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => line !== "" && !CARGO_ECHO.test(line));
  const hashes = lines.map(findHashInLine);
  const sha256 = hashes.find((hash) => hash !== null) ?? hashInText(text);
  if (sha256 === null) return null;
  const index = hashes.indexOf(sha256);
  const above = index < 0 ? lines : lines.slice(0, index);
  const commands = above.filter(createRunFilter(labs));
  const command = commands.at(-1) ?? null;
  if (command === null && lines.filter((line) => ENCODED_LINE.test(line)).length > 1) return null;
  return {
    sha256,
    command,
    isAmbiguous:
      hashes.filter((hash) => hash !== null).length > 1 ||
      (commands.length > 1 && command !== above.at(-1)),
  };
}

function findHashInLine(line: string): string | null {
  const match =
    HASH_AND_PROMPT.exec(line) ?? HASH_AND_PROMPT.exec(line.replace(LEADING_PROMPT, ""));
  return match?.[1]?.toLowerCase() ?? hashInText(line);
}

/** Creates a test for lines that run a lab's program, as opposed to a build or a hash tool. */
function createRunFilter(labs: readonly Pick<LabPreview, "scenarios">[]) {
  const cases = labs.flatMap(({ scenarios }) => scenarios);
  const runFlags = new Set([SCENARIO_FLAG, ...cases.flatMap(({ flags }) => listFlags(flags))]);
  return (line: string) => listFlags(line).some((flag) => runFlags.has(flag));
}
