import { existsSync, realpathSync } from "node:fs";
import { isAbsolute, join, relative, sep } from "node:path";
import { isFile, isTextFile } from "../system/files.ts";

/**
 * Picks the file that a GitHub alert points at, or null. The candidates are the words of `program`,
 * `others` and the running workflow. Text files win, because GitHub shows a line. The path has
 * forward slashes and is relative to the GitHub workspace (else the working directory); files
 * outside it are skipped.
 */
export function findArtifact(
  program: string,
  others: readonly (string | undefined)[] = [],
): string | null {
  const words = program.split(/\s+/).map((word) => word.replaceAll(/["']/g, ""));
  const files = [...words, ...others.map((other) => other ?? ""), workflowFile()].filter(
    (file) => findInWorkspace(file) !== null,
  );
  const file = files.find(isText) ?? files[0];
  return file === undefined ? null : findInWorkspace(file);
}

/** The running workflow's file, or "" outside GitHub. The variable is OWNER/REPOSITORY/PATH@REF. */
function workflowFile(): string {
  const path = /^[^/]+\/[^/]+\/([^@]+)@/.exec(process.env["GITHUB_WORKFLOW_REF"] ?? "")?.[1];
  return path === undefined ? "" : join(workspaceRoot(), path);
}

function isText(file: string): boolean {
  try {
    return isTextFile(file);
  } catch {
    return false;
  }
}

/** A file's path as {@link findArtifact} gives it; null if it is missing or outside. */
export function findInWorkspace(file: string): string | null {
  if (!isFile(file)) return null;
  const path = relative(workspaceRoot(), realpathSync(file));
  return path === ".." || path.startsWith(`..${sep}`) || isAbsolute(path)
    ? null
    : path.replaceAll(sep, "/");
}

function workspaceRoot(): string {
  const here = realpathSync(process.cwd());
  const { GITHUB_WORKSPACE } = process.env;
  if (GITHUB_WORKSPACE === undefined || GITHUB_WORKSPACE === "") return here;
  if (!existsSync(GITHUB_WORKSPACE)) return here;
  const workspace = realpathSync(GITHUB_WORKSPACE);
  return here === workspace || here.startsWith(`${workspace}${sep}`) ? workspace : here;
}
