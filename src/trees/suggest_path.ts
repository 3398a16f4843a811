import { ANY, isSpecificElement, type Path, pathText } from "./path.ts";
import type { SelectionRule } from "./selection.ts";
import type { Tree } from "./tree.ts";

/** Search limits: nodes per tree, and elements per list. */
const MAX_NODES = 5000;
const MAX_ELEMENTS = 8;

/**
 * For a rule that matches nothing, suggests the shortest path that ends in the same names:
 * `line[].t` for `t`, `["a.b"]` for `a.b`. Returns null if there is none.
 */
export function suggestPath(trees: readonly Tree[], { text, path }: SelectionRule): string | null {
  // File patterns and JSONPath have their own spellings of `..name`.
  const deep = text.replace(/(^|\.)\*\*\.|^\$\.\./, "..");
  if (deep !== text) return deep;
  const wanted = namesIn(path ?? []);
  for (const tree of trees) {
    const queue: [node: number, path: Path][] = [[tree.root, []]];
    for (const [node, at] of queue) {
      const isNear = wanted !== "" && `.${namesIn(at)}`.endsWith(`.${wanted}`);
      // A suggestion covers all elements, so it would be too broad for a rule that names a specific
      // one.
      if (isNear && pathText(at) !== text && !(path ?? []).some(isSpecificElement))
        return pathText(at);
      const shape = tree.shape(node);
      const parts = shape === "value" ? [] : tree.parts(node);
      const count = Math.min(parts.length, shape === "list" ? MAX_ELEMENTS : MAX_NODES);
      for (let i = 0; i < count && queue.length < MAX_NODES; i++) {
        const part = parts[i] as number;
        queue.push([part, [...at, shape === "list" ? ANY : { name: tree.name(part) }]]);
      }
    }
  }
  return null;
}

function namesIn(path: Path): string {
  return path.flatMap((step) => ("name" in step ? step.name : [])).join(".");
}
