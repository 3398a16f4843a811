import type { Work, YieldCounter } from "../../base/work.ts";
import type { Path } from "../../trees/path.ts";
import type { Selection } from "../../trees/selection.ts";
import type { Tree } from "../../trees/tree.ts";
import type { BrokenJson } from "./json/json_parse_error.ts";

/** A text format's parser, which only builds trees. formats/index.ts says when each is tried. */
export interface Format {
  /**
   * Parses both files, because one may decide how the other is read. All slow work belongs here,
   * where it can pause. Never throws.
   */
  open(files: readonly [Uint8Array, Uint8Array], options: ParseOptions): Work<OpenResult>;
}

export interface ParseOptions {
  readonly selection: Selection;
  /** The parts of lines to ignore, such as `timestamps`. */
  readonly masks: readonly string[];
  /** The fields of a JSON object that may differ or be absent. */
  readonly optionalFields?: readonly string[] | undefined;
  /** For excerpts, the number of lines before them; absent for whole files. */
  readonly linesBefore?: number | undefined;
  /** Whether the user chose this format, which overrides its detection heuristics. */
  readonly isNamed?: boolean;
  readonly fileNames?: readonly string[] | undefined;
  readonly counter: YieldCounter;
}

export type TreePair = readonly [expected: Tree, actual: Tree];

export interface RaggedRow {
  readonly file: "expected" | "actual";
  readonly line: number;
  readonly cells: number;
  readonly columns: number;
}

export interface OpenResult {
  /** The parsed files; null unless both are in this format. */
  readonly trees: TreePair | null;
  /** The given selection, with its paths translated for these trees. */
  readonly selection: Selection;
  /** Converts a path in these trees to the form that users write, if that differs. */
  readonly shownPath?: (path: Path) => Path;
  /** For two rows of a table, describes one that has too few or too many cells, if any. */
  readonly findRaggedRow?: (expectedNode: number, actualNode: number) => RaggedRow | null;
  /** The parse error, if exactly one of the files is invalid JSON. */
  readonly broken?: BrokenJson | null;
  /** Whether plain text lines or scalars are mixed in with the JSON lines. */
  readonly hasText?: boolean;
  /**
   * Whether the JSON format declined the files as logs: they have text lines, and `masks` isn't
   * empty.
   */
  readonly isLog?: boolean;
  readonly isTooDeep?: boolean;
  readonly limit?: string;
  /** The separators that fit equally well, if that ambiguity kept a table from being parsed. */
  readonly separators?: readonly string[];
}
