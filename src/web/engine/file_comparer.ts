import { Problem } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import { type CompareContext, Comparer } from "../../files/compare/compare.ts";
import { REGISTRY } from "../../labs/registry.ts";
import type { FileSet } from "../model/compare/packed_files.ts";
import type { InputFile } from "./protocol.ts";

export interface ComparerInput extends Omit<FileSet, "files"> {
  /** The ids of the custom labs that replace a built-in lab. */
  readonly replacing?: readonly string[] | undefined;
  readonly isInFolder?: boolean;
}

type ContextSettings = Omit<CompareContext, "registry" | "served">;

/** How the web UI compares a pair of files, unlike the command line. */
export const PAGE_CONTEXT = { listed: LIMITS.listed_on_page, isUnordered: true, isLenient: true };

/** Qualifies an overall result in which files agree only because of the options. */
export const INEXACT = "not all matches are byte for byte";

export async function contextFor(
  replacing: ComparerInput["replacing"],
  settings: ContextSettings,
): Promise<CompareContext> {
  const served = replacing?.length
    ? await (await import("./served_labs.ts")).openUsableLabs(replacing)
    : [];
  return { ...settings, registry: REGISTRY, served };
}

/** Creates a comparer for the user's files, choosing the lab and layout as /v1/diff does. */
export async function comparerFor(
  files: readonly InputFile[],
  { replacing, isInFolder, ...options }: ComparerInput,
  settings: ContextSettings,
): Promise<Comparer> {
  const context = await contextFor(replacing, { ...settings, isInFolder });
  return Comparer.forFiles(files, { ...options, layout: options.layouts }, context);
}

/** Compares without the layouts if they are invalid, as they often are while being edited. */
export async function withLayoutFallback<Input extends ComparerInput, Result extends object>(
  input: Input,
  compare: (input: Input) => Promise<Result>,
): Promise<Result & { readonly layout_error?: string }> {
  try {
    return await compare(input);
  } catch (error) {
    const isUnrelatedToLayout = error instanceof Problem && error.items[0]?.parameter !== "layout";
    if (input.layouts.length === 0 || isUnrelatedToLayout) throw error;
    return {
      ...(await compare({ ...input, layouts: [] })),
      layout_error: (error as Error).message,
    };
  }
}
