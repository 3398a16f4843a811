import { constants } from "node:fs";
import { join } from "node:path";
import { walkFolder } from "../../../build/walk_folder.ts";
import { COMPARE_OPTIONS } from "../../../files/diff/compare_options.ts";
import { suiteById } from "../../../labs/parts/suite.ts";
import { REGISTRY } from "../../../labs/registry.ts";
import { endOfOptions, findLabFolders, optionValues } from "../../lab_folder/lab_option.ts";
import { withCommandSecrets } from "../../program/command_secrets.ts";
import { hasAccess, isFolder } from "../../system/files.ts";
import { fileIdentity } from "./file_identity.ts";
import { findPathsIn, findProgramPaths } from "./program_files.ts";
import { isOldReport } from "./recognise_report.ts";

const FILE_OPTIONS = [
  "known-failing",
  ...COMPARE_OPTIONS.filter(({ kind }) => kind === "file").map(({ name }) => name),
];

/**
 * Maps the identity of each file that a command may read to its role, such as "the --layout file".
 * `files` are its positional inputs. It takes unparsed arguments, so that it also works for a
 * command line that will be rejected.
 */
export async function findInputs(
  args: readonly string[],
  files: readonly string[],
): Promise<ReadonlyMap<string, string>> {
  const roles = new Map<string, string>();
  const add = (role: string, paths: readonly string[]): void => {
    for (const path of new Set(paths)) {
      const identity = fileIdentity(path === "-" ? 0 : path);
      if (identity !== null && !roles.has(identity)) roles.set(identity, role);
    }
  };
  add("a file that this command reads", files);
  for (const name of FILE_OPTIONS) add(`the --${name} file`, optionValues(args, name));
  add("the --suite file", withoutNames(await findSuiteFiles(args)));
  for (const name of ["program", "reference"]) {
    const commands = optionValues(args, name).map(withCommandSecrets);
    add(`named in --${name}`, withoutNames(commands.flatMap(findProgramPaths)));
  }
  const programFlags = args.slice(endOfOptions(args) + 1);
  add("named in the flags after --", withoutNames(programFlags.flatMap(findPathsIn)));
  for (const folder of findLabFolders(args)) {
    const { findLabInputs } = await import("./lab_inputs.ts");
    const lab = await findLabInputs(folder);
    const matches = lab.matches.filter((path) => !isOldReport(path));
    add("one of the lab's files", [...lab.files, ...matches]);
    add("named in a case's flags", withoutNames(lab.flags.flatMap(findPathsIn)));
  }
  return roles;
}

/**
 * Drops plain words, such as `json` or `auto`, that only happen to be the name of an old report.
 */
export function withoutNames(words: readonly string[]): string[] {
  return [...new Set(words)].filter((word) => !(/^[\w-]+$/.test(word) && isOldReport(word)));
}

/** The path itself, or every file in it if it is a folder. Skips folders that can't be listed. */
export function listPossibleFiles(path: string): string[] {
  if (!isFolder(path)) return [path];
  const canList = (folder: string) => hasAccess(folder, constants.R_OK);
  if (!canList(path)) return [];
  const entries = walkFolder(path, { enters: (folder) => canList(join(path, folder.path)) });
  return Array.from(entries, (entry) => join(path, entry.path));
}

/** The values of `--suite`, except the lab's own suites, which win over files of the same name. */
async function findSuiteFiles(args: readonly string[]): Promise<string[]> {
  const suites = optionValues(args, "suite").filter((suite) => suite !== "published");
  if (suites.length === 0) return [];
  const lab = await REGISTRY.find(({ id }) => optionValues(args, "lab").includes(id))?.load();
  return suites.filter((suite) => suiteById(lab?.suites ?? [], suite) === null);
}
