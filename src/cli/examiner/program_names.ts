import { hasSecretVariable } from "../../base/text/masked_commands.ts";
import { plural } from "../../base/text/plural.ts";
import { type CommandLine, parseJobs, requireText } from "../arguments/options.ts";
import { UsageError } from "../arguments/usage.ts";
import { quoteProgram, requireCommand, streamCommandOf } from "../program/program_command.ts";
import type { StreamSettings } from "../program/stream_pool.ts";

/** A program under test: its command, and its name in tables and known-failing lists. */
export interface NamedProgram {
  readonly name: string;
  readonly command: string;
  /** How to answer many input cases in one process, if the program can. */
  readonly stream?: StreamSettings | undefined;
}

/** Matches what program names can't contain. Known-failing lists give some of these a meaning. */
const FORBIDDEN_CHARACTERS = /[^\p{L}\p{N}._+/-]+/gu;
const MAX_NAME_LENGTH = 40;
const EXTENSION = /(?<=.)\.[a-z]\w{0,4}$/i;

/** The programs of `--program`, with their names. Throws a UsageError if two are the same. */
export function parsePrograms(commandLine: CommandLine): NamedProgram[] {
  requireText(commandLine, "program", "the command that runs your program");
  const commands = commandLine
    .all("program")
    .map((typed, i, { length }) =>
      requireCommand(length === 1 ? "--program" : `--program number ${i + 1}`, typed),
    );
  const twice = commands.find((command, i) =>
    commands.slice(0, i).some((other) => isSame(command, other)),
  );
  if (twice !== undefined) {
    throw new UsageError(`--program ${twice} was passed twice; each program must be different`);
  }
  const names = givenNames(commandLine, commands.length) ?? namesOfCommands(commands);
  return commands.map((command, i) => {
    const streamCommand = streamCommandOf(commandLine.all("program")[i] as string);
    return {
      name: names[i] as string,
      command: quoteProgram(command),
      ...(streamCommand && { stream: { command: streamCommand, jobs: parseJobs(commandLine) } }),
    };
  });
}

function isSame(a: string, b: string): boolean {
  return wordsOf(a).join(" ") === wordsOf(b).join(" ");
}

function givenNames(commandLine: CommandLine, programs: number): string[] | null {
  const text = commandLine.text("names");
  if (text === undefined) return null;
  const names = text.trim().split(/\s*[,\n]\s*/);
  if (names.length !== programs) {
    throw new UsageError(
      `--names has ${plural(names.length, "name")} for ${plural(programs, "program")}; pass one per program, separated by commas`,
    );
  }
  for (const [i, name] of names.entries()) {
    const quoted = JSON.stringify(name);
    if (
      name === "" ||
      name.length > MAX_NAME_LENGTH ||
      name.replace(FORBIDDEN_CHARACTERS, "") !== name
    ) {
      throw new UsageError(
        `invalid name ${quoted} in --names; use up to ${MAX_NAME_LENGTH} letters, digits and any of . _ + / -`,
      );
    }
    if (names.indexOf(name) < i) throw new UsageError(`duplicate name ${quoted} in --names`);
  }
  return names;
}

/** Generic file names, for which the folder identifies the program better. */
const GENERIC_FILE_NAME = /^(main|__main__|index)$/i;

/** Like {@link namesByPath}, but prefers a script's file name, if unique, to its folder's name. */
export function namesOfCommands(commands: readonly string[]): string[] {
  const byPath = namesByPath(commands);
  const stems = (text: string) => partsOf(text).map((part) => part.replace(EXTENSION, ""));
  const names = commands.map((command, i) => {
    const script = wordsOf(command).find((word) => EXTENSION.test(word));
    const stem = stems(script ?? "").at(-1) ?? "";
    const isOwn = commands.filter((other) => stems(other).includes(stem)).length === 1;
    return isOwn && !GENERIC_FILE_NAME.test(stem) && script?.includes(`${byPath[i]}/`)
      ? stem.slice(0, MAX_NAME_LENGTH)
      : (byPath[i] as string);
  });
  return isDistinct(names) ? names : byPath;
}

/**
 * Names programs by what differs in their commands: `./rust/sim` and `./go/sim` are `rust` and
 * `go`. Takes the first part of a path that the commands don't share, or all such parts if the
 * first isn't unique.
 */
export function namesByPath(commands: readonly string[]): string[] {
  const parts = commands.map(partsOf);
  const distinctParts = parts.map((some) => {
    const left = some.filter((part) => !parts.every((others) => others.includes(part)));
    return left.length > 0 ? left : some.slice(-1);
  });
  const firsts = distinctParts.map(([first = "program"]) => first);
  const candidates = [
    firsts.map((name) => name.replace(EXTENSION, "")),
    firsts,
    distinctParts.map((some) => some.join("/")),
  ].map((names) => names.map((name) => name.slice(0, MAX_NAME_LENGTH)));
  return candidates.find(isDistinct) ?? commands.map((_, i) => `program-${i + 1}`);
}

function isDistinct(names: readonly string[]): boolean {
  return new Set(names).size === names.length;
}

/**
 * The parts of a command's paths and its other words, reduced to characters that names may have.
 */
function partsOf(command: string): string[] {
  const [first = "", ...others] = wordsOf(command);
  // `python3` in `python3 sim.py` doesn't name the program.
  const isInterpreter = /^\w+$/.test(first) && others.length > 0;
  return (isInterpreter ? others : [first, ...others])
    .filter((word) => !hasSecretVariable(word))
    .flatMap((word) => word.split("/"))
    .map((part) => part.replace(FORBIDDEN_CHARACTERS, "-").replace(/^-+|-+$/g, ""))
    .filter((part) => !/^\.*$/.test(part));
}

function wordsOf(command: string): string[] {
  return command.split(/\s+/).filter((word) => word !== "");
}
