import type { LayoutField } from "../../../formats/kaitai/layout/field_type.ts";
import type { ParsedField } from "../../../formats/kaitai/walk/parsed_field.ts";
import { type CountedType, pathsOf } from "./counted_types.ts";
import type { CauseGuess } from "./guess.ts";
import { addToInteger } from "./guess_numbers.ts";

/**
 * Guesses that one string field, or every one, has an extra or missing NUL. `more` is how many
 * bytes longer the actual dump is.
 */
export function guessTextEnds(types: readonly CountedType[], more: number): CauseGuess[] {
  const texts = types.filter(({ type }) => type.kind === "text" && !hasFixedSize(type.extent));
  const groups = [...texts.map((counted) => [counted]), ...(texts.length > 1 ? [texts] : [])];
  return groups.flatMap((group) => {
    const count = group.reduce((sum, counted) => sum + counted.count, 0);
    if (count !== more && count !== -more) return [];
    const lengths = group.flatMap(lengthFieldOf);
    const change = more > 0 ? 1 : -1;
    return [
      guessTerminator(group, change, []),
      ...(lengths.length > 0 ? [guessTerminator(group, change, lengths)] : []),
    ];
  });
}

function hasFixedSize({ size, isToEnd }: { size: unknown; isToEnd: boolean }): boolean {
  return isToEnd || (size !== null && (size as { kind: string }).kind === "value");
}

/** The field that gives the length of a string in the same structure, if there is one. */
function lengthFieldOf({ type, within }: CountedType): LayoutField[] {
  const size = type.kind === "text" ? type.extent.size : null;
  if (size?.kind !== "name") return [];
  const field = within.fields.find(({ id }) => id === size.name);
  return field?.type.kind === "integer" ? [field] : [];
}

function guessTerminator(
  group: readonly CountedType[],
  change: 1 | -1,
  lengths: readonly LayoutField[],
): CauseGuess {
  const texts = new Set(group.map(({ type }) => type));
  const counts = new Set(lengths);
  // A missing NUL is only possible if every expected string ends in one.
  let haveAllEnds = true;
  return {
    cause: () =>
      haveAllEnds
        ? {
            kind: "nul",
            fields: pathsOf(group),
            isAdded: change > 0,
            isCounted: counts.size > 0,
          }
        : null,
    written: ({ field, type }: ParsedField, bytes) => {
      if (texts.has(type)) {
        if (change > 0) return Uint8Array.of(...bytes, 0);
        haveAllEnds &&= bytes.at(-1) === 0;
        return bytes.subarray(0, -1);
      }
      if (type.kind !== "integer" || field === null || !counts.has(field)) return null;
      return addToInteger(bytes, type.isLittleEndian, change);
    },
  };
}
