import type { Change } from "../../../trees/edit_script.ts";

/** A file may have millions of gaps, and a report shows a few. */
const MAX_STORED = 10_000;

export class GapCounter {
  count = 0;
  added = 0;
  lost = 0;
  /** The gaps as byte changes; null if there are too many to keep. */
  changes: Change[] | null = [];

  /** Records a gap. `growth` is negative for lost bytes. */
  add(expected_offset: number, actual_offset: number, growth: number): void {
    const [expected_size, actual_size] = [Math.max(0, -growth), Math.max(0, growth)];
    this.added += actual_size;
    this.lost += expected_size;
    if (++this.count > MAX_STORED) this.changes = null;
    const kind = growth > 0 ? "inserted" : "removed";
    this.changes?.push({ kind, expected_offset, actual_offset, expected_size, actual_size });
  }
}
