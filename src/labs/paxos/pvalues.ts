import { grown, release } from "../../base/memory.ts";
import { trimmed, withRoom } from "../../base/room.ts";

/**
 * Two append-only tables: pvalues, which are the proposals of all leaders, and choices, which are
 * (slot, value) pairs. Messages and nodes store row numbers instead of copies.
 */

/** No row. Rows are numbered from 1. */
export const NONE = 0;

/** The value of a no-op. Other values are the numbers of client commands, from 0. */
export const NO_OP = -1;

/** The text of a value: `val-0`, `val-1`, … (ASCII). It is empty for a no-op. */
export function valueText(value: number): string {
  return value === NO_OP ? "" : `val-${value}`;
}

/** A row (slot, value) in {@link PValues}. */
export type Choice = number;

/** A row (ballot, choice) in {@link PValues}, the contents of an Accept. */
export type PValue = number;

/** Triples of a ballot, a slot and a value ("pvalues", as in Paxos Made Moderately Complex). */
export class PValues {
  private count = 0;
  private ballots = new Int32Array(64);
  /**
   * The choice of each pvalue. This, `slots` and `values` are public for the encoder, which only
   * reads them.
   */
  choices = new Int32Array(64);

  private choice_count = 0;
  slots = new Int32Array(64);
  values = new Int32Array(64);
  /** By slot: the newest choice. */
  private latest = new Int32Array(64);

  ballot(pvalue: PValue): number {
    return this.ballots[pvalue] as number;
  }

  choice(pvalue: PValue): Choice {
    return this.choices[pvalue] as number;
  }

  slot(pvalue: PValue): number {
    return this.slots[this.choices[pvalue] as number] as number;
  }

  value(pvalue: PValue): number {
    return this.values[this.choices[pvalue] as number] as number;
  }

  slotOf(choice: Choice): number {
    return this.slots[choice] as number;
  }

  valueOf(choice: Choice): number {
    return this.values[choice] as number;
  }

  /** Adds a row. It is always new, because a leader proposes only once for a slot and ballot. */
  add(ballot: number, slot: number, value: number): PValue {
    const pvalue = ++this.count;
    if (pvalue === this.ballots.length) {
      this.ballots = grown(this.ballots);
      this.choices = grown(this.choices);
    }
    this.ballots[pvalue] = ballot;
    this.choices[pvalue] = this.choose(slot, value);
    return pvalue;
  }

  /**
   * The row of a value for a slot. Reuses the slot's newest row if it has this value, for example
   * after a recovery.
   */
  choose(slot: number, value: number): Choice {
    this.latest = withRoom(this.latest, slot);
    const latest = this.latest[slot] as number;
    if (latest !== NONE && this.values[latest] === value) return latest;
    const choice = ++this.choice_count;
    if (choice === this.slots.length) {
      this.slots = grown(this.slots);
      this.values = grown(this.values);
    }
    this.slots[choice] = slot;
    this.values[choice] = value;
    this.latest[slot] = choice;
    return choice;
  }

  /** Frees the index by slot and unused capacity. Don't propose values afterwards. */
  releaseLatest(): void {
    release(this.latest);
    this.ballots = trimmed(this.ballots, this.count + 1);
    this.choices = trimmed(this.choices, this.count + 1);
    this.slots = trimmed(this.slots, this.choice_count + 1);
    this.values = trimmed(this.values, this.choice_count + 1);
  }

  /** Frees all memory. Don't use the object afterwards. */
  release(): void {
    const { ballots, choices, slots, values, latest } = this;
    for (const column of [ballots, choices, slots, values, latest]) release(column);
  }
}
