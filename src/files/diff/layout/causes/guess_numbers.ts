import { areEqual } from "../../../../base/bytes.ts";
import type { ParsedField, PlainType } from "../../../formats/kaitai/walk/parsed_field.ts";
import { type CountedType, pathsOf } from "./counted_types.ts";
import type { CauseGuess } from "./guess.ts";

export type NumericFieldType = Extract<PlainType, { kind: "integer" | "float" }>;

const WIDTHS = { integer: [1, 2, 4, 8], float: [4, 8] } as const;

/** A group of numbers (one field, or all fields of one type) and another width to try for them. */
interface WidthCandidate {
  readonly group: readonly CountedType[];
  readonly type: NumericFieldType;
  readonly width: number;
}

/** Finds the width changes that would make a dump exactly `more` bytes longer. */
export function candidateWidths(types: readonly CountedType[], more: number): WidthCandidate[] {
  const numbers = types.filter(({ type }) => type.kind === "integer" || type.kind === "float");
  const groups = [
    ...numbers.map((counted) => [counted]),
    ...[...Map.groupBy(numbers, ({ type }) => type.label).values()].filter((all) => all.length > 1),
  ];
  return groups.flatMap((group) => {
    const type = group[0]?.type as NumericFieldType;
    const count = group.reduce((sum, counted) => sum + counted.count, 0);
    const width = WIDTHS[type.kind].find((candidate) => count * (candidate - type.bytes) === more);
    return width === undefined ? [] : [{ group, type, width }];
  });
}

/** The type's label at another width: `u4le` for `u2le` and width 4. */
export function labelOf({ label, isLittleEndian }: NumericFieldType, width: number): string {
  return `${label.charAt(0)}${width}${width === 1 ? "" : isLittleEndian ? "le" : "be"}`;
}

export function guessWidth({ group, type, width }: WidthCandidate): CauseGuess {
  const types = new Set<PlainType>(group.map((counted) => counted.type));
  // Require that some value fits the narrower type. Otherwise lost bytes are the likelier cause.
  let anyValueFits = type.kind === "float" || width > type.bytes;
  return {
    cause: () =>
      anyValueFits
        ? {
            kind: "width",
            fields: pathsOf(group),
            expected: type.label,
            actual: labelOf(type, width),
          }
        : null,
    written: ({ type: fieldType }: ParsedField, bytes) => {
      if (!types.has(fieldType)) return null;
      const other = resizeNumber(bytes, type, width);
      anyValueFits ||= areEqual(resizeNumber(other, type, type.bytes), bytes);
      return other;
    },
  };
}

export function resizeNumber(bytes: Uint8Array, type: NumericFieldType, width: number): Uint8Array {
  return type.kind === "float" ? resizeFloat(bytes, type) : resizeInteger(bytes, type, width);
}

/** Widens an integer, or keeps its lowest bytes. */
function resizeInteger(
  bytes: Uint8Array,
  { isSigned, isLittleEndian }: NumericFieldType,
  width: number,
): Uint8Array {
  const lowFirst = isLittleEndian ? bytes : bytes.toReversed();
  const isNegative = isSigned && (lowFirst.at(-1) ?? 0) >= 0x80;
  const other = new Uint8Array(width).fill(isNegative ? 0xff : 0);
  other.set(lowFirst.subarray(0, width));
  return isLittleEndian ? other : other.reverse();
}

function resizeFloat(bytes: Uint8Array, { isLittleEndian }: NumericFieldType): Uint8Array {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const other = new DataView(new ArrayBuffer(12 - bytes.length));
  if (bytes.length === 4) other.setFloat64(0, view.getFloat32(0, isLittleEndian), isLittleEndian);
  else other.setFloat32(0, view.getFloat64(0, isLittleEndian), isLittleEndian);
  return new Uint8Array(other.buffer);
}

/** Adds 1 or -1 to an integer; null if it overflows. */
export function addToInteger(
  bytes: Uint8Array,
  isLittleEndian: boolean,
  more: 1 | -1,
): Uint8Array | null {
  const other = new Uint8Array(bytes);
  for (let i = 0; i < other.length; i++) {
    const at = isLittleEndian ? i : other.length - 1 - i;
    const value = (other[at] as number) + more;
    other[at] = value;
    if (value >= 0 && value < 256) return other;
  }
  return null;
}
