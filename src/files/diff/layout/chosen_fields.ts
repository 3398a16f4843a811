import type { Work } from "../../../base/work.ts";
import { readPath, wildcardPath } from "../../../trees/path.ts";
import { covers, type Selection, type SelectionRule } from "../../../trees/selection.ts";
import { ANYWHERE, type FieldKind } from "../../formats/kaitai/layout/field_kinds.ts";
import { LayoutTree } from "../../formats/kaitai/layout_tree.ts";
import type { ParsedDump } from "../../formats/kaitai/walk/parsed_dump.ts";
import type { LayoutViolation } from "../../formats/kaitai/walk/walk_dump.ts";
import type { CompareSettings } from "../files_findings.ts";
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
 * if the layout doesn't fit, as `misfit` explains.
 */
export function throwIfNothingCompared(
  selection: Selection,
  uncompared: readonly string[],
  misfit: string | null,
): void {
  const only = selection.only.map(({ text }) => text);
  if (only.length === 0) return;
  if (misfit !== null) throw new NothingCompared(null, misfit);
  if (uncompared.length < only.length) return;
  throw new NothingCompared(`${only.join(" or ")}, or it is ignored`);
}

/** Describes the first wrong constant that isn't ignored, which shows that the layout doesn't fit. */
export function describeWrongConstant(
  both: BothDumps,
  { ignored }: Selection,
  { spans }: CompareSettings,
): string | null {
  const isIgnored = ({ path, offset }: LayoutViolation) =>
    spans.some(({ from, until }) => from <= offset && offset <= until) ||
    ignored.some((rule) => rule.path !== null && covers(rule.path, readPath(path) ?? []));
  for (const [i, { wrongConstants }] of both.entries()) {
    const wrong = wrongConstants.find((constant) => !isIgnored(constant));
    if (wrong === undefined) continue;
    const file = i === 0 ? "expected" : "actual";
    return `the layout doesn't fit the ${file} file: ${wrong.path} at byte ${wrong.offset} ${wrong.rule}`;
  }
  return null;
}
