import type { Work } from "../../../base/work.ts";
import { readPath, wildcardPath } from "../../../trees/path.ts";
import { covers, type Selection, type SelectionRule } from "../../../trees/selection.ts";
import { ANYWHERE, type FieldKind } from "../../formats/kaitai/layout/field_kinds.ts";
import { LayoutTree } from "../../formats/kaitai/layout_tree.ts";
import type { ParsedDump } from "../../formats/kaitai/walk/parsed_dump.ts";
import { NothingCompared } from "../format_diff.ts";

type BothDumps = readonly [expected: ParsedDump, actual: ParsedDump];

/** The names given to `--only` that compare nothing in two dumps. */
export function* findUncomparedNames(both: BothDumps, selection: Selection): Work<string[]> {
  if (selection.only.length === 0) return [];
  const trees = both.map((fields) => new LayoutTree(fields));
  const absent = yield* selection.uncompared(trees);
  for (const tree of trees) tree.release();
  // A structure may exist but contain only ignored fields.
  const selectsNothing = (rule: SelectionRule) =>
    absent.includes(rule) || !both[0].kinds.all.some((kind) => isComparedBy(rule, kind));
  return selection.only.filter(selectsNothing).map(({ text }) => text);
}

function isComparedBy(rule: SelectionRule, { leaf, ignored, path }: FieldKind): boolean {
  if (leaf === null || ignored !== null) return false;
  // A path that starts with ANYWHERE is incomplete, so assume that the rule covers it.
  return path.startsWith(ANYWHERE) || covers(wildcardPath(rule.path ?? []), readPath(path) ?? []);
}

/**
 * Throws {@link NothingCompared} if the `--only` fields match just because they weren't found, or
 * if a wrong constant shows that the layout doesn't fit.
 */
export function throwIfNothingCompared(
  both: BothDumps,
  selection: Selection,
  uncompared: readonly string[],
): void {
  const only = selection.only.map(({ text }) => text);
  if (only.length === 0) return;
  for (const [i, { wrongConstant }] of both.entries()) {
    if (wrongConstant === null) continue;
    const { path, offset, rule } = wrongConstant;
    const steps = readPath(path) ?? [];
    if (
      selection.ignored.some(
        (ignoreRule) => ignoreRule.path !== null && covers(ignoreRule.path, steps),
      )
    )
      continue;
    const file = i === 0 ? "expected" : "actual";
    const why = `the layout doesn't fit the ${file} file: ${path} at byte ${offset} ${rule}`;
    throw new NothingCompared(null, why);
  }
  if (uncompared.length < only.length) return;
  throw new NothingCompared(`${only.join(" or ")}, or it is ignored`);
}
