import type { Work, YieldCounter } from "../../base/work.ts";
import { FULL_SCOPE, type SelectionScope } from "../selection.ts";
import type { Tree } from "../tree.ts";
import { Members } from "./members.ts";
import { ignoreReason } from "./node_hashes.ts";
import { mayBeAbsent } from "./pair_selected.ts";

/**
 * Whether `scope` excludes everything in all trees: values, keys and the lengths of lists. The
 * number of lines doesn't count. `top` returns the node that `scope` applies to.
 */
export function* areAllIgnored(
  trees: readonly Tree[],
  scope: SelectionScope,
  counter: YieldCounter,
  top = (tree: Tree) => tree.root,
): Work<boolean> {
  let hasIgnored = false;
  /** A node `isPart` if its presence counts, unlike that of a line or the whole file. */
  function* hasCompared(
    tree: Tree,
    node: number,
    at: SelectionScope,
    isPart = false,
  ): Work<boolean> {
    if (ignoreReason(tree, node, at) !== null) {
      hasIgnored = true;
      return isPart && !mayBeAbsent(tree, node, at);
    }
    if (at === FULL_SCOPE || tree.shape(node) === "value") return true;
    const members = tree.shape(node) === "record" ? new Members(tree, node) : null;
    const parts = members?.parts ?? tree.parts(node);
    // Only lines are numbered from 1.
    const hasLines = members === null && (tree.index?.(node, 0) ?? 0) !== 0;
    if (isPart && !hasLines && !at.isOnly) return true;
    for (let i = 0; i < parts.length; i++) {
      if (counter.shouldYieldAfter(2)) yield;
      const part = parts[i] as number;
      const inner = members?.scope(i, at) ?? at.element(tree, node, i, part);
      if (yield* hasCompared(tree, part, inner, !hasLines)) return true;
    }
    return false;
  }
  for (const tree of trees) if (yield* hasCompared(tree, top(tree), scope)) return false;
  return hasIgnored;
}
