import type { Work, YieldCounter } from "../../base/work.ts";
import { FULL_SCOPE, type SelectionScope } from "../selection.ts";
import type { Tree } from "../tree.ts";
import { Members } from "./members.ts";
import { ignoreReason } from "./node_hashes.ts";

/**
 * Whether `scope` excludes every value in all trees. `top` returns the node that `scope` applies
 * to.
 */
export function* areAllIgnored(
  trees: readonly Tree[],
  scope: SelectionScope,
  counter: YieldCounter,
  top = (tree: Tree) => tree.root,
): Work<boolean> {
  let hasIgnored = false;
  function* hasCompared(tree: Tree, node: number, at: SelectionScope): Work<boolean> {
    if (ignoreReason(tree, node, at) !== null) {
      hasIgnored = true;
      return false;
    }
    if (at === FULL_SCOPE || tree.shape(node) === "value") return true;
    const members = tree.shape(node) === "record" ? new Members(tree, node) : null;
    const parts = members?.parts ?? tree.parts(node);
    // An empty field is a value too, even if a rule could match something inside it.
    if (parts.length === 0) return node !== top(tree) && !at.isOnly;
    for (let i = 0; i < parts.length; i++) {
      if (counter.shouldYieldAfter(2)) yield;
      const part = parts[i] as number;
      const inner = members?.scope(i, at) ?? at.element(tree, node, i, part);
      if (yield* hasCompared(tree, part, inner)) return true;
    }
    return false;
  }
  for (const tree of trees) if (yield* hasCompared(tree, top(tree), scope)) return false;
  return hasIgnored;
}
