import type { BinaryParseError } from "../../formats/binary/binary_tree.ts";
import type { Sign } from "../../formats/index.ts";
import type { Path } from "../../formats/path.ts";
import type { Diff } from "../difference.ts";
import type { FormatNote } from "../files/format_diff.ts";

/** Where a file can't be read. If that is inside a packed file, `offset` is where that one begins. */
export interface FileParseError extends BinaryParseError {
  readonly file: "expected" | "actual";
  readonly format: string;
  /** The path of the packed file; null if the fault is in the file itself. */
  readonly path: Path | null;
}

/** How two files differ in a binary format. */
export interface BinaryDiff {
  /** Its name in the table of formats. */
  readonly format: string;
  readonly sign: Sign;
  /** The formats in which packed files were compared. */
  readonly inner: readonly string[];
  readonly diff: Diff;
  readonly faults: readonly FileParseError[];
  /** Whether everything agrees that is compared. Never without something ignored: the bytes differ. */
  readonly isSame: boolean;
  /** If the files are wrappers around equal contents, the size of those; otherwise null. */
  readonly sameContent: number | null;
  /** Whether they are archives, packed or not, whose entries have the same names and contents. */
  readonly hasSameEntries: boolean;
  readonly notes: readonly FormatNote[];
}

/** What a look for a binary format has found. */
export interface BinaryFindings {
  readonly binary: BinaryDiff | null;
  /** If there is none, what the user may want to know about that. */
  readonly doubts: readonly FormatNote[];
}
