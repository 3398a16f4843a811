import { basename, dirname, join, relative, resolve, sep } from "node:path";
import { foldersUpFrom, isFile, readTextFile } from "../../system/files.ts";

/** Finds the files that make a folder part of a project, such as Cargo.toml. */

export interface ProjectFile {
  readonly path: string;
  readonly folder: string;
  /** The content without comments. Empty if the file doesn't exist yet. */
  readonly text: string;
}

export function readProjectFile(folder: string, name: string): ProjectFile {
  const path = resolve(folder, name);
  const text = isFile(path) ? readTextFile("the project's file", path, "expected a text file") : "";
  const comments = /#\[(=*)\[[\s\S]*?\]\1\]|^[ \t]*(#|\/\/).*/gm;
  return { path, folder: dirname(path), text: text.replaceAll(comments, "") };
}

/** The files with this name in `folder` and above it, nearest first. */
export function findProjectFiles(folder: string, name: string): ProjectFile[] {
  return foldersUpFrom(folder)
    .filter((above) => isFile(join(above, name)))
    .map((above) => readProjectFile(above, name));
}

/** Picks the root for a new project: `folder`, or its parent if it is named `test` or `tests`. */
export function newProjectFolder(folder: string): string {
  const path = resolve(folder);
  return /^tests?$/.test(basename(path)) ? dirname(path) : path;
}

/** A relative path with forward slashes on every platform. */
export function relativePath(from: string, to: string): string {
  return relative(from, to).replaceAll(sep, "/") || ".";
}

/** A relative path as a string literal of Go, Rust, C++ or TOML. */
export function pathLiteral(from: string, to: string): string {
  return JSON.stringify(relativePath(from, to));
}

/** A path for a message: relative to the working directory, unless it is far outside. */
export function formatRelativePath(path: string): string {
  const near = relativePath(".", path);
  return near.startsWith("../..") ? resolve(path) : near;
}
