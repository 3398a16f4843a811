import {
  type Instruction,
  type Leaf,
  NO_REGISTER,
  plainLeaf,
  type WalkProgram,
} from "../layout/walk.ts";

/** A difference in a program's layout: one extra field, or a run of missing fields. */
export interface LayoutGap {
  /** The index of the instruction that follows the new field, or of the first lost field. */
  readonly at: number;
  readonly size: number;
  /** The missing fields; empty if the gap is an extra field. */
  readonly lost: readonly Leaf[];
  /** The innermost list around the gap; null outside of lists. */
  readonly list: string | null;
}

/** The `index` of the placeholder field that {@link withGap} inserts. */
export const GAP_INDEX = -1;

/**
 * Yields each possible extra field, and each run of missing fixed-size fields. `sizesIn` gives an
 * extra field's possible sizes in a list.
 */
export function* possibleGaps(
  { program }: WalkProgram,
  sizesIn: (list: string | null) => Iterable<number>,
): Iterable<LayoutGap> {
  const lists: string[] = [];
  for (let at = 0; at <= program.length; at++) {
    const list = lists.at(-1) ?? null;
    for (const size of sizesIn(list)) yield { at, size, lost: [], list };
    const lost: Leaf[] = [];
    let size = 0;
    for (const step of program.slice(at)) {
      if (step.op !== "leaf" || step.leaf.size === null) break;
      lost.push(step.leaf);
      size += step.leaf.size;
      yield { at, size, lost: [...lost], list };
    }
    const step = program[at];
    if (step?.op === "begin") lists.push(step.kind);
    if (step?.op === "next") lists.pop();
  }
}

/** Applies the gap to a layout. Returns null if that drops a length or count. */
export function withGap(walk: WalkProgram, { at, size, lost }: LayoutGap): WalkProgram | null {
  const dropped = walk.program.slice(at, at + lost.length);
  if (dropped.some((step) => step.op === "leaf" && step.keep !== NO_REGISTER)) return null;
  const moved = (target: number) => (target > at ? target + 1 - lost.length : target);
  const program = walk.program.map((step): Instruction => {
    if (step.op === "leaf") return step;
    return step.op === "next"
      ? { ...step, body: moved(step.body) }
      : { ...step, end: moved(step.end) };
  });
  const leaf = { ...plainLeaf(GAP_INDEX, "", "hex"), size: lost.length === 0 ? size : 0 };
  program.splice(at, lost.length, { op: "leaf", leaf, keep: NO_REGISTER, length: NO_REGISTER });
  return { ...walk, program };
}

/**
 * The path, without indexes, of the field, list or group after a gap. Null at the end of an element
 * or of the dump.
 */
export function kindAfter(
  { program, leaves }: WalkProgram,
  { at, lost }: LayoutGap,
): string | null {
  const step = program[at + lost.length];
  if (step === undefined || step.op === "next") return null;
  if (step.op !== "leaf") return step.kind;
  const group = groupOf(step.leaf.kind);
  const isFirst = group !== null && groupOf(leaves[step.leaf.index - 1]?.kind ?? "") !== group;
  return isFirst ? group : step.leaf.kind;
}

/** `nodes[].last_zxid` for `nodes[].last_zxid.epoch`; null for a field in no group. */
export function groupOf(path: string): string | null {
  return /^(.*\w)\.\w+$/.exec(path)?.[1] ?? null;
}
