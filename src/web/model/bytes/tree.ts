import { binarySearch } from "../../../base/search.ts";
import type { MarkedDifference } from "./differences.ts";
import {
  type BitField,
  type Fields,
  fieldCount,
  formatFieldPath,
  indexOf,
  leafOf,
} from "./dump_fields.ts";

/** An element of a list with its fields: `nodes[2]`, `nodes[2].history[4]`. */
export interface FieldGroup {
  /** The name relative to the parent group: `history[4]`. */
  readonly name: string;
  /** The group's fields, including nested ones, run from `first` to `end` (exclusive). */
  readonly first: number;
  end: number;
  differences: number;
  readonly children: FieldGroup[];
}

/** Groups the fields of a dump by the elements that contain them. The root group has all fields. */
export function groupsOf(fields: Fields, differences: readonly MarkedDifference[]): FieldGroup {
  // Elements that are plain values aren't groups.
  const repeats = fields.leaves.map(({ kind }) =>
    kind.replace(/\[\]$/, "").split("[]").slice(0, -1),
  );
  const count = fieldCount(fields);
  const root = { ...newGroup("", 0), end: count };
  /** The groups around the current field, by depth, with the kind and index of each. */
  const open: { group: FieldGroup; kind: string; index: number }[] = [];
  for (let field = 0; field < count; field++) {
    const { index: leaf } = leafOf(fields, field);
    const parts = repeats[leaf] as string[];
    for (let depth = 0; depth < parts.length; depth++) {
      const kind = parts[depth] as string;
      const index = indexOf(fields, field, depth);
      const current = open[depth];
      if (current?.kind === kind && current.index === index) continue;
      open.length = depth;
      const parent = open[depth - 1]?.group ?? root;
      const steps = fields.keys && formatFieldPath(fields, field).split("]", depth + 1);
      const key = fields.keys?.get(`${steps?.join("]")}]`);
      const group = newGroup(`${kind.replace(/^\./, "")}[${key ?? index}]`, field);
      parent.children.push(group);
      open.push({ group, kind, index });
    }
    open.length = parts.length;
    for (const { group } of open) group.end = field + 1;
  }
  for (const { near, added } of differences) {
    for (const group of [root, ...groupsAround(root, near).slice(0, added?.depth)])
      group.differences++;
  }
  return root;
}

function newGroup(name: string, first: number): FieldGroup {
  return { name, first, end: first, differences: 0, children: [] };
}

/** A row of the tree: a group, which can be opened, a field, or extra bytes. */
export type TreeRow = {
  readonly level: number;
  /** One of the bit fields that share the bytes of `field`. */
  readonly bit?: BitField;
} & (
  | { readonly group: FieldGroup; readonly field: null; readonly extra: null }
  | { readonly group: null; readonly field: number; readonly extra: null }
  | { readonly group: null; readonly field: null; readonly extra: MarkedDifference }
);

/**
 * Lists the visible rows when the groups in `open` are expanded. Levels start at 1. Each of the
 * sorted `extras` gets a row after the field that precedes or contains it; an added element follows
 * the previous element.
 */
export function listVisibleRows(
  root: FieldGroup,
  open: ReadonlySet<FieldGroup>,
  isShown: (field: number) => boolean,
  isFiltered: boolean,
  extras: readonly MarkedDifference[] = [],
): TreeRow[] {
  const rows: TreeRow[] = [];
  const extrasAfter = Map.groupBy(
    extras,
    ({ near, added }) => (added && groupsAround(root, near)[added.depth]) ?? near,
  );
  const takeExtras = (before: FieldGroup | number, level: number): void => {
    for (const extra of extrasAfter.get(before) ?? []) {
      rows.push({ group: null, field: null, extra, level });
    }
  };
  const walk = (group: FieldGroup, level: number): void => {
    let field = group.first;
    const take = (until: number): void => {
      for (; field < until; field++) {
        if (isShown(field)) rows.push({ group: null, field, extra: null, level });
        takeExtras(field, level);
      }
    };
    for (const child of group.children) {
      take(child.first);
      if (!isFiltered || child.differences > 0) {
        rows.push({ group: child, field: null, extra: null, level });
        if (open.has(child)) walk(child, level + 1);
      }
      takeExtras(child, level);
      field = child.end;
    }
    take(group.end);
  };
  takeExtras(-1, 1);
  walk(root, 1);
  return rows;
}

/** The groups around a field, the outermost first. */
export function groupsAround({ children }: FieldGroup, field: number): FieldGroup[] {
  const child =
    children[binarySearch(children.length, (i) => (children[i]?.first ?? 0) > field) - 1];
  return child !== undefined && field < child.end ? [child, ...groupsAround(child, field)] : [];
}

/** The name of a field inside its group: `zxid.counter`, `scores[4]`. */
export function nameInGroup(fields: Fields, field: number): string {
  return formatFieldPath(fields, field).replace(/^.*\]\./, "");
}
