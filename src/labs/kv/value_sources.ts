import { LIMITS } from "../../base/limits.ts";
import { moduloU32, type U64 } from "../../base/u64.ts";
import { type Work, YieldCounter } from "../../base/work.ts";
import type { DumpObject } from "../../dumps/layout/read_dump.ts";
import { HI, LO, SplitMix64 } from "../kernel/splitmix64.ts";
import type { ParsedDumps } from "../lab.ts";
import { LEADER, VALUES } from "./cluster.ts";
import { keyText } from "./key_slots.ts";
import type { KvParameters } from "./parameters.ts";
import { RIGHT } from "./rules.ts";

/**
 * Traces each entry of a wrong snapshot to an operation of the correct run. Values are drawn from
 * 10,000 numbers, so a key and a value almost always identify the operation that drew them.
 */

export interface SnapshotEntry {
  readonly key: string;
  readonly value: bigint;
}

/** A parsed dump (layout.ts). */
interface ParsedSnapshot extends DumpObject {
  readonly magic: string;
  readonly commit_index: bigint;
  readonly entries: readonly (DumpObject & SnapshotEntry & { readonly value_len: number })[];
}

export interface Operation extends SnapshotEntry {
  readonly index: number;
  readonly isPut: boolean;
}

/** A wrong entry and its source. `last` is the last committed operation on its key. */
export type WrongEntry = SnapshotEntry &
  (
    | { readonly kind: "replaced" | "deleted"; readonly put: number; readonly last: number }
    | { readonly kind: "drawn_by_del"; readonly del: number }
    | { readonly kind: "other_key"; readonly otherKey: string }
    | { readonly kind: "never_written"; readonly expected: bigint | undefined }
  );

export interface TracedSnapshot {
  readonly entries: readonly SnapshotEntry[];
  readonly wrong: readonly WrongEntry[];
  /** The number of expected keys that the snapshot lacks. */
  readonly missing: number;
  /** The number of operations that the expected snapshot has committed. */
  readonly committed: number;
  readonly hasCorrectCommit: boolean;
  readonly hasCorrectKeys: boolean;
  /** Whether the workload can draw each of the snapshot's keys. */
  readonly hasPossibleKeys: boolean;
}

/**
 * Returns null for a follower, whose entries also depend on its replay, for a malformed snapshot,
 * for a run in which values often match by chance, and if an entry comes from a Put that the
 * expected snapshot hasn't committed.
 */
export function* traceSnapshot(
  { seed, keys, ops, replica }: KvParameters,
  dumps: ParsedDumps,
): Work<TracedSnapshot | null> {
  const [expected, actual] = [dumps.expected as ParsedSnapshot, dumps.actual as ParsedSnapshot];
  const committed = Number(expected.commit_index);
  const isWellFormed =
    actual.magic === expected.magic && actual.entries.every(({ value_len }) => value_len === 8);
  const isAmbiguous = keys > LIMITS.origin_keys || committed > LIMITS.origin_ops_per_key * keys;
  if (replica !== LEADER || !isWellFormed || isAmbiguous) return null;

  const expectedValues = new Map(expected.entries.map(({ key, value }) => [key, value]));
  const expectedKeys = new Map(expected.entries.map(({ key, value }) => [value, key]));
  const wrong = actual.entries.filter(({ key, value }) => expectedValues.get(key) !== value);
  const { drawnBy, lastOn } = yield* findOperations(seed, keys, committed, wrong);
  const untraced = wrong.filter(({ key, value }) => !drawnBy.get(key)?.get(value));
  if (committed < ops) {
    const later = (yield* findOperations(seed, keys, ops, untraced)).drawnBy;
    if (untraced.some(({ key, value }) => later.get(key)?.get(value)?.isPut)) return null;
  }

  function trace({ key, value }: SnapshotEntry): WrongEntry {
    const operation = drawnBy.get(key)?.get(value);
    const otherKey = expectedKeys.get(value);
    if (operation?.isPut) {
      const kind = expectedValues.has(key) ? "replaced" : "deleted";
      return { key, value, kind, put: operation.index, last: lastOn.get(key) as number };
    }
    if (operation) return { key, value, kind: "drawn_by_del", del: operation.index };
    if (otherKey !== undefined) return { key, value, kind: "other_key", otherKey };
    return { key, value, kind: "never_written", expected: expectedValues.get(key) };
  }

  const actualKeys = new Set(actual.entries.map(({ key }) => key));
  const possibleKeys = new Set(Array.from({ length: keys }, (_, number) => keyText(number)));
  const missing = expected.entries.filter(({ key }) => !actualKeys.has(key)).length;
  return {
    entries: actual.entries,
    wrong: wrong.map(trace),
    missing,
    committed,
    hasCorrectCommit: actual.commit_index === expected.commit_index,
    hasCorrectKeys: missing === 0 && actualKeys.size === expectedValues.size,
    hasPossibleKeys: [...actualKeys].every((key) => possibleKeys.has(key)),
  };
}

/** Finds the last operation that drew each entry, and the last one on each entry's key. */
function* findOperations(
  seed: U64,
  keys: number,
  count: number,
  entries: readonly SnapshotEntry[],
) {
  const drawnBy = new Map<string, Map<bigint, Operation | null>>();
  for (const { key, value } of entries)
    drawnBy.set(key, (drawnBy.get(key) ?? new Map()).set(value, null));
  const lastOn = new Map<string, number>();
  const generator = new SplitMix64(seed.hi, seed.lo);
  const counter = new YieldCounter();
  for (let index = 0; index < count && entries.length > 0; index++) {
    if (counter.shouldYieldAfter(1)) yield;
    const operation = drawOperation(generator, keys, index);
    const values = drawnBy.get(operation.key);
    if (values?.has(operation.value)) values.set(operation.value, operation);
    lastOn.set(operation.key, index);
  }
  return { drawnBy, lastOn };
}

/**
 * Draws the next operation (docs/specification/kv.md, "Workload"). Unlike the cluster's events, it
 * keeps the value that a Del draws.
 */
export function drawOperation(generator: SplitMix64, keys: number, index: number): Operation {
  const { out } = generator;
  const drawBelow = (bound: number) => {
    generator.next();
    return moduloU32(out[HI] as number, out[LO] as number, bound);
  };
  generator.next();
  const isPut = (out[HI] as number) >>> 30 < RIGHT.firstDeletingKind;
  return { index, isPut, key: keyText(drawBelow(keys)), value: BigInt(drawBelow(VALUES)) };
}
