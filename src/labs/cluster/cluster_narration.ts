import type { Link, Outage } from "../kernel/links.ts";
import { LONGEST_DELAY } from "../kernel/message_queue.ts";
import { isMessage, isTimer, type LabEvent, type RunEvent } from "../parts/events.ts";
import type { LogEntry } from "../parts/log_entry.ts";
import {
  capital,
  type Episode,
  inOrder,
  type LogReader,
  listed,
  type Narrated,
  type Narration,
  type Narrator,
  type Passage,
  type Rows,
  spanned,
} from "../parts/narration.ts";
import type { Telling } from "../parts/telling.ts";
import { electionDue } from "./cluster_timers.ts";
import { type Cut, cutInWords, cutsOf, LinkCuts } from "./cuts.ts";
import { type Dropping, EntryFates } from "./entry_fates.ts";
import { type IsLeader, LeaderContact } from "./leader_contact.ts";
import type { LogWatcher, WatchLogs } from "./log_watcher.ts";
import { Stragglers } from "./stragglers.ts";

/** What a lab in which nodes elect a leader says of its leaders. */
export interface LeaderWords {
  /** The role of a node that leads. */
  readonly leading: string;
  /** Under what a node leads, by its row: `epoch 2`. */
  reignOf(row: Rows[number]): string;
  /** Whether a majority has accepted what the node leads. Absent if its election already shows that. */
  isAccepted?(row: Rows[number]): boolean;
  /** The command that an event proposes; null of another event. */
  commandIn(event: LabEvent): string | null;
  /** The id of the last entry that a new leader proposes again; null for another event. */
  readonly proposesAgain?: Telling["proposesAgain"];
  readonly isLeader: IsLeader;
  readonly dropping?: Dropping;
  /** Watches who has which command. */
  readonly watchLogs: WatchLogs;
}

/** What elections are told from, beside the events and states of a run. */
export interface ElectionContext {
  readonly nodes: number;
  readonly contact: LeaderContact;
  readonly cuts: LinkCuts;
}

/** Listens to the elections of a run, and tells them when it is over. */
export interface ElectionListener {
  /** `rows` are the states before the step. */
  event(event: RunEvent, rows: Rows): void;
  /** Why a leader ends to lead in the current step, after its name; null if that is not known. Asked before {@link step}. */
  whyLeadsNoMore(node: number): string | null;
  step(step: number, before: Rows, rows: Rows): void;
  end(steps: number): readonly Episode[];
}

/** Rows of commands that a sentence names. */
const ROWS = 3;

/** A command that was committed within so many ticks may still be on its way to a follower. */
const SPREAD = 2 * LONGEST_DELAY;

interface Leadership {
  readonly node: number;
  readonly from: number;
  reign: string;
  isAccepted: boolean;
  /** The commands that it proposes. */
  readonly proposed: string[];
  /** The tick of each. */
  readonly ticks: number[];
  /** A sentence on what it proposes for the places of earlier leaders; null if there are none. */
  readonly again: string | null;
}

interface Ended {
  readonly leadership: Leadership;
  readonly until: number;
  /** Why the node stops leading, after its name; null if it leads until the run ends. */
  readonly why: string | null;
  /** The nodes that are behind then. */
  readonly behind: readonly Passage[];
}

/** The narration of a lab in which nodes elect a leader over a simulated network. */
export function clusterNarration(
  words: LeaderWords,
  listenTo: (context: ElectionContext, first: Rows) => ElectionListener,
): Narration {
  return (scenario, first, tell, log) => {
    const told = { scenario, first, tell, log };
    return new ClusterNarrator(words, listenTo, told);
  };
}

class ClusterNarrator implements Narrator {
  private readonly words: LeaderWords;
  private readonly tell: (episode: Episode) => void;
  private readonly rounds: number;
  private readonly contact: LeaderContact;
  private readonly elections: ElectionListener;
  private rows: Rows;
  private stepsMade = 0;
  private readonly leaders = new Map<number, Leadership>();
  /** What each node has proposed in the current step. */
  private readonly proposed = new Map<number, string[]>();
  /** By node that is elected in the current step: the last entry that it proposes again. */
  private readonly again = new Map<number, string>();
  private readonly log: LogReader;
  private readonly fates = new EntryFates();
  private readonly watcher: LogWatcher;
  private readonly stragglers: Stragglers;
  /** Leaderships that are over. They are told when the run is, because only then is the fate of their proposals known. */
  private readonly told: Ended[] = [];
  /** The cuts with their sentences: what they do to a leader is known when the run is over. */
  private readonly cuts: { readonly cut: Cut; readonly sentences: string[] }[] = [];

  constructor(
    words: LeaderWords,
    listenTo: (context: ElectionContext, first: Rows) => ElectionListener,
    {
      scenario,
      first,
      tell,
      log,
    }: { scenario: Narrated; first: Rows; tell: (episode: Episode) => void; log: LogReader },
  ) {
    this.words = words;
    this.watcher = words.watchLogs(log, this.fates);
    this.tell = tell;
    this.log = log;
    this.rounds = scenario.steps;
    this.rows = first;
    const nodes = first.length;
    const faults = scenario.values as { partition?: readonly Link[]; outage?: readonly Outage[] };
    const planned = cutsOf(faults, this.rounds, nodes);
    for (const cut of planned) this.tell(this.episodeOfCut(cut));
    const cuts = new LinkCuts(planned);
    this.stragglers = new Stragglers(nodes, log, cuts);
    this.contact = new LeaderContact(nodes, words.isLeader, cuts, (node, tick) =>
      electionDue(scenario.values, node, tick),
    );
    this.elections = listenTo({ nodes, contact: this.contact, cuts }, first);
  }

  event(event: RunEvent): void {
    if (isMessage(event)) {
      this.contact.message(event, this.rows[event.to] ?? [], this.leaders.has(event.from));
    } else if (!isTimer(event)) {
      const last = this.words.proposesAgain?.(event) ?? null;
      if (last !== null) this.again.set(event.node, last);
      const command = this.words.commandIn(event);
      if (command !== null) {
        const own = this.proposed.get(event.node) ?? [];
        this.proposed.set(event.node, own);
        own.push(command);
        this.fates.propose(event.node, command);
      }
    }
    this.watcher.event?.(event);
    this.elections.event(event, this.rows);
  }

  step(step: number, rows: Rows): void {
    const before = this.rows;
    this.rows = rows;
    this.stepsMade = step + 1;
    const { leading } = this.words;
    for (const [node, row] of rows.entries()) {
      const leadership = this.leaders.get(node);
      // The role is the first column of these labs' scopes.
      const role = row[0] as string;
      if (role === leading) {
        const reign = this.words.reignOf(row);
        const isAccepted = this.words.isAccepted?.(row) ?? true;
        if (leadership === undefined) {
          const last = this.again.get(node);
          const again = last === undefined ? null : againInWords([...this.log(node, last)]);
          const begun = { node, from: step, reign, isAccepted, again };
          this.leaders.set(node, { ...begun, proposed: [], ticks: [] });
          this.fates.elected(node);
        } else Object.assign(leadership, { reign, isAccepted });
      }
      // A leader may still propose in the step in which it steps down.
      for (const one of this.proposed.get(node) ?? []) {
        this.leaders.get(node)?.proposed.push(one);
        this.leaders.get(node)?.ticks.push(step);
      }
      if (role !== leading && leadership !== undefined) this.endLeadership(leadership, step, role);
    }
    this.proposed.clear();
    this.again.clear();
    this.watcher.step(step, before, rows);
    this.elections.step(step, before, rows);
  }

  end(): void {
    const elections = this.elections.end(this.stepsMade);
    for (const episode of elections) this.tell(episode);
    if (elections.length === 0 && this.stepsMade > 0) this.tell(this.quiet());
    for (const leadership of [...this.leaders.values()]) {
      this.endLeadership(leadership, this.stepsMade, null);
    }
    for (const ended of this.told) {
      this.tell(this.episodeOfLeader(ended));
      for (const one of this.cuts)
        one.sentences.push(...this.isolation(one.cut, ended.leadership, ended.until));
    }
  }

  private episodeOfLeader({ leadership, until, why, behind }: Ended): Episode {
    const { node, from, reign, isAccepted, proposed, ticks, again } = leadership;
    const own = proposed.map((command) => this.fates.committedBy(node, command, until));
    const left = proposed.filter((_, i) => own[i] === null);
    const later = this.told.find((one) => isLater(one.leadership, leadership))?.leadership;
    const stays = !isAccepted
      ? "still waits for a majority when the run ends"
      : later === undefined
        ? "leads until the run ends"
        : `still acts as leader when the run ends, though node ${later.node} leads ${later.reign} from tick ${later.from} on`;
    return {
      kind: "leadership",
      from,
      until,
      nodes: [node],
      title: `Node ${node} ${isAccepted ? "leads" : "tries to lead"} ${reign}`,
      ...inOrder([
        again === null ? [from] : [from, again],
        [ticks[0] ?? from, `Node ${node} ${proposalsInWords(proposed, own, again !== null)}`],
        ...this.fates.takenBy(node, from, until),
        ...behind,
        why === null
          ? [until - 1, `Node ${node} ${stays}.`]
          : [until, `In tick ${until} node ${node} ${why}.`],
        ...this.fates.passagesOf(left, this.stepsMade - 1, this.words.dropping),
      ]),
    };
  }

  /** What follows if a cut leaves a leader without a quorum; empty if it doesn't. The leader steps down in the tick `end`. */
  private isolation({ from, until, links }: Cut, leadership: Leadership, end: number): string[] {
    const { node, proposed, ticks, isAccepted } = leadership;
    if (!isAccepted || leadership.from > from || end <= from) return [];
    const lost = links.flatMap(({ src, dst }) => (src === node ? dst : dst === node ? src : []));
    if (2 * (this.rows.length - new Set(lost).size) > this.rows.length) return [];
    const during = proposed.filter((_, i) => from <= (ticks[i] ?? -1) && (ticks[i] ?? -1) < until);
    const leads = `Node ${node} can't reach a quorum, but goes on leading${end < until ? ` until tick ${end}` : ""}`;
    if (during.length === 0) return [`${leads}.`];
    const it = during.length === 1 ? "it" : "them";
    return [
      `${leads}: it proposes ${commandsInWords(during)}, and can't commit ${it} while it is cut off.`,
    ];
  }

  /** A run in which nobody stands for election. */
  private quiet(): Episode {
    const last = this.stepsMade - 1;
    return {
      kind: "quiet",
      from: 0,
      until: this.stepsMade,
      nodes: [...this.rows.keys()],
      title: "Nobody stands for election",
      sentences: [`The run ends in tick ${last}, before an election timer runs out.`],
    };
  }

  private endLeadership(leadership: Leadership, until: number, role: string | null): void {
    const { node, from } = leadership;
    this.leaders.delete(node);
    const why = role && (this.elections.whyLeadsNoMore(node) ?? `becomes ${role}`);
    const behind: Passage[] = [];
    const committed = (one: string) => this.fates.committedBy(node, one, until - SPREAD);
    const command = leadership.proposed.findLast((one) => committed(one) !== null);
    if (command !== undefined) {
      const since = committed(command) ?? from;
      const begun = this.cuts.map(({ cut }) => cut.from).filter((at) => since < at && at < until);
      const when = role === null ? "When the run ends" : `When node ${node} stops leading`;
      const ticks = [until - 1, ...begun, since];
      behind.push(...this.stragglers.of(node, command, ticks, { from, until }, when));
    }
    this.told.push({ leadership, until, why, behind });
  }

  private episodeOfCut(cut: Cut): Episode {
    const { from, until, links } = cut;
    const isWhole = from === 0 && until === this.rounds;
    const when = isWhole ? "in the whole run" : `in ${spanned("tick", from, until)}`;
    const isOne = links.length === 1;
    const sentences = [
      `Every message that would arrive on ${isOne ? "this link" : "these links"} ${when} is lost.`,
    ];
    this.cuts.push({ cut, sentences });
    return {
      kind: "cut",
      from,
      until,
      nodes: [...new Set(links.flatMap(({ src, dst }) => [src, dst]))].sort((a, b) => a - b),
      title: capital(cutInWords(links, this.rows.length)),
      sentences,
    };
  }
}

/** Whether a leadership begins after another one, and in a higher term. */
function isLater(one: Leadership, other: Leadership): boolean {
  const isHigher = one.reign.localeCompare(other.reign, "en", { numeric: true }) > 0;
  return one.isAccepted && one.from > other.from && isHigher;
}

/** Says what a new leader proposes for the places that earlier leaders used. `entries` are in reverse order. */
function againInWords(entries: readonly LogEntry[]): string {
  const names = entries.flatMap(({ command }) => command || []).reverse();
  const empty = entries.length - names.length;
  const noOps = empty === 1 ? "a no-op" : `${empty} no-ops`;
  if (names.length === 0) return `It first proposes ${noOps}.`;
  const which = names.length > ROWS ? `${names.length} earlier commands` : listed(names);
  return `It first proposes ${which} again${empty > 0 ? `, and ${noOps}` : ""}.`;
}

/** What a leader proposes, and how much of it is committed while it leads: `committed` has the ticks of that, or null. */
function proposalsInWords(
  proposed: readonly string[],
  committed: readonly (number | null)[],
  isNext: boolean,
): string {
  if (proposed.length === 0) return `proposes no ${isNext ? "new " : ""}command.`;
  const proposes = `proposes ${commandsInWords(proposed)}`;
  const it = proposed.length === 1 ? "it" : "them";
  const ticks = committed.filter((tick) => tick !== null);
  if (ticks.length === 0) return `${proposes}, but can't commit ${it}.`;
  if (ticks.length < proposed.length) {
    const rows = rowsOf(proposed, (i) => committed[i] !== null);
    const which = rows.length > ROWS ? `${ticks.length} of them` : listed(rows);
    return `${proposes}, but commits only ${which}.`;
  }
  return `${proposes}, and commits ${proposed.length > 2 ? "them all by" : `${it} by`} tick ${Math.max(...ticks)}.`;
}

/** The wanted commands, those in a row together: `cmd-0 to cmd-4`, `cmd-6`. */
function rowsOf(commands: readonly string[], isWanted: (place: number) => boolean): string[] {
  const rows: string[][] = [];
  for (const [i, command] of commands.entries()) {
    if (!isWanted(i)) continue;
    if (i > 0 && isWanted(i - 1)) rows.at(-1)?.push(command);
    else rows.push([command]);
  }
  return rows.map((row) => (row.length === 1 ? `${row[0]}` : `${row[0]} to ${row.at(-1)}`));
}

/** `cmd-0`, `cmd-0 and cmd-1`, `5 commands, cmd-0 to cmd-4`. */
function commandsInWords(commands: readonly string[]): string {
  if (commands.length < 3) return commands.join(" and ");
  return `${commands.length} commands, ${commands[0]} to ${commands.at(-1)}`;
}
