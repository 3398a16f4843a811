export interface StructMember {
  /**
   * The source declaration: `int16_t hp[2][3]`, in Rust `hp: [i16; 3]`. For an inner struct, only
   * its name.
   */
  readonly declaration: string;
  /** In bytes from the start of the outermost struct. */
  readonly offset: number;
  /** The bit at which a bit field begins; null for other members. */
  readonly bit: number | null;
  readonly size: number;
  /** A struct that is described in place; null if there is only the name of a type. */
  readonly inner: StructText | null;
}

/** A struct or union. A Rust enum with data counts as a union. */
export interface StructText {
  readonly kind: "struct" | "union";
  /** Empty for an anonymous type. */
  readonly name: string;
  readonly bases: readonly { readonly name: string; readonly isVirtual: boolean }[];
  /** The parameters of a template: `T = double`. */
  readonly templateArguments: ReadonlyMap<string, string>;
  readonly members: readonly StructMember[];
  /** The total size in bytes; null if gdb printed none. */
  readonly size: number | null;
  /** The gaps that gdb reports between members (holes), and after the last one (padding). */
  readonly holeBits: number;
  readonly paddingBits: number;
  /** The text after the closing brace: a member's name, or the `*` or `[4]` of a typedef. */
  readonly declarator: string;
}

/** gdb's answer to `ptype /o`. */
export type TypeText = StructText | EnumText | { readonly kind: "plain"; readonly text: string };

export interface EnumText {
  readonly kind: "enum";
  /** Values are null in Rust, where gdb doesn't print them. */
  readonly members: readonly { readonly name: string; readonly value: bigint | null }[];
}

/** Begins the line that echoes the queried name before each of gdb's replies. */
export const QUERY_MARK = "## ";
/** Marks a query for the value of an enum member, rather than for a type. */
export const VALUE_PREFIX = "value of ";
const TYPE_LINE = /^(?:\/\* offset .*?\*\/\s*)?type = (.*)$/;

/** Parses gdb's output. Types are keyed by the queried name, and structs also by their own name. */
export function readTypes(text: string): Map<string, TypeText> {
  const types = new Map<string, TypeText>();
  const trimmed = text.split(/\r?\n/).map((line) => line.trim());
  const lines = trimmed.values();
  let queriedName: string | null = null;
  for (const line of lines) {
    if (line.startsWith(QUERY_MARK)) queriedName = line.slice(QUERY_MARK.length).trim();
    const [, value] = /^\$\d+ = (-?\d+)$/.exec(line) ?? [];
    if (queriedName !== null && value !== undefined)
      types.set(queriedName, { kind: "plain", text: value });
    const [, start] = TYPE_LINE.exec(line) ?? [];
    if (start === undefined) continue;
    const type = readType(start, lines);
    if (queriedName !== null) types.set(plainName(queriedName), type);
    if (type.kind === "struct" && type.name !== "" && !types.has(plainName(type.name))) {
      types.set(plainName(type.name), { ...type, declarator: "" });
    }
    queriedName = null;
  }
  return types;
}

/** Strips qualifiers and keywords: `const struct unit` becomes `unit`. */
export function plainName(type: string): string {
  return type
    .replace(/\b(?:const|volatile)\b\s*/g, "")
    .replace(/^(?:struct|class|union|enum)\s+(?:class\s+)?/, "")
    .trim();
}

/** The trimmed lines that are still unread. Nested loops share the iterator. */
type Lines = IterableIterator<string>;

function readType(start: string, lines: Lines): TypeText {
  if (!/[{(]$/.test(start)) return readEnum(start) ?? { kind: "plain", text: start };
  const { type, others } = readStruct(start, lines);
  if (type.size !== null || !/^(?:(?:const|volatile) )*enum\b/.test(start)) return type;
  // Rust ends each name with a comma. Since gdb 18, the enums of C take several lines too.
  if (others.every((line) => /^\w+,$/.test(line))) {
    return {
      kind: "enum",
      members: others.map((line) => ({ name: line.slice(0, -1), value: null })),
    };
  }
  return readEnum(`${start}${others.join(" ")}}${type.declarator}`) ?? type;
}

/** Parses a C or C++ enum. Returns null for other text. */
function readEnum(text: string): EnumText | null {
  const [, inside] = /^(?:(?:const|volatile) )*enum\b[^{]*\{([^{}]*)\}$/.exec(text) ?? [];
  if (inside === undefined) return null;
  const members: { name: string; value: bigint }[] = [];
  for (const part of splitList(inside)) {
    const [, name, explicitValue] = /^(?:.*::)?(\w+)(?: = \(?(-?\d+)\)?)?$/.exec(part) ?? [];
    if (name === undefined) return null;
    members.push({
      name,
      value:
        explicitValue === undefined ? (members.at(-1)?.value ?? -1n) + 1n : BigInt(explicitValue),
    });
  }
  return { kind: "enum", members };
}

const MEMBER = /^\/\*\s+(?:(\d+)(?::\s*(\d+))?\s*\|)?\s*(\d+)\s*\*\/\s*(.*)$/;
const HEAD = /^(?:(?:const|volatile)\s+)*(struct|class|union|enum)?\s*(.*?)\s*[{(]$/;

interface StructBlock {
  readonly type: StructText;
  /** Lines without an offset, such as the members of an enum. */
  readonly others: readonly string[];
}

function readStruct(start: string, lines: Lines): StructBlock {
  const [, keyword = "struct", head = ""] = HEAD.exec(start) ?? [];
  const [, name = "", templateArgs = "", bases = ""] =
    /^(.*?)(?: \[with (.*?)\])?(?: : (.*))?$/.exec(head) ?? [];
  const members: StructMember[] = [];
  const others: string[] = [];
  let size: number | null = null;
  const gapBits = { hole: 0, padding: 0 };
  let declarator = "";
  for (const line of lines) {
    const [, bytes] = /total size \(bytes\):\s*(\d+)/.exec(line) ?? [];
    const [, offset = "0", bit, memberSize, declaration = ""] = MEMBER.exec(line) ?? [];
    const [, gap, unit, place] = /^\/\* XXX\s+(\d+)-(bit|byte) (hole|padding)/.exec(line) ?? [];
    if (bytes !== undefined) size = Number(bytes);
    else if (place === "hole" || place === "padding")
      gapBits[place] += Number(gap) * (unit === "byte" ? 8 : 1);
    else if (memberSize !== undefined) {
      const inner = /[{(]$/.test(declaration) ? readStruct(declaration, lines) : null;
      members.push({
        declaration: (inner?.type.declarator ?? declaration).replace(/[;,]\s*$/, ""),
        offset: Number(offset),
        bit: bit === undefined ? null : Number(bit),
        size: Number(memberSize),
        inner: inner?.type ?? null,
      });
    } else if (/^[})]/.test(line)) {
      declarator = line.slice(1).trim();
      break;
    } else if (line !== "") others.push(line);
  }
  const type: StructText = {
    kind: keyword === "union" || keyword === "enum" ? "union" : "struct",
    name: name.trim(),
    bases: splitList(bases).map((base) => ({
      name: base.replace(/^(?:(?:public|private|protected|virtual)\s+)+/, ""),
      isVirtual: /^(?:\w+ )?virtual /.test(base),
    })),
    templateArguments: new Map(
      splitList(templateArgs).map((part) => part.split(" = ") as [string, string]),
    ),
    members,
    size,
    holeBits: gapBits.hole,
    paddingBits: gapBits.padding,
    declarator,
  };
  return { type, others };
}

/** Splits a list at its commas, but not at those inside brackets. */
export function splitList(text: string): string[] {
  const parts: string[] = [];
  let depth = 0;
  let from = 0;
  for (let i = 0; i <= text.length; i++) {
    const sign = text.charAt(i);
    if (/[<([]/.test(sign)) depth++;
    else if (/[>)\]]/.test(sign)) depth--;
    else if ((sign === "," && depth === 0) || sign === "") {
      parts.push(text.slice(from, i).trim());
      from = i + 1;
    }
  }
  return parts.filter((part) => part !== "");
}
