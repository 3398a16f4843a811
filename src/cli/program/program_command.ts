import { spawnSync } from "node:child_process";
import { fillPlaceholder, shellWord } from "../../base/text/shell_word.ts";
import { shellSyntaxIn, splitWords } from "../../base/text/split_words.ts";
import { DUMP_PLACEHOLDER } from "../../custom_labs/cases/case_output.ts";
import {
  INPUT_PLACEHOLDER,
  type PlaceholderPaths,
  withPath,
} from "../../custom_labs/inputs/input_command.ts";
import { type CommandLine, requireText } from "../arguments/options.ts";
import { UsageError } from "../arguments/usage.ts";
import { isFile, isFolder } from "../system/files.ts";
import { withCommandSecrets } from "./command_secrets.ts";
import type { Launch } from "./process/launcher_process.ts";
import { findWindowsProgram, IS_WINDOWS, planWindowsLaunch } from "./process/windows_command.ts";

/** The command of `--program`, ready for flags. Throws a UsageError if it is missing. */
export function programOf(commandLine: CommandLine): string {
  const typed = requireText(commandLine, "program", "the command that runs your program");
  return quoteProgram(requireCommand("--program", typed));
}

/** Marks a program that can answer many cases in one process. post_dumps.sh drops it too. */
const STREAM_WORD = /[ \t]\{stream\}/g;

/**
 * Like {@link bareCommand}, but also drops `{stream}`, and throws a UsageError if nothing is left
 * to run.
 */
export function requireCommand(option: string, typed: string): string {
  const bare = bareCommand(typed);
  if (bare === "") throw new UsageError(`${option} is empty or a comment; expected a command`);
  const command = bare.replace(STREAM_WORD, "");
  const other = [INPUT_PLACEHOLDER, DUMP_PLACEHOLDER].find((word) => command.includes(word));
  if (command === bare || other === undefined) return command;
  throw new UsageError(
    `${option} has both {stream} and ${other}; a stream uses stdin and stdout, so remove one`,
  );
}

/** The command that starts a program as a stream; undefined if it has no `{stream}`. */
export function streamCommandOf(typed: string): string | undefined {
  const bare = bareCommand(typed);
  const command = bare.replace(STREAM_WORD, " --stream");
  return command === bare ? undefined : quoteProgram(command);
}

/**
 * Drops the white space and comments at the end of a command, which would hide the flags that are
 * appended to it. post_dumps.sh does the same.
 */
export function bareCommand(typed: string): string {
  if (IS_WINDOWS) return typed.trim();
  const command = trimCommand(typed);
  const hashAt = command.lastIndexOf("#");
  // Only a comment can hide a stray parenthesis from the shell.
  const endsInComment =
    hashAt > command.lastIndexOf("\n") && shellSyntaxError(`${quoteProgram(command)} )`) === null;
  return endsInComment ? bareCommand(command.slice(0, hashAt)) : command;
}

/** Drops surrounding white space and a final line continuation, but not an escaped space. */
function trimCommand(typed: string): string {
  const last = [...typed.matchAll(/\\[^\r\n]|[^\s\\]/g)].at(-1);
  return last === undefined ? "" : typed.slice(0, last.index + last[0].length).trimStart();
}

/**
 * If a command starts with an existing file's path, quotes that path, which may contain spaces or
 * quotes. Other commands are unchanged.
 */
export function quoteProgram(command: string): string {
  const ends = [...command.matchAll(/ |$/g)].map(({ index }) => index);
  const isProgram = (path: string) =>
    isFile(path) || (IS_WINDOWS && findWindowsProgram(path) !== null);
  const end = ends.find((offset) => isProgram(command.slice(0, offset)));
  return end === undefined ? command : shellWord(command.slice(0, end)) + command.slice(end);
}

/**
 * Matches variable assignments, and shell builtins that also exist as executables, which may behave
 * differently.
 */
const NEEDS_SHELL = /^(echo|printf|test|true|false|kill|pwd|time|command|cd|read|type)$|=/;

/** Puts the paths into a command for a POSIX shell. */
export function withPaths(command: string, paths: PlaceholderPaths = {}): string {
  const { [DUMP_PLACEHOLDER]: dump, [INPUT_PLACEHOLDER]: input } = paths;
  const withDump = dump === undefined ? command : fillPlaceholder(command, DUMP_PLACEHOLDER, dump);
  return input === undefined ? withDump : withPath(withDump, input);
}

/** Decides how to start a command with `args` on this system. */
export function planLaunch(shown: string, args = "", paths: PlaceholderPaths = {}): Launch {
  const command = withCommandSecrets(shown);
  if (IS_WINDOWS) return planWindowsLaunch(command, args, paths);
  // Without flags, add nothing: a here-document's last line must stay as it is.
  const line = withPaths(command, paths) + (args === "" ? "" : ` ${args}`);
  return { words: plainWords(line), line };
}

/** Splits a command line into words if it can run without a shell. Otherwise returns null. */
export function plainWords(line: string): string[] | null {
  if (shellSyntaxIn(line) !== null) return null;
  const words = splitWords(line);
  return NEEDS_SHELL.test(words[0] ?? "") ? null : words;
}

/** Returns the shell's error message if a command line has a syntax error, or null. */
export function shellSyntaxError(commandLine: string): string | null {
  const { status, stderr } = spawnSync("/bin/sh", ["-n", "-c", commandLine], { encoding: "utf8" });
  return status === 0 ? null : (stderr.trim().split("\n")[0] ?? "");
}

/** Advice on a command that the shell doesn't find. */
export function notFoundHint(command: string): string | null {
  const name = executableOf(command);
  if (!name.includes("/")) {
    return isFile(name) ? `did you mean ./${name}?` : null;
  }
  // If the file exists, its shebang interpreter must be missing, so give no hint.
  return isFile(name) ? null : `${name} doesn't exist`;
}

/** Advice on a command that the shell finds but can't execute. */
export function notExecutableHint(command: string): string | null {
  const name = executableOf(command);
  if (isFolder(name)) {
    return `${name} is a folder, not a program`;
  }
  return isFile(name) ? `make it executable: chmod +x ${shellWord(name)}` : null;
}

/** The file that a command starts, without quotes. */
function executableOf(command: string): string {
  const [, quoted, plain = ""] = /^(?:'([^']*)'|(\S*))/.exec(command) ?? [];
  return quoted ?? plain;
}
