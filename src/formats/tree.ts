import type { NumberType, Tolerance } from "./tolerance.ts";

/** A record has parts with names, a list has elements, and a value has no parts. */
export type Shape = "record" | "list" | "value";

/** Bytes of a file; `end` is excluded. */
export interface Span {
  readonly start: number;
  readonly end: number;
}

/** Where reading stopped. Everything before it is still a tree. */
export interface ParseError {
  readonly offset: number;
  readonly message: string;
  /** The file may be valid, but is too large. */
  readonly isLimit?: boolean;
}

/** No node. */
export const NONE = -1;

/**
 * A file as nested parts. A node is a 32-bit integer other than NONE that only its tree understands: an offset, or a row of a table.
 *
 * A tree may be lazy: the differ never looks into two nodes with equal bytes, and finds the equal ends of a list by a binary search.
 * No method pauses, so each must be quick.
 */
export interface Tree {
  readonly bytes: Uint8Array;
  readonly root: number;
  readonly fault: ParseError | null;
  /** There are no bytes between parts, or only such as commas and white space, which needn't be compared. */
  readonly hasFreeGaps?: true;
  shape(node: number): Shape;
  /** A node's bytes include those of its parts. A bit field may begin and end at eighths, such as 3.625. */
  start(node: number): number;
  end(node: number): number;
  /** The direct parts of a record or list. Elements are in the order of their bytes. The differ keeps the array, and never changes it. */
  parts(node: number): ArrayLike<number>;
  /** The name of a part of a record. A record may have a name twice. */
  name(part: number): string;
  /** The first part of a record with this name, or NONE. It is for trees that find a key sooner than all {@link parts}. */
  partNamed?(record: number, name: string): number;
  /** Writes what a value means. Two values are the same exactly if they write the same, however they are spelled. */
  value(node: number, into: ValueSink): void;
  /** Any node on one line, for a report. A long one is cut and ends in `…`; the differ then asks for it from its byte `from` on. */
  show(node: number, from?: number): string;
  /** Return one object for all nodes of a kind: this is asked for every node that is hashed. */
  about?(node: number): About;
  /** What paths call the element at index `i` of `list`, such as its line number. It must rise with `i`. The default is `i`. */
  index?(list: number, i: number): number;
  /** Whether two nodes with equal bytes also have the same parts and types. The default is true; in a layout, earlier fields decide. */
  isReadAlike?(node: number, other: this, otherNode: number): boolean;
  /**
   * Saves the differ from pairing the parts of two records. If both have the same few names in the same order, none twice, and no gaps
   * or leads, it may give the parts that aren't equal and read alike: expected, actual, expected and so on. Otherwise null.
   */
  changedParts?(record: number, other: this, otherRecord: number): readonly number[] | null;
  /** Where the name or tag that introduces a part begins, if it stands before {@link start}. */
  lead?(part: number): number;
  /**
   * Names the forms in which two pieces of bytes differ though they mean the same, such as "line ends". `--ignore` takes these names.
   * No name means that the difference doesn't count. The default is ["value spelling"].
   */
  spelling?(region: Region, expected: Spelled, actual: Spelled): readonly string[];
  /** Says how two pieces that mean the same are written, such as "float64" and "uint32". The default is their text. */
  styles?(
    region: Region,
    expected: Spelled,
    actual: Spelled,
    form?: string,
  ): readonly [string, string];
  /** Whether a value is a file in the file. The differ leaves it to its caller, and paths lead into it. */
  isPacked?(node: number): boolean;
  /** Whether a value has parts, but is nested too deep to give them. */
  isDeep?(node: number): boolean;
}

/** The bytes of a value; those from a part's lead to its start; or those of a record or list before, between or after its parts. */
export type Region = "value" | "lead" | "gap";

/** A piece of a node. */
export interface Spelled extends Span {
  readonly tree: Tree;
  readonly node: number;
}

/** Takes the meaning of a value, to hash or to compare it. */
export interface ValueSink {
  /** If true, write each float with {@link number} instead of as bytes, so that its distance can be measured. */
  readonly wantsNumbers: boolean;
  /** Any 32-bit integer: a byte, a character, or a tag that keeps types apart. */
  add(unit: number): void;
  /** The same as {@link add} for each byte. */
  addBytes(bytes: Uint8Array, start: number, end: number): void;
  /** An integer is measured against a float, but two integers must be equal. So one beyond the safe integers gives its `digits` too. */
  number(value: number, type: NumberType, digits?: string): void;
}

export type { NumberType };

/** What a format or layout knows about a node. */
export interface About {
  /** Such as "u4le". */
  readonly type?: string;
  readonly doc?: string;
  /** Records that have the same names but are of different variants are compared as whole values. */
  readonly variant?: string;
  /** Two nodes that differ, but agree in this, may be the same value. Only a schema would tell. */
  readonly otherReading?: string;
  /** This value only equals one with the same bytes. If two look alike, reports show their styles. */
  readonly isVerbatim?: true;
  /** How a record or list is written. Another style is another spelling. */
  readonly style?: string;
  /** Where other members stand between this list's elements. It belongs to the order of members. */
  readonly interleaving?: string;
  /** The order of this list's elements is a form, as that of members is. */
  readonly isUnordered?: true;
  /** This list's elements are the entries of an archive, and sentences call them so. */
  readonly hasEntries?: true;
  /** Some of its parts lie outside its span. In a broken file, they may lie after the fault. */
  readonly isScattered?: true;
  /** An absent member has this value too, so writing it is a matter of spelling. */
  readonly isDefault?: true;
  /** A file that lacks this float has zero there, and one that lacks this list has an empty one. */
  readonly isImplicit?: true;
  /** The member that names this list's elements, even if it is ignored. Without it, the differ looks for one. */
  readonly key?: string;
  /** Paths name this list's elements by index, even if a key pairs them. */
  readonly isNumbered?: true;
  /** The reason why this node may differ, or be absent. */
  readonly mayDiffer?: string;
  /** If this element is ignored, it may differ, but must be present. */
  readonly mustBeThere?: true;
  /** In this list, equal values are paired as equal records are, so another order is found even if some differ. */
  readonly areDistinctive?: true;
  /** A size, count, offset or checksum. Its difference is told after the others. */
  readonly follows?: true;
  /** It describes a packed file, as its time does. It is told as late as what follows, also if it is missing. */
  readonly isMetadata?: true;
  /** `--only` doesn't leave it out: nobody knows which field these bytes belong to. */
  readonly isAlwaysCompared?: true;
  /** This value's own tolerance, which overrides `--tolerance`. */
  readonly tolerance?: Tolerance;
}
