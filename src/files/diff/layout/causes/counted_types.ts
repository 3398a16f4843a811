import type { LayoutType } from "../../../formats/kaitai/layout/field_type.ts";
import type { ParsedDump } from "../../../formats/kaitai/walk/parsed_dump.ts";
import type { PlainType } from "../../../formats/kaitai/walk/parsed_field.ts";

/** A leaf field of the layout, and how often it occurs in a dump. */
export interface CountedType {
  readonly type: PlainType;
  readonly within: LayoutType;
  count: number;
  /** The field's paths, without indexes: `units[].hp`. */
  readonly kinds: string[];
}

export function countTypes(fields: ParsedDump): CountedType[] {
  const types = new Map<PlainType, CountedType>();
  for (const kind of fields.kinds.all) {
    const { field, type, outer, path } = kind;
    const count = fields.count(kind);
    if (field === null || outer === null || "fields" in type || count === 0 || kind.isSkipped)
      continue;
    const within = outer.type as LayoutType;
    const known = types.get(type) ?? { type, within, count: 0, kinds: [] };
    known.count += count;
    known.kinds.push(path);
    types.set(type, known);
  }
  return [...types.values()];
}

export function pathsOf(types: readonly CountedType[]): string[] {
  return [...new Set(types.flatMap(({ kinds }) => kinds))];
}
