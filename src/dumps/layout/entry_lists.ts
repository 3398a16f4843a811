import { hex } from "../../base/hex.ts";
import type { Work, YieldCounter } from "../../base/work.ts";
import { FieldCursor, LayoutMismatch, type Leaf } from "./field_map.ts";
import { UNITS_PER_FIELD } from "./field_source.ts";
import type { EntryNaming } from "./layout.ts";
import { decodeValue, isTextType } from "./value.ts";
import type { WalkProgram } from "./walk.ts";

/** Reads the entries of a dump's named lists (see `named` in layout.ts). */

interface ListType extends EntryNaming {
  /** The list's path without indexes. */
  readonly kind: string;
  /** Parses an unlimited number of entries. Its leaves are the fields of one entry. */
  readonly walk: WalkProgram;
  /** The fields that identify an entry; empty if entries are identified by index. */
  readonly idLeaves: readonly Leaf[];
  /** The text field that holds an entry's command; null if the list isn't a log of commands. */
  readonly commandLeaf: Leaf | null;
}

export interface EntryList {
  readonly type: ListType;
  readonly path: string;
  readonly node: number | null;
  /** The offsets of the list's count, of its first entry, and of its end. */
  readonly countOffset: number;
  readonly start: number;
  end: number;
}

export interface ListEntry {
  readonly end: number;
  /** Each field, in hex. */
  readonly fields: readonly string[];
  /** As reports show it: `"k1"`, `1.3`, or the index from 1. */
  readonly id: string;
  /**
   * The key for finding the entry in another dump: its id fields, or else its content. An index
   * won't do, because a missing entry shifts all later ones.
   */
  readonly identity: string;
  /** The entry's command, as reports show it; empty if the list has none. */
  readonly command: string;
}

/** The named lists of a dump, in order; null if it doesn't fit the layout. */
export function* readLists(
  walk: WalkProgram,
  dump: Uint8Array,
  counter: YieldCounter,
): Work<EntryList[] | null> {
  const types = listTypes(walk);
  const lists: EntryList[] = [];
  const cursor = new FieldCursor(walk, dump);
  try {
    while (cursor.next()) {
      if (counter.shouldYieldAfter(UNITS_PER_FIELD)) yield;
      const leaf = cursor.leaf as Leaf;
      const end = cursor.offset + cursor.size;
      const type = types.get(leaf);
      const last = lists.at(-1);
      if (type !== undefined) {
        const path = cursor.pathOf(type.kind);
        lists.push({
          type,
          path,
          node: cursor.node(),
          countOffset: cursor.offset,
          start: end,
          end,
        });
      } else if (last?.type.walk.leaves.includes(leaf)) last.end = end;
    }
    return lists;
  } catch (error) {
    if (error instanceof LayoutMismatch) return null;
    throw error;
  }
}

/** Reads as many whole entries as the list's bytes hold, ignoring its count. */
export function* readEntries(
  { type: { walk, idLeaves, commandLeaf }, start, end }: EntryList,
  dump: Uint8Array,
  counter: YieldCounter,
): Work<ListEntry[]> {
  const bytes = dump.subarray(start, end);
  const cursor = new FieldCursor(walk, bytes);
  const entries: ListEntry[] = [];
  try {
    while (cursor.offset + cursor.size < bytes.length) {
      if (counter.shouldYieldAfter(UNITS_PER_ENTRY)) yield;
      const idParts: string[] = [];
      let command = "";
      const fields = walk.leaves.map((leaf) => {
        cursor.next();
        const field = bytes.subarray(cursor.offset, cursor.offset + cursor.size);
        if (idLeaves.includes(leaf)) idParts.push(showField(leaf, field));
        if (leaf === commandLeaf) command = showField(leaf, field);
        return hex(field);
      });
      const id = idParts.join(".");
      entries.push({
        end: start + cursor.offset + cursor.size,
        fields,
        id: id || String(entries.length + 1),
        identity: id || fields.join(),
        command,
      });
    }
  } catch (error) {
    if (!(error instanceof LayoutMismatch)) throw error;
  }
  return entries;
}

/** Decoding an entry takes much longer than walking its fields. */
const UNITS_PER_ENTRY = 32 * UNITS_PER_FIELD;

function showField(leaf: Leaf, bytes: Uint8Array): string {
  const value = decodeValue(leaf, bytes, bytes.length);
  return isTextType(leaf.type) ? `"${value}"` : String(value);
}

/** The named lists of a layout, by the field that counts their entries. */
function listTypes(whole: WalkProgram): Map<Leaf, ListType> {
  const types = new Map<Leaf, ListType>();
  for (const [at, begin] of whole.program.entries()) {
    if (begin.op !== "begin" || begin.naming === undefined) continue;
    const { kind, naming, depth } = begin;
    const count = whole.program[at - 1];
    const body = whole.program.slice(at + 1, begin.end - 1);
    if (count?.op !== "leaf" || !body.every((step) => step.op === "leaf")) {
      throw new Error(`${kind}: named entries must follow their count, and have only plain fields`);
    }
    const leaves = body.map(({ leaf }) => leaf);
    const idLeaves = leaves.filter((leaf) => `${leaf.kind}.`.startsWith(`${kind}[].${naming.by}.`));
    if (naming.by !== null && idLeaves.length === 0) {
      throw new Error(`${kind}: its entries have no field "${naming.by}" to be named by`);
    }
    const program = [
      { ...begin, count: Infinity },
      ...body,
      { op: "next", depth, body: 1 } as const,
    ];
    const commandLeaf =
      leaves.find((leaf) => isTextType(leaf.type) && !idLeaves.includes(leaf)) ?? null;
    const walk = { ...whole, leaves, program };
    types.set(count.leaf, { ...naming, kind, idLeaves, commandLeaf, walk });
  }
  return types;
}
