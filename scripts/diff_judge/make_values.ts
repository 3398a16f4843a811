import type { Choices } from "./choices.ts";
import type { Extent, Field, IntegerKind, Kind, Structure, Value, Values } from "./model.ts";

const LETTERS = ["a", "b", "c", " ", "O", "x"];
const NON_ASCII_LETTERS = ["é", "日", "ü"];

/**
 * Generates random values for all fields of a structure, even absent ones, which a change may make
 * appear.
 */
export function makeValues(choices: Choices, { fields }: Structure): Values {
  const values: Record<string, Value> = {};
  for (const field of fields) {
    if (field.kind.is === "whole" && field.kind.counts !== null) continue;
    values[field.id] = makeField(choices, field);
  }
  return values;
}

function makeField(choices: Choices, field: Field): Value {
  const { repeat, kind, key } = field;
  if (repeat === null) return makeValue(choices, kind);
  const make = (index: number) => makeElement(choices, kind, key, index);
  return repeat.by === "number"
    ? Array.from({ length: repeat.count }, (_, i) => make(i))
    : choices.list(7, make);
}

/** A random list element. Keys are mostly unique and ascending. */
export function makeElement(
  choices: Choices,
  kind: Kind,
  key: string | null,
  index: number,
): Value {
  const value = makeValue(choices, kind);
  if (key === null || choices.rarely(12)) return value;
  return { ...(value as Values), [key]: BigInt(1 + 3 * index + choices.below(3)) };
}

export function makeValue(choices: Choices, kind: Kind): Value {
  switch (kind.is) {
    case "whole":
      return makeInteger(choices, kind);
    case "float":
      return choices.pick([0, 1, 0.5, -2, 0.1, 1e30, 100]);
    case "bits":
      return BigInt(choices.below(2 ** Math.min(kind.bits, 12)));
    case "constant":
      return Uint8Array.from(kind.bytes);
    case "structure":
      return makeValues(choices, kind.type);
    case "switch":
      return kind.cases.map((type) => (type === null ? {} : makeValues(choices, type)));
    case "text": {
      const letters = kind.encoding === "ASCII" ? LETTERS : [...LETTERS, ...NON_ASCII_LETTERS];
      return choices.list(maxTextLength(kind.extent), () => choices.pick(letters)).join("");
    }
    case "bytes": {
      const { extent } = kind;
      const byte = () => choices.pick([1, 2, 0xc3, 0xff, 10]);
      return Uint8Array.from(
        extent.by === "size" ? { length: extent.size } : choices.list(9, byte),
        (given) => given ?? byte(),
      );
    }
  }
}

/** A fixed-size string must leave space for its terminator in any encoding. */
function maxTextLength(extent: Extent): number {
  return extent.by === "size" ? Math.floor((extent.size - 1) / 3) : 9;
}

function makeInteger(choices: Choices, { bytes, isSigned, below }: IntegerKind): bigint {
  if (below !== null) return BigInt(choices.below(below));
  const bits = BigInt(8 * bytes);
  const small = BigInt(choices.below(6));
  switch (choices.below(6)) {
    case 4: {
      const highest = 2n ** (isSigned ? bits - 1n : bits) - 1n;
      return highest - small;
    }
    case 5:
      return isSigned ? -1n - small : 2n ** (bits - 1n) + small;
    case 3:
      // Distinct bytes, so that a wrong byte order is visible.
      return 0x0102030405060708n >> (64n - bits);
    default:
      return small;
  }
}
