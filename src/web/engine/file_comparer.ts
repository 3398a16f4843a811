import { type CompareContext, Comparer } from "../../engine/files/compare.ts";
import { REGISTRY } from "../../labs/registry.ts";
import type { FileSet } from "../model/packed_files.ts";
import type { InputFile } from "./protocol.ts";

export interface ComparerInput extends Omit<FileSet, "files"> {
  /** The ids of the custom labs that replace a built-in lab. */
  readonly replacing?: readonly string[];
}

/** Creates a comparer for the user's files, choosing the lab and layout as /v1/diff does. */
export async function comparerFor(
  files: readonly InputFile[],
  { replacing = [], ...options }: ComparerInput,
  context: Omit<CompareContext, "registry" | "served">,
): Promise<Comparer> {
  const served =
    replacing.length === 0
      ? []
      : await (await import("./served_labs.ts")).openUsableLabs(replacing);
  return Comparer.forFiles(
    files,
    { ...options, layout: options.layouts },
    { ...context, registry: REGISTRY, served },
  );
}
