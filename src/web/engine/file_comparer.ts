import { type CompareContext, Comparer } from "../../engine/files/compare.ts";
import { REGISTRY } from "../../labs/registry.ts";
import type { FileSet } from "../model/packed_files.ts";
import type { InputFile } from "./protocol.ts";

export interface ComparerInput extends Omit<FileSet, "files"> {
  /** The ids of the served labs that replace a built-in one. */
  readonly replacing?: readonly string[];
}

/** The comparer for the user's files. It chooses their lab and layout as the oracle's /v1/diff does. */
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
