import { finished, type Work, YieldCounter } from "../../../base/work.ts";
import { FULL_SCOPE, type Selection, type SelectionScope } from "../../../trees/selection.ts";
import { excludingOption, FieldKinds } from "./layout/field_kinds.ts";
import type { LayoutFile } from "./layout/read_layout.ts";
import { LayoutTree } from "./layout_tree.ts";
import type { EqualRanges } from "./walk/list_fast_path.ts";
import { ParsedDump } from "./walk/parsed_dump.ts";

export function readKaitaiDump(
  layout: LayoutFile,
  dump: Uint8Array,
  selection?: Selection,
): ParsedDump {
  return finished(readDumpInSlices(new FieldKinds(layout, selection), dump));
}

/**
 * Reads a dump with {@link ParsedDump.of}, then applies the rules that name elements by index or
 * key.
 */
export function* readDumpInSlices(
  kinds: FieldKinds,
  dump: Uint8Array,
  equal?: EqualRanges,
): Work<ParsedDump> {
  const fields = yield* ParsedDump.of(kinds, dump, equal);
  const { root } = kinds.selection;
  if (!root.namesElements) return fields;
  const tree = new LayoutTree(fields);
  yield* select(tree, tree.root, root, new YieldCounter());
  tree.release();
  return fields;
}

/** The cost of matching one part, which may format its key, in work units. */
const UNITS_PER_PART = 8;

/** Marks as ignored the descendants of `node` that `scope` excludes. */
function* select(
  tree: LayoutTree,
  node: number,
  scope: SelectionScope,
  counter: YieldCounter,
): Work<void> {
  const isList = tree.shape(node) === "list";
  const parts = tree.parts(node);
  for (let i = 0; i < parts.length; i++) {
    if (counter.shouldYieldAfter(UNITS_PER_PART)) yield;
    const part = parts[i] as number;
    const inner = isList ? scope.element(tree, node, i, part) : scope.member(tree, part);
    const option = excludingOption(inner);
    // Elements that --only selects by index must keep that index, so the other elements aren't
    // optional.
    if (option !== null) leaveOut(tree, part, option, isList && !scope.choosesIndexes);
    else if (inner !== FULL_SCOPE && tree.shape(part) !== "value") {
      yield* select(tree, part, inner, counter);
    }
  }
}

function leaveOut(tree: LayoutTree, node: number, option: string, isOptional: boolean): void {
  const { fields } = tree;
  const [from, until] = tree.rows(node);
  for (let at = from; at < until; at++) {
    const kind = fields.kind(at);
    // Unread bytes can't be excluded, because their fields are unknown.
    const isKnown = kind.field !== null && !kind.isSkipped && !fields.isUnread(at);
    if (!isKnown || kind.ignored !== null) continue;
    fields.relabel(at, fields.kinds.leftOut(kind, option, isOptional && at === from));
  }
}
