import type { Link, Outage } from "../kernel/links.ts";
import type { CutPlan, CutScenario, EditedScenario } from "../parts/cut_plan.ts";
import {
  cutsOf,
  describeCut,
  linksBetween,
  linksOf,
  type UnpluggedNode,
  type UserCut,
} from "./cuts.ts";

interface Values {
  readonly nodes: number;
  readonly partition?: readonly Link[];
  readonly outage?: readonly Outage[];
}

const CUT_PARAMETERS = ["partition", "outage"];

/** Edits the cuts of a simulated network: `partition` is permanent, and `outage` temporary. */
export const clusterCuts: CutPlan = {
  of: "links",
  parameters: CUT_PARAMETERS,

  cutsIn(scenario) {
    const { nodes } = scenario.values as Values;
    return userCutsIn(scenario).map(({ from, until, links, unplugged }) => ({
      from,
      until,
      nodes: unplugged.length > 0 ? unplugged : nodesToMark(links),
      links,
      unplugged,
      words: describeCut(links, nodes),
    }));
  },

  silenced(scenario, { node, from, until }) {
    const { nodes } = scenario.values as Values;
    const links = linksOf(node, nodes).filter(({ dst }) => dst === node);
    const added = { from, until, end: until, links, unplugged: [] };
    return withCuts(scenario, addCut(userCutsIn(scenario), added));
  },

  switched(scenario, change) {
    const { nodes } = scenario.values as Values;
    const { at } = change;
    const userCuts = userCutsIn(scenario);
    const time = { from: at, until: scenario.steps, end: scenario.steps };
    if ("place" in change) {
      const changed = userCuts.flatMap((cut, place) =>
        place === change.place ? endedAt(cut, at) : [cut],
      );
      return withCuts(scenario, changed);
    }
    if ("side" in change) {
      const { side } = change;
      const others = Array.from({ length: nodes }, (_, id) => id).filter(
        (id) => !side.includes(id),
      );
      const unplugged = side.length === 1 ? side : others.length === 1 ? others : [];
      const links = linksBetween(side, others);
      return withCuts(scenario, addCut(userCuts, { ...time, links, unplugged }));
    }
    const { node, other, isCut } = change;
    if (isCut) {
      const links = other === null ? linksOf(node, nodes) : linksBetween([node], [other]);
      const unplugged = other === null ? [node] : [];
      return withCuts(scenario, addCut(userCuts, { ...time, links, unplugged }));
    }
    const changed = userCuts.flatMap((cut) => {
      if (at < cut.from || at >= cut.until) return [cut];
      return other === null
        ? reconnectNode(cut, node, at, nodes)
        : restoreLink(cut, [node, other], at);
    });
    return withCuts(scenario, changed);
  },
};

/** Ends the cut at `at`, or drops it if it wouldn't have started by then. */
function endedAt(cut: UserCut, at: number): UserCut[] {
  return at <= cut.from ? [] : [{ ...cut, until: at, end: at }];
}

/** Reconnects `node` from tick `at` on. The cut's other unplugged nodes stay unplugged. */
function reconnectNode(cut: UserCut, node: number, at: number, nodes: number): UserCut[] {
  if (!cut.unplugged.includes(node)) return [cut];
  const others = cut.unplugged.filter((id) => id !== node);
  return [
    ...endedAt(cut, at),
    ...others.map((id) => ({ ...cut, from: at, links: linksOf(id, nodes), unplugged: [id] })),
  ];
}

/** Restores the link between the two nodes in `ends` from tick `at` on. */
function restoreLink(cut: UserCut, ends: readonly number[], at: number): UserCut[] {
  const rest = cut.links.filter(({ src, dst }) => !ends.includes(src) || !ends.includes(dst));
  if (rest.length === cut.links.length) return [cut];
  const after = { ...cut, from: at, links: rest, unplugged: [] };
  return [...endedAt(cut, at), ...(rest.length === 0 ? [] : [after])];
}

/** Adds a cut, merging in any cut of the same links that lies within it or ends where it starts. */
function addCut(userCuts: readonly UserCut[], added: UserCut): UserCut[] {
  const text = linksText(added.links);
  const same = userCuts.filter(({ links }) => linksText(links) === text);
  const before = same.find(({ end }) => end === added.from);
  const isReplaced = (cut: UserCut) =>
    cut === before || (same.includes(cut) && cut.from >= added.from && cut.end <= added.end);
  const from = before?.from ?? added.from;
  return [...userCuts.filter((cut) => !isReplaced(cut)), { ...added, from }];
}

function linksText(links: readonly Link[]): string {
  return links
    .map(({ src, dst }) => `${src},${dst}`)
    .sort()
    .join();
}

function withCuts(scenario: CutScenario, userCuts: readonly UserCut[]): EditedScenario {
  const { nodes, partition = [], outage = [] } = scenario.values as Values;
  const isPartitioned = ({ src, dst }: Link) =>
    partition.some((link) => link.src === src && link.dst === dst);
  const isWhole = ({ from, end }: UserCut) => from === 0 && end >= scenario.steps;
  const whole = userCuts.filter(isWhole).flatMap(({ links }) => links.filter(isPartitioned));
  // Keep outages that have no effect in this run, in case the user lengthens it.
  const later = outage.filter(({ from, until }) => from >= until || from >= scenario.steps);
  const outages = userCuts.flatMap((cut) =>
    cut.links
      .filter((link) => !isWhole(cut) || !isPartitioned(link))
      .map((link) => [cut.from, cut.end, link.src, link.dst]),
  );
  const parameters = Object.fromEntries([
    ...scenario.query.filter(([name]) => !CUT_PARAMETERS.includes(name)),
    ...formatListParameter(
      "partition",
      whole.map(({ src, dst }) => [src, dst]),
    ),
    ...formatListParameter("outage", [
      ...outages,
      ...later.map(({ from, until, src, dst }) => [from, until, src, dst]),
    ]),
  ]);
  return { parameters, unplugged: unpluggedText(userCuts, nodes) };
}

/**
 * Lists unplugged nodes as `tick,node,…`, or returns null. Needed only when every link is cut at
 * once, because the links then don't identify the nodes.
 */
function unpluggedText(userCuts: readonly UserCut[], nodes: number): string | null {
  const groups = Map.groupBy(userCuts, ({ from, end }) => `${from},${end}`);
  const reported = [...groups.values()].flatMap((cuts) => {
    const links = new Set(cuts.flatMap((cut) => cut.links.map(({ src, dst }) => `${src},${dst}`)));
    if (links.size < nodes * (nodes - 1)) return [];
    return cuts.flatMap(({ from, unplugged }) =>
      unplugged.length === 1 ? [from, ...unplugged] : [],
    );
  });
  return reported.length === 0 ? null : reported.join();
}

function parseUnplugged(text: string): UnpluggedNode[] {
  const numbers = text.split(",").map(Number);
  return numbers.flatMap((from, i) => (i % 2 === 0 ? [{ from, node: numbers[i + 1] ?? -1 }] : []));
}

function userCutsIn({ values, steps, unplugged }: CutScenario): UserCut[] {
  const { nodes, ...faults } = values as Values;
  return cutsOf(faults, steps, nodes, parseUnplugged(unplugged ?? ""));
}

/**
 * Chooses the nodes at which to draw a cut: both ends of a single link, or else a small set of
 * nodes that touches every link.
 */
function nodesToMark(links: readonly Link[]): number[] {
  const ends = new Set(links.flatMap(({ src, dst }) => [src, dst]));
  if (ends.size <= 2) return [...ends].sort((a, b) => a - b);
  const nodes: number[] = [];
  for (let rest = links; rest.length > 0;) {
    const counts = new Map<number, number>();
    for (const id of rest.flatMap(({ src, dst }) => [src, dst])) {
      counts.set(id, (counts.get(id) ?? 0) + 1);
    }
    const [commonest] = [...counts].reduce((best, candidate) =>
      candidate[1] > best[1] ? candidate : best,
    );
    nodes.push(commonest);
    rest = rest.filter(({ src, dst }) => src !== commonest && dst !== commonest);
  }
  return nodes.sort((a, b) => a - b);
}

/** Formats a list parameter as a query entry, without duplicate tuples. Omits an empty list. */
function formatListParameter(
  name: string,
  groups: readonly (readonly number[])[],
): [string, string][] {
  const texts = new Set(groups.map((group) => group.join()));
  return texts.size === 0 ? [] : [[name, [...texts].join()]];
}
