import { hex } from "../../../base/hex.ts";
import { LIMITS } from "../../../base/limits.ts";
import type { Work } from "../../../base/work.ts";
import { diffTrees } from "../../../trees/differ.ts";
import type { DiffEvent } from "../../../trees/difference.ts";
import { NO_NODE } from "../../../trees/tree.ts";
import type { TreePosition } from "../../../trees/walk/tree_position.ts";
import { NO_MATCHING_CASE } from "../../formats/kaitai/layout/field_kinds.ts";
import { LayoutTree } from "../../formats/kaitai/layout_tree.ts";
import type { FieldRange, ParsedDump } from "../../formats/kaitai/walk/parsed_dump.ts";
import { areFieldsComparable, haveSameBytes } from "../../formats/kaitai/walk/same_fields.ts";
import { type Ancestor, findChildField } from "./field_paths.ts";
import {
  collectUnmatchedRows,
  type LayoutDifference,
  LayoutDifferences,
  type MovedList,
} from "./layout_differences.ts";

export function* compareFields(expected: ParsedDump, actual: ParsedDump): Work<LayoutDifferences> {
  return yield* new LayoutDiff(expected, actual, []).run(false);
}

/**
 * Compares with the selection's rules, which no other pass gives to the differ. This finds the
 * "excused" elements: ignored ones whose removal makes the dumps' lists agree.
 */
export function* compareByRules(expected: ParsedDump, actual: ParsedDump): Work<LayoutDifferences> {
  return yield* new LayoutDiff(expected, actual, []).run(false, true);
}

/**
 * Compares with elements paired by index, skipping the `excused` ones. It stops soon after the
 * first difference, so the result is only complete for matching dumps.
 */
export function* compareByIndex(
  expected: ParsedDump,
  actual: ParsedDump,
  excused: readonly LayoutDifference[] = [],
): Work<LayoutDifferences> {
  return yield* new LayoutDiff(expected, actual, excused).run(true);
}

/** A run of fields that only one dump has. */
type UnmatchedRun = LayoutDifference & { readonly list: TreePosition | null };

/** Runs the differ on two dumps, and translates its events into ranges of rows. */
class LayoutDiff {
  private readonly expected: LayoutTree;
  private readonly actual: LayoutTree;
  private readonly namesElements: boolean;
  private readonly differences: LayoutDifferences;
  /** The pending run of missing or added elements, which the next difference may extend. */
  private unmatched: UnmatchedRun | null = null;
  /** The reordered lists, by position. */
  private readonly moved = new Map<TreePosition, MovedList>();
  /** The last structure reported or ignored as a whole. Differences inside it are skipped. */
  private replaced: TreePosition | null = null;

  constructor(expected: ParsedDump, actual: ParsedDump, excused: readonly LayoutDifference[]) {
    const hidden = collectUnmatchedRows(excused);
    this.expected = new LayoutTree(expected, hidden[0]);
    this.actual = new LayoutTree(actual, hidden[1]);
    this.differences = new LayoutDifferences(expected, actual);
    this.namesElements = expected.kinds.selection.root.namesElements;
    for (const difference of excused) this.excuse(difference);
  }

  *run(isInOrder: boolean, hasRules = false): Work<LayoutDifferences> {
    const { expected, actual, differences } = this;
    // A server lacks the memory to search long lists for inserted or moved elements.
    const isServed = expected.fields.kinds.layout.max_steps !== undefined;
    // The differ normally needs no rules, because the field kinds already mark what is excluded.
    const { selection } = expected.fields.kinds;
    const work = diffTrees(expected, actual, hasRules ? selection : selection.withRules([], []), {
      listed: 0,
      each: (event) => this.take(event),
      isByIndex:
        isInOrder || selection.only.some(({ path }) => path?.some((step) => "index" in step)),
      // Each layout level may add two tree levels: a list and a structure.
      maxDepth: 2 * LIMITS.layout_levels + 3,
      ...(isServed && { maxPaired: LIMITS.waiting_elements }),
    });
    let step = work.next();
    for (; !step.done && !(isInOrder && differences.first !== null); step = work.next()) yield;
    this.flush();
    if (step.done) {
      const { floats, nearMisses, tolerated } = step.value;
      differences.distances = { floats, nearMisses, tolerated };
    }
    for (const tree of [expected, actual]) tree.release();
    return differences;
  }

  private take(event: DiffEvent): void {
    const { what, place, expected, actual, ignoredBy } = event;
    if (this.replaced !== null && isInside(place, this.replaced)) return;
    const isUnmatched = expected === NO_NODE || actual === NO_NODE;
    if (!isUnmatched || this.unmatched?.list !== place.above || this.unmatched.what !== what)
      this.flush();
    this.noteByIndex(place);
    const leftOut = this.namesElements ? this.leftOutAround(place) : null;
    if (leftOut !== null) {
      this.flush();
      this.replaced = leftOut;
      const [expectedRows, actualRows] = this.rowsAt(leftOut);
      this.differences.ignore(this.ancestorsOf(leftOut), expectedRows, actualRows);
    } else if (isUnmatched) this.takeUnmatched(event);
    else if (what === "moved" && this.expected.shape(expected) === "list") this.takeOrder(event);
    else if (what === "moved") {
      // A record's members are reordered only if a switch chose different types, so treat it as
      // replaced.
      this.replaced = place;
      this.replace(place);
    } else this.takePair(place, ignoredBy);
  }

  /**
   * Finds the outermost position at or above `place` that an index or key rule excludes in both
   * dumps. Returns null if there is none.
   */
  private leftOutAround(place: TreePosition): TreePosition | null {
    const { expected, actual } = this.differences;
    let outermost: TreePosition | null = null;
    for (let at = place; at.above !== null; at = at.above) {
      if (at.expectedNode === NO_NODE || at.actualNode === NO_NODE) continue;
      const [expectedRows, actualRows] = this.rowsAt(at);
      const [kind, otherKind] = [expected.kind(expectedRows[0]), actual.kind(actualRows[0])];
      if (kind.origin === kind || otherKind.origin === otherKind) continue;
      // For a list, `kind` describes only its first element, so check the rest too.
      if (
        at.expectedNode < 0 &&
        (at !== place ||
          hasComparedField(expected, expectedRows) ||
          hasComparedField(actual, actualRows))
      )
        continue;
      outermost = at;
    }
    return outermost;
  }

  private takePair(place: TreePosition, ignoredBy: string | null): void {
    const { expected, actual } = this.differences;
    const expectedRows = this.expected.rows(place.expectedNode);
    const actualRows = this.actual.rows(place.actualNode);
    const i = expectedRows[0];
    const j = actualRows[0];
    const kind = expected.kind(i);
    const otherKind = actual.kind(j);
    const areLists = place.expectedNode < 0 || place.actualNode < 0;
    const isAlike = !areLists && areFieldsComparable(expected, i, actual, j);
    if (kind.isUnused && otherKind.isUnused && !isAlike) return;
    const ancestors = this.ancestorsOf(place);
    if (ignoredBy !== null && kind.pathId === otherKind.pathId) {
      if (!haveSameBytes(expected, i, actual, j))
        this.differences.ignore(ancestors, expectedRows, actualRows, ignoredBy);
      return;
    }
    // Still compare a field that an index rule ignores in only one of the dumps.
    const isNothing = kind.ignored === NO_MATCHING_CASE || otherKind.ignored === NO_MATCHING_CASE;
    const areCompared =
      (kind.field === otherKind.field && !isNothing) ||
      (kind.ignored ?? otherKind.ignored) === null;
    if (!isAlike || !areCompared || kind.leaf === null) this.replace(place);
    else if (kind === otherKind || !haveSameBytes(expected, i, actual, j)) {
      const { key } = place;
      this.add(
        {
          what: "different",
          ancestors,
          expected: expectedRows,
          actual: actualRows,
          key,
          before: -1,
        },
        place,
      );
    }
  }

  /** Reports two nodes of different types as one missing field and one added field. */
  private replace(place: TreePosition): void {
    const [expected, actual] = this.rowsAt(place);
    const both = { ancestors: this.ancestorsOf(place), key: place.key, before: -1 };
    this.add({ ...both, what: "missing", expected, actual: [actual[0], actual[0]] }, place);
    this.add({ ...both, what: "added", expected: [expected[0], expected[0]], actual }, place);
  }

  private takeUnmatched({ place, expected, actual, beside: [before, after] }: DiffEvent): void {
    const isMissing = actual === NO_NODE;
    const above = place.above as TreePosition;
    const [tree, node] = isMissing ? [this.expected, expected] : [this.actual, actual];
    const [lacking, around] = isMissing
      ? [this.actual, above.actualNode]
      : [this.expected, above.expectedNode];
    const at = after === NO_NODE ? lacking.rows(around)[1] : lacking.rows(after)[0];
    const side = isMissing ? "expected" : "actual";
    const key = node < 0 ? uniqueKey(tree, node) : place.key;
    // Report an unmatched list's elements separately, because a rule may exclude only some.
    const nodes = node < 0 && this.namesElements ? Array.from(tree.parts(node)) : [node];
    for (const unmatchedNode of nodes) {
      const rows = tree.rows(unmatchedNode);
      const isExcused = unmatchedNode >= 0 && tree.fields.kind(unmatchedNode).isOptional;
      const { unmatched } = this;
      if (!isExcused && unmatched !== null && unmatched[side][1] === rows[0]) {
        this.unmatched = { ...unmatched, [side]: [unmatched[side][0], rows[1]] };
        continue;
      }
      this.flush();
      const difference: LayoutDifference = {
        what: isMissing ? "missing" : "added",
        ancestors: this.ancestorsOf(place),
        expected: isMissing ? rows : [at, at],
        actual: isMissing ? [at, at] : rows,
        key,
        before: isMissing ? -1 : this.lastField(before),
      };
      if (isExcused) {
        this.excuse(difference);
        this.markChanged(above);
      } else this.unmatched = { ...difference, list: above };
    }
    if (!place.isElement) this.flush();
  }

  private excuse(unmatched: LayoutDifference): void {
    this.differences.excused.push(unmatched);
    this.differences.ignore(unmatched.ancestors, unmatched.expected, unmatched.actual);
  }

  private flush(): void {
    if (this.unmatched === null) return;
    const { list, ...difference } = this.unmatched;
    this.unmatched = null;
    this.add(difference, list);
  }

  private takeOrder({ place, expected, actual, partners, from, key }: DiffEvent): void {
    const [expectedRows, actualRows] = [this.expected.rows(expected), this.actual.rows(actual)];
    const order = new Uint32Array(partners?.length ?? 0);
    partners?.forEach((j, i) => {
      order[j] = from + i;
    });
    this.markChanged(place);
    const list = {
      ...{
        ancestors: this.ancestorsOf(place),
        expected: expectedRows,
        actual: actualRows,
        order,
        from,
        before: this.differences.total,
      },
      ...{ key, isSame: true, isKeyed: key !== null && key === this.expected.about(expected).key },
    };
    this.moved.set(place, list);
    this.differences.moved.push(list);
  }

  /** Marks the reordered lists that enclose `place` as also having changed contents. */
  private markChanged(place: TreePosition | null): void {
    for (let at = place; at !== null && this.moved.size > 0; at = at.above) {
      const list = this.moved.get(at);
      if (list === undefined) continue;
      list.isSame = false;
      list.isKeyed = list.key !== null;
    }
  }

  private add(difference: LayoutDifference, place: TreePosition | null): void {
    const { differences } = this;
    const { what, ancestors, expected, actual } = difference;
    const isUnmatched = what !== "different";
    if (
      isUnmatched &&
      (isNothing(differences.expected, expected) || isNothing(differences.actual, actual))
    )
      return;
    const isCompared =
      !isUnmatched ||
      hasComparedField(differences.expected, expected) ||
      hasComparedField(differences.actual, actual);
    if (isCompared) differences.first ??= difference;
    // Fields after a parse error are unknown, not missing.
    if (what === "missing" && differences.actual.isUnread(actual[0])) return;
    if (what === "added" && differences.expected.isUnread(expected[0])) return;
    if (isCompared) {
      differences.add(difference);
      this.markChanged(place);
    } else differences.ignore(ancestors, expected, actual);
  }

  private noteByIndex(place: TreePosition): void {
    for (let at = place; at.above !== null; at = at.above) {
      if (!at.isTooLong) continue;
      const { path } = this.differences.expected.kind(this.expected.rows(at.above.expectedNode)[0]);
      this.differences.byIndex.add(path.replace(/\[\]$/, ""));
    }
  }

  private rowsAt({ expectedNode, actualNode }: TreePosition): [FieldRange, FieldRange] {
    return [this.expected.rows(expectedNode), this.actual.rows(actualNode)];
  }

  /** The structures around a place, the outermost first. */
  private ancestorsOf(place: TreePosition): Ancestor[] {
    const ancestors: Ancestor[] = [];
    for (let at = place.above; at !== null; at = at.above) {
      if (at.expectedNode >= 0)
        ancestors.push({ expected: at.expectedNode, actual: at.actualNode, key: this.keyOf(at) });
    }
    return ancestors.reverse();
  }

  /**
   * The key that identifies an element in both dumps. A guessed key only counts if its values
   * agree: it may itself be the wrong field.
   */
  private keyOf({ key, expectedNode, actualNode }: TreePosition): string | null {
    const { expected, actual } = this.differences;
    if (key === null || key === expected.kind(expectedNode).field?.key) return key;
    const [i, j] = [
      findChildField(expected, expectedNode, key),
      findChildField(actual, actualNode, key),
    ];
    return i >= 0 && j >= 0 && haveSameBytes(expected, i, actual, j) ? key : null;
  }

  /**
   * The row of an expected field, or of a list's last element; -1 for NO_NODE. Unused bits map to
   * the bit field before them.
   */
  private lastField(node: number): number {
    if (node === NO_NODE) return -1;
    if (node >= 0) return this.differences.expected.kind(node).isUnused ? node - 1 : node;
    const elements = this.expected.parts(node);
    return elements[elements.length - 1] as number;
  }
}

function isInside(place: TreePosition, outer: TreePosition): boolean {
  let at: TreePosition | null = place;
  while (at !== null && at.depth > outer.depth) at = at.above;
  return at === outer;
}

/** Whether any of these fields must be equal. */
function hasComparedField(fields: ParsedDump, [from, until]: FieldRange): boolean {
  return fields.firstCompared(from, until) < until;
}

/** Whether the range is a single row of unused bits, or of a switch with no matching case. */
function isNothing(fields: ParsedDump, [from, until]: FieldRange): boolean {
  if (from + 1 !== until) return false;
  const { ignored, isUnused } = fields.kind(from);
  return isUnused || ignored === NO_MATCHING_CASE;
}

/** The declared key of a list that only one dump has; null if its values aren't unique. */
function uniqueKey(tree: LayoutTree, list: number): string | null {
  const { key } = tree.about(list);
  if (key === undefined) return null;
  const elements = tree.parts(list);
  const seen = new Set<string>();
  // Check only the first elements, because a report names only those.
  for (let i = 0; i < Math.min(elements.length, LIMITS.waiting_elements); i++) {
    const part = findChildField(tree.fields, elements[i] as number, key);
    if (part < 0 || seen.add(hex(tree.fields.bytes(part))).size === i) return null;
  }
  return key;
}
