import type { Span } from "../../tree.ts";
import type { FieldKind } from "../layout/field_kinds.ts";
import { isComparedLeaf } from "../layout/field_kinds.ts";
import { ElementSizes } from "./element_sizes.ts";
import type { WalkFrame } from "./walk_frame.ts";

/** Elements of a list that weren't read. They are one row among the fields of their dump. */
export interface SkippedRun {
  readonly row: number;
  /** The index of the equal stretch that has them, and their bytes counted from its start. */
  readonly stretch: number;
  readonly start: number;
  readonly end: number;
  /** How many compared fields they have. */
  readonly leaves: number;
}

/**
 * Skips the elements of lists where the other dump has the same bytes. One element on each side of a run is still read, so that a
 * difference has its neighbours.
 */
export class SkippedElements {
  readonly runs: SkippedRun[] = [];
  private readonly dump: Uint8Array;
  private readonly stretches: readonly Span[];
  private stretch = 0;
  /** By the kind of the elements. They hold as long as no new kinds are found. */
  private readonly sizes = new Map<FieldKind, ElementSizes>();
  private knownKinds = 0;

  constructor(dump: Uint8Array, stretches: readonly Span[]) {
    this.dump = dump;
    this.stretches = stretches;
  }

  /** Whether the element that the frame read last lies in an equal stretch. */
  isInStretch({ start, io }: WalkFrame): boolean {
    const { stretches } = this;
    while ((stretches[this.stretch]?.end ?? Infinity) <= io.at) this.stretch++;
    return (stretches[this.stretch]?.start ?? Infinity) <= start;
  }

  /**
   * Moves the frame past the next elements, as far as it can; false if it stays. They will be the row `row`. `kinds` is the number of
   * kinds that this dump had so far, and `counts` has the number of fields of each.
   */
  skip(
    frame: WalkFrame,
    element: FieldKind,
    row: number,
    kinds: number,
    counts: number[],
  ): boolean {
    if (kinds !== this.knownKinds) this.sizes.clear();
    this.knownKinds = kinds;
    const sizes = this.sizes.get(element) ?? new ElementSizes(this.dump, element, counts);
    this.sizes.set(element, sizes);
    const { io } = frame;
    const { start, end } = this.stretches[this.stretch] as Span;
    const most = element.field?.repeat?.kind === "count" ? frame.count - frame.element : Infinity;
    let leaves = 0;
    const run = sizes.skip(io.at, Math.min(end, io.end), most, (kind, count) => {
      counts[kind.id] = (counts[kind.id] ?? 0) + count;
      if (isComparedLeaf(kind)) leaves += count;
    });
    if (run.count === 0) return false;
    const { stretch } = this;
    this.runs.push({ row, stretch, start: io.at - start, end: run.end - start, leaves });
    io.at = run.end;
    frame.element += run.count;
    return true;
  }
}
