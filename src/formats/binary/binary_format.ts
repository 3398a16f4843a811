import type { Work } from "../../base/work.ts";
import type { Cursor } from "./cursor.ts";
import type { NodeTable } from "./node_table.ts";

/**
 * Reads a binary format. It only says which nodes a file has; pairing, limits and sentences are shared.
 *
 * The bytes of a file must follow from the names, values and styles of its nodes. So a reader leaves out lengths, offsets and checksums
 * that it has checked, and gives every other byte to a value or a style. Otherwise `--ignore` would hide more than it was asked to.
 */
export interface BinaryFormat<Known = unknown> {
  /** What must be known of all compared files before one is read, such as which fields repeat. */
  prepare?(files: readonly Uint8Array[], maxNodes: number): Known;
  /**
   * Adds the values at the top of a file, mostly one. Throws Broken where it can't go on; what it has added stays. Most readers
   * finish at once, because the limit on values keeps them short. Those of archives take longer, so they return work that pauses.
   */
  read(input: Cursor, out: NodeTable, known: Known): Work<void> | undefined;
}
