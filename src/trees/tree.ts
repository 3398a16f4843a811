import type { Punctuation } from "./punctuation.ts";
import type { NumberType, Tolerance } from "./tolerance.ts";

/** A record has parts with names, a list has elements, and a value has no parts. */
export type Shape = "record" | "list" | "value";

/** Bytes of a file; `end` is excluded. */
export interface Span {
  readonly start: number;
  readonly end: number;
}

/** Where parsing stopped. The tree still covers everything before that offset. */
export interface ParseError {
  readonly offset: number;
  readonly message: string;
  /** The file may be valid, but is too large. */
  readonly isLimit?: boolean;
}

export const NO_NODE = -1;

/**
 * A file as nested parts. A node is a 32-bit integer other than NO_NODE whose meaning is up to the
 * tree, such as an offset or a table row.
 *
 * A tree may be lazy: the differ never looks inside two nodes with equal bytes, and finds a list's
 * equal ends by binary search. Methods can't pause, so each must be fast.
 */
export interface Tree {
  readonly bytes: Uint8Array;
  readonly root: number;
  readonly parseError: ParseError | null;
  /**
   * Set if the bytes between parts needn't be compared: there are none, or only commas and
   * whitespace.
   */
  readonly hasFreeGaps?: true;
  shape(node: number): Shape;
  /**
   * A node's byte range includes its parts. A bit field may have fractional offsets, such as 3.625.
   */
  start(node: number): number;
  end(node: number): number;
  /**
   * The direct parts of a record or list. Elements are in the order of their bytes. The differ
   * keeps the array, and never changes it.
   */
  parts(node: number): ArrayLike<number>;
  /** The name of a record's member. Duplicate names are allowed. */
  name(part: number): string;
  /** Whether a member's name is Assay's own, such as `line`, and so can't match `..name`. */
  hasMadeUpName?(part: number): boolean;
  /** Whether a member's key is a string, which reports put in quotes. The default is true. */
  hasTextKey?(part: number): boolean;
  /**
   * The first member with this name, or NO_NODE. Implement it if a lookup is faster than listing
   * all {@link parts}.
   */
  partNamed?(record: number, name: string): number;
  /** Writes a value in canonical form. Two values are equal if and only if their output is. */
  value(node: number, into: ValueSink): void;
  /**
   * Formats a node on one line for a report. Long text is truncated with `…`; the differ may then
   * ask again, starting at byte `from`. A text format shows the `written` bytes, if they are passed,
   * instead of the node's own.
   */
  show(node: number, from?: number, written?: Uint8Array): string;
  /** Describes a node. Called for every hashed node, so return a shared object per kind. */
  about?(node: number): NodeInfo;
  /**
   * The index that paths show for element `i` of `list`, such as its line number. It must increase
   * with `i`. The default is `i`.
   */
  index?(list: number, i: number): number;
  /**
   * Whether two nodes with equal bytes also parse to the same parts and types, which may depend on
   * a header or earlier fields. The default is true.
   */
  isReadAlike?(node: number, other: this, otherNode: number): boolean;
  /**
   * A fast path that saves the differ from pairing members. Returns the members whose bytes or
   * types differ, alternating expected and actual. It applies only to small records with the same
   * unique names in the same order, and no gaps or leads to compare; otherwise it returns null.
   */
  changedParts?(record: number, other: this, otherRecord: number): readonly number[] | null;
  /**
   * A fast path for lists of plain values: returns the {@link spelling} differences of two elements
   * if their values are certainly equal, otherwise null.
   */
  onlyForms?(element: number, other: this, otherElement: number): readonly string[] | null;
  /**
   * The offset of the name or tag that introduces a part (its "lead"), if that comes before
   * {@link start}.
   */
  lead?(part: number): number;
  /**
   * Names the kinds of formatting difference between two spans that mean the same, such as "line
   * ends". `--ignore` takes these names. An empty list means that the difference doesn't count. The
   * default is ["value spelling"].
   */
  spelling?(region: Region, expected: NodeSpan, actual: NodeSpan): readonly string[];
  /**
   * Describes how each of two equivalent spans is encoded, such as "float64" and "uint32". The
   * default is their text.
   */
  styles?(
    region: Region,
    expected: NodeSpan,
    actual: NodeSpan,
    form?: string,
  ): readonly [string, string];
  /**
   * Whether a value is an embedded file. The differ leaves it to its caller, and paths may continue
   * inside it.
   */
  isPacked?(node: number): boolean;
  /** Whether a record or list is treated as a single value because it is nested too deeply. */
  isDeep?(node: number): boolean;
}

/**
 * Which bytes of a node: its value, the name or tag before it ("lead"), or the bytes before,
 * between or after its parts ("gap").
 */
export type Region = "value" | "lead" | "gap";

export interface NodeSpan extends Span {
  readonly tree: Tree;
  readonly node: number;
}

/** Receives a value in canonical form, to hash or compare it. */
export interface ValueSink {
  /**
   * If true, write each float with {@link number} instead of as bytes, so that its distance can be
   * measured.
   */
  readonly wantsNumbers: boolean;
  /** Any 32-bit integer: a byte, a character, or a tag that keeps types apart. */
  add(unit: number): void;
  /** The same as {@link add} for each byte. */
  addBytes(bytes: Uint8Array, start: number, end: number): void;
  /**
   * Writes a number. A tolerance applies only if at least one side is a float. Pass `digits` for an
   * integer beyond 2^53.
   */
  number(value: number, type: NumberType, digits?: string): void;
  /**
   * Records a run of spaces between numbers `before` and `after` characters wide (0 if that side
   * has no number).
   */
  padding?(spaces: number, before: number, after: number): void;
  /** Records the punctuation of the number that was just written, if it has any. */
  punctuation?(punctuation: Punctuation): void;
}

/** What a format or layout knows about a node. */
export interface NodeInfo {
  /** Records of different variants are compared as whole values, even if their names match. */
  readonly variant?: string;
  /**
   * The value under another possible type. Two different nodes that agree here may be equal; only a
   * schema could decide.
   */
  readonly alternativeValue?: string;
  /**
   * The value is compared byte for byte. If two such values look alike, reports show their styles.
   */
  readonly isVerbatim?: true;
  /** How a record or list is encoded. Different styles count as a spelling difference. */
  readonly style?: string;
  /**
   * Where other members interrupt this list. It completes "is written as …", and a difference counts
   * as "member order".
   */
  readonly interleaving?: string;
  /** A different order of this list's elements counts as "member order", which can be ignored. */
  readonly isUnordered?: true;
  /** This list's elements are archive entries, and reports call them entries. */
  readonly hasEntries?: true;
  /**
   * Some of the node's parts lie outside its span, so equal bytes in the span prove nothing. In a
   * broken file, they may lie after the parse error.
   */
  readonly isScattered?: true;
  /** This is an absent member's default, so omitting it is only a spelling difference. */
  readonly isDefault?: true;
  /** If a file omits this node, it counts as zero (a float) or as empty (a list). */
  readonly isImplicit?: true;
  /**
   * The member that identifies this list's elements, even if ignored. If unset, the differ guesses
   * one.
   */
  readonly key?: string;
  /**
   * For a numbered key such as `a (2nd)`: the key that it repeats, as shown. Rules for that key
   * select this element too.
   */
  readonly repeats?: string;
  /** Paths name this list's elements by index, even if a key pairs them. */
  readonly isNumbered?: true;
  /** The reason why this node may differ, or be absent. */
  readonly mayDiffer?: string;
  /** If this element is ignored, it may differ, but must be present. */
  readonly mustBeThere?: true;
  /**
   * Equal values in this list are paired like equal records, so a reordering is found even if some
   * values differ.
   */
  readonly areDistinctive?: true;
  /** Metadata of an embedded file, such as its time. It is reported last, even if it is missing. */
  readonly isMetadata?: true;
  /** `--only` can't exclude this node, because its bytes can't be assigned to a field. */
  readonly isAlwaysCompared?: true;
  /** This value's own tolerance, which overrides `--tolerance`. */
  readonly tolerance?: Tolerance;
}
