import { UsageError } from "../../arguments/usage.ts";
import type { DataMember, DataType, EnumType, ProgramStruct, StructType } from "./data_type.ts";
import {
  arrayOf,
  bitsOf,
  isLibraryPointer,
  type MemberDeclaration,
  numericTypeOf,
  readDeclaration,
  readInnerName,
  readTypeName,
} from "./declaration.ts";
import { partsOf } from "./struct_parts.ts";
import {
  type EnumText,
  plainName,
  readTypes,
  type StructMember,
  type StructText,
  type TypeText,
  VALUE_PREFIX,
} from "./type_text.ts";

/** A struct parsed from gdb's text, and the types that are still unresolved. */
export interface StructDeclaration {
  /** null if the text has no struct of this name. */
  readonly struct: ProgramStruct | null;
  /** Names that the text doesn't explain and that gdb wasn't asked about yet. */
  readonly missing: readonly string[];
  /**
   * The missing names that the struct's own members need; excludes base classes and standard
   * library types.
   */
  readonly needed: readonly string[];
}

const LIBRARY = /^(?:std|alloc|hashbrown)::/;
/** A longer chain of typedefs is treated as a cycle. */
const MAX_TYPEDEFS = 32;
const MIN_POINTER_BITS = 32;

/**
 * Parses a struct from `ptype /o` output, which lacks some facts, such as base class offsets.
 *
 * Each member's type is resolved recursively among the types in the text. Undefined ones are listed
 * in `missing`, so that the caller can ask gdb and try again.
 */
export function structFromText(text: string, name: string): StructDeclaration {
  const reader = new TextReader(text);
  const root = reader.lookUp(name, true);
  if (root?.kind === "struct" && root.size === null) {
    throw new UsageError(
      `gdb's output has no size for ${name}. Either it is truncated, or this gdb prints no offsets for the struct. Run assay layout on the program, using a gdb with Python`,
    );
  }
  const isStruct = root?.kind === "struct" && root.declarator === "";
  const type = isStruct ? reader.structOf(root, name, memberPrefix(root, name), 0, true) : null;
  return {
    struct: type && { type, isLittleEndian: !/\bbig endian/.test(text) },
    missing: [...reader.missing],
    needed: [...reader.needed],
  };
}

interface TypeUse {
  /** gdb's expression for the member, used to query an anonymous type. */
  readonly expression: string;
  readonly isNeeded: boolean;
  readonly typedefs: number;
}

class TextReader {
  readonly missing = new Set<string>();
  readonly needed = new Set<string>();
  private readonly types: ReadonlyMap<string, TypeText>;
  private readonly asked: ReadonlySet<string | undefined>;
  /** The structs being parsed, to detect cycles, which two types with one name can cause. */
  private readonly open = new Set<StructText>();

  constructor(text: string) {
    this.types = readTypes(text);
    this.asked = new Set([...text.matchAll(/^## (.*?)\s*$/gm)].map(([, name]) => name));
  }

  lookUp(name: string, isNeeded: boolean): TypeText | null {
    const type = this.types.get(plainName(name)) ?? null;
    if (type !== null || this.asked.has(name)) return type;
    this.missing.add(name);
    if (isNeeded && !LIBRARY.test(plainName(name))) this.needed.add(name);
    return null;
  }

  /** Converts a parsed struct to a StructType. `start` is gdb's offset for its first byte. */
  structOf(
    text: StructText,
    name: string,
    expression: string,
    start: number,
    isNeeded: boolean,
  ): StructType {
    this.open.add(text);
    const members = text.members.map((member) =>
      this.memberOf(member, text, expression, start, isNeeded),
    );
    const struct: StructType = {
      kind: "struct",
      name: text.name || name,
      size: text.size ?? 0,
      members,
      unplaced: unplacedIn(text, members),
    };
    const whole =
      text.bases.length === 0 ? withVirtualPointer(struct) : this.withBases(struct, text);
    this.open.delete(text);
    return whole;
  }

  /**
   * Places a single base class at offset 0, unless a vtable pointer precedes it. Other bases stay
   * unplaced.
   */
  private withBases(struct: StructType, { bases }: StructText): StructType {
    const unplaced = {
      ...struct,
      unplaced: [...struct.unplaced, ...bases.map((base) => base.name)],
    };
    const [base, ...others] = bases;
    if (base === undefined || base.isVirtual || others.length > 0) return unplaced;
    const text = this.lookUp(base.name, false);
    if (text?.kind !== "struct" || text.size === null || this.open.has(text)) return unplaced;
    const type = this.structOf(text, base.name, memberPrefix(text, base.name), 0, false);
    const parts = partsOf(type) ?? [];
    const end = parts.findLast((part) => part.kind !== "padding")?.to ?? 0;
    const availableBits = Math.min(
      8 * struct.size,
      ...struct.members.map((member) => member.offsetBits),
    );
    const isFirst = availableBits < end + MIN_POINTER_BITS;
    if (!isFirst || end > availableBits || type.unplaced.length > 0) return unplaced;
    return {
      ...struct,
      members: [{ name: "", offsetBits: 0, widthBits: null, type }, ...struct.members],
    };
  }

  private memberOf(
    member: StructMember,
    owner: StructText,
    outerExpression: string,
    start: number,
    isNeeded: boolean,
  ): DataMember {
    const { inner, size, bit } = member;
    const declaration = withTemplateArguments(member.declaration, owner);
    const declared = inner === null ? readDeclaration(declaration) : readInnerName(declaration);
    const { name, counts } = declared;
    const expression =
      name === ""
        ? outerExpression.replace(/\.$/, "")
        : `${outerExpression}${name}${"[0]".repeat(counts.length)}`;
    const use = { expression, isNeeded: isNeeded && bit === null && size > 0, typedefs: 0 };
    const type = applyDeclarator(declared, size, (elementSize) => {
      if (inner === null) return this.resolveName(declared.type, elementSize, use);
      return this.resolveStruct(
        inner,
        "",
        elementSize,
        use,
        counts.length === 0 ? member.offset : startInArray(inner),
      );
    });
    const offsetBits = 8 * (member.offset - start) + (bit ?? 0);
    return { name, offsetBits, widthBits: bit === null ? null : bitsOf(declaration), type };
  }

  private resolveName(name: string, size: number, use: TypeUse): DataType {
    const plain = plainName(name);
    const known = numericTypeOf(plain, size) ?? this.libraryType(plain, size, use);
    if (known !== null) return known;
    // gdb can't look up Rust's tuples and slices, or pointers to members.
    if (/^[(&*]|::\*$/.test(plain)) return { kind: "opaque", size, what: `of type ${plain}` };
    const isUnnamed = plain === "{...}";
    const text =
      use.typedefs < MAX_TYPEDEFS
        ? this.lookUp(isUnnamed ? use.expression : name, use.isNeeded)
        : null;
    if (text === null)
      return {
        kind: "opaque",
        size,
        what: `of type ${plain}, which gdb's output doesn't describe`,
      };
    if (text.kind === "enum") return this.enumOf(text, isUnnamed ? "" : plain, size, use);
    if (text.kind === "plain") {
      const other = readTypeName(text.text);
      if (plainName(other.type) === plain && !other.isPointer)
        return { kind: "opaque", size, what: `of type ${plain}` };
      return applyDeclarator(other, size, (elementSize) =>
        this.resolveName(other.type, elementSize, { ...use, typedefs: use.typedefs + 1 }),
      );
    }
    // A typedef of a pointer or an array: `struct unit {...} *`.
    return applyDeclarator(readInnerName(text.declarator), size, (elementSize) =>
      this.resolveStruct(text, isUnnamed ? "" : plain, elementSize, use, 0),
    );
  }

  private resolveStruct(
    text: StructText,
    name: string,
    size: number,
    use: TypeUse,
    start: number,
  ): DataType {
    const known = text.name || name;
    const library = this.libraryType(known, size, use);
    if (library !== null) return library;
    if (text.kind === "union")
      return {
        kind: "opaque",
        size,
        what: known ? `of type ${known}, whose members share bytes` : "a union",
      };
    if (text.size !== size || this.open.has(text)) {
      return {
        kind: "opaque",
        size,
        what: `of type ${known || "struct"}, for which gdb's output has no offsets`,
      };
    }
    const outer = use.expression.endsWith("->") ? use.expression : `${use.expression}.`;
    const isNeeded = use.isNeeded && !LIBRARY.test(known);
    return this.structOf(
      text,
      name,
      known === "" ? outer : memberPrefix(text, name),
      start,
      isNeeded,
    );
  }

  /**
   * Resolves standard containers and smart pointers by name, since gdb can't look up their members.
   */
  private libraryType(name: string, size: number, use: TypeUse): DataType | null {
    if (isLibraryPointer(name, size)) return { kind: "pointer", size };
    const array = arrayOf(name);
    return (
      array &&
      applyDeclarator(array, size, (elementSize) => this.resolveName(array.type, elementSize, use))
    );
  }

  private enumOf(text: EnumText, name: string, size: number, { isNeeded }: TypeUse): DataType {
    if (numericTypeOf("int", size)?.kind !== "signed")
      return { kind: "opaque", size, what: `of type ${name}` };
    const values = text.members.flatMap((member): EnumType["values"] => {
      if (member.value !== null) return [{ name: member.name, value: `${member.value}` }];
      const answer = this.lookUp(`${VALUE_PREFIX}${name}::${member.name}`, isNeeded);
      return answer?.kind === "plain" ? [{ name: member.name, value: answer.text }] : [];
    });
    return {
      kind: "enum",
      size,
      name,
      values,
      isSigned: values.some(({ value }) => value.startsWith("-")),
    };
  }
}

/** Lists the members for which gdb's output gives no offset or size. */
function unplacedIn(
  { size, holeBits, paddingBits }: StructText,
  members: readonly DataMember[],
): string[] {
  // gdb gives 0 as the size of a type that is only declared.
  const names = members
    .filter(({ type }) => type.kind === "opaque" && type.size === 0)
    .map(({ name }) => name);
  // gdb reports every gap after the first member, so any remainder is a hidden member.
  const first = Math.min(...members.map(({ offsetBits }) => offsetBits));
  const explained = members.reduce(
    (sum, { widthBits, type }) => sum + (widthBits ?? 8 * type.size),
    first + holeBits + paddingBits,
  );
  return explained < 8 * (size ?? 0)
    ? [...names, "a member that gdb's output doesn't show"]
    : names;
}

/** Applies the pointers and arrays of a declaration. `element` gets the size of one element. */
function applyDeclarator(
  { counts, isPointer }: Omit<MemberDeclaration, "name">,
  size: number,
  element: (size: number) => DataType,
): DataType {
  if (isPointer) return { kind: "pointer", size };
  const [count, ...inner] = counts;
  if (count === undefined) return element(size);
  if (size === 0) return { kind: "array", size, count: 0, element: { kind: "unsigned", size: 1 } };
  if (size % count !== 0)
    return { kind: "opaque", size, what: "an array whose length doesn't fit its size" };
  const elementType = applyDeclarator(
    { type: "", counts: inner, isPointer },
    size / count,
    element,
  );
  return { kind: "array", size, count, element: elementType };
}

/**
 * Adds the vtable pointer, the only member that gdb doesn't print. Without bases, nothing else
 * precedes the first member.
 */
function withVirtualPointer(type: StructType): StructType {
  const size = Math.min(type.size, ...type.members.map((member) => member.offsetBits / 8));
  if (size !== 4 && size !== 8) return type;
  const pointer: DataMember = {
    name: "vptr",
    offsetBits: 0,
    widthBits: null,
    type: { kind: "pointer", size },
  };
  return { ...type, members: [pointer, ...type.members] };
}

/**
 * Infers where an unnamed struct in an array starts from its end: gdb's offsets have an arbitrary
 * base.
 */
function startInArray({ members, size, paddingBits }: StructText): number {
  const ends = members.map(
    (member) =>
      8 * member.offset +
      (member.bit === null ? 8 * member.size : member.bit + (bitsOf(member.declaration) ?? 0)),
  );
  return Math.ceil((Math.max(...ends) + paddingBits) / 8) - (size ?? 0);
}

/**
 * The prefix of gdb expressions for a named type's members. In C, a struct's only name may be that
 * of a typedef.
 */
function memberPrefix({ name }: StructText, other: string): string {
  return `((${name === "" ? other : `struct ${name}`} *)0)->`;
}

/** Replaces a template parameter with its argument. */
function withTemplateArguments(declaration: string, { templateArguments }: StructText): string {
  return declaration.replace(/^\w+(?=[\s*&])/, (name) => templateArguments.get(name) ?? name);
}
