import type { LabPreview } from "../../report/links/lab_previews.ts";
import type { Subject } from "../../report/links/page_url.ts";
import type { RunLogFile } from "../engine/protocol.ts";
import type { Root } from "./roots.ts";
import { labOfCommand } from "./run_command.ts";
import { customLabOf, hasOwnFormat, type Site } from "./session/site.ts";

/** Decides what dropped files are. The command line needs no such rules: its flags tell it. */

/** A dropped file or folder. `text` is a short file's content, and otherwise "". */
export type DroppedRoot = Root & { readonly text: string };

export type DropKind =
  /** Folders to compare with each other, or files that come with a layout. */
  | { readonly kind: "comparison" }
  /** The dumps of several scenarios, or else files to compare. */
  | { readonly kind: "several" }
  /** A program's output, the command that ran it, or both. */
  | { readonly kind: "output"; readonly file: File | null; readonly command: string | null };

/** `run` is the run or lab that the user has selected, if any. */
export function classify(roots: readonly DroppedRoot[], run: Subject | null, site: Site): DropKind {
  const folders = roots.filter(({ isFolder }) => isFolder);
  const hasLayout = roots.some(({ isFolder, name }) => !isFolder && /\.ksy$/i.test(name));
  if (folders.length > 1 || hasLayout) return { kind: "comparison" };
  const isCommand = ({ text }: DroppedRoot) => labOfCommand(text, site.labs);
  const command = hasOwnFormat(site, run) ? undefined : roots.find(isCommand);
  const files = roots.filter((root) => root !== command).flatMap((root) => root.files);
  if (files.length > 1 || (files.length === 0 && folders.length > 0)) return { kind: "several" };
  return { kind: "output", file: files[0]?.file ?? null, command: command?.text ?? null };
}

/** A file's likely kind, judging by its name and first bytes. */
export type Appearance =
  | { readonly kind: "dump" }
  | { readonly kind: "hash"; readonly sha256: string }
  | { readonly kind: "run log"; readonly of: RunLogFile["of"] };

export const DUMP: Appearance = { kind: "dump" };

/**
 * Decides how to check a file in `run`. A custom lab's dump may look like anything, so the engine
 * gets its bytes, and tells a hash from a dump as `assay verify` does.
 */
export function readAs(appearance: Appearance, run: Subject | null, site: Site): Appearance {
  const isEngineDecision = appearance.kind === "hash" && customLabOf(site, run) !== undefined;
  return isEngineDecision || hasOwnFormat(site, run) ? DUMP : appearance;
}

/** The built-in lab that a dump's magic bytes belong to, unless it is that of `run`. */
export function otherLabOf(dump: Uint8Array, run: Subject, site: Site): LabPreview | undefined {
  const own = customLabOf(site, run)?.replaces ?? run.lab;
  return site.labs.find((lab) => lab.id !== own && startsWithMagic(dump, lab));
}

export function startsWithMagic(dump: Uint8Array, { magic }: LabPreview): boolean {
  return magic !== null && [...magic].every((letter, i) => letter.charCodeAt(0) === dump[i]);
}
