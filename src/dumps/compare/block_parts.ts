import { hex, hexOffset } from "../../base/hex.ts";
import { LIMITS } from "../../base/limits.ts";
import { isUnnamed, rowEnd, unnamedPath } from "../layout/unnamed_bytes.ts";
import type { Leaf } from "../layout/walk.ts";

/** Blocks of up to this many bytes, such as hashes and keys, are compared as one value. */
export const MAX_UNDIVIDED_BYTES = 32;

/** A range [from, until) of differing bytes, relative to the start of a block. */
export interface DifferingRun {
  readonly from: number;
  readonly until: number;
}

/** Whether two values are equally long binary blocks, which are compared range by range. */
export function areBlocks({ type, kind }: Leaf, expected: Uint8Array, actual: Uint8Array): boolean {
  if (type !== "hex" || expected.length !== actual.length) return false;
  return isUnnamed(kind) || expected.length > MAX_UNDIVIDED_BYTES;
}

/** The runs of differing bytes in two blocks, split at the rows of a hex dump. */
export function* differingRuns(expected: Uint8Array, actual: Uint8Array): Generator<DifferingRun> {
  for (let from = 0; from < expected.length; from++) {
    if (expected[from] === actual[from]) continue;
    const end = rowEnd(from, expected.length);
    let until = from + 1;
    while (until < end && expected[until] !== actual[until]) until++;
    yield { from, until };
    from = until - 1;
  }
}

/**
 * Formats a path such as `ram[0x300]`, or `@0x300` for unnamed bytes. `start` is the block's offset
 * in the dump.
 */
export function pathOfRun(leaf: Leaf, path: string, start: number, { from }: DifferingRun): string {
  return isUnnamed(leaf.kind) ? unnamedPath(start + from) : `${path}[${hexOffset(from)}]`;
}

/** Formats one byte as `0x00`, and several as `00 01`. */
export function formatRun(leaf: Leaf, bytes: Uint8Array): string {
  if (isUnnamed(leaf.kind)) return hex(bytes);
  return (bytes.length === 1 ? "0x" : "") + (hex(bytes).match(/../g) ?? []).join(" ");
}

/** How many characters of a long value are shown before its first difference. */
const CONTEXT_CHARACTERS = 64;

/**
 * Shortens two long values to excerpts that start just before their first difference, marking cuts
 * with "...".
 */
export function excerptValues(
  expected: string | null,
  actual: string | null,
  max: number = LIMITS.listed_value,
) {
  const [expectedText, actualText] = [expected ?? "", actual ?? ""];
  let same = 0;
  if (Math.max(expectedText.length, actualText.length) > max) {
    while (same < expectedText.length && expectedText[same] === actualText[same]) same++;
  }
  const from = Math.max(0, same - CONTEXT_CHARACTERS);
  const until = from + max;
  const part = (value: string | null) => {
    if (value === null || (from === 0 && value.length <= until)) return value;
    const excerpt = value.slice(codePointStart(value, from), codePointStart(value, until));
    return `${from > 0 ? "..." : ""}${excerpt}${value.length > until ? "..." : ""}`;
  };
  return { expected_value: part(expected), actual_value: part(actual) };
}

/** Moves `at` back by one if it would split a surrogate pair. */
function codePointStart(text: string, at: number): number {
  return (text.codePointAt(at - 1) ?? 0) > 0xffff ? at - 1 : at;
}
