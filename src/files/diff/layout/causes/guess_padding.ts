import type { ParsedStruct } from "../../../formats/kaitai/expressions/layout_value.ts";
import type {
  FieldType,
  LayoutField,
  LayoutType,
} from "../../../formats/kaitai/layout/field_type.ts";
import type { LayoutNames } from "../../../formats/kaitai/layout/layout_names.ts";
import type { ParsedField } from "../../../formats/kaitai/walk/parsed_field.ts";
import type { CauseGuess } from "./guess.ts";

/** The most types to try padding individually. */
const MAX_TYPES = 16;

/** Guesses that structures are padded as C structs are: all of them, or only those of one type. */
export function guessPadding(types: readonly LayoutType[], names: LayoutNames): CauseGuess[] {
  const structs = new CStructs(names);
  const all = types.filter((type) => structs.alignment(type) > 1);
  if (all.length === 0) return [];
  const alone = all.length === 1 ? [] : all.slice(0, MAX_TYPES).map((type) => new Set([type]));
  return [new Set(all), ...alone].map((padded) => new PaddedStructs(structs, padded));
}

/** Describes each type as a C struct: its leading fields, up to the first without a fixed size. */
class CStructs {
  private readonly names: LayoutNames;
  private readonly known = new Map<LayoutType, ReadonlyMap<LayoutField, number>>();

  constructor(names: LayoutNames) {
    this.names = names;
  }

  /** The members, each with its alignment in bytes. */
  members(type: LayoutType): ReadonlyMap<LayoutField, number> {
    const known = this.known.get(type);
    if (known !== undefined) return known;
    const members = new Map<LayoutField, number>();
    // Cache before recursing, so that a type that contains itself terminates.
    this.known.set(type, members);
    for (const field of type.fields) {
      const alignment = this.alignmentOf(field, type);
      if (alignment === null) break;
      members.set(field, alignment);
    }
    return members;
  }

  alignment(type: LayoutType): number {
    return Math.max(1, ...this.members(type).values());
  }

  isWhole(type: LayoutType): boolean {
    return type.fields.length > 0 && this.members(type).size === type.fields.length;
  }

  private alignmentOf({ type, condition, repeat, ...place }: LayoutField, from: LayoutType) {
    const isArray = repeat?.kind === "count" && repeat.rule.kind === "value";
    if (condition !== null || (repeat !== null && !isArray)) return null;
    if (type.kind === "integer" || type.kind === "float") return type.bytes;
    if (type.kind === "contents") return 1;
    if (type.kind === "own" && type.extent === null) {
      const inner = this.names.typeOf(type.path, from, place);
      return this.isWhole(inner) ? this.alignment(inner) : null;
    }
    return hasFixedSize(type) ? 1 : null;
  }
}

function hasFixedSize(type: FieldType): boolean {
  return (type.kind === "bytes" || type.kind === "text") && type.extent.size?.kind === "value";
}

class PaddedStructs implements CauseGuess {
  private readonly structs: CStructs;
  private readonly padded: ReadonlySet<LayoutType>;
  private readonly paddedTypes = new Set<LayoutType>();
  /**
   * The current outermost padded struct, its start in the actual dump, and the struct of the last
   * field.
   */
  private outer: ParsedStruct | null = null;
  private base = 0;
  private holder: ParsedStruct | null = null;

  constructor(structs: CStructs, padded: ReadonlySet<LayoutType>) {
    this.structs = structs;
    this.padded = padded;
  }

  cause() {
    return { kind: "padding", fields: [...this.paddedTypes].map(({ name }) => name) } as const;
  }

  padding(parsedField: ParsedField | null, start: number): number {
    let at = start;
    const outer = parsedField === null ? null : this.outerOf(parsedField);
    if (outer !== this.outer) {
      if (this.outer !== null) at = this.aligned(at, this.outer.type);
      this.outer = outer;
      this.base = at;
    } else if (outer !== null && parsedField?.holder !== this.holder) {
      at = this.betweenStructs(
        at,
        this.holder as ParsedStruct,
        parsedField?.holder as ParsedStruct,
      );
    }
    this.holder = parsedField?.holder ?? null;
    if (outer === null || parsedField === null) return at - start;
    const { type } = parsedField.holder as ParsedStruct;
    const alignment = this.structs.members(type).get(parsedField.field as LayoutField) ?? 1;
    return this.aligned(at, type, alignment) - start;
  }

  /** The outermost padded struct that contains a field, directly or through its members. */
  private outerOf({ field, holder }: ParsedField): ParsedStruct | null {
    let outer: ParsedStruct | null = null;
    let member = field;
    for (let at = holder; at !== null; at = at.holder) {
      if (member === null || !this.structs.members(at.type).has(member)) break;
      if (this.padded.has(at.type)) outer = at;
      if (!this.structs.isWhole(at.type)) break;
      member = at.field;
    }
    return outer;
  }

  /** The offset after padding the end of one inner struct and the beginning of another. */
  private betweenStructs(start: number, from: ParsedStruct, to: ParsedStruct): number {
    let at = start;
    let [left, entered] = [from, to];
    let first: ParsedStruct | null = null;
    while (left !== entered) {
      if (left.depth >= entered.depth) {
        at = this.aligned(at, left.type);
        left = left.holder as ParsedStruct;
      } else {
        first = entered;
        entered = entered.holder as ParsedStruct;
      }
    }
    // The enclosing struct decides whether to pad before an inner struct.
    return first === null ? at : this.aligned(at, entered.type, this.structs.alignment(first.type));
  }

  private aligned(at: number, type: LayoutType, alignment = this.structs.alignment(type)): number {
    const size = at - this.base;
    const padded = Math.ceil(size / alignment) * alignment;
    if (padded !== size) this.paddedTypes.add(type);
    return this.base + padded;
  }
}
