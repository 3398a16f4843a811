import { areEqual, mixHash } from "../../base/bytes.ts";
import { LIMITS } from "../../base/limits.ts";
import { sha256Hex } from "../../base/sha256.ts";
import type { FieldMap } from "../../dumps/layout/field_map.ts";
import type { ObservedStep } from "../events/observed_step.ts";
import {
  copyField,
  type DumpEdit,
  type DumpNumber,
  type DumpSpan,
  findDumpParts,
  type Parts,
  replaced,
} from "./dump_parts.ts";

/**
 * Recovers a dump from its hash by brute force, given that the run went wrong in one known step.
 * Tries small edits of the correct dump until one has that hash.
 */

/** The fixed cost of one hash, in bytes. */
const BYTES_PER_CALL = 2_000;

/** Hashes the dumps in turn, up to LIMITS.guessed_bytes, and returns the first with this hash. */
export async function firstWithHash(
  dumps: Iterable<Uint8Array> | AsyncIterable<Uint8Array>,
  sha256: string,
): Promise<Uint8Array | null> {
  let left = LIMITS.guessed_bytes;
  for await (const dump of dumps) {
    left -= dump.length + BYTES_PER_CALL;
    if (left < 0) return null;
    if ((await sha256Hex(dump)) === sha256) return dump;
  }
  return null;
}

/**
 * Yields the dump before the step, and then edits of the correct dump. An edit affects one node, or
 * all nodes that ran the same rule. It either copies a field or the whole node from an earlier or
 * later step (a lost or premature effect), or changes one number.
 */
export function* nearbyDumps(map: FieldMap, step: ObservedStep): Generator<Uint8Array> {
  const { before, after, later } = step;
  yield before;
  const expectedParts = findDumpParts(map, after);
  const groups = nodeGroups(step, expectedParts);
  const tried = new Set<string>();
  function* changed(edits: readonly DumpEdit[]): Generator<Uint8Array> {
    const real = edits.filter(
      ({ start, end, bytes }) => !areEqual(bytes, after.subarray(start, end)),
    );
    const key = real
      .map(({ start, bytes }) => `${start} ${bytes.length} ${mixHash(0, bytes)}`)
      .join();
    if (real.length === 0 || tried.has(key)) return;
    tried.add(key);
    yield real.reduceRight(replaced, after);
  }
  for (const donor of [before, ...later]) {
    const other = findDumpParts(map, donor);
    for (const nodes of groups)
      for (const edits of memberEdits(nodes, expectedParts, other)) yield* changed(edits);
  }
  for (const valuesOf of [nearValues, farValues]) {
    for (const nodes of groups) {
      const fields = Map.groupBy(
        expectedParts.numbers.filter(({ node }) => nodes.includes(node)),
        ({ leaf }) => leaf,
      );
      for (const same of fields.values()) {
        for (const value of valuesOf(same[0] as DumpNumber, expectedParts)) {
          yield* changed(same.map((field) => ({ ...field, bytes: littleEndian(value, field) })));
        }
      }
    }
  }
}

/**
 * Lists the groups of nodes to edit: those that ran the same rule, then single nodes, active ones
 * first. Top-level fields count as node -1.
 */
function nodeGroups({ actions }: ObservedStep, { members }: Parts): number[][] {
  const byRule = [...Map.groupBy(actions, ({ section }) => section).values()].map((some) =>
    [...new Set(some.map(({ node }) => node))].sort((a, b) => a - b),
  );
  const all = new Set([...byRule.flat(), ...members.keys()]);
  return [...byRule.filter(({ length }) => length > 1), ...[...all].map((node) => [node])];
}

function memberEdits(nodes: readonly number[], expectedParts: Parts, donor: Parts): DumpEdit[][] {
  return [...(expectedParts.members.get(nodes[0] as number)?.keys() ?? [])].map((name) =>
    nodes.flatMap((node) => copyField(expectedParts, donor, node, name)),
  );
}

function nearValues({ value }: DumpNumber): number[] {
  return [value + 1, value - 1];
}

/**
 * Lists less likely values for a number, including the node's other numbers and the same field in
 * other nodes.
 */
function farValues({ value, node, leaf }: DumpNumber, { numbers }: Parts): Set<number> {
  const related = numbers.filter((field) => field.node === node || field.leaf === leaf);
  return new Set([0, value + 2, value - 2, -1, ...related.map((field) => field.value)]);
}

function littleEndian(value: number, { start, end }: DumpSpan): Uint8Array {
  return new Uint8Array(BigInt64Array.of(BigInt(value)).buffer, 0, end - start);
}
