import { hexOffset } from "../../../../base/hex.ts";
import { didYouMean } from "../../../../base/text/near_names.ts";
import {
  type Path,
  type PathStep,
  pathText,
  readPath,
  wildcardPath,
} from "../../../../trees/path.ts";
import type { Selection, SelectionRule } from "../../../../trees/selection.ts";
import {
  type FieldType,
  type LayoutField,
  type LayoutType,
  possibleTypes,
} from "../layout/field_type.ts";
import type { LayoutNames } from "../layout/layout_names.ts";
import type { LayoutFile } from "../layout/read_layout.ts";
import { bytesOfFields } from "../layout/size_of_type.ts";
import { withUnusedBits } from "../layout/unused_bits.ts";

/** The maximum number of field names searched for a spelling suggestion. */
const MAX_NAMES = 2000;

/** A field along a path. With a switch, one step may match several fields. */
interface FieldOnPath {
  /** The steps up to the field, or up to its element. */
  readonly path: Path;
  readonly field: LayoutField;
  readonly within: LayoutType;
}

/**
 * Checks a path such as `units[].hp` or `units[id=7]`. Returns an error message, or null if the
 * layout has that field.
 */
export function describeUnknownField(layout: LayoutFile, name: string): string | null {
  const inBlock = describeOffsetInBlock(layout, name);
  if (inBlock !== null) return inBlock;
  const path = readPath(name) ?? [];
  const keys = path.flatMap((step, i) => ("key" in step ? [keyPath(path, i, step.key)] : []));
  const unknown = [path, ...keys].find((candidate) => fieldsAlong(layout, candidate) === null);
  if (unknown === undefined) return null;
  const text = unknown === path ? name : pathText(wildcardPath(unknown));
  const remedy = didYouMean(text, namesIn(layout), "use a name from the report");
  return `${unknown === path ? "is" : "has a key that is"} not a field of the layout; ${remedy}`;
}

export function adviseOnRange(offset: number): string {
  const from = hexOffset(offset);
  return `to ignore that byte, write ${from}..${from}, or a longer range`;
}

/** Explains a path such as `blob[0x64]`, which reports give for bytes in a field; else null. */
function describeOffsetInBlock(layout: LayoutFile, name: string): string | null {
  const [, block = "", offset] = /^(.+)\[(0x[0-9a-f]+)\]$/i.exec(name) ?? [];
  const passed = fieldsAlong(layout, readPath(block) ?? []) ?? [];
  const types = passed.slice(-1).flatMap(({ field }) => possibleTypes(field.type));
  if (!types.some(({ kind }) => kind === "bytes")) return null;
  const start = fixedOffsetOf(layout, passed);
  const advice =
    start === null
      ? 'to ignore that byte, write a range such as 16..16, with the number after "byte" in the report'
      : adviseOnRange(start + Number(offset));
  return `is an offset in ${block}, not a field; ${advice}. For the whole field, write ${block}`;
}

/** Where the last field starts in every file; null if that may vary. */
function fixedOffsetOf({ files }: LayoutFile, passed: readonly FieldOnPath[]): number | null {
  let offset = 0;
  for (const { field, within } of passed) {
    if (field.repeat !== null || field.type.kind === "switch") return null;
    try {
      offset += bytesOfFields(within, within.fields.slice(0, within.fields.indexOf(field)), files);
    } catch {
      return null;
    }
  }
  return offset;
}

/** The path of the member `key` in the element that step `i` leads to. */
function keyPath(path: Path, i: number, key: string): Path {
  return [...path.slice(0, i + 1), { name: key }];
}

/** Adds the enclosing elements' keys to `--only`, because pairing the elements needs them. */
export function withKeys(layout: LayoutFile, selection: Selection): Selection {
  const { ignored, only } = selection;
  const keys = only.flatMap(({ text, path }) =>
    (fieldsAlong(layout, path ?? []) ?? []).flatMap(({ path: way, field }) => {
      const step = way.at(-1) as PathStep;
      const names = "name" in step ? [] : [field.key, "key" in step ? step.key : null];
      return names.flatMap((name) => (name === null ? [] : { text, path: [...way, { name }] }));
    }),
  );
  return selection.withRules(ignored, [...only, ...keys]);
}

/**
 * Whether a rule names a field inside a structure that stands for one value:
 * `length.groups[0].bits`.
 */
export function isInValue(layout: LayoutFile, { path }: SelectionRule): boolean {
  const passed = fieldsAlong(layout, path ?? []) ?? [];
  return passed.some(({ within }) => within !== layout.main && within.shown !== null);
}

/** Lists the layout's fields along a path; null if the path doesn't exist. */
function fieldsAlong({ main, names }: LayoutFile, path: Path): FieldOnPath[] | null {
  const passed: FieldOnPath[] = [];
  let types = [main];
  for (let i = 0; i < path.length; i++) {
    const [step, next] = [path[i] as PathStep, path[i + 1]];
    if (!("name" in step) || step.repeat !== undefined) return null;
    const isElement = next !== undefined && !("name" in next);
    if (isElement) i++;
    // The last step may name a whole list: `units`.
    const fits = ({ id, repeat }: LayoutField) =>
      id === step.name && (next === undefined || isElement === (repeat !== null));
    const matches = types.flatMap((within) =>
      withUnusedBits(within.fields)
        .filter(fits)
        .map((field) => ({ path: path.slice(0, i + 1), field, within })),
    );
    if (matches.length === 0) return null;
    passed.push(...matches);
    // Deduplicate, or switch cases with the same type would multiply at each level.
    types = [
      ...new Set(matches.flatMap(({ field, within }) => typesOf(field.type, field, within, names))),
    ];
  }
  return passed.length === 0 ? null : passed;
}

/** The structures that a field may hold. */
function typesOf(
  type: FieldType,
  field: LayoutField,
  within: LayoutType,
  names: LayoutNames,
): LayoutType[] {
  return possibleTypes(type).flatMap((choice) =>
    choice.kind === "own" ? names.typeOf(choice.path, within, field) : [],
  );
}

/** The paths of all fields, without following recursive types. */
function namesIn({ main, names }: LayoutFile): string[] {
  const paths: string[] = [];
  const add = (type: LayoutType, prefix: string, around: readonly LayoutType[]): void => {
    for (const field of type.fields) {
      if (paths.length >= MAX_NAMES || around.includes(type)) return;
      const name = `${prefix}${field.id}${field.repeat === null ? "" : "[]"}`;
      paths.push(name);
      for (const inner of typesOf(field.type, field, type, names)) {
        add(inner, `${name}.`, [...around, type]);
      }
    }
  };
  add(main, "", []);
  return paths;
}
