import { findOnPath, splitLeniently } from "../output/files/program_files.ts";
import { findWindowsProgram, IS_WINDOWS } from "../program/process/windows_command.ts";
import { isFile } from "../system/files.ts";

/**
 * Returns a command if each of its words names a file or a program, and otherwise null. Any other
 * word may be a secret, and a manifest is committed and served.
 */
export function storableCommand(command: string): string | null {
  const words = splitLeniently(command);
  return words.length > 0 && words.every(isFileOrProgram) ? command : null;
}

function isFileOrProgram(word: string): boolean {
  return isFile(word) || (IS_WINDOWS ? findWindowsProgram(word) : findOnPath(word)) !== null;
}
