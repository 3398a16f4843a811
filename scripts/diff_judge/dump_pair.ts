import type { TwoFiles } from "./assay_output.ts";
import type { Layout, Values } from "./model.ts";

export interface DumpPair {
  readonly layout: Layout;
  /** The values from which the expected file was written. */
  readonly values: Values;
  readonly files: TwoFiles;
  readonly ignored: readonly string[];
}
