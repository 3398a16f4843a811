import type { BinaryTree } from "../../formats/binary/binary_tree.ts";
import { CONTENT } from "../../formats/binary/node_type.ts";
import { isMaskName } from "../../formats/lines/line_mask.ts";
import { ANY, type Path, pathText, readPath } from "../../formats/path.ts";
import {
  memberOf,
  type Reached,
  type Rule,
  type Scope,
  Selection,
} from "../../formats/selection.ts";
import { NONE } from "../../formats/tree.ts";
import { FORMS, type NamedParts, selectionOf } from "../files/format_diff.ts";

/** How the names that users give reach the nodes of binary trees, and the files packed in them. */

/** Whether the files only wrap another one, as gzip does. Then paths leave out the step to it. */
export function areWrappers(trees: readonly BinaryTree[]): boolean {
  return trees.every((tree) => {
    const content = memberOf(tree, tree.root, CONTENT);
    return content !== NONE && tree.isPacked(content);
  });
}

/** A name that a wrapper doesn't have belongs to its content. In a list, such as an archive, a name stands for that member of all elements. */
export function selectionIn(trees: readonly BinaryTree[], parts: NamedParts): Selection {
  const { ignored, only, tolerance } = selectionOf(parts);
  const isWrapped = areWrappers(trees);
  const areLists = trees.every((tree) => tree.shape(tree.root) === "list");
  const placed = (rule: Rule): Rule => {
    const [first] = rule.path ?? [];
    if (rule.path === null || first === undefined) return rule;
    const name = "name" in first ? first.name : null;
    if (!isWrapped)
      return areLists && name !== null ? { ...rule, path: [ANY, ...rule.path] } : rule;
    const isOwn =
      name !== null &&
      name !== CONTENT &&
      trees.some((tree) => memberOf(tree, tree.root, name) !== NONE);
    return isOwn ? rule : { ...rule, path: [{ name: CONTENT }, ...rule.path] };
  };
  return new Selection(ignored.map(placed), only.map(placed), tolerance);
}

export function withoutContent(path: Path): Path {
  const [first] = path;
  return first !== undefined && "name" in first && first.name === CONTENT ? path.slice(1) : path;
}

/** The names for a packed file: the rest of each path that leads into it, and all forms. `givenAs` tells what the user wrote for one. */
export function namesInside(scope: Scope, { fields }: NamedParts) {
  const given = new Map<string, string>();
  const textOf = ({ rule, rest }: Reached) => {
    const text = rest.length === readPath(rule.text)?.length ? rule.text : pathText(rest);
    given.set(text, rule.text);
    return text;
  };
  const forms = fields.filter((name) => FORMS.includes(name) || isMaskName(name));
  return {
    fields: [...new Set([...forms, ...scope.ignored.map(textOf)])],
    only: scope.only.map(textOf),
    givenAs: (name: string) => given.get(name) ?? name,
  };
}
