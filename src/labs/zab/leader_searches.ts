import type { ElectionContext, ElectionListener } from "../cluster/cluster_narration.ts";
import { isMessage, isTimer, type MessageArrival, type RunEvent } from "../parts/events.ts";
import {
  capital,
  counted,
  type Episode,
  inOrder,
  listed,
  type Passage,
  type Rows,
} from "../parts/narration.ts";

/** A node looks for a leader in the ticks from <= tick < until. */
interface Search {
  readonly node: number;
  readonly from: number;
  until: number;
  end: "follows" | "leads" | "run over";
  /** The reasons, in whole sentences; empty at the start of the run. */
  readonly why: readonly string[];
}

/** A node gets enough votes to lead an epoch. */
interface Victory {
  readonly node: number;
  readonly tick: number;
  readonly epoch: number;
  readonly voters: readonly number[];
  /** Whether a majority has accepted the epoch. */
  isAccepted: boolean;
  /** The first tick in which it no longer leads. */
  until: number;
}

/** Searches that end within this many ticks of a victory belong to it. A leader contacts all nodes within 50 ticks. */
const SOON = 60;
/** A sentence names at most this many searches. */
const NAMED = 8;

const [LOOKING, LEADING] = ["Looking", "Leading"];

/** Collects the searches and victories of the fast leader election. */
export class LeaderSearches implements ElectionListener {
  private readonly context: ElectionContext;
  private readonly searches: Search[] = [];
  private readonly victories: Victory[] = [];
  /** By node. */
  private readonly open = new Map<number, Search>();
  private readonly leading = new Map<number, Victory>();
  private readonly voters: Set<number>[];
  /** Nodes whose election timer expires in the current step. */
  private readonly expired = new Set<number>();
  /** By node, in the current step: why it can't lead or refuses to follow. */
  private readonly objections = new Map<number, string>();

  constructor(context: ElectionContext, first: Rows) {
    this.context = context;
    this.voters = first.map(() => new Set());
    for (const node of first.keys()) this.begin(node, 0, []);
  }

  event(event: RunEvent, rows: Rows): void {
    if (isTimer(event)) {
      if (event.timer === "election") this.expired.add(event.node);
    } else if (isMessage(event) && event.kind === "delivered") {
      this.vote(event);
      this.object(event, rows);
    }
  }

  private vote({ type, from, to, contents }: MessageArrival): void {
    if (type !== "Vote" && type !== "LookForLeader") return;
    const candidate = type === "Vote" ? contents["leader"] : contents["candidate"];
    const voters = this.voters[to] as Set<number>;
    // Votes after the majority change nothing.
    if (candidate !== to) voters.delete(from);
    else if (1 + voters.size <= Math.floor(this.context.nodes / 2)) voters.add(from);
  }

  private object({ type, from, to, contents }: MessageArrival, rows: Rows): void {
    const role = rows[to]?.[0];
    if (role === LEADING && type === "RejectEpoch") {
      this.objections.set(to, `node ${from} has accepted epoch ${contents["accepted_epoch"]}`);
    } else if (role === LEADING && type === "AckEpoch") {
      this.objections.set(to, `the history of node ${from} is newer`);
    } else if (role !== LOOKING && type === "NewEpoch") {
      this.objections.set(
        to,
        `its history is newer than that of node ${from}, which wants to lead`,
      );
    }
  }

  whyLeadsNoMore(node: number): string {
    const why = this.objections.get(node);
    const looks = "looks for a leader";
    if (this.expired.has(node)) return `has heard from too few others, and ${looks}`;
    return why === undefined ? looks : `${looks}: ${why}`;
  }

  step(step: number, before: Rows, rows: Rows): void {
    for (const [node, row] of rows.entries()) {
      const [role, current_epoch, accepted_epoch] = row;
      const was = before[node]?.[0];
      const victory = this.leading.get(node);
      if (victory !== undefined) {
        if (current_epoch === victory.epoch) victory.isAccepted = true;
        if (role !== LEADING) {
          victory.until = step;
          this.leading.delete(node);
        }
      }
      if (role === LOOKING && was !== LOOKING) {
        this.begin(node, step, this.whyLooks(node, step, was === LEADING));
      }
      if (role !== LOOKING && this.open.has(node)) {
        this.close(node, step, role === LEADING ? "leads" : "follows");
      }
      if (role === LEADING && was !== LEADING) {
        const voters = [...(this.voters[node] as Set<number>)].sort((a, b) => a - b);
        const epoch = accepted_epoch as number;
        const isAccepted = current_epoch === epoch;
        const made = { node, tick: step, epoch, voters, isAccepted, until: -1 };
        this.victories.push(made);
        this.leading.set(node, made);
      }
    }
    this.expired.clear();
    this.objections.clear();
  }

  private begin(node: number, from: number, why: readonly string[]): void {
    const made: Search = { node, from, until: from, end: "run over", why };
    this.searches.push(made);
    this.open.set(node, made);
    this.voters[node]?.clear();
  }

  private close(node: number, until: number, end: Search["end"]): void {
    const own = this.open.get(node) as Search;
    own.until = until;
    own.end = end;
    this.open.delete(node);
  }

  private whyLooks(node: number, tick: number, hasLed: boolean): string[] {
    if (hasLed || !this.expired.has(node)) {
      return [
        `In tick ${tick} node ${node}${hasLed ? ", which led," : ""} ${this.whyLeadsNoMore(node)}.`,
      ];
    }
    return [
      ...this.context.contact.whyRunsOut(node, tick),
      `In tick ${tick} its election timer runs out, and it looks for a leader.`,
    ];
  }

  end(steps: number): readonly Episode[] {
    for (const own of this.open.values()) own.until = steps;
    for (const own of this.leading.values()) own.until = steps;
    const rest = new Set(this.searches);
    const episodes = this.victories.map((victory) => {
      const own = [...rest].filter(({ node, from, until, end }) =>
        end === "leads"
          ? node === victory.node && until === victory.tick
          : end === "follows" &&
            from <= victory.tick &&
            until >= victory.tick - SOON &&
            until <= victory.tick + SOON,
      );
      for (const search of own) rest.delete(search);
      return this.episodeOfVictory(victory, own);
    });
    return [...episodes, ...together([...rest]).map((own) => this.episodeOfSearches(own))];
  }

  private episodeOfVictory(
    { node, tick, epoch, voters, isAccepted }: Victory,
    searches: readonly Search[],
  ): Episode {
    const { nodes } = this.context;
    const votes = voters.length === 1 ? "votes" : "vote";
    const leads = `${leadsIn({ isAccepted })} epoch ${epoch} from tick ${tick} on`;
    const sentences =
      nodes === 1
        ? [`Its own vote is a majority: it ${leads}.`]
        : [
            `${capital(counted("node", voters))} ${votes} for node ${node}.`,
            `Node ${node} now has ${1 + voters.length} of ${nodes} votes, including its own, so it ${leads}.`,
          ];
    if (!isAccepted) sentences.push(`No majority accepts epoch ${epoch}.`);
    return {
      kind: "election",
      from: Math.min(tick, ...searches.map(({ from }) => from)),
      until: tick + 1,
      nodes: [...new Set([node, ...searches.map((one) => one.node)])].sort((a, b) => a - b),
      title: `Epoch ${epoch}: node ${node} is elected${isAccepted ? "" : ", but no majority accepts the epoch"}`,
      ...inOrder([...reasonsOf(searches, nodes), [tick, ...sentences]]),
    };
  }

  /** An episode for searches that didn't lead to a new leader and ended at about the same time. */
  private episodeOfSearches(searches: readonly Search[]): Episode {
    const nodes = [...new Set(searches.map(({ node }) => node))].sort((a, b) => a - b);
    const from = Math.min(...searches.map((one) => one.from));
    const last = Math.max(...searches.map(({ until }) => until));
    const isOpen = searches.some(({ end }) => end === "run over");
    const [only] = nodes as [number];
    const isOne = nodes.length === 1;
    const who = counted("node", nodes);
    const passages = reasonsOf(searches, this.context.nodes);
    const looks = `${capital(who)} ${isOne ? "looks" : "look"} for a leader`;
    const about = { kind: "election", from, nodes };
    if (isOpen) {
      const title = `${looks} and ${isOne ? "finds" : "find"} none`;
      passages.push([
        last - 1,
        `When the run ends, ${who} still ${isOne ? "looks" : "look"} for a leader.`,
      ]);
      return { ...about, until: last, title, ...inOrder(passages) };
    }
    const back = isOne ? this.context.cuts.backAt(only, from, last + 1) : null;
    if (back !== null)
      passages.push([Math.max(from, back), `From tick ${back} on none of its links is cut.`]);
    const leaders = this.victories.filter(({ tick, until }) => tick <= last && last < until);
    const follows = `In tick ${last} ${isOne ? "it follows" : "they follow"}`;
    const lead = leaders.map((one) => `node ${one.node} ${leadsIn(one)} epoch ${one.epoch}`);
    passages.push([
      last,
      lead.length === 0
        ? `${follows} another node, but nobody leads yet.`
        : `${follows} again: ${listed(lead)}.`,
    ]);
    const found =
      leaders.length === 1 ? ` and ${isOne ? "finds" : "find"} node ${leaders[0]?.node}` : "";
    const title = `${looks}${back === null ? found : " until its links are back"}`;
    return { ...about, until: last + 1, title, ...inOrder(passages) };
  }
}

function leadsIn({ isAccepted }: Pick<Victory, "isAccepted">): string {
  return isAccepted ? "leads" : "tries to lead";
}

/** Says why the first node looks for a leader, and when the others join. */
function reasonsOf(searches: readonly Search[], nodes: number): Passage[] {
  const sorted = searches.toSorted((a, b) => a.from - b.from);
  const first = sorted.find(({ why }) => why.length > 0);
  const passages: Passage[] = [];
  const always = sorted.filter(({ why }) => why.length === 0).map(({ node }) => node);
  if (always.length > 0) {
    const isAll = always.length === nodes && nodes > 1;
    const who = isAll ? "all nodes" : counted("node", always);
    const look = always.length === 1 ? "looks" : "look";
    passages.push([0, `${capital(who)} ${look} for a leader from the start.`]);
  }
  if (first !== undefined) passages.push([first.from, ...first.why]);
  const others = sorted.filter((one) => one !== first && one.why.length > 0);
  if (others[0] === undefined) return passages;
  const shown = others.slice(0, NAMED).map(({ node, from }) => `node ${node} in tick ${from}`);
  if (others.length > NAMED) shown.push(`${others.length - NAMED} more`);
  const does = others.length === 1 ? "does" : "do";
  return [...passages, [others[0].from, `${capital(listed(shown))} ${does} the same.`]];
}

/** Groups searches that end at about the same time. */
function together(searches: readonly Search[]): Search[][] {
  const groups: Search[][] = [];
  for (const search of searches.toSorted((a, b) => a.until - b.until)) {
    const group = groups.at(-1);
    const last = group?.at(-1);
    const isSame =
      last !== undefined &&
      search.until - last.until <= SOON &&
      (search.end === "run over") === (last.end === "run over") &&
      group?.every(({ node }) => node !== search.node) === true;
    if (isSame) group?.push(search);
    else groups.push([search]);
  }
  return groups;
}
