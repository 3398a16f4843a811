import type { Work, YieldCounter } from "../../base/work.ts";
import type { Path } from "../../trees/path.ts";
import type { Selection } from "../../trees/selection.ts";
import type { Tree } from "../../trees/tree.ts";
import type { BrokenJson } from "./json/json_parse_error.ts";

/** Parses bytes into trees; pairing and reporting happen elsewhere. The format's row in formats/index.ts says when it is tried. */
export interface Format {
  /** Parses both files, because one may decide how the other is read. All slow work belongs here, where it can pause. Never throws. */
  open(files: readonly [Uint8Array, Uint8Array], options: ParseOptions): Work<OpenResult>;
}

export interface ParseOptions {
  readonly selection: Selection;
  /** The parts of lines to ignore, such as `timestamps`. */
  readonly masks: readonly string[];
  /** How many lines come before the given bytes in their files; absent for whole files. */
  readonly linesBefore?: number | undefined;
  /** Whether the user chose this format, which overrides its detection heuristics. */
  readonly isNamed?: boolean;
  readonly fileNames?: readonly string[] | undefined;
  readonly counter: YieldCounter;
}

export type TreePair = readonly [expected: Tree, actual: Tree];

export interface OpenResult {
  /** null unless both files have the format. */
  readonly trees: TreePair | null;
  /** The given selection, with its paths translated for these trees. */
  readonly selection: Selection;
  /** Converts a path in these trees to the form that users write; absent if both forms are the same. */
  readonly shownPath?: (path: Path) => Path;
  /** The parse error, if exactly one of the files is invalid JSON. */
  readonly broken?: BrokenJson | null;
  /** Whether plain text lines or scalars are mixed in with the JSON lines. */
  readonly hasText?: boolean;
  /** Whether the JSON format declined the files as logs: they have text lines, and `masks` isn't empty. */
  readonly isLog?: boolean;
  readonly isTooDeep?: boolean;
  /** The limit that kept the format from reading the files. */
  readonly limit?: string;
  /** These separators fit a table equally well, so it wasn't read. */
  readonly separators?: readonly string[];
}
