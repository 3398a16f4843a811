import type { FileSet } from "./packed_files.ts";
import type { Root } from "./roots.ts";

export type CompareEvent =
  | { readonly type: "compare/dropped"; readonly id: string; readonly roots: readonly Root[] }
  | { readonly type: "compare/opened"; readonly id: string; readonly set: FileSet };

/** The files that Verify last handed over. */
export type CompareInputs = CompareEvent | null;
