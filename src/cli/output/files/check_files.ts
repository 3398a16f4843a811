import { accessSync, constants, realpathSync, statSync } from "node:fs";
import { dirname, join, normalize, relative, sep } from "node:path";
import type { CommandLine } from "../../arguments/options.ts";
import { UsageError } from "../../arguments/usage.ts";
import { findLabFolders } from "../../lab_folder/lab_option.ts";
import { isAbsent } from "../../system/files.ts";
import { fileIdentity } from "./file_identity.ts";
import { findStream } from "./streams.ts";

/** Checks the files of `--output` before anything runs. Nothing here changes the disk. */

/**
 * Throws a UsageError if an output is also an input, would become one, or can't be written. `files`
 * are the positional inputs.
 */
export async function checkOutputFiles(
  args: readonly string[],
  commandLine: CommandLine,
  files: readonly string[],
): Promise<void> {
  const outputs = outputFilesOf(commandLine);
  if (outputs.some(isOverwritten)) {
    const { findInputs } = await import("./find_inputs.ts");
    const inputs = await findInputs(args, files);
    for (const output of outputs.filter(isOverwritten)) {
      const role = inputs.get(outputIdentity(output) ?? "");
      if (role !== undefined) throw inputConflict(output, role);
    }
  }
  for (const output of outputs) {
    checkWritable(output);
    for (const folder of findLabFolders(args)) await checkOutsideCases(output, folder);
  }
}

async function checkOutsideCases(output: string, labFolder: string): Promise<void> {
  const parent = findExistingFolder(output);
  const realOutput = join(realpathSync(parent), relative(parent, output));
  // Try both spellings, because a link may lead into the lab, or be one of its folders.
  const paths = [relative(labFolder, output), relative(realpathSync(labFolder), realOutput)]
    .map((path) => path.replaceAll(sep, "/"))
    .filter((path) => !path.startsWith("../"));
  if (paths.length === 0) return;
  const { picksUpAny } = await import("./lab_inputs.ts");
  if (!(await picksUpAny(labFolder, paths))) return;
  throw new UsageError(
    `--output ${output} matches a pattern in the lab's lab.yaml, so later exams would read it as part of a case; choose another file, or add it to skip`,
  );
}

/** Throws if an output would overwrite an input that was found later, such as a layout's import. */
export function protectInput(commandLine: CommandLine, input: string, role: string): void {
  for (const output of outputFilesOf(commandLine).filter(isOverwritten)) {
    if (outputIdentity(output) === fileIdentity(input)) throw inputConflict(output, role);
  }
}

export function outputFilesOf({ outputs }: CommandLine): string[] {
  return outputs.flatMap(({ file }) => file ?? []);
}

/** Whether writing to this output replaces the content of an existing file. */
export function isOverwritten(output: string): boolean {
  return outputIdentity(output) !== null && findStream(output) === null;
}

/**
 * Identifies the file that an output will overwrite, even for `new/../dump.bin` before `new`
 * exists.
 */
function outputIdentity(output: string): string | null {
  return fileIdentity(isAbsent(dirname(output)) ? normalize(output) : output);
}

function inputConflict(output: string, role: string): UsageError {
  return new UsageError(
    `--output ${output} would overwrite an input (${role}); choose another file`,
  );
}

function checkWritable(file: string): void {
  try {
    const stats = statSync(file, { throwIfNoEntry: false });
    if (stats?.isDirectory()) throw new Error("it is a folder");
    if (stats === undefined && findStream(file) !== null) throw new Error("it isn't open");
    accessSync(stats === undefined ? findExistingFolder(file) : file, constants.W_OK);
  } catch (error) {
    throw unwritable(file, error);
  }
}

/** The nearest folder above a file that exists. Those in between are created later. */
function findExistingFolder(file: string): string {
  const folder = dirname(file);
  if (isAbsent(folder) && folder !== file) return findExistingFolder(folder);
  if (!statSync(folder).isDirectory()) throw new Error(`${folder} isn't a folder`);
  return folder;
}

export function unwritable(file: string, error: unknown): UsageError {
  return new UsageError(`can't write --output ${file}: ${(error as Error).message}`);
}
