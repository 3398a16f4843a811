import type { ReadStruct } from "../expressions/layout_value.ts";
import type { LayoutType } from "../layout/field_type.ts";
import type { LayoutFile } from "../layout/read_layout.ts";
import type { FoundField } from "../walk/found_field.ts";

/** The fields that the layout lets differ, wholly or in part: `saved_at`, or `unit.x` for a field of the type `unit`. */
export function ignoredNames({ main }: LayoutFile): string[] {
  const namesIn = ({ fields, types }: LayoutType, prefix: string): string[] => [
    ...fields
      .filter((field) => (field.ignored ?? field.tolerance ?? field.ignoredLeftover) !== null)
      .map(({ id }) => prefix + id),
    ...[...types.values()].flatMap((type) => namesIn(type, `${type.name}.`)),
  ];
  return namesIn(main, "");
}

/** Why a field may differ; null if it may not. `names` may differ in addition to what the layout ignores. */
export function reasonToDiffer(found: FoundField, names: ReadonlySet<string>): string | null {
  return reasonIn(found) ?? givenReason(found, names);
}

/** The layout's reason for the field, or for a structure around it. */
function reasonIn({ field, holder }: FoundField): string | null {
  let reason = field?.ignored ?? null;
  for (let at: ReadStruct | null = holder; at !== null && reason === null; at = at.holder) {
    reason = at.field?.ignored ?? null;
  }
  return reason;
}

function givenReason(found: FoundField, names: ReadonlySet<string>): string | null {
  if (names.size === 0) return null;
  const path = found.path();
  const isGiven = isNamed(path, names) || isNamed(path.replaceAll(/\[\d+\]/g, "[]"), names);
  return isGiven ? "--ignore" : null;
}

/** Whether `names` has the path, or a structure or list around it. */
function isNamed(path: string, names: ReadonlySet<string>): boolean {
  let end = path.length;
  while (end > 0 && !names.has(path.slice(0, end))) {
    end = Math.max(path.lastIndexOf(".", end - 1), path.lastIndexOf("[", end - 1));
  }
  return end > 0;
}
