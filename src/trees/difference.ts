import type { Work, YieldCounter } from "../base/work.ts";
import type { Path } from "./path.ts";
import type { SelectionScope } from "./selection.ts";
import type { Distance } from "./tolerance.ts";
import type { Span } from "./tree.ts";
import type { ListSize, TreePosition } from "./walk/tree_position.ts";

/**
 * "moved": a list or record has its parts in a different order. "respelled": different bytes have
 * the same meaning.
 */
export type DifferenceKind = "changed" | "missing" | "added" | "moved" | "respelled";

/** A node of one file. For "respelled", the span and text cover only the region that differs. */
export interface DifferenceSide extends Span {
  readonly node: number;
  readonly text: string;
}

/** A group of similar differences: its first occurrence, and a count. */
export interface Difference {
  readonly what: DifferenceKind;
  /** The path in the actual file, or in the expected file for a missing node. */
  readonly path: Path;
  /** The node in each file; null if that file lacks it. */
  readonly expected: DifferenceSide | null;
  readonly actual: DifferenceSide | null;
  /** The node's offset in each file. If a file lacks the node, the offset where it belongs. */
  readonly offsets: readonly [expected: number, actual: number];
  /** The start of the actual record that lacks this member; null unless a member is missing. */
  readonly holder: number | null;
  /** For a formatting difference, its `--ignore` name, such as "member order". Otherwise null. */
  readonly form: string | null;
  readonly count: number;
  /** Whether the value is metadata of a packed file, such as its modification time. */
  readonly isMetadata?: true;
  /** Whether a schema might show that both values are the same. */
  readonly mayBeSame?: true;
  /** Whether all occurrences have the same two values. */
  readonly isUniform: boolean;
  /** For missing or added elements: the paths of further occurrences, up to the `listed` limit. */
  readonly others: readonly Path[];
  /** The size of the enclosing list; null unless the path goes through exactly one list. */
  readonly listSize: ListSize | null;
  readonly order: OrderDifference | null;
  /**
   * Set if the texts show something other than the value. For "respelled": the region that differs,
   * or the "style" in which the value is written. For "changed": the "bytes" of a packed file
   * without a format, from the first mismatch on.
   */
  readonly region: "lead" | "gap" | "style" | "bytes" | null;
  /**
   * For a difference inside a packed file: its offsets in the unpacked bytes. `offsets` then locate
   * the packed file.
   */
  readonly innerOffsets?: Difference["offsets"];
}

export interface OrderDifference {
  readonly of: "fields" | "elements" | "entries";
  readonly count: number;
  /**
   * The fewest parts whose removal restores the order: their count, and the first few with their
   * indexes in the actual file.
   */
  readonly moved: {
    readonly count: number;
    readonly first: readonly (DifferenceSide & { readonly index: number })[];
  };
  /** The number of the first line that has moved, in a text or table. */
  readonly firstLine?: number;
  /** Whether the parts differ only in order: no value is wrong, missing or added. */
  readonly isWhole: boolean;
  /** Whether both files look sorted, each by its own rule. */
  readonly areSorted: boolean;
  /** Whether numeric names are protobuf field numbers. */
  readonly hasFieldNumbers?: boolean;
  /** The element or member name that each file has where the two orders first diverge. */
  readonly divergence: readonly [expected: DifferenceSide, actual: DifferenceSide];
}

/** A difference that the options or the format allow. */
export interface IgnoredDifference {
  /**
   * The rule's text or the form's name. If the tree gave the reason, the node's path (without
   * indexes if several nodes differ).
   */
  readonly name: string;
  /** "--ignore", "--only", "--tolerance", or a reason from the tree. */
  readonly reason: string;
  readonly count: number;
}

export interface FloatSummary {
  readonly count: number;
  /** The largest distance in each measure. */
  readonly max: Distance;
  /** Where the distance in ulp is largest. */
  readonly path: Path;
}

/** The differing floats, in groups. A group is null if it is empty. */
export interface FloatSummaries {
  /** The floats that differ beyond any tolerance. */
  readonly floats: FloatSummary | null;
  /** Those of `floats` that miss their tolerance only by rounding. */
  readonly nearMisses: FloatSummary | null;
  /** The floats that differ within the tolerance. */
  readonly tolerated: FloatSummary | null;
}

export const NO_FLOATS: FloatSummaries = { floats: null, nearMisses: null, tolerated: null };

export interface Diff extends FloatSummaries {
  /** Whether all compared values agree. This never relies on hashes, which only pair elements. */
  readonly isSame: boolean;
  /**
   * The first `listed` differences, by rank: wrong, missing and moved values; added members;
   * derived values such as checksums; spellings; member order. Within a rank, they are in file
   * order.
   */
  readonly differences: readonly Difference[];
  /** The number of differences, listed or not. */
  readonly total: number;
  readonly wrong: number;
  /** How many of `total` concern only an order or a form, which `wrong` doesn't count. */
  readonly orderOrFormCount: number;
  readonly ignored: readonly IgnoredDifference[];
  /** Whether the search for inserted and missing elements gave up because too much differs. */
  readonly isGivenUp: boolean;
  /**
   * Whether values differ that are nested too deeply to apply the options. If so, `isSame` is
   * false.
   */
  readonly isTooDeep?: true;
  /** Whether some text is within the tolerance except for the spaces around its numbers. */
  readonly hasOtherPadding?: true;
  /** Whether `TreeDiffOptions.each` missed some ignored differences. */
  readonly hasSkippedEvents?: true;
}

export const NO_DIFF: Diff = {
  isSame: true,
  differences: [],
  total: 0,
  wrong: 0,
  orderOrFormCount: 0,
  ignored: [],
  ...NO_FLOATS,
  isGivenUp: false,
};

export function mapPaths(diff: Diff, change: (path: Path) => Path): Diff {
  const { differences, floats, nearMisses, tolerated } = diff;
  return {
    ...diff,
    differences: differences.map((difference) => ({
      ...difference,
      path: change(difference.path),
      others: difference.others.map(change),
    })),
    floats: floats && { ...floats, path: change(floats.path) },
    nearMisses: nearMisses && { ...nearMisses, path: change(nearMisses.path) },
    tolerated: tolerated && { ...tolerated, path: change(tolerated.path) },
  };
}

/** Two embedded files at the same path. */
export interface PackedPair {
  readonly nodes: readonly [expected: number, actual: number];
  readonly path: Path;
  readonly scope: SelectionScope;
}

/**
 * One occurrence of a difference, as passed to `TreeDiffOptions.each`. It is only valid during that
 * call.
 */
export interface DiffEvent {
  readonly what: DifferenceKind;
  /** The two nodes; NO_NODE for a file that lacks the node. */
  readonly expected: number;
  readonly actual: number;
  readonly offsets: Difference["offsets"];
  readonly form: Difference["form"];
  /** The reason why the difference is ignored; null if it counts. */
  readonly ignoredBy: string | null;
  /**
   * For "moved": the index of each expected part's actual partner, or -1. Indexes count from part
   * `from`; parts outside the array are equal.
   */
  readonly partners: Int32Array | null;
  readonly from: number;
  /** For "moved" elements: the member by which they were paired; otherwise null. */
  readonly key: string | null;
  /** If one file lacks the node: its would-be neighbours in that file. Each may be NO_NODE. */
  readonly beside: readonly [before: number, after: number];
  /** Unlike the event, this stays valid after the call. It links to the enclosing nodes. */
  readonly place: TreePosition;
  path(): Path;
}

export interface TreeDiffOptions {
  readonly listed?: number | undefined;
  /**
   * How occurrences are grouped into differences. "kinds", the default, groups paths that differ
   * only in their indexes. "places" groups only a run of missing or added elements, and all
   * occurrences of a form.
   */
  readonly group?: "kinds" | "places";
  /**
   * Called for every occurrence, even unlisted and ignored ones. Hints and byte edits need them
   * all.
   */
  readonly each?: (event: DiffEvent) => void;
  /**
   * For logs and tables: if a list's ends have more ignored differences than this, they are counted
   * without calling `each`, and `hasSkippedEvents` is set.
   */
  readonly maxIgnoredEvents?: number;
  /**
   * Lists with more elements than this between their equal ends are paired by index to save memory,
   * and `isGivenUp` is set.
   */
  readonly maxPaired?: number;
  /** Pairs all elements by index, so that the first difference is the first in the files. */
  readonly isByIndex?: boolean;
  /** Pairs a list by index if its best pairing would reorder elements. */
  readonly isInOrder?: boolean;
  /**
   * Replaces the search for pairs. Returns the index of each expected element's actual partner, or
   * -1. The indexes must increase.
   */
  readonly partnersOf?: (expected: readonly number[], actual: readonly number[]) => Int32Array;
  /**
   * Compares the contents of two packed files, and returns null if they are equal. By default the
   * packed bytes are compared.
   */
  readonly packed?: (pair: PackedPair) => Work<Diff | null>;
  /** Overrides MAX_DEPTH, for trees that limit their own depth. */
  readonly maxDepth?: number;
  readonly counter?: YieldCounter | undefined;
}
