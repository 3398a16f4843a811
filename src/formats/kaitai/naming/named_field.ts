import { didYouMean } from "../../../base/text/near_names.ts";
import type { FieldType, LayoutField, LayoutType } from "../layout/field_type.ts";
import type { LayoutNames } from "../layout/layout_names.ts";
import type { LayoutFile } from "../layout/read_layout.ts";
import { withUnused } from "../layout/unused_bits.ts";

/** How many names a mistyped one is compared with. */
const MOST_NAMES = 2000;

/** What is wrong with the name of a field, `units[2].hp` or `units[].hp`; null if the layout has such a field. */
export function unknownField(layout: LayoutFile, name: string): string | null {
  const hasIndex = /\[\d+\]/.test(name);
  if (!(hasIndex && name.includes("[]")) && typesAlong(layout, name) !== null) return null;
  const remedy = didYouMean(name, namesIn(layout), "expected a name that the report shows");
  return `is no field of the layout; ${remedy}`;
}

/** Says why `only` can't take this name; null if it can. */
export function unfitForOnly(layout: LayoutFile, name: string): string | null {
  const remedy = "has an index; expected [] for all elements";
  return /\[\d/.test(name) ? remedy : unknownField(layout, name);
}

/** The fields and structures that neither hold one of the `chosen` fields nor are inside one. The keys of lists on the way are needed. */
export function fieldsBeside({ main, names }: LayoutFile, chosen: readonly string[]): string[] {
  const beside: string[] = [];
  const add = (types: Iterable<LayoutType>, prefix: string, keys: readonly unknown[]): void => {
    const fields = [...types].flatMap((type) =>
      withUnused(type.fields).map((field) => ({ field, type })),
    );
    // The cases of a switch may share a name.
    for (const [id, all] of Map.groupBy(fields, ({ field }) => field.id)) {
      const forms = [`${prefix}${id}`, `${prefix}${id}[]`];
      if (keys.includes(id) || forms.some((form) => chosen.includes(form))) continue;
      const ways = forms.filter((form) => chosen.some((name) => name.startsWith(`${form}.`)));
      if (ways.length === 0) beside.push(`${prefix}${id}`);
      for (const way of ways) {
        const inner = all.flatMap(({ field, type }) => typesOf(field.type, field, type, names));
        add(
          new Set(inner),
          `${way}.`,
          all.map(({ field }) => field.key),
        );
      }
    }
  };
  if (chosen.length > 0) add([main], "", []);
  return beside;
}

/** Whether a name is that of a field inside a structure that stands for one value: `length.groups[0].bits`. */
export function isInValue(layout: LayoutFile, name: string): boolean {
  const types = typesAlong(layout, name) ?? [];
  return types.some(({ shown }) => shown !== null);
}

/** The types of the structures that a name goes through; null if there is no such field. */
function typesAlong({ main, names }: LayoutFile, name: string): readonly LayoutType[] | null {
  const passed: LayoutType[] = [];
  let types = [main];
  const parts = name.split(".");
  for (const [i, part] of parts.entries()) {
    const [, id, index] = /^(\w+)(\[\d*\])?$/.exec(part) ?? [];
    const isLast = i === parts.length - 1;
    // The last part may name a whole list: `units`.
    const fits = ({ repeat }: LayoutField) =>
      index === undefined ? repeat === null || isLast : repeat !== null;
    const found = types.flatMap((type) =>
      withUnused(type.fields)
        .filter((field) => field.id === id && fits(field))
        .map((field) => ({ field, type })),
    );
    if (found.length === 0) return null;
    if (i > 0) passed.push(...types);
    // Many cases of a switch may have the same type, at each level.
    types = [
      ...new Set(found.flatMap(({ field, type }) => typesOf(field.type, field, type, names))),
    ];
  }
  return passed;
}

/** The structures that a field may hold. */
function typesOf(
  type: FieldType,
  field: LayoutField,
  within: LayoutType,
  names: LayoutNames,
): LayoutType[] {
  if (type.kind === "own") return [names.typeOf(type.path, within, field)];
  if (type.kind !== "switch") return [];
  const all = [...type.cases.map(([, one]) => one), ...(type.other === null ? [] : [type.other])];
  return all.flatMap((one) => typesOf(one, field, within, names));
}

/** The names of all fields. Skips structures inside themselves. */
function namesIn({ main, names }: LayoutFile): string[] {
  const found: string[] = [];
  const add = (type: LayoutType, prefix: string, around: readonly LayoutType[]): void => {
    for (const field of type.fields) {
      if (found.length >= MOST_NAMES || around.includes(type)) return;
      const name = `${prefix}${field.id}${field.repeat === null ? "" : "[]"}`;
      found.push(name);
      for (const inner of typesOf(field.type, field, type, names)) {
        add(inner, `${name}.`, [...around, type]);
      }
    }
  };
  add(main, "", []);
  return found;
}

/** Whether `name` is `outer` or a part of it. `units[].hp` and `units[2]` are within `units` and `units[]`. */
export function isWithin(name: string, outer: string): boolean {
  const forms = [name, name.replaceAll(/\[\d+\]/g, "[]")];
  return forms.some((form) => form.startsWith(outer) && /^($|[.[])/.test(form.slice(outer.length)));
}
