import type { Work, YieldCounter } from "../base/work.ts";
import type { BrokenJson } from "./json/json_parse_error.ts";
import type { Path } from "./path.ts";
import type { Selection } from "./selection.ts";
import type { Tree } from "./tree.ts";

/** Turns bytes into trees. A format knows nothing about pairing or sentences. Its row in formats/index.ts says when it is tried. */
export interface Format {
  /** Reads both files, because one may decide how the other is read. Does all that takes long, with pauses, and never throws. */
  open(files: readonly [Uint8Array, Uint8Array], options: ParseOptions): Work<Opened>;
}

export interface ParseOptions {
  readonly selection: Selection;
  /** The parts of lines that are no part of their meaning, such as `timestamps`. */
  readonly masks: readonly string[];
  /** How many lines come before the given bytes in their files; absent for whole files. */
  readonly linesBefore?: number | undefined;
  /** Whether the user has named the format, so that no doubt counts. */
  readonly isNamed?: boolean;
  readonly fileNames?: readonly string[] | undefined;
  readonly counter: YieldCounter;
}

export type TwoTrees = readonly [expected: Tree, actual: Tree];

export interface Opened {
  /** null unless both files have the format. */
  readonly trees: TwoTrees | null;
  /** The given selection, with its paths as these trees have them. */
  readonly selection: Selection;
  /** A path of these trees as users write it, if that is another. */
  readonly shownPath?: (path: Path) => Path;
  /** Where one file stops being JSON, though the other doesn't. */
  readonly broken?: BrokenJson | null;
  /** Whether some lines among those of JSON are plain text. */
  readonly hasText?: boolean;
  /** Whether the files were refused because parts of their lines are ignored. */
  readonly isLog?: boolean;
  readonly isTooDeep?: boolean;
  /** The limit that kept the format from reading the files. */
  readonly limit?: string;
  /** These separators fit a table equally well, so it wasn't read. */
  readonly separators?: readonly string[];
}
