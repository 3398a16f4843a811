import { joinList, nounWithIdsOrCount } from "../../base/text/lists.ts";
import { capitalise } from "../../base/text/sentences.ts";
import type { ElectionListener } from "../cluster/cluster_narration.ts";
import type { Episode, NodeRows } from "../parts/narration.ts";

/** A period in which a node is Looking: the ticks from <= tick < until. */
interface Search {
  readonly node: number;
  readonly from: number;
  until: number;
  end: "follows" | "leads" | "run over";
}

/** An election that a node won. */
interface Victory {
  readonly node: number;
  readonly tick: number;
  readonly epoch: number;
  /** Whether a majority has accepted the epoch. */
  isAccepted: boolean;
}

/**
 * Searches that end within this many ticks of a victory join its episode. A leader contacts all
 * nodes within 50 ticks.
 */
const GROUPING_TICKS = 60;

const [LOOKING, LEADING] = ["Looking", "Leading"];

/** Summarises fast leader election as episodes, from the nodes' role changes. */
export class LeaderSearches implements ElectionListener {
  private readonly searches: Search[] = [];
  private readonly victories: Victory[] = [];
  /** Each node's current search. */
  private readonly open = new Map<number, Search>();
  private readonly leading = new Map<number, Victory>();

  constructor(first: NodeRows) {
    for (const node of first.keys()) this.begin(node, 0);
  }

  step(step: number, before: NodeRows, rows: NodeRows): void {
    for (const [node, [role, current_epoch, accepted_epoch]] of rows.entries()) {
      const was = before[node]?.[0];
      if (role === LOOKING && was !== LOOKING) this.begin(node, step);
      if (role !== LOOKING) this.close(node, step, role === LEADING ? "leads" : "follows");
      if (role === LEADING && was !== LEADING) {
        const newVictory = { node, tick: step, epoch: accepted_epoch as number, isAccepted: false };
        this.victories.push(newVictory);
        this.leading.set(node, newVictory);
      }
      const victory = this.leading.get(node);
      if (victory !== undefined && current_epoch === victory.epoch) victory.isAccepted = true;
      if (role !== LEADING) this.leading.delete(node);
    }
  }

  private begin(node: number, from: number): void {
    const search: Search = { node, from, until: from, end: "run over" };
    this.searches.push(search);
    this.open.set(node, search);
  }

  /** Ends the node's current search, if it has one. */
  private close(node: number, until: number, end: Search["end"]): void {
    const search = this.open.get(node);
    if (search === undefined) return;
    search.until = until;
    search.end = end;
    this.open.delete(node);
  }

  end(steps: number): readonly Episode[] {
    for (const search of this.open.values()) search.until = steps;
    const rest = new Set(this.searches);
    const episodes = this.victories.map((victory) => {
      const related = [...rest].filter(({ node, from, until, end }) =>
        end === "leads"
          ? node === victory.node && until === victory.tick
          : end === "follows" &&
            from <= victory.tick &&
            until >= victory.tick - GROUPING_TICKS &&
            until <= victory.tick + GROUPING_TICKS,
      );
      for (const search of related) rest.delete(search);
      return episodeOfVictory(victory, related);
    });
    return [...episodes, ...groupByEndTick([...rest]).map(episodeOfSearches)];
  }
}

function episodeOfVictory(
  { node, tick, epoch, isAccepted }: Victory,
  searches: readonly Search[],
): Episode {
  const from = Math.min(tick, ...searches.map((search) => search.from));
  return {
    kind: "election",
    from,
    until: tick + 1,
    nodes: [...new Set([node, ...searches.map((search) => search.node)])].sort((a, b) => a - b),
    title: `Epoch ${epoch}: node ${node} is elected${isAccepted ? "" : ", but no majority accepts the epoch"}`,
    sentences: [
      ...describeSearch(groupByStart(searches)),
      `Node ${node} has a majority of the votes in tick ${tick}.`,
    ],
  };
}

/** Builds an episode for searches that ended at about the same time, without a new leader. */
function episodeOfSearches(searches: readonly Search[]): Episode {
  const nodes = [...new Set(searches.map(({ node }) => node))].sort((a, b) => a - b);
  const last = Math.max(...searches.map(({ until }) => until));
  const isOpen = searches.some(({ end }) => end === "run over");
  const [first, ...later] = groupByStart(searches) as [Start, ...Start[]];
  const joined = later.flatMap(({ ids }) => ids).sort((a, b) => a - b);
  const others = joined.length > 0 ? `, and later ${nounWithIdsOrCount("node", joined)} too` : "";
  return {
    kind: "election",
    from: first.tick,
    until: isOpen ? last : last + 1,
    nodes,
    title: `${nodesThat("look", first)} for a leader${others}`,
    sentences: [
      ...later.map((start) => `${nodesThat("join", start)} the search in tick ${start.tick}.`),
      isOpen ? "The run ends before the search does." : `The search ends in tick ${last}.`,
    ],
  };
}

/** The nodes that start looking in one tick. */
interface Start {
  readonly tick: number;
  readonly ids: readonly number[];
}

function groupByStart(searches: readonly Search[]): Start[] {
  const sorted = searches.toSorted((a, b) => a.from - b.from || a.node - b.node);
  return [...Map.groupBy(sorted, ({ from }) => from)].map(([tick, group]) => ({
    tick,
    ids: group.map(({ node }) => node),
  }));
}

/** Says in one sentence when each node starts looking. Returns none if no node does. */
function describeSearch([first, ...later]: readonly Start[]): string[] {
  if (first === undefined) return [];
  const joins = later.map((start, i) => {
    const nodes = i === 0 ? nodesThat("join", start) : nounWithIdsOrCount("node", start.ids);
    return `${nodes.toLowerCase()} in tick ${start.tick}`;
  });
  const others = joins.length > 0 ? `; ${joinList(joins)}` : "";
  return [`${nodesThat("look", first)} for a leader, starting in tick ${first.tick}${others}.`];
}

function nodesThat(verb: string, { ids }: Start): string {
  return `${capitalise(nounWithIdsOrCount("node", ids))} ${verb}${ids.length === 1 ? "s" : ""}`;
}

/** Groups searches that end at about the same time. */
function groupByEndTick(searches: readonly Search[]): Search[][] {
  const groups: Search[][] = [];
  for (const search of searches.toSorted((a, b) => a.until - b.until)) {
    const group = groups.at(-1);
    const last = group?.at(-1);
    const isSame =
      last !== undefined &&
      search.until - last.until <= GROUPING_TICKS &&
      (search.end === "run over") === (last.end === "run over") &&
      group?.every(({ node }) => node !== search.node) === true;
    if (isSame) group?.push(search);
    else groups.push([search]);
  }
  return groups;
}
