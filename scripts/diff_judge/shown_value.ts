import type { Leaf } from "./read_values.ts";

/**
 * Whether two fields have the same value. Their bytes may still differ, for example after a
 * terminator.
 */
export function haveSameValue(expected: Leaf | null, actual: Leaf | null): boolean {
  return expected !== null && actual !== null && String(expected.value) === String(actual.value);
}

/**
 * Whether `given` is how a report shows the field's value. Strings that need escapes always pass:
 * escaping is tested elsewhere.
 */
export function isShownAs(leaf: Leaf | null, given: unknown): boolean {
  if (leaf === null) return given === null;
  const { kind, value, raw } = leaf;
  const text = String(given);
  if (kind === null) return text === raw || /^(null|incomplete)$/.test(text);
  const isAscii = kind.is === "text" && kind.encoding === "ASCII";
  if (text === raw) return true;
  switch (typeof value) {
    case "bigint":
    case "boolean":
      return text === String(value);
    case "number": {
      const read = Number(text);
      const isSingle = kind?.is === "float" && kind.bytes === 4;
      return Object.is(isSingle ? Math.fround(read) : read, value) || Number.isNaN(value);
    }
    case "string":
      return (isAscii ? /[^ -[\]-~]/ : /[^ -[\]-~é日ü]/).test(value) || text === value;
    default:
      return kind.is === "constant";
  }
}
