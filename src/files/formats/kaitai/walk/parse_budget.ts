import { LIMITS } from "../../../../base/limits.ts";

/** Work is counted in units: reading a field takes 16, an operator of an expression takes one. */
export const FIELD_UNITS = 16;
/** The fields allowed per byte of the dump. Fields may be empty or smaller than a byte. */
const FIELDS_PER_BYTE = 16;
/** Units between two pauses: a few milliseconds. */
const UNITS_PER_SLICE = 160_000;

/** Limits the work of reading a dump, because even a short layout can demand any amount. */
export class ParseBudget {
  /** Whether the limit comes from `layout.max_steps`, rather than from the size of the dump. */
  readonly isCapped: boolean;
  private left: number;
  /** `spend` throws once `left` drops below this. */
  private floor = 0;
  private sliceEnd: number;
  private readonly refuse: () => never;

  /** `refuse` is called to throw the error when the total budget runs out. */
  constructor(bytes: number, max: number | undefined, refuse: () => never) {
    const usual = LIMITS.layout_steps + FIELDS_PER_BYTE * bytes;
    this.isCapped = max !== undefined && max < usual;
    this.left = FIELD_UNITS * Math.min(usual, max ?? usual);
    this.sliceEnd = this.left - UNITS_PER_SLICE;
    this.refuse = refuse;
  }

  spend(units: number): void {
    this.left -= units;
    if (this.left >= this.floor) return;
    if (this.left < 0) this.refuse();
    const max = LIMITS.layout_expression_steps;
    throw new Error(`its expression takes more than ${max} steps (layout_expression_steps)`);
  }

  get isSpent(): boolean {
    return this.left < 0;
  }

  /** Bounds the work until `endExpression`: nothing can pause while an expression is evaluated. */
  beginExpression(): void {
    this.floor = Math.max(0, this.left - LIMITS.layout_expression_steps);
  }

  endExpression(): void {
    this.floor = 0;
  }

  isSliceOver(): boolean {
    if (this.left > this.sliceEnd) return false;
    this.sliceEnd = this.left - UNITS_PER_SLICE;
    return true;
  }
}
