import type { LayoutType } from "../layout/field_type.ts";
import type { LayoutFile } from "../layout/read_layout.ts";

/**
 * The fields that the layout lets differ, wholly or in part: `saved_at`, or `unit.x` for a field of
 * the type `unit`.
 */
export function ignoredNames({ main }: LayoutFile, { withTolerance = true } = {}): string[] {
  const namesIn = ({ fields, types }: LayoutType, prefix: string): string[] => [
    ...fields
      .filter(
        (field) =>
          (field.ignored ?? (withTolerance ? field.tolerance : null) ?? field.ignoredLeftover) !==
          null,
      )
      .map(({ id }) => prefix + id),
    ...[...types.values()].flatMap((type) => namesIn(type, `${type.name}.`)),
  ];
  return namesIn(main, "");
}
