import { equalBefore, firstDifference, viewOf } from "../base/bytes.ts";
import type { Work } from "../base/work.ts";
import { type Costs, findEditSteps, GAP_BYTE_COST, STEP, type StepMeter } from "./wavefront.ts";

/**
 * Limits of the alignment search: the bytes between the common prefix and suffix, the size of a
 * dump that is searched for reorderings, the cost of the edit script, and the work. See
 * LIMITS.align_bytes, ordered_bytes, align_cost and align_steps.
 */
export interface AlignmentLimits {
  readonly bytes: number;
  readonly ordered_bytes: number;
  /** The largest dump whose fields are compared by name, in bytes. */
  readonly paired_bytes: number;
  readonly cost: number;
  readonly steps: number;
}

/** The lengths of the common prefix and suffix, which never overlap. */
export interface EqualEnds {
  readonly prefix: number;
  readonly suffix: number;
}

export function equalEnds(expected: Uint8Array, actual: Uint8Array): EqualEnds {
  const shorter = Math.min(expected.length, actual.length);
  const prefix = firstDifference(expected, actual);
  const [expectedView, actualView] = [viewOf(expected), viewOf(actual)];
  const suffix = equalBefore(
    expectedView,
    expected.length,
    actualView,
    actual.length,
    shorter - prefix,
  );
  return { prefix, suffix };
}

/**
 * Finds the cheapest edit script from `expected` to `actual`. The common prefix and suffix are
 * removed first, so a single gap needs no search. Returns null if more than `limits.bytes` remain,
 * if they have too little in common, or if the search exceeds its cost or step limit.
 */
export function* alignBytesInSlices(
  expected: Uint8Array,
  actual: Uint8Array,
  costs: Costs,
  limits: AlignmentLimits,
  meter: StepMeter = { steps: 0 },
): Work<Change[] | null> {
  const { prefix, suffix } = equalEnds(expected, actual);
  const [end, actualEnd] = [expected.length, actual.length];
  if (Math.max(end, actualEnd) - prefix - suffix > limits.bytes) return null;
  const from = expected.subarray(prefix, end - suffix);
  const to = actual.subarray(prefix, actualEnd - suffix);
  const changes = new ChangeList(prefix, prefix);
  if (from.length === 0 || to.length === 0) changes.exchange(from.length, to.length);
  else {
    if (haveLittleInCommon(from, to, limits.cost)) return null;
    const steps = yield* findEditSteps(from, to, costs, limits, meter);
    if (steps === null) return null;
    changes.addSteps(steps, from, to);
  }
  return changes.list;
}

/** A search up to this cost is quick, even if it fails. */
const QUICK_COST = 512;
/** A longer range has too many of the possible blocks by chance. */
const MAX_INDEXED_BYTES = 1 << 22;

/**
 * Estimates in linear time whether a script costs too much, because a search takes long to fail on
 * compressed bytes. Each three-byte block that `to` lacks needs an edit. In a run of such blocks,
 * bytes could pair up only by chance, so all of them count.
 */
function haveLittleInCommon(from: Uint8Array, to: Uint8Array, maxCost: number): boolean {
  if (Math.min(maxCost, from.length) <= QUICK_COST || to.length > MAX_INDEXED_BYTES) return false;
  const blockAt = (view: DataView, at: number) => (view.getUint16(at) << 8) | view.getUint8(at + 2);
  const [fromView, toView, bits] = [viewOf(from), viewOf(to), new Uint8Array(1 << 21)];
  for (let at = 0; at + 3 <= to.length; at++) {
    const block = blockAt(toView, at);
    (bits[block >> 3] as number) |= 1 << (block & 7);
  }
  let cost = 0;
  for (let at = 0, run = 0; at + 3 <= from.length; at += 3) {
    const block = blockAt(fromView, at);
    run = (bits[block >> 3] as number) & (1 << (block & 7)) ? 0 : run + 1;
    cost += Math.min(run, 3);
  }
  return cost > maxCost;
}

/** Builds an edit script by comparing bytes at equal offsets. A longer dump's tail is one gap. */
export function scriptByOffset(expected: Uint8Array, actual: Uint8Array): Change[] {
  const changes = new ChangeList(0, 0);
  changes.compareByOffset(expected, actual);
  return changes.list;
}

/**
 * The cost of {@link scriptByOffset}, computed without the script, which may have a change for
 * every byte.
 */
export function costByOffset(
  expected: Uint8Array,
  actual: Uint8Array,
  { substitution, gap }: Costs,
): number {
  const shorter = Math.min(expected.length, actual.length);
  const rest = Math.max(expected.length, actual.length) - shorter;
  let cost = rest === 0 ? 0 : gap + rest * GAP_BYTE_COST;
  for (let i = 0; i < shorter; i++) if (expected[i] !== actual[i]) cost += substitution;
  return cost;
}

export function costOf(script: readonly Change[], { substitution, gap }: Costs): number {
  let cost = 0;
  for (const { kind, expected_size, actual_size } of script) {
    if (kind === "replaced") cost += expected_size * substitution;
    else cost += gap + (expected_size + actual_size) * GAP_BYTE_COST;
  }
  return cost;
}

/** Merges each adjacent removal and insertion into a replacement, plus a gap for any excess. */
export function withReplacements(script: readonly Change[]): Change[] {
  const changes: Change[] = [];
  for (const change of script) {
    const before = changes.at(-1);
    const kinds = [before?.kind, change.kind];
    const touches = before && alignedRangeEnd(before) === change.expected_offset;
    if (touches && kinds.includes("inserted") && kinds.includes("removed")) {
      const both = new ChangeList(before.expected_offset, before.actual_offset);
      const removed = before.expected_size + change.expected_size;
      both.exchange(removed, before.actual_size + change.actual_size);
      changes.splice(-1, 1, ...both.list);
    } else changes.push(change);
  }
  return changes;
}

export function alignedRangeEnd({ expected_offset, expected_size }: AlignedRange): number {
  return expected_offset + expected_size;
}

/** Collects changes, and merges adjacent ones of the same kind. */
export class ChangeList {
  readonly list: Change[] = [];
  private expectedOffset: number;
  private actualOffset: number;
  private readonly start: number;
  private isOpen = false;

  constructor(expectedStart: number, actualStart: number) {
    this.start = expectedStart;
    this.expectedOffset = expectedStart;
    this.actualOffset = actualStart;
  }

  skip(size: number): void {
    if (size > 0) this.isOpen = false;
    this.expectedOffset += size;
    this.actualOffset += size;
  }

  add(kind: Change["kind"], expectedSize: number, actualSize: number): void {
    if (expectedSize + actualSize === 0) return;
    const before = this.isOpen ? this.list.at(-1) : undefined;
    if (before?.kind === kind) {
      this.list[this.list.length - 1] = {
        ...before,
        expected_size: before.expected_size + expectedSize,
        actual_size: before.actual_size + actualSize,
      };
    } else {
      this.list.push({
        kind,
        expected_offset: this.expectedOffset,
        actual_offset: this.actualOffset,
        expected_size: expectedSize,
        actual_size: actualSize,
      });
    }
    this.isOpen = true;
    this.expectedOffset += expectedSize;
    this.actualOffset += actualSize;
  }

  /** Replaces `lost` bytes with `added` bytes. Any difference in size becomes a gap. */
  exchange(lost: number, added: number): void {
    const both = Math.min(lost, added);
    this.add("replaced", both, both);
    this.add("removed", lost - both, 0);
    this.add("inserted", 0, added - both);
  }

  /** Records that `expected` became `actual`, leaving out their common prefix and suffix. */
  replace(expected: Uint8Array, actual: Uint8Array): void {
    const { prefix, suffix } = equalEnds(expected, actual);
    this.skip(prefix);
    this.exchange(expected.length - prefix - suffix, actual.length - prefix - suffix);
    this.skip(suffix);
  }

  compareByOffset(expected: Uint8Array, actual: Uint8Array): void {
    const shorter = Math.min(expected.length, actual.length);
    for (let i = 0; i < shorter; i++) {
      if (expected[i] === actual[i]) this.skip(1);
      else this.add("replaced", 1, 1);
    }
    this.exchange(expected.length - shorter, actual.length - shorter);
  }

  /**
   * Adds the changes for the steps of {@link findEditSteps}. `from` and `to` are the dumps' bytes
   * from this list's start offset.
   */
  addSteps(steps: readonly number[], from: Uint8Array, to: Uint8Array): void {
    for (const step of steps) {
      const extendsGap = step === STEP.extendInsertion || step === STEP.extendRemoval;
      if (!extendsGap) this.skipEqual(from, to);
      if (step === STEP.substitute) this.add("replaced", 1, 1);
      else if (step === STEP.openInsertion || step === STEP.extendInsertion) {
        this.add("inserted", 0, 1);
      } else this.add("removed", 1, 0);
    }
  }

  private skipEqual(from: Uint8Array, to: Uint8Array): void {
    let size = 0;
    const [i, j] = [this.expectedOffset - this.start, this.actualOffset - this.start];
    const shorter = Math.min(from.length - i, to.length - j);
    while (size < shorter && from[i + size] === to[j + size]) size++;
    this.skip(size);
  }
}

/**
 * A byte range of the expected dump and its counterpart in the actual one. An insertion has an
 * expected size of 0.
 */
export interface AlignedRange {
  readonly kind: "equal" | "inserted" | "removed" | "replaced";
  readonly expected_offset: number;
  readonly actual_offset: number;
  readonly expected_size: number;
  readonly actual_size: number;
}

export interface Change extends AlignedRange {
  readonly kind: "inserted" | "removed" | "replaced";
}

/** Adds the equal ranges between the changes. `size` is the length of the expected dump. */
export function withEqualRanges(changes: readonly Change[], size: number): AlignedRange[] {
  const ranges: AlignedRange[] = [];
  let [expected_offset, actual_offset] = [0, 0];
  const equal = (until: number) => {
    const length = until - expected_offset;
    if (length === 0) return;
    const sizes = { expected_size: length, actual_size: length };
    ranges.push({ kind: "equal", expected_offset, actual_offset, ...sizes });
  };
  for (const change of changes) {
    equal(change.expected_offset);
    ranges.push(change);
    expected_offset = change.expected_offset + change.expected_size;
    actual_offset = change.actual_offset + change.actual_size;
  }
  equal(size);
  return ranges;
}
