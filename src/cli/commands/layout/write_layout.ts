import { indented } from "../../../report/text_parts/labelled.ts";
import { UsageError } from "../../arguments/usage.ts";
import type { ArrayType, DataType, EnumType, ProgramStruct, StructType } from "./data_type.ts";
import { hasOnlyPointers, type Part, partsOf } from "./struct_parts.ts";

export interface StructLayout {
  readonly text: string;
  /** A sentence for each part that is ignored or compared as raw bytes, except padding. */
  readonly notes: readonly string[];
}

/** The keys of a field in a layout, without its id. */
type Keys = Readonly<Record<string, string | number | boolean>>;

const POINTER_REASON = "a pointer differs in each run";

/** Standard library namespaces. Their single-member wrappers, such as `Cell`, are unwrapped. */
const LIBRARY = /^(?:std|core|alloc)::/;

/**
 * Writes the layout of a struct. It ignores only pointers and known padding; all other bytes are
 * compared.
 */
export function writeLayout(name: string, { type, isLittleEndian }: ProgramStruct): StructLayout {
  if (type.size === 0) throw new UsageError(`${name} is empty; expected a struct with data`);
  const writer = new LayoutWriter();
  const fields = writer.fieldsOf(partsOf(type) ?? [], typeId(name));
  const order = isLittleEndian ? "le" : "be";
  const section = (title: string, lines: string[]) =>
    lines.length > 0 ? [title, ...indented(lines)] : [];
  const lines = [
    `# ${name}, ${type.size} bytes in memory`,
    `meta: {id: ${typeId(name)}, endian: ${order}, bit-endian: ${order}, encoding: UTF-8}`,
    ...section("seq:", fields),
    ...section("types:", writer.types.lines()),
    ...section("enums:", writer.enums.lines()),
  ];
  return { text: `${lines.join("\n")}\n`, notes: writer.notes };
}

class LayoutWriter {
  readonly notes: string[] = [];
  readonly types = new Definitions();
  readonly enums = new Definitions();

  fieldsOf(parts: readonly Part[], path: string): string[] {
    const ids = new Set<string>();
    const idFor = (name: string): string => {
      const id = uniqueId(identifier(name), ids);
      ids.add(id);
      return id;
    };
    return parts.flatMap((part) => {
      if (part.kind !== "member") {
        const keys = this.keysOfGap(part, path);
        return gapFields(part).map(([name, extent]) => field(idFor(name), { ...extent, ...keys }));
      }
      const { name, type, widthBits } = part.member;
      const id = idFor(
        name || `${type.kind === "opaque" ? "member" : type.kind}_${Math.floor(part.from / 8)}`,
      );
      const place = `${path}.${id}`;
      return field(
        id,
        widthBits === null ? this.keysOf(type, place) : this.keysOfBits(type, widthBits, place),
      );
    });
  }

  private keysOfGap(gap: Part, path: string): Keys {
    if (gap.kind !== "unexplained") return { "-assay-ignore": "padding" };
    const doc = `may belong to ${gap.owners.join(" or ")}`;
    this.notes.push(
      `the gap at byte ${Math.floor(gap.from / 8)} of ${path} is compared: it ${doc}`,
    );
    return { doc };
  }

  private keysOf(type: DataType, path: string): Keys {
    const { size } = type;
    if (hasOnlyPointers(type)) {
      this.notes.push(`${path} isn't compared: ${POINTER_REASON}`);
      return { size, "-assay-ignore": POINTER_REASON };
    }
    switch (type.kind) {
      case "array":
        return this.keysOfArray(type, path);
      case "struct":
      case "union":
        return this.keysOfStruct(type, path);
      case "opaque":
        return this.bytes(size, path, type.what);
      case "float":
        return { type: `f${size}` };
      default: {
        const number = { type: `${isSigned(type) ? "s" : "u"}${size}` };
        if (type.kind !== "enum") return number;
        return { ...number, ...this.keysOfEnum(type, 8 * size, type.isSigned, path) };
      }
    }
  }

  private keysOfBits(type: DataType, width: number, path: string): Keys {
    const bits = { type: `b${width}` };
    if (type.kind === "enum") return { ...bits, ...this.keysOfEnum(type, width, false, path) };
    return isSigned(type) ? { ...bits, "-assay-signed": true } : bits;
  }

  private keysOfArray(type: ArrayType, path: string): Keys {
    const counts: number[] = [];
    let element: DataType = type;
    for (; element.kind === "array"; element = unwrapped(element.element))
      counts.push(element.count);
    const { size } = type;
    // Use str, not strz: the array may not be NUL-terminated.
    if (element.kind === "char" && counts.length === 1) return { type: "str", size };
    if (element.size === 1 && ["char", "signed", "unsigned"].includes(element.kind))
      return { size };
    return {
      ...this.keysOf(element, path),
      repeat: "expr",
      "repeat-expr": size / element.size,
      ...(counts.length > 1 ? { doc: `as [${counts.join("][")}]` } : {}),
    };
  }

  private keysOfStruct(type: StructType, path: string): Keys {
    const inner = unwrapped(type);
    if (inner !== type) return this.keysOf(inner, path);
    const parts = partsOf(type);
    if (parts === null) {
      const names = type.members.map((member) => member.name).filter((name) => name !== "");
      return this.bytes(
        type.size,
        path,
        type.name
          ? `of type ${type.name}, whose members share bytes`
          : `a union of ${names.join(", ") || "structs"}`,
      );
    }
    const body = ["seq:", ...indented(this.fieldsOf(parts, path))];
    return { type: this.types.idOf(type.name || lastName(path), body) };
  }

  /**
   * Defines an enum with its values as read from `width` bits. If two names share a value, the
   * first wins.
   */
  private keysOfEnum(type: EnumType, width: number, signed: boolean, path: string): Keys {
    const names = new Map<bigint, string>();
    for (const { name, value } of type.values) {
      const fits = [BigInt.asIntN, BigInt.asUintN].some(
        (cut) => cut(width, BigInt(value)) === BigInt(value),
      );
      const read = (signed ? BigInt.asIntN : BigInt.asUintN)(width, BigInt(value));
      if (fits && !names.has(read))
        names.set(read, uniqueId(identifier(name), new Set(names.values())));
    }
    if (names.size === 0) return {};
    const body = [...names].map(([value, name]) => `${value}: ${name}`);
    return { enum: this.enums.idOf(type.name || lastName(path), body) };
  }

  private bytes(size: number, path: string, what: string): Keys {
    this.notes.push(`${path} is compared as bytes: it is ${what}`);
    return { size, doc: what };
  }
}

/** The types or the enums of a layout. Different ones with the same name get different ids. */
class Definitions {
  private readonly ids = new Map<string, string>();
  private readonly bodies = new Map<string, readonly string[]>();

  idOf(name: string, body: readonly string[]): string {
    const key = [name, ...body].join("\n");
    const id = this.ids.get(key) ?? uniqueId(typeId(name), this.bodies);
    this.ids.set(key, id);
    this.bodies.set(id, body);
    return id;
  }

  lines(): string[] {
    return [...this.bodies].flatMap(([id, body]) => [`${id}:`, ...indented(body)]);
  }
}

/** Splits a gap into fields: leading bits, whole bytes and trailing bits. */
function gapFields({ kind, from, to }: Part): [name: string, extent: Keys][] {
  const name = (bit: number) => `${kind}_${Math.floor(bit / 8)}`;
  const first = Math.min(to, 8 * Math.ceil(from / 8));
  const last = Math.max(first, 8 * Math.floor(to / 8));
  const fields: [string, Keys][] = [];
  if (first > from) fields.push([`${name(from)}_bits`, { type: `b${first - from}` }]);
  if (last > first) fields.push([name(first), { size: (last - first) / 8 }]);
  if (to > last) fields.push([`${name(last)}_rest`, { type: `b${to - last}` }]);
  return fields;
}

function unwrapped(type: DataType): DataType {
  if (type.kind !== "struct" || !LIBRARY.test(type.name)) return type;
  const [only, ...others] = partsOf(type) ?? [];
  const isWrapper =
    only?.kind === "member" && only.member.widthBits === null && others.length === 0;
  return isWrapper ? unwrapped(only.member.type) : type;
}

function isSigned(type: DataType): boolean {
  return "isSigned" in type ? type.isSigned : type.kind === "signed";
}

function lastName(path: string): string {
  return path.slice(path.lastIndexOf(".") + 1);
}

function identifier(name: string): string {
  const id = name.replace(/\W+/g, "_").replace(/^_+|_+$/g, "");
  return /^[A-Za-z]/.test(id) ? id : `x${id}`;
}

/** Converts a type's name to an id, adding `_type` if it clashes with a built-in one like `u2`. */
function typeId(name: string): string {
  const id = identifier(name.replace(/\w+::/g, ""));
  return /^(?:[usfb]\d+(?:le|be)?|strz?)$/.test(id) ? `${id}_type` : id;
}

function uniqueId(id: string, taken: { has(id: string): boolean }): string {
  let free = id;
  for (let i = 2; taken.has(free); i++) free = `${id}_${i}`;
  return free;
}

function field(id: string, keys: Keys): string {
  const quoted = (value: string | number) =>
    /^[\w-]+$/.test(`${value}`) ? value : JSON.stringify(value);
  const pairs = Object.entries({ id, ...keys }).map(([key, value]) => `${key}: ${quoted(value)}`);
  return `- {${pairs.join(", ")}}`;
}
