import { release } from "../../base/memory.ts";
import { trimmed, withRoom } from "../../base/room.ts";
import { type Choice, NONE } from "./pvalues.ts";

/** The values that one node has learned: slot -> choice. */
export class Learned {
  /** The number of learned slots. */
  size = 0;
  /** The number of changes so far. */
  changes = 0;
  /** The lowest slot that isn't learned (first_unlearned). */
  first_gap = 0;
  /** One more than the highest slot. */
  end = 0;
  /** The number of learned no-ops. */
  no_ops = 0;
  private choices = new Int32Array(16);

  has(slot: number): boolean {
    return slot < this.end && this.choices[slot] !== NONE;
  }

  /** The value learned for a slot, or NONE. */
  at(slot: number): Choice {
    return slot < this.end ? (this.choices[slot] as number) : NONE;
  }

  /** Records the choice for a slot, replacing any earlier one. */
  set(slot: number, choice: Choice, isNoOp: boolean): void {
    const before = this.at(slot);
    if (before === choice) return;
    this.choices = withRoom(this.choices, slot);
    this.choices[slot] = choice;
    if (before === NONE) {
      this.size++;
      if (isNoOp) this.no_ops++;
    }
    if (slot >= this.end) this.end = slot + 1;
    while (this.has(this.first_gap)) this.first_gap++;
    this.changes++;
  }

  /** The learned values in ascending order of their slots. */
  inOrder(): Int32Array {
    const all = this.choices.subarray(0, this.end);
    return this.size === this.end ? all : all.filter((choice) => choice !== NONE);
  }

  /** Frees unused capacity. Don't add values afterwards. */
  trim(): void {
    this.choices = trimmed(this.choices, this.end);
  }

  /** Frees all memory. Don't use the object afterwards. */
  release(): void {
    release(this.choices);
  }
}
