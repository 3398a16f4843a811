import type { Diff } from "../../../trees/difference.ts";
import type { Path } from "../../../trees/path.ts";
import type { BinaryParseError } from "../../formats/binary/binary_tree.ts";
import type { DetectedBy } from "../../formats/index.ts";
import type { FormatNote } from "../format_diff.ts";

/**
 * A parse error in either file. For an error inside a packed file, `offset` is the start of that
 * packed file.
 */
export interface FileParseError extends BinaryParseError {
  readonly file: "expected" | "actual";
  readonly format: string;
  /** The path of the packed file; null if the error is in the outer file. */
  readonly path: Path | null;
}

/**
 * An assumption made without a schema: that bytes are protobuf, a message, a float or a default
 * value.
 */
export interface ProtobufGuess {
  readonly is: "protobuf" | "message" | "float" | "default";
  readonly path: Path;
}

export interface BinaryDiff {
  /** The name in the table of formats. */
  readonly format: string;
  readonly sign: DetectedBy;
  /** The formats in which packed files were compared. */
  readonly inner: readonly string[];
  readonly diff: Diff;
  readonly parseErrors: readonly FileParseError[];
  /**
   * Whether all compared values agree. Always false with an empty selection, because the bytes
   * differ.
   */
  readonly isSame: boolean;
  /** Whether the files agree only because every value is ignored. */
  readonly isAllIgnored: boolean;
  /** The first protobuf guesses that an ignored difference relies on. */
  readonly guesses: readonly ProtobufGuess[];
  /** The size of the content, if both files wrap the same content; otherwise null. */
  readonly sameContent: number | null;
  /** Whether the files are archives whose entries have the same names and contents. */
  readonly hasSameEntries: boolean;
  readonly notes: readonly FormatNote[];
}

export interface BinaryFindings {
  readonly binary: BinaryDiff | null;
  /** If `binary` is null: notes on formats that failed to parse, or that might fit. */
  readonly doubts: readonly FormatNote[];
}
