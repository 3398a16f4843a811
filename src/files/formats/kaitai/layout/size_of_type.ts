import { LIMITS } from "../../../../base/limits.ts";
import type { FieldType, LayoutField, LayoutType } from "./field_type.ts";
import { findType } from "./layout_names.ts";

type Files = ReadonlyMap<string, LayoutType>;

const NUMBER = /^(?:[us]([1248])|f([48]))(?:le|be)?$/;

/**
 * Caches each type's size in bits, or why it has none. Otherwise two fields of the same type would
 * double the work at each level.
 */
const sizeCache = new WeakMap<LayoutType, number | string>();

/** The size of a type in bits, for `sizeof<header>`. Throws an Error if the size isn't fixed. */
export function bitsOfType(name: string, from: LayoutType, files: Files): number {
  const bits = /^b(\d+)/.exec(name)?.[1];
  if (bits !== undefined) return Number(bits);
  const number = NUMBER.exec(name);
  if (number !== null) return 8 * Number(number[1] ?? number[2]);
  const type = findType(from, name.split("::"), files);
  if (type === null) throw new Error(`unknown type ${name}`);
  return bitsOfStruct(type, files, 0);
}

export function bytesOfStruct(type: LayoutType, files: Files): number {
  return Math.ceil(bitsOfStruct(type, files, 0) / 8);
}

export function bytesOfFields(
  type: LayoutType,
  fields: readonly LayoutField[],
  files: Files,
): number {
  return Math.ceil(bitsOfFields(type, fields, files, 0) / 8);
}

function bitsOfStruct(type: LayoutType, files: Files, level: number): number {
  if (level > LIMITS.layout_levels) {
    throw new Error(`${type.name} is nested in more than ${LIMITS.layout_levels} types`);
  }
  const cached = sizeCache.get(type);
  if (typeof cached === "number") return cached;
  if (cached !== undefined) throw new Error(cached);
  sizeCache.set(type, `${type.name} has no size: it contains itself`);
  try {
    const bits = bitsOfFields(type, type.fields, files, level);
    if (!Number.isSafeInteger(bits)) throw new Error(`${type.name} has more than 2^53 bits`);
    sizeCache.set(type, bits);
    return bits;
  } catch (error) {
    sizeCache.set(type, (error as Error).message);
    throw error;
  }
}

function bitsOfFields(
  type: LayoutType,
  fields: readonly LayoutField[],
  files: Files,
  level: number,
): number {
  let bits = 0;
  for (const field of fields) {
    const size = fieldBits(field.type, type, files, level);
    if (size === null || field.condition !== null || field.repeat !== null) {
      throw new Error(`${type.name} has no fixed size: the size of ${field.id} can vary`);
    }
    if (field.type.kind !== "bits") bits = 8 * Math.ceil(bits / 8);
    bits += size;
  }
  return bits;
}

/** A type's size in bits; null if it isn't fixed. */
function fieldBits(type: FieldType, from: LayoutType, files: Files, level: number): number | null {
  if (type.kind === "integer" || type.kind === "float") return 8 * type.bytes;
  if (type.kind === "bits") return type.bits;
  if (type.kind === "contents") return 8 * type.expected.length;
  if (type.kind === "switch") {
    const all = [...type.cases.map(([, caseType]) => caseType), type.other];
    const sizes = all.map((caseType) =>
      caseType === null ? null : fieldBits(caseType, from, files, level),
    );
    return sizes.every((size) => size === sizes[0]) ? (sizes[0] ?? null) : null;
  }
  if ("extent" in type && type.extent !== null) {
    const { size } = type.extent;
    return size?.kind === "value" && typeof size.value === "number" ? 8 * size.value : null;
  }
  const userType = type.kind === "own" ? findType(from, type.path, files) : null;
  return userType && bitsOfStruct(userType, files, level + 1);
}
