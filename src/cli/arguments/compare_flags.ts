import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import {
  type CompareOptions,
  type OptionFile,
  optionsFrom,
} from "../../files/diff/compare_options.ts";
import { protectInput } from "../output/files/check_files.ts";
import { foldersUpFrom, readTextFile } from "../system/files.ts";
import type { CommandLine } from "./options.ts";

/** Parses the comparison options of a command line, and reads the files that they name. */
export function compareOptionsIn(commandLine: CommandLine): CompareOptions {
  return optionsFrom(({ name, kind, expected }) => {
    if (kind === "flag") return commandLine.has(name);
    if (kind === "list") return commandLine.all(name);
    const text = commandLine.text(name);
    return kind === "file" && text !== undefined
      ? [optionFile(commandLine, name, text, expected)]
      : text;
  });
}

/** Reads the file that an option names. Its imports are read on demand. */
function optionFile(
  commandLine: CommandLine,
  option: string,
  name: string,
  expected: string,
): OptionFile {
  const open = (path: string, from: string): OptionFile | null => {
    const folders = path.startsWith("/") ? ancestorFolders(name) : [dirname(from)];
    const importPath = folders
      .map((folder) => join(folder, path))
      .find((candidate) => existsSync(candidate));
    if (importPath === undefined) return null;
    protectInput(commandLine, importPath, `imported by ${from}`);
    return {
      name: importPath,
      text: readTextFile("the import", importPath, `expected ${expected}`),
    };
  };
  return { name, text: readTextFile(`--${option}`, name, `expected ${expected}`), open };
}

/** Lists a file's folder and all above it: any may be the root of an import like `/common/date`. */
function ancestorFolders(file: string): string[] {
  return foldersUpFrom(dirname(file)).with(0, dirname(file));
}
