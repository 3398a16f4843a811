import { enlarged } from "../../../../base/memory.ts";
import { type Work, YieldCounter } from "../../../../base/work.ts";
import { UNITS_PER_FIELD } from "../../../../dumps/layout/field_source.ts";
import { DumpParseError } from "../../../formats/kaitai/expressions/dump_expressions.ts";
import type { ParsedStruct } from "../../../formats/kaitai/expressions/layout_value.ts";
import { readDumpInSlices } from "../../../formats/kaitai/read_dump.ts";
import type { ParsedDump } from "../../../formats/kaitai/walk/parsed_dump.ts";
import type { PlainType } from "../../../formats/kaitai/walk/parsed_field.ts";
import { DumpWalk } from "../../../formats/kaitai/walk/walk_dump.ts";
import { countTypes, pathsOf } from "./counted_types.ts";
import { candidateWidths, labelOf, type NumericFieldType, resizeNumber } from "./guess_numbers.ts";

/** A dump whose size and fields fit the layout if some numbers have another width. */
export interface WidthCorrection {
  /** Paths without indexes: `units[].hp`. */
  readonly fields: readonly string[];
  /** Types as layouts name them: `u4le`. */
  readonly expected: string;
  readonly actual: string;
  /** The offset of the first such number in the expected dump. */
  readonly offset: number;
  /** The actual dump, rewritten with the layout's widths. */
  readonly corrected: ParsedDump;
}

/** How many widths are tried. Each takes as long as reading the dump. */
const MAX_TRIED = 8;

/**
 * Tries other number widths, and returns those that explain the actual dump's size and let it parse
 * to its end.
 */
export function* findWidthCorrections(
  expectedFields: ParsedDump,
  actualFields: ParsedDump,
): Work<WidthCorrection[]> {
  const more = actualFields.dump.length - expectedFields.dump.length;
  const corrections: WidthCorrection[] = [];
  if (more === 0 || expectedFields.parseError !== null) return corrections;
  const guesses = candidateWidths(countTypes(expectedFields), more).slice(0, MAX_TRIED);
  for (const { group, type, width } of guesses) {
    const actual = { ...type, bytes: width, label: labelOf(type, width) } as NumericFieldType;
    const types = new Map(group.map((counted) => [counted.type, actual]));
    const written = yield* rewriteWidths(actualFields, types, type);
    if (written === null) continue;
    const corrected = yield* readDumpInSlices(expectedFields.kinds, written);
    if (corrected.parseError !== null || corrected.unnamed_end !== expectedFields.unnamed_end)
      continue;
    const names = { expected: type.label, actual: actual.label };
    const numbers = new Set<unknown>(group.map((counted) => counted.type));
    let first = 0;
    while (!numbers.has(expectedFields.kind(first).type)) first++;
    corrections.push({
      fields: pathsOf(group),
      ...names,
      offset: expectedFields.start(first) >>> 3,
      corrected: corrected.withoutLeftovers(),
    });
  }
  return corrections;
}

function isInSubstream(holder: ParsedStruct | null): boolean {
  let at = holder;
  while (at?.holder != null && at.io === at.holder.io) at = at.holder;
  return at?.holder != null;
}

/**
 * Reads the dump with `types`, and rewrites those numbers in the layout's width. Null if it doesn't
 * parse or a value doesn't fit.
 */
function* rewriteWidths(
  { kinds, written: dump }: ParsedDump,
  types: ReadonlyMap<PlainType, NumericFieldType>,
  expected: NumericFieldType,
): Work<Uint8Array | null> {
  let written = new Uint8Array(dump.length);
  let size = 0;
  const write = (bytes: Uint8Array): void => {
    if (size + bytes.length > written.length)
      written = enlarged(written, 2 * (size + bytes.length));
    written.set(bytes, size);
    size += bytes.length;
  };
  const counter = new YieldCounter();
  const walk = new DumpWalk(kinds.layout, dump, types);
  const numbers = new Set<PlainType>(types.values());
  let done = 0;
  try {
    while (walk.next()) {
      if (counter.shouldYieldAfter(UNITS_PER_FIELD)) yield;
      const { type, holder, start, end } = walk.parsedField;
      if (!numbers.has(type)) continue;
      // A structure with a declared size can't hold a number of another width.
      if (isInSubstream(holder)) return null;
      const number = type as NumericFieldType;
      const bytes = dump.subarray(start, end);
      const other = resizeNumber(bytes, number, expected.bytes);
      const back = resizeNumber(other, expected, number.bytes);
      if (!back.every((byte, i) => byte === bytes[i])) return null;
      write(dump.subarray(done, start));
      write(other);
      done = end;
    }
  } catch (error) {
    if (!(error instanceof DumpParseError)) throw error;
    return null;
  }
  write(dump.subarray(done));
  return written.subarray(0, size);
}
