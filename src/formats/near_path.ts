import { ANY, isCertainElement, type Path, pathText } from "./path.ts";
import type { Rule } from "./selection.ts";
import type { Tree } from "./tree.ts";

/** So many nodes of a tree are searched, and so many elements of each list. */
const MAX_NODES = 5000;
const MAX_ELEMENTS = 8;

/** For a rule that names nothing, the shortest path that ends in its names: `line[].t` for `t`, `["a.b"]` for `a.b`. null if there is none. */
export function nearPath(trees: readonly Tree[], { text, path }: Rule): string | null {
  const wanted = namesIn(path ?? []);
  for (const tree of trees) {
    const queue: [node: number, path: Path][] = [[tree.root, []]];
    for (const [node, at] of queue) {
      const isNear = wanted !== "" && `.${namesIn(at)}`.endsWith(`.${wanted}`);
      // A path with all elements would hide more than one with a certain element asks for.
      if (isNear && pathText(at) !== text && !(path ?? []).some(isCertainElement))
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
