import type { Work, YieldCounter } from "../base/work.ts";
import type { Path } from "../formats/path.ts";
import type { Scope } from "../formats/selection.ts";
import type { Distance } from "../formats/tolerance.ts";
import type { Span } from "../formats/tree.ts";
import type { Among, TreePosition } from "./walk/place.ts";

/** "moved" is said of a list or record whose parts are in another order; "respelled" of other bytes that mean the same. */
export type What = "changed" | "missing" | "added" | "moved" | "respelled";

/** A node of one file. For "respelled", the span and text are those of the piece that differs. */
export interface Side extends Span {
  readonly node: number;
  readonly text: string;
}

/** The first place with a difference, and how many like it there are. */
export interface Difference {
  readonly what: What;
  /** In the actual file; of what is missing, in the expected one. */
  readonly path: Path;
  /** null if that file lacks the node. */
  readonly expected: Side | null;
  readonly actual: Side | null;
  /** Where it begins in each file, or would stand. */
  readonly offsets: readonly [expected: number, actual: number];
  /** The start of the actual record that lacks this member; null unless a member is missing. */
  readonly holder: number | null;
  /** The name under which `--ignore` hides it, if no value differs: "member order", "line ends". Otherwise null. */
  readonly form: string | null;
  /** Whether it is a size, count, offset or checksum. */
  readonly follows: boolean;
  /** The number of places, this one included. */
  readonly count: number;
  /** Whether it only says something about a packed file, as its time does. */
  readonly isMetadata?: true;
  /** Whether a schema might show that both values are the same. */
  readonly mayBeSame?: true;
  /** Whether all these places have the same two values. */
  readonly isUniform: boolean;
  /** Of missing or added elements: the paths of the next ones, as many as are listed. */
  readonly others: readonly Path[];
  /** If the path leads through exactly one list, its size; otherwise null. */
  readonly among: Among | null;
  /** null unless "moved". */
  readonly order: Order | null;
  /**
   * What the texts show, unless it is the value. Of "respelled": the piece that differs, or the "style" in which the value is written.
   * Of "changed": "bytes" of a packed file without a format, from the first that differs.
   */
  readonly piece: "lead" | "gap" | "style" | "bytes" | null;
  /** If it is in a packed file, where it begins in the unpacked bytes. Then `offsets` are those of the packed file. */
  readonly innerOffsets?: Difference["offsets"];
}

export interface Order {
  readonly of: "members" | "elements" | "entries";
  /** How many the actual file has. */
  readonly count: number;
  /** The number of the first line that has moved, in a text or table. */
  readonly firstLine?: number;
  /** Whether nothing else differs in them. */
  readonly isWhole: boolean;
  /** The member by which elements were paired; null if by their whole values. */
  readonly key: string | null;
  /** Whether each file looks sorted, by a rule of its own. */
  readonly areSorted: boolean;
  /** Whether a name that is a number stands for a field of protobuf. */
  readonly hasFieldNumbers?: boolean;
  /** Where the two orders part: the element, or the member's name, that each file has there. */
  readonly parting: readonly [expected: Side, actual: Side];
}

/** Something that differs, but may. */
export interface Ignored {
  /** The text of the rule, or the form. If the tree gave the reason, the path of the node, without indexes if there are several. */
  readonly name: string;
  /** "--ignore", "--only", "--tolerance", or what the tree says. */
  readonly reason: string;
  readonly count: number;
}

/** Floats that differ by a finite amount. */
export interface FloatSummary {
  readonly count: number;
  /** The largest distance in each measure. */
  readonly max: Distance;
  /** Where the distance in ulp is largest. */
  readonly path: Path;
}

export interface Diff {
  /** Whether all that is compared agrees. Bytes confirm it; hashes only pair. */
  readonly isSame: boolean;
  /**
   * As many as are listed, in this order: wrong, missing and moved things; members that only the actual file has; what follows from
   * other fields; spellings; the order of members. Within each, in the order of the file.
   */
  readonly differences: readonly Difference[];
  /** How many there would be without that limit. */
  readonly total: number;
  /** The number of places at which a value is wrong, missing or added. */
  readonly wrong: number;
  /** How many of `total` are about an order or a form, and so have no place in `wrong`. */
  readonly otherwise: number;
  readonly ignored: readonly Ignored[];
  /** The floats that count as different; null if there are none. */
  readonly floats: FloatSummary | null;
  /** The floats that differ within the tolerance; null if there are none. */
  readonly tolerated: FloatSummary | null;
  /** Whether too much differs to find all elements that were inserted or lost. */
  readonly isGivenUp: boolean;
  /** Whether the bytes differ in values that are nested too deep to apply the options. Then the diff is never the same. */
  readonly isTooDeep?: true;
}

export const NO_DIFF: Diff = {
  isSame: true,
  differences: [],
  total: 0,
  wrong: 0,
  otherwise: 0,
  ignored: [],
  floats: null,
  tolerated: null,
  isGivenUp: false,
};

/** The same diff with each path changed. */
export function withPaths(diff: Diff, change: (path: Path) => Path): Diff {
  const { differences, floats, tolerated } = diff;
  return {
    ...diff,
    differences: differences.map((one) => ({
      ...one,
      path: change(one.path),
      others: one.others.map(change),
    })),
    floats: floats && { ...floats, path: change(floats.path) },
    tolerated: tolerated && { ...tolerated, path: change(tolerated.path) },
  };
}

/** Two packed files in the same place. */
export interface PackedPair {
  readonly nodes: readonly [expected: number, actual: number];
  readonly path: Path;
  readonly scope: Scope;
}

/** One place that differs. It is only valid during the call that passes it. */
export interface Found {
  readonly what: What;
  /** Nodes; NONE if the file lacks it. */
  readonly expected: number;
  readonly actual: number;
  readonly offsets: Difference["offsets"];
  readonly form: Difference["form"];
  /** Why it may differ; null if it counts. */
  readonly ignoredBy: string | null;
  /** Of "moved": for each expected part, the index of its actual partner, or -1. Both count from part `from`; those before and after are equal. */
  readonly partners: Int32Array | null;
  readonly from: number;
  /** Of "moved" elements: the member by which they were paired; otherwise null. */
  readonly key: string | null;
  /** If one file lacks the node, it would stand between these parts there. Each may be NONE. */
  readonly beside: readonly [before: number, after: number];
  /** It stays valid, and leads to the nodes around it. */
  readonly place: TreePosition;
  path(): Path;
}

export interface DiffOptions {
  /** How many differences are kept; LIMITS.listed_elements by default. */
  readonly listed?: number | undefined;
  /**
   * What counts as one difference. "kinds", the default: all places whose paths differ only in their indexes. "places": each place by
   * itself, but one for a run of missing or added elements, and one for each form.
   */
  readonly group?: "kinds" | "places";
  /** Sees every place, listed or not, ignored ones too: for guesses and for edits of bytes. */
  readonly each?: (found: Found) => void;
  /** Lists with more elements between their equal ends are paired by index, to save memory. Then the diff `isGivenUp`. */
  readonly maxPaired?: number;
  /** Pairs all elements by their indexes, so that the first difference is the first in the files. */
  readonly isByIndex?: boolean;
  /** Pairs elements by their indexes where the best pairing would move some. */
  readonly isInOrder?: boolean;
  /** Pairs the elements instead of the search: for each expected item, the index of its partner among the actual ones, or -1. Partners must rise. */
  readonly partnersOf?: (expected: readonly number[], actual: readonly number[]) => Int32Array;
  /** Compares what two packed files hold; null if that is equal. Without it, their packed bytes are compared. */
  readonly packed?: (pair: PackedPair) => Work<Diff | null>;
  /** For trees whose depth has its own bound. The default is MAX_DEPTH. */
  readonly maxDepth?: number;
  readonly counter?: YieldCounter | undefined;
}
