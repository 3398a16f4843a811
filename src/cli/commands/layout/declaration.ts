import type { DataType } from "./data_type.ts";
import { splitList } from "./type_text.ts";

export interface MemberDeclaration {
  /** Empty for an anonymous member. */
  readonly name: string;
  readonly type: string;
  /** The array dimensions, the outermost first. */
  readonly counts: readonly number[];
  readonly isPointer: boolean;
}

/** Parses the declarator after an inline struct: `anon`, `table[4]`, `*next`, or nothing. */
export function readInnerName(text: string): MemberDeclaration {
  const name = /\b(?!const\b|volatile\b)[A-Za-z_]\w*/.exec(text)?.[0] ?? "";
  return { name, type: "", counts: countsOf(text), isPointer: /[*&]/.test(text) };
}

/** Parses a type without a member name: `unsigned char`, `int [4]`, `void (*)(int)`. */
export function readTypeName(text: string): MemberDeclaration {
  return readCDeclaration(text.replace(/((?:\s*\[\d*\])*)$/, " x$1"));
}

function countsOf(text: string): number[] {
  return [...text.matchAll(/\[(\d*)\]/g)].map(([, count]) => Number(count));
}

export function readDeclaration(text: string): MemberDeclaration {
  const rust = /^(?:(\w+): )?(.*)$/.exec(text);
  const isRust = rust?.[1] !== undefined || /^[\w:<>]+$/.test(text);
  return isRust ? readRustDeclaration(rust?.[1] ?? "", rust?.[2] ?? "") : readCDeclaration(text);
}

function readRustDeclaration(name: string, text: string): MemberDeclaration {
  const counts: number[] = [];
  let type = text;
  for (;;) {
    const [, inner, count] = /^\[(.*); (\d+)\]$/.exec(type) ?? [];
    if (inner === undefined) break;
    counts.push(Number(count));
    type = inner;
  }
  // gdb prints a thin reference as `*mut T`. Other references and slices have a length beside their
  // pointer.
  const isPointer = /^\*(?:mut|const) (?!\[[^;]*\]$|str$)/.test(type);
  return { name, type, counts, isPointer };
}

function readCDeclaration(text: string): MemberDeclaration {
  // A function pointer among a template's arguments doesn't make the member a pointer.
  const outside = text.replace(/<.*>/, "");
  const [, target] = /\(\s*(?:[\w:]+::)?[*&]+\s*(?:const\s+)?(\w*)[^)]*\)/.exec(outside) ?? [];
  if (target !== undefined) return { name: target, type: text, counts: [], isPointer: true };
  const [, before = text, arrays = ""] = /^(.*?)((?:\s*\[\d*\])*)$/.exec(text) ?? [];
  const [, type = before, name = ""] = /^(.*?[\s*&>])(\w+)(?:\s*:\s*\d+)?$/.exec(before) ?? [];
  // A pointer to member (`int unit::*`) is a stable offset, so it doesn't count as a pointer.
  const isPointer = /(?<!::)[*&]\s*(?:(?:const|volatile|restrict)\s*)*$/.test(type.trim());
  return { name, type: type.trim(), counts: countsOf(arrays), isPointer };
}

/** Parses a bit field's width. Returns null for other members. */
export function bitsOf(text: string): number | null {
  const [, bits] = /[^:]:\s*(\d+)$/.exec(text) ?? [];
  return bits === undefined ? null : Number(bits);
}

/** Parses `std::array<short, 3>` as a plain array. Returns null for other types. */
export function arrayOf(type: string): MemberDeclaration | null {
  const [, inside] = /^std::array<(.*)>$/.exec(type) ?? [];
  const [element, count = ""] = inside === undefined ? [] : splitList(inside);
  if (element === undefined) return null;
  const inner = readTypeName(element);
  return { ...inner, counts: [Number.parseInt(count, 10), ...inner.counts] };
}

/** C++ library types that consist only of this many pointers. gdb's output hides their members. */
const POINTER_COUNTS: readonly (readonly [RegExp, number])[] = [
  [/^std::(?:__\w+::)?vector<(?!bool\b).*>$/, 3],
  [/^std::(?:__\w+::)?(?:shared|weak)_ptr<.*>$/, 2],
  [/^std::(?:__\w+::)?unique_ptr<.*>$/, 1],
];

export function isLibraryPointer(type: string, size: number): boolean {
  return POINTER_COUNTS.some(([name, count]) => name.test(type) && [4, 8].includes(size / count));
}

/** Numeric types that are too wide for a Kaitai layout. */
const WIDE_NUMBER = /^(?:long double|(?:unsigned )?__int128|[iu]128)$/;

const SIGNED =
  /^(?:int(?:8|16|32|64)_t|ssize_t|ptrdiff_t|intptr_t|off_t|time_t|i(?:8|16|32|64|size)|wchar_t)$/;
const UNSIGNED =
  /^(?:uint(?:8|16|32|64)_t|size_t|uintptr_t|u(?:8|16|32|64|size)|_?[Bb]ool|char(?:8|16|32)_t|std::byte)$/;
const C_INTEGER =
  /^(?:(?:un)?signed|char|short|int|long)(?: (?:unsigned|signed|char|short|int|long))*$/;

/** A built-in number of C, C++ or Rust; null for other types. */
export function numericTypeOf(type: string, size: number): DataType | null {
  if (WIDE_NUMBER.test(type)) return { kind: "opaque", size, what: `of type ${type}` };
  if (![1, 2, 4, 8].includes(size)) return null;
  if (/^(?:float|double|f32|f64)$/.test(type)) return { kind: "float", size };
  if (SIGNED.test(type)) return { kind: "signed", size };
  if (UNSIGNED.test(type)) return { kind: "unsigned", size };
  // `char` has 4 bytes in Rust.
  if (type === "char")
    return size === 4 ? { kind: "unsigned", size } : { kind: "char", size, isSigned: true };
  if (!C_INTEGER.test(type)) return null;
  return { kind: /\bunsigned\b/.test(type) ? "unsigned" : "signed", size };
}
