import type { Span, Tree } from "../tree.ts";

/** Whether a limit may have kept some parts of a node from being read. */
export function isCutShort(tree: Tree, node: number): boolean {
  return tree.parseError?.isLimit === true && reachesParseError(tree, node);
}

function reachesParseError(tree: Tree, node: number): boolean {
  const { parseError } = tree;
  return (
    parseError !== null && (tree.end(node) >= parseError.offset || !!tree.about?.(node).isScattered)
  );
}

export function spanOf(tree: Tree, node: number): Span {
  return { start: tree.start(node), end: tree.end(node) };
}

export function isByteAligned(tree: Tree, node: number): boolean {
  return Number.isInteger(tree.start(node)) && Number.isInteger(tree.end(node));
}

export function leadOf(tree: Tree, part: number): number {
  return tree.lead?.(part) ?? tree.start(part);
}

/**
 * The offset at which a further part would begin; null if the node reaches a parse error, since its
 * end is then unknown.
 */
export function endOfParts(tree: Tree, whole: number, parts: ArrayLike<number>): number | null {
  if (reachesParseError(tree, whole)) return null;
  const last = parts[parts.length - 1];
  return last === undefined ? tree.start(whole) : tree.end(last);
}

export function gapBefore(tree: Tree, whole: number, parts: ArrayLike<number>, i: number): Span {
  return {
    start: i === 0 ? tree.start(whole) : tree.end(parts[i - 1] as number),
    end: i === parts.length ? tree.end(whole) : leadOf(tree, parts[i] as number),
  };
}
