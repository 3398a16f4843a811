import type { ProjectFile } from "./project_files.ts";

/** An exported test. Its source is a string here, so that every bundle of the command line has it. */
export interface TestLanguage {
  readonly file: string;
  /** The name of the file that defines a project. */
  readonly projectFile: string;
  /** The function that the user fills in. Until then, it fails with "fill in" and this name. */
  readonly stub: string;
  /** How the test at the absolute `path` gets to run. `nearest` may not exist yet; `outer` has the project files above it. */
  setup(path: string, nearest: ProjectFile, outer: readonly ProjectFile[]): TestSetup;
  /** The part that the user edits, for a test in `folder`. `lab` is a string literal with the lab's path. */
  head(folder: string, lab: string): string;
  /** The rest, which is the same for every lab. It reads the table of offset_table.ts. */
  readonly body: string;
  /** Puts `name` into the identifiers of a text, if the tests of a folder share them. */
  qualify?(text: string, name: string): string;
}

export interface TestSetup {
  /** The project file to name as the one that was found. */
  readonly project: ProjectFile;
  /** The folder in which the test runs. */
  readonly workingFolder: string;
  /** Sentences on why the steps are needed, and on usual commands that skip the test. */
  readonly notes: readonly string[];
  readonly steps: readonly SetupStep[];
  /** Runs the test from the working directory, and fails if it doesn't find it. */
  readonly command: string;
  /** What else the user must do when filling in the stub. */
  readonly link?: string;
  /** A last line, on how to run the test without the steps. */
  readonly alternative?: string;
}

/** Lines to append to a file, or a command to run. */
export type SetupStep =
  { readonly file: string; readonly lines: readonly string[] } | { readonly command: string };

/** The first line of every body. */
export const BODY_MARK = "// Written by assay export --test. Nothing below needs editing.";

/** `name`, with a number if it is taken. */
export function unusedName(name: string, isTaken: (name: string) => boolean): string {
  let unused = name;
  for (let n = 2; isTaken(unused); n++) unused = `${name}${n}`;
  return unused;
}
