import { chooseFileName, DUMP_FILE, findNamedFiles } from "./printed_files.ts";
import { shorten, visible, visibleCommand } from "./visible.ts";

/**
 * Prepares a program's command for a person to paste. JSON has the command as Assay ran it, which
 * may write a binary dump to the terminal.
 */

/** Enough for a command line with every flag, but not for a long table of outages. */
const COMMAND_LENGTH = 4000;

/** Comments out a truncated command, which could write to another file than the whole one. */
export function formatCommand(command: string): string {
  return command.length <= COMMAND_LENGTH
    ? visibleCommand(command)
    : `# truncated: ${visible(shorten(command, COMMAND_LENGTH))}`;
}

/** A dump flag that ends a command, or either half of the check for uninitialised memory. */
const DUMP_FLAG = / --dump(-after \d+)?(?=\)?$|; \(export )/g;

function sendDumpTo(destination: string, command: string, file: string): string {
  // A program that is given the file's name writes its dump there, even with one of these flags.
  const isGiven = findNamedFiles([command]).has(file);
  return visibleCommand(isGiven ? command : command.replace(DUMP_FLAG, `$& ${destination}`));
}

/** The file that an exam's commands save a dump to, and that stands for `{dump}` in them. */
export function dumpFileIn({ dump_file }: { readonly dump_file?: string | undefined }): string {
  return dump_file ?? DUMP_FILE;
}

/** A dump file for a built-in lab's command, which has no `{dump}`. */
function dumpFileFor(command: string): string {
  return chooseFileName(DUMP_FILE, findNamedFiles([command]));
}

/** Redirects the command's output to `file`, if that output is a dump. */
export function withDumpSaved(command: string, file = dumpFileFor(command)): string {
  return sendDumpTo(`> ${file}`, command, file);
}

/** Hashes the command's output if it is a dump, so that people can compare it. */
export function withDumpHashed(command: string, file = dumpFileFor(command)): string {
  return sendDumpTo("| sha256sum", command, file);
}
