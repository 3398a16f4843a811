import { delimiter, join } from "node:path";
import { OpenQuoteError, splitWords } from "../../../base/text/split_words.ts";
import { bareCommand, quoteProgram } from "../../program/program_command.ts";
import { isFile } from "../../system/files.ts";

/**
 * Matches a quoted string, or a run of characters without spaces, shell operators, `=` or brackets.
 */
const FRAGMENT = /"([^"]*)"|'([^']*)'|[^\s"'=<>;|&()[\]]+/g;

/**
 * The parts of a shell command, or of some flags, that may be paths. Variables and globs aren't
 * expanded.
 */
export function findPathsIn(command: string): string[] {
  const words = [command, ...splitLeniently(command)];
  return words.flatMap((word) => [
    word,
    word.replace(/^--[\w-]+=/, ""),
    ...Array.from(word.matchAll(FRAGMENT), ([bare, double, single]) => double ?? single ?? bare),
  ]);
}

/**
 * Like {@link findPathsIn}, but adds the executable, which may contain spaces or be on the PATH.
 */
export function findProgramPaths(command: string): string[] {
  const [executable = ""] = splitLeniently(quoteProgram(bareCommand(command)));
  return [findOnPath(executable) ?? executable, ...findPathsIn(command)];
}

export function findOnPath(name: string): string | null {
  const folders = name.includes("/") ? [] : (process.env["PATH"] ?? "").split(delimiter);
  return folders.map((folder) => join(folder, name)).find(isFile) ?? null;
}

/** Splits a command into words. Returns none if it has an unclosed quote. */
export function splitLeniently(command: string): string[] {
  try {
    return splitWords(command);
  } catch (error) {
    if (error instanceof OpenQuoteError) return [];
    throw error;
  }
}
