import { areEqualSpans } from "../../base/bytes.ts";
import { LIMITS } from "../../base/limits.ts";
import { EQUAL_BYTES_SHOWN, excerpts } from "../../base/text/excerpt.ts";
import {
  type Diff,
  type DiffEvent,
  type Difference,
  type DifferenceKind,
  type DifferenceSide,
  type FloatSummaries,
  type FloatSummary,
  type IgnoredDifference,
  mapPaths,
  NO_FLOATS,
  type OrderDifference,
  type TreeDiffOptions,
} from "../difference.ts";
import { type Path, pathText, wildcardPath } from "../path.ts";
import type { SelectionRule } from "../selection.ts";
import { type Distance, maxDistance, NO_DISTANCE } from "../tolerance.ts";
import { NO_NODE, type Span, type Tree } from "../tree.ts";
import type { EqualBytes } from "./equal_bytes.ts";
import type { Tally } from "./ignored_ends.ts";
import { spanOf } from "./spans.ts";
import { buildTreePath, type TreePosition } from "./tree_position.ts";

/** One occurrence of a difference, before grouping. */
export interface DiffFinding {
  readonly what: DifferenceKind;
  readonly place: TreePosition;
  /** NO_NODE for a file that lacks the node. */
  readonly expectedNode: number;
  readonly actualNode: number;
  /** The offset at which the node belongs in the file that lacks it. */
  readonly at?: number;
  readonly holder?: number | null;
  readonly beside?: DiffEvent["beside"];
  readonly form?: string;
  /** The bytes that differ, if they aren't the whole nodes. */
  readonly spans?: readonly [expected: Span, actual: Span];
  readonly region?: "lead" | "gap";
  /** For "moved": the partners of the parts from index `from` on. */
  readonly partners?: Int32Array;
  readonly from?: number;
  readonly key?: string | null;
  readonly order?: () => OrderDifference;
}

type FloatGroup = keyof FloatSummaries;
type Writable<T> = { -readonly [name in keyof T]: T[name] };
/** A listed difference, or null for one that is only counted. */
type Group = (Writable<Difference> & { readonly others: Path[] }) | null;

const RANKS = { wrong: 0, addedMember: 1, metadata: 2, spelling: 3, memberOrder: 4 } as const;

/** Groups, counts and ranks the differ's findings. Builds paths and text only for listed ones. */
export class FindingCollector {
  wrong = 0;
  isGivenUp = false;
  isTooDeep = false;
  hasOtherPadding = false;
  private hasSkippedEvents = false;
  private total = 0;
  private orderOrFormCount = 0;
  private readonly ranked: Difference[][] = Object.values(RANKS).map(() => []);
  private readonly ignored = new Map<unknown, Writable<IgnoredDifference>>();
  private readonly floats: Record<FloatGroup, Writable<FloatSummary> | null> = { ...NO_FLOATS };
  /**
   * For `group: "places"`: the open groups by form or type of difference, and the previous finding.
   */
  private readonly forms = new Map<string, unknown>();
  private last: DiffFinding | null = null;
  private readonly expected: Tree;
  private readonly actual: Tree;
  private readonly bytes: EqualBytes;
  private readonly options: TreeDiffOptions;
  private readonly listed: number;

  constructor(expected: Tree, actual: Tree, bytes: EqualBytes, options: TreeDiffOptions) {
    this.expected = expected;
    this.actual = actual;
    this.bytes = bytes;
    this.options = options;
    this.listed = options.listed ?? LIMITS.listed_elements;
  }

  /** Whether nothing so far has differed, or has been too deep to compare. */
  get isSame(): boolean {
    return this.total === 0 && !this.isTooDeep;
  }

  add(finding: DiffFinding): void {
    const { what, place, form, region } = finding;
    if (form === undefined && what !== "moved") this.wrong++;
    this.emit(finding, null);
    const key = region === "lead" ? `${form} of a name` : form === undefined ? what : what + form;
    const groups = this.groupsFor(finding);
    const known = groups.get(key) as Group | undefined;
    if (known === undefined) groups.set(key, this.startGroup(finding));
    if (known == null) return;
    known.count++;
    if (what === "missing" || what === "added") {
      if (place.isElement && known.others.length < this.listed)
        known.others.push(buildTreePath(place));
    } else known.isUniform &&= this.hasSameBytes(known, finding);
  }

  /** Adds the diff of two packed files, which begin at `offsets`. */
  include(packedDiff: Diff, place: TreePosition, offsets: Difference["offsets"]): void {
    const above = buildTreePath(place);
    const inner = mapPaths(packedDiff, (path) => [...above, ...path]);
    this.total += inner.total;
    this.wrong += inner.wrong;
    this.orderOrFormCount += inner.orderOrFormCount;
    this.isGivenUp ||= inner.isGivenUp;
    this.hasOtherPadding ||= inner.hasOtherPadding === true;
    for (const difference of inner.differences) {
      const isElement = !("name" in (difference.path.at(-1) ?? {}));
      const ranked = this.ranked[rankOf(difference, isElement)] as Difference[];
      const innerOffsets = difference.innerOffsets ?? difference.offsets;
      if (ranked.length < this.listed) ranked.push({ ...difference, offsets, innerOffsets });
    }
    for (const difference of inner.ignored) {
      const count = difference.count + (this.ignored.get(difference.name)?.count ?? 0);
      this.ignored.set(difference.name, { ...difference, count });
    }
    for (const which of ["floats", "nearMisses", "tolerated"] as const) {
      const { count = 0, max, path = [] } = inner[which] ?? {};
      if (max !== undefined) this.addFloats(which, count, max, () => path);
    }
  }

  /**
   * Records an ignored difference. `rule` is a selection rule or a form's name; null if the tree
   * gave the reason.
   */
  ignore(finding: DiffFinding, reason: string, rule: SelectionRule | string | null): void {
    this.emit(finding, reason);
    this.countIgnored(finding.place, reason, rule, 1);
  }

  /** Adds ignored differences without an event for each. */
  addTally({ reason, rule, count, floats, max }: Tally, place: TreePosition): void {
    this.hasSkippedEvents = true;
    this.countIgnored(place, reason, rule, count);
    if (max !== null) this.addFloats("tolerated", floats, max, () => buildTreePath(place));
  }

  private countIgnored(
    place: TreePosition,
    reason: string,
    rule: SelectionRule | string | null,
    count: number,
  ): void {
    const key = rule ?? place.kind;
    let known = this.ignored.get(key);
    if (known === undefined) {
      if (this.ignored.size >= LIMITS.listed_ignored) return;
      const name = typeof rule === "string" ? rule : (rule?.text ?? pathText(buildTreePath(place)));
      known = { name, reason, count: 0 };
      this.ignored.set(key, known);
    }
    const isNowSeveral = known.count < 2 && known.count + count >= 2;
    if (isNowSeveral && rule === null) known.name = pathText(wildcardPath(buildTreePath(place)));
    known.count += count;
  }

  measure(distance: Distance, place: TreePosition, which: FloatGroup): void {
    if (!Number.isFinite(distance.absolute)) return;
    this.addFloats(which, 1, distance, () => buildTreePath(place));
  }

  private addFloats(which: FloatGroup, count: number, distance: Distance, path: () => Path): void {
    const summary = this.floats[which] ?? { count: 0, max: NO_DISTANCE, path: path() };
    this.floats[which] = summary;
    summary.count += count;
    if (distance.ulp > summary.max.ulp) summary.path = path();
    summary.max = maxDistance(summary.max, distance);
  }

  result(isRestSame: boolean, rules: readonly SelectionRule[]): Diff {
    const { total, wrong, orderOrFormCount, isGivenUp, isTooDeep, hasOtherPadding } = this;
    const differences = this.ranked.flat().slice(0, this.listed);
    const [first, second] = differences;
    // If a reordered list also has a wrong member, report that first: it may have caused the
    // reordering.
    const isMember = second?.what === "changed" && "name" in (second.path.at(-1) ?? {});
    if (first?.what === "moved" && isMember && isInside(second, first)) {
      differences.splice(0, 2, second, first);
    }
    // List ignored names in the order in which the user passed them.
    const keys = new Set([...rules.flatMap((rule) => [rule, rule.text]), ...this.ignored.keys()]);
    const ignored = [...keys].flatMap((key) => this.ignored.get(key) ?? []);
    const isSame = this.isSame && isRestSame;
    return {
      isSame,
      differences,
      total,
      wrong,
      orderOrFormCount,
      ignored,
      ...this.floats,
      isGivenUp,
      ...(isTooDeep && { isTooDeep }),
      ...(hasOtherPadding && { hasOtherPadding }),
      ...(this.hasSkippedEvents && { hasSkippedEvents: true }),
    };
  }

  sideOf(tree: Tree, node: number, from = 0): DifferenceSide {
    return { node, start: tree.start(node), end: tree.end(node), text: tree.show(node, from) };
  }

  private groupsFor(finding: DiffFinding): Map<string, unknown> {
    const { what, place, at, form } = finding;
    if (this.options.group !== "places") {
      place.kind.groups ??= new Map();
      return place.kind.groups;
    }
    if (form !== undefined) return this.forms;
    const { last } = this;
    const isRun = place.isElement && at !== undefined && last?.what === what && last.at === at;
    if (!isRun) this.forms.delete(what);
    this.last = finding;
    return this.forms;
  }

  private startGroup(finding: DiffFinding): Group {
    const { what, place, expectedNode, actualNode, form = null } = finding;
    const isStyled = what === "respelled" && this.expected.styles !== undefined;
    const region = finding.region ?? (isStyled ? ("style" as const) : null);
    const about =
      expectedNode === NO_NODE
        ? this.actual.about?.(actualNode)
        : this.expected.about?.(expectedNode);
    const metadata = about?.isMetadata && { isMetadata: about.isMetadata };
    const rank = rankOf({ what, form, ...metadata }, place.isElement);
    const ranked = this.ranked[rank] as Difference[];
    this.total++;
    if (form !== null || what === "moved") this.orderOrFormCount++;
    if (ranked.length === this.listed) return null;
    const [expected, actual] = isStyled ? this.stylesOf(finding) : this.sidesOf(finding);
    const otherInterpretation = what === "changed" ? about?.alternativeValue : undefined;
    const mayBeSame =
      otherInterpretation !== undefined &&
      otherInterpretation === this.actual.about?.(actualNode).alternativeValue;
    const group = {
      what,
      path: buildTreePath(place),
      expected,
      actual,
      offsets: this.offsetsOf(finding),
      holder: finding.holder ?? null,
      form,
      ...metadata,
      ...(mayBeSame && { mayBeSame }),
      count: 1,
      isUniform: true,
      others: [],
      listSize: place.kind.listSize,
      order: finding.order?.() ?? null,
      region,
    };
    ranked.push(group);
    return group;
  }

  private stylesOf({
    expectedNode,
    actualNode,
    spans,
    region,
    form,
  }: DiffFinding): readonly [DifferenceSide, DifferenceSide] {
    const { expected, actual } = this;
    const [expectedSpan, actualSpan] = [
      { node: expectedNode, ...(spans?.[0] ?? spanOf(expected, expectedNode)) },
      { node: actualNode, ...(spans?.[1] ?? spanOf(actual, actualNode)) },
    ];
    const [text = "", otherText = ""] =
      expected.styles?.(
        region ?? "value",
        { ...expectedSpan, tree: expected },
        { ...actualSpan, tree: actual },
        form,
      ) ?? [];
    return [
      { ...expectedSpan, text },
      { ...actualSpan, text: otherText },
    ];
  }

  private sidesOf(finding: DiffFinding): readonly [DifferenceSide | null, DifferenceSide | null] {
    const { expectedNode, actualNode, spans } = finding;
    const { expected, actual } = this;
    if (expectedNode === NO_NODE) return [null, this.sideOf(actual, actualNode)];
    if (actualNode === NO_NODE) return [this.sideOf(expected, expectedNode), null];
    if (spans !== undefined) {
      const [expectedSpan, actualSpan] = spans;
      const texts = excerpts(
        expected.bytes.subarray(expectedSpan.start, expectedSpan.end),
        actual.bytes.subarray(actualSpan.start, actualSpan.end),
      );
      return [
        { node: expectedNode, start: expectedSpan.start, end: expectedSpan.end, text: texts[0] },
        { node: actualNode, start: actualSpan.start, end: actualSpan.end, text: texts[1] },
      ];
    }
    const whole = [this.sideOf(expected, expectedNode), this.sideOf(actual, actualNode)] as const;
    if (!whole.some(({ text }) => text.endsWith("…"))) {
      const isStyled = expected.about?.(expectedNode).isVerbatim && whole[0].text === whole[1].text;
      return isStyled ? this.stylesOf(finding) : whole;
    }
    // Long values are shown from where they differ.
    const [expectedStart, actualStart] = [
      Math.floor(expected.start(expectedNode)),
      Math.floor(actual.start(actualNode)),
    ];
    const max = Math.floor(
      Math.min(expected.end(expectedNode) - expectedStart, actual.end(actualNode) - actualStart),
    );
    const from = Math.max(0, this.bytes.after(expectedStart, actualStart, max) - EQUAL_BYTES_SHOWN);
    return [this.sideOf(expected, expectedNode, from), this.sideOf(actual, actualNode, from)];
  }

  private offsetsOf({
    expectedNode,
    actualNode,
    at = 0,
    spans,
  }: DiffFinding): Difference["offsets"] {
    if (spans !== undefined) return [spans[0].start, spans[1].start];
    return [
      Math.floor(expectedNode === NO_NODE ? at : this.expected.start(expectedNode)),
      Math.floor(actualNode === NO_NODE ? at : this.actual.start(actualNode)),
    ];
  }

  /** Whether a new occurrence has the same two values as its group's first. */
  private hasSameBytes(
    { expected, actual }: Difference,
    { expectedNode, actualNode, spans }: DiffFinding,
  ): boolean {
    const isSame = (
      tree: Tree,
      first: DifferenceSide | null,
      node: number,
      span?: Span,
    ): boolean => {
      const { start, end } = span ?? spanOf(tree, node);
      if (first === null || end - start !== first.end - first.start) return false;
      if (!Number.isInteger(start) || !Number.isInteger(end)) return tree.show(node) === first.text;
      return areEqualSpans(tree.bytes, start, end, tree.bytes, first.start, first.end);
    };
    return (
      isSame(this.expected, expected, expectedNode, spans?.[0]) &&
      isSame(this.actual, actual, actualNode, spans?.[1])
    );
  }

  private emit(finding: DiffFinding, ignoredBy: string | null): void {
    const { what, place, expectedNode, actualNode, partners = null, from = 0 } = finding;
    this.options.each?.({
      what,
      expected: expectedNode,
      actual: actualNode,
      offsets: this.offsetsOf(finding),
      form: finding.form ?? null,
      ignoredBy,
      partners,
      from,
      key: finding.key ?? null,
      beside: finding.beside ?? [NO_NODE, NO_NODE],
      place,
      path: () => buildTreePath(place),
    });
  }
}

/**
 * Ranks a difference for the report. Added members rank low because they rarely matter, and forms
 * rank last because no value differs.
 */
function rankOf(
  { what, form, isMetadata }: Pick<Difference, "what" | "form" | "isMetadata">,
  isElement: boolean,
): number {
  if (form !== null) return what === "moved" ? RANKS.memberOrder : RANKS.spelling;
  if (isMetadata) return RANKS.metadata;
  return what === "added" && !isElement ? RANKS.addedMember : RANKS.wrong;
}

function isInside({ actual }: Difference, { actual: outer }: Difference): boolean {
  return (
    actual !== null && outer !== null && outer.start <= actual.start && actual.end <= outer.end
  );
}
