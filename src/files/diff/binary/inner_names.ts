import {
  ANY,
  entrySteps,
  type Path,
  type PathStep,
  pathText,
  readPath,
} from "../../../trees/path.ts";
import {
  type ActiveRule,
  hasKey,
  memberOf,
  type Selection,
  type SelectionRule,
  type SelectionScope,
} from "../../../trees/selection.ts";
import { NO_NODE } from "../../../trees/tree.ts";
import type { BinaryTree } from "../../formats/binary/binary_tree.ts";
import { CONTENT, type PackedFile } from "../../formats/binary/node_type.ts";
import { isMaskName } from "../../formats/lines/line_mask.ts";
import { FORMS, type FormatSettings, selectionOf } from "../format_diff.ts";

/** Maps `--ignore` and `--only` names to the nodes of binary trees, and into packed files. */

/**
 * Whether the files wrap one file, as gzip does, or the entries of an archive. Shown paths omit the
 * step into that content.
 */
export function wrappedContentKind(trees: readonly BinaryTree[]): "file" | "entries" | null {
  const allHave = (fits: (tree: BinaryTree, content: number) => unknown) =>
    trees.every((tree) => {
      const content = memberOf(tree, tree.root, CONTENT);
      return content !== NO_NODE && fits(tree, content);
    });
  if (allHave((tree, content) => tree.isPacked(content))) return "file";
  return allHave((tree, content) => tree.about(content).hasEntries) ? "entries" : null;
}

/**
 * Resolves `--ignore` and `--only` names in these trees. A name that a wrapper lacks applies to its
 * content. In a list, a name applies to each element. `inherited` lists the entry members that an
 * enclosing archive ignores.
 */
export function resolveSelection(
  trees: readonly BinaryTree[],
  settings: FormatSettings,
  inherited: readonly string[],
): Selection {
  const wrapped = wrappedContentKind(trees);
  const areLists = trees.every((tree) => tree.shape(tree.root) === "list");
  const placed = (rule: SelectionRule): SelectionRule | SelectionRule[] => {
    const mayBeEntry =
      wrapped === "entries" && !(inherited.includes(rule.text) && isEntryMember(trees, rule.text));
    const entries = mayBeEntry ? entriesNamed(trees, rule.text) : [];
    if (entries.length > 0)
      return entries.map((step) => ({ ...rule, path: [{ name: CONTENT }, step] }));
    const [first] = rule.path ?? [];
    if (rule.path === null || first === undefined) return rule;
    const name = "name" in first ? first.name : null;
    if (wrapped === null)
      return areLists && name !== null ? { ...rule, path: [ANY, ...rule.path] } : rule;
    const isOwn =
      name !== null &&
      name !== CONTENT &&
      trees.some((tree) => memberOf(tree, tree.root, name) !== NO_NODE);
    const each = wrapped === "entries" && name !== null ? [ANY] : [];
    return isOwn ? rule : { ...rule, path: [{ name: CONTENT }, ...each, ...rule.path] };
  };
  return selectionOf(settings).mapRules((rule) => placed(withoutMagicTag(rule, trees)));
}

/**
 * Strips a leading `tag55799` from a path. CBOR's magic tag has no node, but users' saved paths may
 * include it.
 */
function withoutMagicTag(rule: SelectionRule, trees: readonly BinaryTree[]): SelectionRule {
  const isAlias =
    /^tag55799[.[]/.test(rule.text) &&
    trees.every((tree) => memberOf(tree, tree.root, "tag55799") === NO_NODE);
  return isAlias ? { ...rule, path: rule.path?.slice(1) ?? null } : rule;
}

/**
 * Finds the archive entries that a plain name selects. An entry named `time` takes priority over
 * the `time` member, which is still available as `[].time`.
 */
function entriesNamed(trees: readonly BinaryTree[], text: string): PathStep[] {
  return entrySteps(text).filter((step) =>
    trees.some((tree) =>
      tree.parts(memberOf(tree, tree.root, CONTENT)).some((entry) => hasKey(tree, entry, step)),
    ),
  );
}

function isEntryMember(trees: readonly BinaryTree[], name: string): boolean {
  return trees.some((tree) =>
    tree
      .parts(memberOf(tree, tree.root, CONTENT))
      .some((entry) => memberOf(tree, entry, name) !== NO_NODE),
  );
}

/**
 * The ignored members of archive entries, such as `time`. They also apply to nested archives, but
 * not to other packed files.
 */
export function ignoredEntryMembers({ ignored }: Selection): string[] {
  return ignored
    .filter(
      ({ text, path }) => readPath(text)?.length === 1 && path?.[1] === ANY && path.length === 3,
    )
    .map(({ text }) => text);
}

export function withoutContentStep(path: Path): Path {
  const [first] = path;
  return first !== undefined && "name" in first && first.name === CONTENT ? path.slice(1) : path;
}

/**
 * The names that apply inside a packed file: the rest of each path that leads into it, and all
 * forms. `givenAs` maps a name back to what the user wrote.
 */
export function innerNames(scope: SelectionScope, { ignoredPaths }: FormatSettings) {
  const originalNames = new Map<string, string>();
  const textOf = ({ rule, rest }: ActiveRule) => {
    const text = rest.length === readPath(rule.text)?.length ? rule.text : pathText(rest);
    originalNames.set(text, rule.text);
    return text;
  };
  const forms = ignoredPaths.filter((name) => FORMS.includes(name) || isMaskName(name));
  return {
    ignoredPaths: [...new Set([...forms, ...scope.ignored.map(textOf)])],
    only: scope.only.map(textOf),
    givenAs: (name: string) => originalNames.get(name) ?? name,
  };
}

/**
 * The options that determine the format of two packed files. An unnamed file takes the outer file's
 * name, minus its extension.
 */
export function innerParseOptions(
  packed: readonly PackedFile[],
  outerFormat: string,
  { as, fileNames }: Pick<FormatSettings, "as" | "fileNames">,
): Pick<FormatSettings, "as" | "fileNames"> {
  const nameOf = (i: number) =>
    packed[i]?.fileName || (fileNames?.[i] ?? "").replace(/\.[^./]*$/, "");
  // If `--as` doesn't name the outer format, it applies to the content.
  return {
    as: packed[0]?.as ?? (as === outerFormat ? undefined : as),
    fileNames: [nameOf(0), nameOf(1)],
  };
}
