import type { Edit } from "../../src/dumps/align/edits.ts";
import { isWithin } from "./correct_answer.ts";
import type { ParseResult } from "./read_values.ts";

/** Whether an edit's byte range in the expected file agrees with the field that the edit names. */
export function isAtSite(
  { root, site, detail }: Edit,
  parsed: ParseResult,
  edits: readonly Edit[],
): boolean {
  const { expected_offset: start, expected_size: size } = root;
  const place = placeOf(parsed, site.path);
  // There is no range to check: a switch without a case has no bytes, and neighbouring bit fields
  // share theirs.
  if (place === null) return true;
  const { end } = place;
  switch (detail.what) {
    case "inserted-beside":
      if (detail.relation === "before") return start === place.start;
      // Lost or ignored bytes may lie between the field and the insertion.
      return (
        parsed.leaves.every(
          (leaf) => leaf.ignored !== null || leaf.end <= end || leaf.start >= start,
        ) || edits.some(({ root: { expected_offset: from } }) => from === end)
      );
    case "inserted-inside":
      return start === place.start + detail.passed;
    case "missing":
      return start === place.start && start + size === place.end;
    case "elements-missing":
      return (
        start === place.start &&
        start + size ===
          parsed.leaves.findLast(({ path }) => isWithin(path ?? "", detail.last))?.end
      );
    default:
      return place.start <= start && start <= place.end;
  }
}

/** The bytes of a field or structure; null if the file has none of this name. */
function placeOf(
  { leaves }: ParseResult,
  path: string,
): { readonly start: number; readonly end: number } | null {
  const inside = leaves.filter((leaf) => isWithin(leaf.path ?? "", path));
  // Bit fields may share a byte, so they have no exact range.
  if (inside.some(({ kind }) => kind?.is === "bits")) return null;
  const [first, last] = [inside[0], inside.at(-1)];
  return first === undefined || last === undefined ? null : { start: first.start, end: last.end };
}
