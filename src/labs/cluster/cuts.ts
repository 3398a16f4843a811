/**
 * Converts a scenario's one-way link faults into the cuts that a user would describe.
 *
 * Links are first grouped by start and end. Within a group, a node that loses all its links becomes
 * an unplugged node, and the remaining links become a split or separate link cuts. Finally, cuts
 * that an unplugged node already covers are dropped.
 */

import { joinList, nounWithIds } from "../../base/text/lists.ts";
import type { Link, Outage } from "../kernel/links.ts";

/** Links that a scenario cuts in the ticks from <= tick < until. */
export interface Cut {
  readonly from: number;
  readonly until: number;
  readonly links: readonly Link[];
}

/** A cut as a user would describe it: an unplugged node, a split cluster or a broken link. */
export interface UserCut extends Cut {
  /** The nodes that lose all messages in both directions. Empty for a split or a single link. */
  readonly unplugged: readonly number[];
  /** The configured end, which may lie after the run. */
  readonly end: number;
}

/** A node that is unplugged starting in tick `from`. */
export interface UnpluggedNode {
  readonly from: number;
  readonly node: number;
}

/** A description lists up to this many links individually. */
const MAX_NAMED_LINKS = 6;
/** Simultaneous faults between up to this many pairs of nodes become separate cuts. */
const MAX_SEPARATE_LINKS = 3;

/**
 * Lists a scenario's cuts, sorted by start. If every link is cut, the links don't show which nodes
 * the user unplugged, so `chosen` supplies them.
 */
export function cutsOf(
  { partition = [], outage = [] }: { partition?: readonly Link[]; outage?: readonly Outage[] },
  rounds: number,
  nodes: number,
  chosen: readonly UnpluggedNode[] = [],
): UserCut[] {
  const groups = new Map<string, Omit<UserCut, "links"> & { links: Map<string, Link> }>();
  const add = (from: number, end: number, { src, dst }: Link): void => {
    if (from >= end || from >= rounds) return;
    const key = `${from},${end}`;
    const until = Math.min(end, rounds);
    const group = groups.get(key) ?? { from, until, end, unplugged: [], links: new Map() };
    group.links.set(`${src},${dst}`, { src, dst });
    groups.set(key, group);
  };
  for (const link of partition) add(0, rounds, link);
  for (const { from, until, ...link } of outage) add(from, until, link);
  const grouped = [...groups.values()].map(({ links, ...time }) => ({
    ...time,
    links: [...links.values()],
  }));
  const all = new LinkCuts(grouped.toSorted((a, b) => a.from - b.from));
  const userCuts = grouped.flatMap((group) => splitIntoUserCuts(group, nodes, chosen, all));
  const whole = userCuts.filter(({ unplugged }) => unplugged.length > 0);
  return userCuts
    .filter((cut) => !whole.some((other) => isWithin(cut, other) && !isWithin(other, cut)))
    .sort((a, b) => a.from - b.from || a.until - b.until);
}

export function linksOf(node: number, nodes: number): Link[] {
  return linksBetween(
    [node],
    Array.from({ length: nodes }, (_, id) => id).filter((id) => id !== node),
  );
}

/** Lists the links between two groups of nodes, in both directions. */
export function linksBetween(side: readonly number[], others: readonly number[]): Link[] {
  return side.flatMap((a) =>
    others.flatMap((b) => [
      { src: a, dst: b },
      { src: b, dst: a },
    ]),
  );
}

/** Whether a cut is redundant: all its links touch nodes that `other` unplugs throughout. */
function isWithin({ from, until, links, unplugged }: UserCut, other: UserCut): boolean {
  return (
    other.from <= from &&
    until <= other.until &&
    unplugged.every((id) => other.unplugged.includes(id)) &&
    links.every(({ src, dst }) => other.unplugged.some((id) => id === src || id === dst))
  );
}

/** Splits links with the same start and end into separate cuts. */
function splitIntoUserCuts(
  group: UserCut,
  nodes: number,
  chosen: readonly UnpluggedNode[],
  all: LinkCuts,
): UserCut[] {
  const { links, from, until } = group;
  const counts = new Map<number, number>();
  for (const id of links.flatMap(({ src, dst }) => [src, dst])) {
    counts.set(id, (counts.get(id) ?? 0) + 1);
  }
  const isolated = [...counts.keys()]
    .filter((id) => counts.get(id) === 2 * (nodes - 1))
    .sort((a, b) => a - b);
  const isAll = links.length === nodes * (nodes - 1);
  const unpluggedIds = isAll
    ? isolated.filter((id) => chosen.some((choice) => choice.from === from && choice.node === id))
    : isolated;
  if (isAll && unpluggedIds.length === 0) return [{ ...group, unplugged: isolated }];
  const unplug = (node: number) => ({ ...group, links: linksOf(node, nodes), unplugged: [node] });
  const rest = links.filter(
    ({ src, dst }) => !unpluggedIds.includes(src) && !unpluggedIds.includes(dst),
  );
  if (unpluggedIds.length === 0) {
    // A node also counts as unplugged if other cuts cover the rest of its links.
    const ends = [...counts.keys()].filter((id) => counts.get(id) === links.length);
    const [only, ...more] = ends.filter((id) => all.isIsolated(id, nodes, from, until));
    if (only !== undefined && more.length === 0) return [unplug(only)];
  }
  return [
    ...unpluggedIds.map(unplug),
    ...splitByNodePair(rest).map((some) => ({ ...group, links: some })),
  ];
}

/** Groups links by pair of nodes, unless they form a split or there are too many pairs. */
function splitByNodePair(links: readonly Link[]): (readonly Link[])[] {
  if (links.length === 0) return [];
  if (sidesOf(links) !== null) return [links];
  const pairs = Map.groupBy(links, ({ src, dst }) =>
    [Math.min(src, dst), Math.max(src, dst)].join(),
  );
  return pairs.size > MAX_SEPARATE_LINKS ? [links] : [...pairs.values()];
}

interface Sides {
  readonly side: readonly number[];
  readonly others: readonly number[];
  /** Whether the links from `others` to `side` are cut too. */
  readonly isBothWays: boolean;
}

/**
 * Finds two groups of nodes such that `links` are exactly the links from one to the other, or in
 * both directions. Returns null if there are none.
 */
function sidesOf(links: readonly Link[]): Sides | null {
  const has = new Set(links.map(({ src, dst }) => `${src},${dst}`));
  const first = Math.min(...links.map(({ src }) => src));
  const others = links.filter(({ src }) => src === first).map(({ dst }) => dst);
  const side = links.filter(({ dst }) => dst === others[0]).map(({ src }) => src);
  if (side.some((id) => others.includes(id))) return null;
  const isBothWays = has.size > side.length * others.length;
  const across = side.flatMap((src) => others.map((dst) => [src, dst] as const));
  const isWhole =
    has.size === across.length * (isBothWays ? 2 : 1) &&
    across.every(([a, b]) => has.has(`${a},${b}`) && (!isBothWays || has.has(`${b},${a}`)));
  const sorted = (ids: readonly number[]) => ids.toSorted((a, b) => a - b);
  return isWhole ? { side: sorted(side), others: sorted(others), isBothWays } : null;
}

/** Describes cut links without a full stop, such as `node 4 is cut off from all others`. */
export function describeCut(links: readonly Link[], nodes: number): string {
  const count = new Set(links.map(({ src, dst }) => `${src},${dst}`)).size;
  if (count === nodes * (nodes - 1)) return "every link is cut";
  const sides = sidesOf(links);
  if (sides !== null) return describeSides(sides, nodes);
  if (count > MAX_NAMED_LINKS)
    return `${count} of the ${nodes * (nodes - 1)} one-way links are cut`;
  return `the links ${joinList(links.map(({ src, dst }) => `${src} -> ${dst}`))} are cut`;
}

function describeSides({ side, others, isBothWays }: Sides, nodes: number): string {
  const [[a, ...moreA], [b, ...moreB]] = [side, others];
  const isAll = side.length + others.length === nodes;
  if (!isBothWays) {
    if (isAll && moreA.length === 0) return `all messages from node ${a} are lost`;
    if (isAll && moreB.length === 0) return `all messages to node ${b} are lost`;
    if (moreA.length + moreB.length === 0) return `the link ${a} -> ${b} is cut`;
    return `all messages from ${nounWithIds("node", side)} to ${nounWithIds("node", others)} are lost`;
  }
  if (isAll && moreA.length === 0) return `node ${a} is cut off from all others`;
  if (isAll && moreB.length === 0) return `node ${b} is cut off from all others`;
  if (moreA.length + moreB.length === 0) return `the link between nodes ${a} and ${b} is cut`;
  return `${nounWithIds("node", side)} ${moreA.length === 0 ? "is" : "are"} cut off from ${nounWithIds("node", others)}`;
}

/** The ticks in which each link is cut. */
export class LinkCuts {
  /** Each link's cuts, sorted by start and keyed by `src,dst`. */
  private readonly times = new Map<string, Cut[]>();

  constructor(cuts: readonly Cut[]) {
    for (const cut of cuts) {
      for (const { src, dst } of cut.links) {
        const key = `${src},${dst}`;
        const linkCuts = this.times.get(key) ?? [];
        this.times.set(key, linkCuts);
        linkCuts.push(cut);
      }
    }
  }

  /** Whether a node is cut off from all others, both ways, in all ticks from <= tick < until. */
  isIsolated(node: number, nodes: number, from: number, until: number): boolean {
    for (let other = 0; other < nodes; other++) {
      if (other === node) continue;
      if (!this.isCut(node, other, from, until) || !this.isCut(other, node, from, until)) {
        return false;
      }
    }
    return nodes > 1;
  }

  private isCut(src: number, dst: number, from: number, until: number): boolean {
    let tick = from;
    for (const cut of this.times.get(`${src},${dst}`) ?? []) {
      if (cut.from <= tick && tick < cut.until) tick = cut.until;
    }
    return tick >= until;
  }
}
