import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import type { CaseInput } from "../../custom_labs/cases/read_cases.ts";
import { copyName } from "../../custom_labs/inputs/input_cases.ts";
import { canSubstitutePath } from "../../custom_labs/inputs/input_command.ts";
import { UsageError } from "../arguments/usage.ts";
import type { RunFolder } from "./run_folder.ts";

export async function readCaseInput(input: CaseInput): Promise<Uint8Array> {
  if (input.text !== undefined) return Buffer.from(input.text);
  return (await input.download?.read()) ?? readFileSync(input.file ?? input.path);
}

/** Returns the input's path for a command: the original file if possible, else a temporary copy. */
export async function provideInput(
  program: string,
  input: CaseInput,
  folder: RunFolder,
): Promise<string> {
  // Absolute, because the command may change its working directory.
  let file = resolve(input.file ?? input.path);
  // Check that the file exists, or the program's failure to open it would count as a rejection.
  const isOnDisk = input.text === undefined && input.download === undefined;
  if (isOnDisk && !existsSync(file)) throw new UsageError(`${file}: input file not found`);
  if (!isOnDisk || !canSubstitutePath(program, file)) {
    const bytes = await readCaseInput(input);
    file = folder.pathOf(copyName(input));
    writeFileSync(file, bytes);
  }
  return file;
}
