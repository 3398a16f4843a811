import { existsSync } from "node:fs";
import { dirname, join, relative, resolve, sep } from "node:path";

/** An exported test. Its source is a string here, so that every bundle of the command line has it. */
export interface TestLanguage {
  readonly file: string;
  /** The folder in which a test in `folder` runs. */
  workingFolder(folder: string): string;
  /** The part that the user edits, for a test in `folder`. `lab` is a string literal with the lab's path. */
  head(folder: string, lab: string): string;
  /** The rest, which is the same for every lab. It reads the table of offset_table.ts. */
  readonly body: string;
  /** Puts `name` into the identifiers of a text, if the tests of a folder share them. */
  qualify?(text: string, name: string): string;
  /** The instructions to print after the file is written. */
  nextStep(file: string): string;
}

/** The first line of every body. */
export const BODY_MARK = "// Written by assay export --test. Nothing below needs editing.";

/** The nearest folder from `folder` upwards that has a build file; else the working directory. */
export function projectOf(folder: string, buildFile: string): string {
  for (let above = resolve(folder); above !== dirname(above); above = dirname(above)) {
    if (existsSync(join(above, buildFile))) return above;
  }
  return ".";
}

/** A relative path as a string literal of Go, Rust, C++, TOML or CMake. */
export function pathLiteral(from: string, to: string): string {
  return JSON.stringify(relative(from, to).replaceAll(sep, "/") || ".");
}
