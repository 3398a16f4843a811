import { basename, join, resolve } from "node:path";
import { globSync } from "tinyglobby";
import { fileWord } from "../../../base/text/shell_word.ts";
import { isFile } from "../../system/files.ts";
import {
  formatRelativePath,
  type ProjectFile,
  pathLiteral,
  readProjectFile,
} from "./project_files.ts";
import { type TestSetup, unusedName } from "./test_language.ts";

export const CARGO_FILE = "Cargo.toml";

const NEW_PACKAGE = ["[package]", 'name = "conformance"', 'version = "0.1.0"', 'edition = "2021"'];

/**
 * Works out the Cargo setup. A test must be a package's target, and runs in that package's folder.
 */
export function cargoSetup(
  path: string,
  nearest: ProjectFile,
  outer: readonly ProjectFile[],
): TestSetup {
  const members = isPackage(nearest) ? [] : membersOf(nearest);
  const owner = members[0] ?? nearest;
  const { name, lines } = targetOf(path, owner);
  const added = [...(isPackage(owner) ? [] : NEW_PACKAGE), ...lines];
  const workspace = [nearest, ...outer].find(({ text }) => /^\s*\[workspace[\].]/m.test(text));
  const notes: string[] = [];
  if (owner !== nearest) {
    notes.push(
      `It is a workspace without a package, so the test must belong to a member, such as ${formatRelativePath(owner.folder)}.`,
    );
  }
  if (members.length > 1) notes.push("For another member, export the test into its tests/.");
  if (workspace !== undefined && workspace !== owner && selectsMembers(workspace)) {
    notes.push(
      `A plain cargo test for the workspace ${formatRelativePath(workspace.path)} may skip this test.`,
    );
  }
  const manifest =
    owner.folder === resolve()
      ? ""
      : ` --manifest-path ${fileWord(formatRelativePath(owner.path))}`;
  return {
    project: nearest,
    workingFolder: owner.folder,
    notes,
    steps: added.length === 0 ? [] : [{ file: owner.path, lines: added }],
    command: `cargo test${manifest} --test ${fileWord(name)}`,
  };
}

/** Picks the test's target name, and the Cargo.toml lines to declare it, if it needs any. */
function targetOf(path: string, { folder, text }: ProjectFile): { name: string; lines: string[] } {
  const literal = pathLiteral(folder, path);
  const declared = text
    .split(/^[ \t]*(?=\[)/m)
    .filter((table) => table.startsWith("[[test]]"))
    .map((table) => {
      const name = stringIn(table, "name") ?? "";
      return { name, path: resolve(folder, stringIn(table, "path") ?? `tests/${name}.rs`) };
    });
  const existingTarget = declared.find((target) => target.path === path);
  if (existingTarget !== undefined) return { name: existingTarget.name, lines: [] };

  const stem = basename(path, ".rs");
  const usualPath = (name: string) => join(folder, "tests", `${name}.rs`);
  const name = unusedName(
    stem,
    (candidate) =>
      declared.some((target) => target.name === candidate) ||
      (usualPath(candidate) !== path && isFile(usualPath(candidate))),
  );
  // In the 2015 edition (the default), declaring any test disables automatic discovery.
  const is2015 = !/^\s*edition\b/m.test(text) || stringIn(text, "edition") === "2015";
  const searches = !/^\s*autotests\s*=\s*false/m.test(text) && !(is2015 && declared.length > 0);
  const isFound = searches && usualPath(name) === path;
  return { name, lines: isFound ? [] : ["[[test]]", `name = "${name}"`, `path = ${literal}`] };
}

function isPackage({ text }: ProjectFile): boolean {
  return /^\s*(\[\s*package\s*\]|package\.name\s*=)/m.test(text);
}

/** Whether `cargo test` in a workspace's folder may leave out a package below it. */
function selectsMembers(workspace: ProjectFile): boolean {
  return isPackage(workspace) || /^\s*(default-members|exclude)\s*=/m.test(workspace.text);
}

/** Lists a workspace's packages, default members first. */
function membersOf({ folder, text }: ProjectFile): ProjectFile[] {
  const foldersOf = (key: string) => {
    const [, list = ""] = new RegExp(`^\\s*${key}\\s*=\\s*\\[([^\\]]*)`, "m").exec(text) ?? [];
    return [...list.replaceAll(/\s#.*/g, "").matchAll(/(["'])(.*?)\1/g)]
      .flatMap(([, , pattern = ""]) => globSync(`${pattern}/${CARGO_FILE}`, { cwd: folder }).sort())
      .map((manifest) => resolve(folder, manifest, ".."));
  };
  const excluded = foldersOf("exclude");
  return [...new Set([...foldersOf("default-members"), ...foldersOf("members")])]
    .filter((member) => !excluded.includes(member))
    .map((member) => readProjectFile(member, CARGO_FILE))
    .filter(isPackage);
}

function stringIn(table: string, key: string): string | undefined {
  return new RegExp(`^\\s*${key}\\s*=\\s*(["'])(.*?)\\1`, "m").exec(table)?.[2];
}
