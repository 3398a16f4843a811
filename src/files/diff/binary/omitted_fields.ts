import type { Work, YieldCounter } from "../../../base/work.ts";
import { isSpecificElement, type Path } from "../../../trees/path.ts";
import { matchesAnyTree, type Selection, type SelectionRule } from "../../../trees/selection.ts";
import type { Tree } from "../../../trees/tree.ts";
import type { BinaryFormat } from "../../formats/binary/binary_format.ts";

/**
 * Finds the `uncompared` names of `--only` that aren't typos: the schema declares them, and
 * protobuf omits them because they are zero in both files.
 */
export function* findOmittedFields(
  trees: readonly Tree[],
  selection: Selection,
  uncompared: readonly SelectionRule[],
  schema: BinaryFormat | undefined,
  counter: YieldCounter,
): Work<string[]> {
  const exists = (path: Path) => matchesAnyTree(trees, { text: "", path }, null, counter);
  const names: string[] = [];
  for (const { text, path } of uncompared) {
    const number = path && schema?.fieldNumberAt?.(path);
    if (!number || selection.hidden.some((rule) => rule.text === text)) continue;
    // The schema can't confirm an index or a key, so a file must have that element.
    const element = path.slice(0, path.findLastIndex(isSpecificElement) + 1);
    // A field that is written with another wire type than the schema's is named by its number.
    const parent = path.slice(
      0,
      path.findLastIndex((step) => "name" in step),
    );
    const byNumber = [...parent, { name: String(number) }];
    if ((yield* exists(element)) && !(yield* exists(byNumber))) names.push(text);
  }
  return names;
}
