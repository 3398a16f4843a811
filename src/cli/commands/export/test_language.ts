import type { ProjectFile } from "./project_files.ts";

/** An exported test's template. Its source is a string, so that every CLI bundle includes it. */
export interface TestLanguage {
  readonly file: string;
  /** The name of the file that defines a project. */
  readonly projectFile: string;
  /** The function that the user fills in. Until then, it fails with "fill in" and this name. */
  readonly stub: string;
  /**
   * Plans how to run the test at the absolute `path`. `nearest` is the closest project file, which
   * may not exist yet; `outer` has those above it.
   */
  setup(path: string, nearest: ProjectFile, outer: readonly ProjectFile[]): TestSetup;
  /**
   * The part that the user edits, for a test in `folder`. `lab` is a string literal with the lab's
   * path.
   */
  head(folder: string, lab: string): string;
  /** The rest of the test, which is the same for every lab. It reads offsets.tsv. */
  readonly body: string;
  /**
   * Adds `name` to the identifiers in `text`, for languages where a folder's tests share a
   * namespace.
   */
  qualify?(text: string, name: string): string;
}

export interface TestSetup {
  /** The project file to mention in the instructions. */
  readonly project: ProjectFile;
  readonly workingFolder: string;
  /** Notes on why the steps are needed, and on common commands that would skip the test. */
  readonly notes: readonly string[];
  readonly steps: readonly SetupStep[];
  /** The command that runs the test from the current directory, and fails if it is missing. */
  readonly command: string;
  /** An extra instruction for filling in the stub, such as "link your code". */
  readonly link?: string;
  /** A last line, on how to run the test without the steps. */
  readonly alternative?: string;
}

/** Lines to append to a file, or a command to run. */
export type SetupStep =
  { readonly file: string; readonly lines: readonly string[] } | { readonly command: string };

/** The first line of every body. */
export const BODY_MARK = "// Written by assay export --test. Nothing below needs editing.";

/** Returns `name`, with a number appended if it is taken. */
export function unusedName(name: string, isTaken: (name: string) => boolean): string {
  let unused = name;
  for (let n = 2; isTaken(unused); n++) unused = `${name}${n}`;
  return unused;
}
