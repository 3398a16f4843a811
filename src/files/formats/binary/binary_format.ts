import type { Work } from "../../../base/work.ts";
import type { Path } from "../../../trees/path.ts";
import type { Cursor } from "./cursor.ts";
import type { BinaryNodeTable } from "./node_table.ts";

/**
 * A reader of a binary format. It only lists a file's nodes; pairing, limits and reporting are
 * shared.
 *
 * The names, values and styles of the nodes must determine the file's bytes. A reader may omit
 * lengths, offsets and checksums that it has checked, but must assign every other byte to a value
 * or a style. Otherwise `--ignore` would hide too much.
 */
export interface BinaryFormat<Known = unknown> {
  /** Scans all compared files for facts that `read` needs, such as which fields repeat. */
  prepare?(files: readonly Uint8Array[], maxNodes: number): Known;
  /** The number of the field that the user's schema declares at this path; null if it has none. */
  fieldNumberAt?(path: Path): number | null;
  /**
   * Adds the file's top-level values, usually one. Throws DecodeError on invalid input; nodes added
   * so far remain. Most readers never pause, because the node limit bounds their time. Archive
   * readers take longer, so they return pausable work.
   */
  read(input: Cursor, out: BinaryNodeTable, prepared: Known): Work<void> | undefined;
}
