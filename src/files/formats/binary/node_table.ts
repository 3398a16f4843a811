import { IntegerRows } from "../../../base/integer_rows.ts";
import { LIMITS } from "../../../base/limits.ts";
import { Pool } from "../../../base/pool.ts";
import { DecodeLimitError } from "./decode_error.ts";
import type { NodeType, Value } from "./node_type.ts";

/** The row that holds the file's top-level values. */
export const TOP = 0;
const TOP_TYPE: NodeType = { shape: "list" };
/**
 * The columns of a node. A file may have a node every few bytes, so a node is five integers rather
 * than an object.
 */
const [START, END, NAME, TYPE, CONTENT] = [0, 1, 2, 3, 4];
/**
 * The NAME column holds the row of the node's key, IS_KEY, NO_NAME, or FIRST_NAME minus a code:
 * twice an index into `names`, plus 1 if the name is made up. A key node names the next node, and
 * doesn't count as a part.
 */
const [IS_KEY, NO_NAME, FIRST_NAME] = [-1, -2, -3];
/**
 * The two low bits of TYPE say what CONTENT holds:
 * - HAS_PARTS: the row after the node's last descendant;
 * - IN_PLACE: the offset of the value, which ends where the node ends;
 * - INTEGER: the value itself;
 * - OTHER_VALUE: an index into `values`.
 */
const [HAS_PARTS, IN_PLACE, INTEGER, OTHER_VALUE] = [0, 1, 2, 3];

/** The nodes of one file in pre-order, one per row. */
export class BinaryNodeTable {
  readonly bytes: Uint8Array;
  /**
   * A heuristic score, in bits, for how unlikely it is that a file of another format parses this
   * far. The table scores features common to all formats. A reader adds its own, such as a length
   * that fits exactly.
   */
  evidence = 0;
  private readonly maxNodes: number;
  private readonly types = new Pool<NodeType>();
  private readonly names = new Pool<string>();
  private readonly values: Value[] = [];
  private readonly rows = new IntegerRows(CONTENT + 1);
  private readonly opened: number[] = [];
  private nextName = NO_NAME;

  constructor(bytes: Uint8Array, maxNodes: number) {
    this.bytes = bytes;
    this.maxNodes = maxNodes;
    this.open(TOP_TYPE, 0);
  }

  private get size(): number {
    return this.rows.size;
  }

  /** Names the next node, a member of a record. The name is made up unless the user's data has it. */
  member(name: string, isMadeUp = true): this {
    this.nextName = FIRST_NAME - (2 * this.names.add(name) + Number(isMadeUp));
    return this;
  }

  /** Reads a key node with `readKey`, and uses it as the name of the next node. */
  key<Input>(readKey: (input: Input, out: BinaryNodeTable) => void, input: Input): void {
    const row = this.size;
    this.nextName = IS_KEY;
    readKey(input, this);
    // A string key is evidence: nearly all real keys are strings, but only 1 random byte in 8
    // starts one.
    if (this.type(row).isText) this.evidence += 3;
    this.nextName = row;
  }

  /**
   * Calls `read`, and moves the new node's start back to `start`. The extra bytes only append
   * `phrase` to its style.
   */
  prefix(start: number, phrase: string, read: () => void): void {
    const row = this.size;
    read();
    const type = this.type(row);
    this.setType(row, { ...type, style: `${type.style ?? "a value"}, ${phrase}` });
    this.rows.set(row, START, start);
  }

  /** Adds a value. Equal values with different bytes count as a spelling difference. */
  value(type: NodeType, start: number, end: number, value: Value): void {
    if (value instanceof Uint8Array) {
      const from = value.byteOffset - this.bytes.byteOffset;
      if (value.buffer === this.bytes.buffer && from + value.length === end) {
        this.valueInPlace(type, start, from, end);
        return;
      }
      if (type.isText) this.evidence += evidenceOfText(value, 0, value.length);
    } else if (end - start > 1) this.evidence++;
    // Object.is excludes -0, which an integer column can't store.
    if (typeof value === "number" && Object.is(value | 0, value))
      this.add(type, start, end, INTEGER, value);
    else this.add(type, start, end, OTHER_VALUE, this.values.push(value) - 1);
  }

  /**
   * Adds a value that refers to the file's bytes `from`..`end`. An array per string would take more
   * memory than the file.
   */
  valueInPlace(type: NodeType, start: number, from: number, end: number): void {
    if (type.isText) this.evidence += evidenceOfText(this.bytes, from, end);
    this.add(type, start, end, IN_PLACE, from);
  }

  /** Begins a record or list. The next nodes are its parts, until {@link close}. */
  open(type: NodeType, start: number): void {
    if (this.opened.length > LIMITS.nested_values) {
      throw new DecodeLimitError(start, `values are nested more than ${LIMITS.nested_values} deep`);
    }
    this.opened.push(this.add(type, start, start, HAS_PARTS, this.size + 1));
  }

  /**
   * Ends a record or list. Pass `type` to replace the one given to {@link open}, if the style is
   * only known at the end.
   */
  close(end: number, type?: NodeType): void {
    const row = this.opened.pop() as number;
    this.rows.set(row, END, end);
    this.rows.set(row, CONTENT, this.size);
    if (type !== undefined) this.setType(row, type);
    if (row !== TOP && this.size > row + 1) this.evidence += 2;
  }

  /** Closes all open nodes, at the end of the file or at a parse error. */
  finish(end: number): void {
    const { evidence } = this;
    while (this.opened.length > 0) this.close(end);
    this.evidence = evidence;
  }

  /** For speculative parsing: returns a function that removes all nodes added from now on. */
  mark(): () => void {
    const { size, evidence, nextName, opened } = this;
    const depth = opened.length;
    const values = this.values.length;
    const pools = [this.types.mark(), this.names.mark()];
    return () => {
      for (const rollBack of pools) rollBack();
      this.values.length = values;
      Object.assign(this, { evidence, nextName });
      this.rows.size = size;
      opened.length = depth;
    };
  }

  type(row: number): NodeType {
    return this.types.get(this.rows.get(row, TYPE) >>> 2);
  }

  start(row: number): number {
    return this.rows.get(row, START);
  }

  end(row: number): number {
    return this.rows.get(row, END);
  }

  /** A member's name, or the row of its key node. */
  nameOf(row: number): string | number {
    const name = this.rows.get(row, NAME);
    if (name === NO_NAME) return "";
    return name > FIRST_NAME ? name : this.names.get((FIRST_NAME - name) >> 1);
  }

  hasMadeUpName(row: number): boolean {
    const code = FIRST_NAME - this.rows.get(row, NAME);
    return code > 0 && code % 2 === 1;
  }

  /** The node's value; null for a record or list. */
  valueOf(row: number): Value | null {
    const content = this.rows.get(row, CONTENT);
    switch (this.storageOf(row)) {
      case IN_PLACE:
        return this.bytes.subarray(content, this.end(row));
      case INTEGER:
        return content;
      case OTHER_VALUE:
        return this.values[content] as Value;
      default:
        return null;
    }
  }

  parts(row: number, max = Infinity): number[] {
    const parts: number[] = [];
    const end = this.rowAfter(row);
    for (let at = row + 1; at < end && parts.length < max; at = this.rowAfter(at)) {
      if (this.rows.get(at, NAME) !== IS_KEY) parts.push(at);
    }
    return parts;
  }

  private rowAfter(row: number): number {
    return this.storageOf(row) === HAS_PARTS ? this.rows.get(row, CONTENT) : row + 1;
  }

  private storageOf(row: number): number {
    return this.rows.get(row, TYPE) & 3;
  }

  private setType(row: number, type: NodeType, storage = this.storageOf(row)): void {
    this.rows.set(row, TYPE, (this.types.add(type) << 2) | storage);
  }

  private add(type: NodeType, start: number, end: number, storage: number, content: number) {
    const row = this.size;
    if (row > this.maxNodes)
      throw new DecodeLimitError(start, `it has more than ${this.maxNodes} values`);
    const { rows } = this;
    rows.add();
    rows.set(row, START, start);
    rows.set(row, END, end);
    rows.set(row, NAME, this.nextName);
    rows.set(row, CONTENT, content);
    this.setType(row, type, storage);
    this.nextName = NO_NAME;
    return row;
  }
}

/**
 * Only this many leading bytes of a string count as evidence, because any format could misread a
 * long string that another wrote.
 */
const COUNTED_CHARACTERS = 8;

/** Scores a string, rewarding printable bytes (3 in 8 at random) and penalising others. */
function evidenceOfText(bytes: Uint8Array, start: number, end: number): number {
  const size = Math.min(end - start, COUNTED_CHARACTERS);
  let evidence = 0;
  for (let i = 0; i < size; i++) {
    const byte = bytes[start + i] as number;
    evidence += byte >= 0x80 ? -1 : byte >= 0x20 || byte === 0x0a ? 1 : -COUNTED_CHARACTERS;
  }
  return evidence;
}
