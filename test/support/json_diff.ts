import { finished, Pieces } from "../../src/base/work.ts";
import { diffingJson, type JsonDiff } from "../../src/diff/files/json_diff.ts";
import { type NamedParts, selectionOf } from "../../src/diff/files/text_differences.ts";

/** Compares two texts of JSON. Throws if one is none. */
export function jsonDiff(
  expected: string,
  actual: string,
  names: Partial<NamedParts> = {},
): JsonDiff {
  const encoder = new TextEncoder();
  const files = [encoder.encode(expected), encoder.encode(actual)] as const;
  const selection = selectionOf({ fields: [], ...names });
  const { json } = finished(diffingJson(files, selection, names, new Pieces()));
  if (json === null) throw new Error("a text is no JSON");
  return json;
}
