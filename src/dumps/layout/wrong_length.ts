import { FieldCursor, type FieldMap, LayoutMismatch, type Leaf } from "./field_map.ts";
import { type Instruction, NO_REGISTER, type WalkProgram } from "./walk.ts";

/**
 * Some layouts put a length before a fixed-size field, such as `value_len` before a u64 `value`.
 * This detects a program that writes such a field with a different size and a matching length.
 */

export interface WrongLengthField {
  readonly field: string;
  readonly expected: number;
  readonly actual: number;
}

const LENGTH_SUFFIX = "_len";

/**
 * Finds the first fixed-size field whose `_len` is wrong. Returns null unless trusting those
 * lengths parses the whole dump.
 */
export function findWrongLengthField(map: FieldMap, dump: Uint8Array): WrongLengthField | null {
  const walk = walkByLengths(map.walk);
  if (walk === null) return null;
  const cursor = new FieldCursor(walk, dump);
  let first: WrongLengthField | null = null;
  try {
    while (cursor.next()) {
      const expected = map.leaves[(cursor.leaf as Leaf).index]?.size ?? cursor.size;
      if (cursor.size !== expected)
        first ??= { field: cursor.path() + LENGTH_SUFFIX, expected, actual: cursor.size };
    }
    return first;
  } catch (error) {
    if (error instanceof LayoutMismatch) return null;
    throw error;
  }
}

/**
 * Rewrites the layout so that fixed-size fields take their size from their `_len` field. Returns
 * null if it has no such fields.
 */
export function walkByLengths(walk: WalkProgram): WalkProgram | null {
  const program: Instruction[] = [...walk.program];
  let { registers } = walk;
  for (const [at, step] of walk.program.entries()) {
    const length = walk.program[at - 1];
    if (step.op !== "leaf" || step.leaf.size === null || length?.op !== "leaf") continue;
    if (length.leaf.kind !== step.leaf.kind + LENGTH_SUFFIX || length.keep !== NO_REGISTER)
      continue;
    program[at - 1] = { ...length, keep: registers };
    program[at] = { ...step, leaf: { ...step.leaf, size: null }, length: registers++ };
  }
  return walk.isReadable && registers > walk.registers ? { ...walk, program, registers } : null;
}
