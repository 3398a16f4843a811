import { Problem } from "../../base/errors.ts";
import { isObject } from "../../base/text/input_text.ts";
import { didYouMean } from "../../base/text/near_names.ts";
import {
  COMPARE_OPTIONS,
  type CompareOption,
  type CompareOptions,
  type OptionValue,
  optionsFrom,
} from "../diff/compare_options.ts";
import type { NamedFile } from "./compare.ts";

/**
 * Validates the library's arguments at run time, since JavaScript callers have no type checking.
 */

export function checkedFile(parameter: string, file: unknown): NamedFile {
  if (typeof file === "string") return checkedFile(parameter, new TextEncoder().encode(file));
  const { name = parameter, bytes = file } = isObject(file) ? file : {};
  if (typeof name === "string" && isBytes(bytes)) {
    // Convert to a plain Uint8Array, because a Buffer's slice() doesn't copy.
    const plain = new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length);
    return { name, bytes: plain, hasNoPath: name === parameter };
  }
  throw invalidArgument(parameter, file, "a Uint8Array, a string, or { name, bytes }");
}

/** Avoids instanceof, which fails if a test runner has its own Uint8Array class. */
function isBytes(value: unknown): value is Uint8Array {
  return Object.prototype.toString.call(value) === "[object Uint8Array]";
}

export function checkedOptions(rawOptions: unknown): CompareOptions {
  if (!isObject(rawOptions)) throw invalidArgument("options", rawOptions, "an object");
  const known: string[] = COMPARE_OPTIONS.map(({ name }) => name);
  for (const parameter of Object.keys(rawOptions)) {
    if (known.includes(parameter)) continue;
    const remedy = didYouMean(parameter, known, `expected one of ${known.join(", ")}`);
    const detail = `unknown option ${parameter}; ${remedy}`;
    throw new Problem("invalid-parameters", [{ parameter, detail }]);
  }
  return optionsFrom((option) => checkedValue(option, rawOptions[option.name]));
}

const TYPES = {
  flag: "true or false",
  text: "a string",
  list: "an array of strings",
  file: "the file's text, or an array of { name, text }",
};

function checkedValue(option: CompareOption, value: unknown): OptionValue | undefined {
  if (value === undefined) return undefined;
  const { kind } = option;
  if (kind === "flag" && typeof value === "boolean") return value;
  if (kind === "text" && isString(value)) return value;
  if (kind === "list" && Array.isArray(value) && value.every(isString)) return value;
  if (kind === "file" && isString(value)) return [{ name: option.fileName, text: value }];
  if (kind === "file" && Array.isArray(value) && value.every(isNamedText)) {
    return value.map(({ name, text }) => ({ name, text }));
  }
  throw invalidArgument(option.name, value, TYPES[kind]);
}

function isString(value: unknown): value is string {
  return typeof value === "string";
}

function isNamedText(value: unknown): value is { name: string; text: string } {
  return isObject(value) && isString(value["name"]) && isString(value["text"]);
}

export function invalidArgument(parameter: string, value: unknown, expected: string): Problem {
  const shown = typeof value === "string" ? JSON.stringify(value.slice(0, 80)) : formatValue(value);
  const detail = `${parameter} is ${shown}; expected ${expected}`;
  return new Problem("invalid-parameters", [{ parameter, detail }]);
}

/** Omits the contents of objects, which may be large or not serialisable. */
function formatValue(value: unknown): string {
  return typeof value === "object" && value !== null ? "an object" : String(value);
}
