import { dirname, resolve } from "node:path";
import { fileWord } from "../../../base/text/shell_word.ts";
import { isFile } from "../../system/files.ts";
import {
  findProjectFiles,
  formatRelativePath,
  type ProjectFile,
  relativePath,
} from "./project_files.ts";
import type { SetupStep, TestSetup } from "./test_language.ts";

/** The test uses `min`, `max` and `slices`, which came with Go 1.21. */
const MIN_MINOR_VERSION = 21;

/** Works out the Go setup. A test runs in its own folder, whose module must be in the workspace. */
export function goSetup(
  path: string,
  module: ProjectFile,
  [outer]: readonly ProjectFile[],
): TestSetup {
  const folder = dirname(path);
  const [work] = findProjectFiles(folder, "go.work");
  const version = `1.${MIN_MINOR_VERSION}`;
  const steps: SetupStep[] = [];
  const notes: string[] = [];
  if (!isFile(module.path)) {
    steps.push({ file: module.path, lines: ["module conformance", `go ${version}`] });
  } else if (isTooOld(module)) {
    notes.push(`The test needs Go ${version}.`);
    steps.push({
      command: `go mod edit -go=${version} ${fileWord(formatRelativePath(module.path))}`,
    });
  }
  if (work !== undefined && isTooOld(work)) {
    steps.push({
      command: `go work edit -go=${version} ${fileWord(formatRelativePath(work.path))}`,
    });
  }
  if (work && !valuesOf(work, "use").some((used) => resolve(work.folder, used) === module.folder)) {
    const used = JSON.stringify(`./${relativePath(work.folder, module.folder)}`);
    steps.push({ file: work.path, lines: [`use ${used}`] });
  }
  if (isIgnored(folder, module)) {
    notes.push(
      `go test ./... skips ${formatRelativePath(folder)}, so your CI needs the command below.`,
    );
  } else if (outer !== undefined) {
    notes.push(
      `go test ./... in the outer module ${formatRelativePath(outer.path)} may skip this one.`,
    );
  }
  const command =
    folder === resolve() ? "go test" : `go test -C ${fileWord(formatRelativePath(folder))}`;
  return { project: module, workingFolder: folder, notes, steps, command };
}

function isTooOld(file: ProjectFile): boolean {
  const [version = "1.0"] = valuesOf(file, "go");
  return Number(/^1\.(\d+)/.exec(version)?.[1]) < MIN_MINOR_VERSION;
}

/** Whether `go test ./...` skips the folder. */
function isIgnored(folder: string, module: ProjectFile): boolean {
  const path = `/${relativePath(module.folder, folder)}/`;
  return (
    (folder !== module.folder && /\/([._]|testdata\/|vendor\/.)/.test(path)) ||
    valuesOf(module, "ignore").some((ignored) =>
      ignored.startsWith("./")
        ? `.${path}`.startsWith(`${ignored}/`)
        : path.includes(`/${ignored}/`),
    )
  );
}

/** Reads a go.mod or go.work directive's values, whether on one line or in a block. */
function valuesOf({ text }: ProjectFile, directive: string): string[] {
  return [...text.matchAll(new RegExp(`^\\s*${directive}\\b\\s*(?:\\(([^)]*)|(.*))`, "gm"))]
    .flatMap(([, block, line]) => (block ?? line ?? "").split("\n"))
    .map((value) => value.replace(/\s\/\/.*/, "").trim())
    .map((value) => value.replaceAll(/^["`]|\/?["`]?$/g, ""))
    .filter(Boolean);
}
