import { IntegerRows } from "../../base/integer_rows.ts";
import { LIMITS } from "../../base/limits.ts";
import { TooLarge } from "./broken.ts";
import type { NodeType, Value } from "./node_type.ts";

/** Row 0 holds the values at the top of the file. */
export const TOP = 0;
const TOP_TYPE: NodeType = { shape: "list" };
/** In place of a name: the row is the key of the next part, and no part itself. */
const IS_KEY = -1;
/** The columns of a node. AFTER is the row after its parts. FROM is where its value begins if that ends with the node, or else -1. */
const [START, END, AFTER, FROM] = [0, 1, 2, 3];

/** The nodes that a reader finds in one file, each before its parts. A node is a row. */
export class NodeTable {
  readonly bytes: Uint8Array;
  /**
   * A rough score, in bits, for how unlikely it is that other bytes parse this far. It is no measured probability. The table counts what
   * all formats share. A reader adds what only it can tell, such as a length that fits exactly.
   */
  evidence = 0;
  private readonly mostNodes: number;
  private readonly types: NodeType[] = [];
  /** A name, the row of a key, or IS_KEY. */
  private readonly names: (string | number)[] = [];
  private readonly values: (Value | null)[] = [];
  private readonly places = new IntegerRows(FROM + 1);
  private readonly opened: number[] = [];
  private nextName: string | number = "";

  constructor(bytes: Uint8Array, mostNodes: number) {
    this.bytes = bytes;
    this.mostNodes = mostNodes;
    this.open(TOP_TYPE, 0);
  }

  private get size(): number {
    return this.places.size;
  }

  /** Names the next node, which is a member of a record. */
  member(name: string): this {
    this.nextName = name;
    return this;
  }

  /** The node that `readKey` adds names the next one. */
  key(readKey: () => void): void {
    const row = this.size;
    this.nextName = IS_KEY;
    readKey();
    // One first byte in eight begins a text, and nearly all real keys are texts.
    if (this.type(row).isText) this.evidence += 3;
    this.nextName = row;
  }

  /** The node that `read` adds begins at `start`, with bytes that only change its style. `phrase` describes them. */
  prefix(start: number, phrase: string, read: () => void): void {
    const row = this.size;
    read();
    const type = this.type(row);
    this.types[row] = { ...type, style: `${type.style ?? "a value"}, ${phrase}` };
    this.places.set(row, START, start);
  }

  /** Two values that mean the same but have other bytes in their spans differ in spelling. */
  value(type: NodeType, start: number, end: number, value: Value): void {
    if (!(value instanceof Uint8Array)) {
      this.add(type, start, end, value, -1);
      if (end - start > 1) this.evidence++;
      return;
    }
    if (type.isText) this.evidence += evidenceOfText(value);
    // An array for each text would take more memory than the file.
    const from = value.byteOffset - this.bytes.byteOffset;
    const isInPlace = value.buffer === this.bytes.buffer && from + value.length === end;
    this.add(type, start, end, isInPlace ? null : value, isInPlace ? from : -1);
  }

  /** Begins a record or list. The next nodes are its parts, until {@link close}. */
  open(type: NodeType, start: number): void {
    if (this.opened.length > LIMITS.nested_values) {
      throw new TooLarge(start, `values are nested more than ${LIMITS.nested_values} deep`);
    }
    this.opened.push(this.add(type, start, start, null, -1));
  }

  /** `type` replaces the first one, if the style only shows at the end. */
  close(end: number, type?: NodeType): void {
    const row = this.opened.pop() as number;
    this.places.set(row, END, end);
    this.places.set(row, AFTER, this.size);
    if (type !== undefined) this.types[row] = type;
    if (row !== TOP && this.size > row + 1) this.evidence += 2;
  }

  /** Ends all that is still open, at the end of the file or at a fault. */
  finish(end: number): void {
    const { evidence } = this;
    while (this.opened.length > 0) this.close(end);
    this.evidence = evidence;
  }

  /** Returns a function that takes back all nodes from here on, for bytes that may or may not hold values. */
  mark(): () => void {
    const { size, evidence, nextName, opened } = this;
    const depth = opened.length;
    return () => {
      Object.assign(this, { evidence, nextName });
      this.places.size = size;
      opened.length = depth;
    };
  }

  type(row: number): NodeType {
    return this.types[row] as NodeType;
  }

  start(row: number): number {
    return this.places.get(row, START);
  }

  end(row: number): number {
    return this.places.get(row, END);
  }

  /** A name, or the row of a key. */
  nameOf(row: number): string | number {
    return this.names[row] as string | number;
  }

  /** null for a record or list. */
  valueOf(row: number): Value | null {
    const from = this.places.get(row, FROM);
    return from < 0 ? (this.values[row] ?? null) : this.bytes.subarray(from, this.end(row));
  }

  parts(row: number, most = Infinity): number[] {
    const parts: number[] = [];
    const after = (at: number) => this.places.get(at, AFTER);
    for (let at = row + 1; at < after(row) && parts.length < most; at = after(at)) {
      if (this.names[at] !== IS_KEY) parts.push(at);
    }
    return parts;
  }

  private add(type: NodeType, start: number, end: number, value: Value | null, from: number) {
    const row = this.size;
    if (row > this.mostNodes)
      throw new TooLarge(start, `it has more than ${this.mostNodes} values`);
    this.types[row] = type;
    this.names[row] = this.nextName;
    this.values[row] = value;
    this.nextName = "";
    const { places } = this;
    places.add();
    places.set(row, START, start);
    places.set(row, END, end);
    places.set(row, AFTER, row + 1);
    places.set(row, FROM, from);
    return row;
  }
}

/** Only so many characters of a text count: any format would read a long text that another one has written. */
const COUNTED_CHARACTERS = 8;

/** A random byte is printable in three cases of eight. Control characters speak against a text. */
function evidenceOfText(text: Uint8Array): number {
  const size = Math.min(text.length, COUNTED_CHARACTERS);
  let evidence = 0;
  for (let i = 0; i < size; i++) {
    const byte = text[i] as number;
    evidence += byte >= 0x80 ? -1 : byte >= 0x20 || byte === 0x0a ? 1 : -COUNTED_CHARACTERS;
  }
  return evidence;
}
