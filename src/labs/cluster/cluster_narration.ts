import { describeStepRange } from "../../base/text/lists.ts";
import { capitalise } from "../../base/text/sentences.ts";
import type { Link, Outage } from "../kernel/links.ts";
import { isMessage, isTimer, type LabEvent, type RunEvent } from "../parts/events.ts";
import type {
  Episode,
  NarratedScenario,
  Narration,
  Narrator,
  NodeRows,
} from "../parts/narration.ts";
import { type Cut, cutsOf, describeCut, LinkCuts } from "./cuts.ts";

/** Reads leaders and their proposals from a lab's states and events. */
export interface LeaderAdapter {
  /** The name of the leader's role. */
  readonly leading: string;
  /** Formats the term, epoch or ballot in a leader's row, such as `epoch 2`. */
  reignOf(row: NodeRows[number]): string;
  /** Whether a majority has accepted the leader's epoch. Absent if being elected implies it. */
  isAccepted?(row: NodeRows[number]): boolean;
  /** Returns the command that an event proposes; null for other events. */
  commandIn(event: LabEvent): string | null;
}

/** What describing an election needs, besides the run's events and states. */
export interface ElectionContext {
  readonly nodes: number;
  readonly cuts: LinkCuts;
}

/** Collects the elections of a run, and returns them as episodes when the run ends. */
export interface ElectionListener {
  /** `rows` are the states before the step. */
  event?(event: RunEvent, rows: NodeRows): void;
  step(step: number, before: NodeRows, rows: NodeRows): void;
  end(steps: number): readonly Episode[];
}

type ElectionListenerFactory = (context: ElectionContext, first: NodeRows) => ElectionListener;

interface Leadership {
  readonly from: number;
  /** The node's state in the last step in which it led. */
  row: NodeRows[number];
  readonly proposed: string[];
}

/** Builds the narration for a lab whose nodes elect a leader over the simulated network. */
export function clusterNarration(
  adapter: LeaderAdapter,
  createListener: ElectionListenerFactory,
): Narration {
  return (scenario, first, emit) =>
    new ClusterNarrator(adapter, createListener, scenario, first, emit);
}

class ClusterNarrator implements Narrator {
  private readonly adapter: LeaderAdapter;
  private readonly emit: (episode: Episode) => void;
  private readonly elections: ElectionListener;
  private rows: NodeRows;
  private stepsMade = 0;
  private readonly leaders = new Map<number, Leadership>();
  /** The commands proposed in the current step. */
  private proposed: { readonly node: number; readonly command: string }[] = [];
  /** Finished leaderships. They are emitted last, so that a truncated list keeps the elections. */
  private readonly ended: Episode[] = [];

  constructor(
    adapter: LeaderAdapter,
    createListener: ElectionListenerFactory,
    { steps, values }: NarratedScenario,
    first: NodeRows,
    emit: (episode: Episode) => void,
  ) {
    this.adapter = adapter;
    this.emit = emit;
    this.rows = first;
    const nodes = first.length;
    const faults = values as { partition?: readonly Link[]; outage?: readonly Outage[] };
    const planned = cutsOf(faults, steps, nodes);
    for (const cut of planned) emit(episodeOfCut(cut, steps, nodes));
    this.elections = createListener({ nodes, cuts: new LinkCuts(planned) }, first);
  }

  event(event: RunEvent): void {
    if (!isMessage(event) && !isTimer(event)) {
      const command = this.adapter.commandIn(event);
      if (command !== null) this.proposed.push({ node: event.node, command });
    }
    this.elections.event?.(event, this.rows);
  }

  step(step: number, rows: NodeRows): void {
    const { leaders } = this;
    // The role is the first trace column in these labs.
    const isLeading = (node: number) => rows[node]?.[0] === this.adapter.leading;
    for (const [node, row] of rows.entries()) {
      if (!isLeading(node)) continue;
      const leadership = leaders.get(node);
      if (leadership === undefined) leaders.set(node, { from: step, row, proposed: [] });
      else leadership.row = row;
    }
    // Record proposals first, since a leader may propose in the step in which it steps down.
    for (const { node, command } of this.proposed) leaders.get(node)?.proposed.push(command);
    this.proposed = [];
    for (const node of rows.keys()) {
      if (!isLeading(node)) this.endLeadership(node, step, `It steps down in tick ${step}.`);
    }
    this.elections.step(step, this.rows, rows);
    this.rows = rows;
    this.stepsMade = step + 1;
  }

  end(): void {
    const elections = this.elections.end(this.stepsMade);
    for (const episode of elections) this.emit(episode);
    if (elections.length === 0 && this.stepsMade > 0) this.emit(this.quietEpisode());
    for (const node of [...this.leaders.keys()]) {
      this.endLeadership(node, this.stepsMade, "It keeps its role until the run ends.");
    }
    for (const episode of this.ended) this.emit(episode);
  }

  /** Closes the node's leadership episode, if it has one. */
  private endLeadership(node: number, until: number, end: string): void {
    const leadership = this.leaders.get(node);
    if (leadership === undefined) return;
    this.leaders.delete(node);
    const { from, row, proposed } = leadership;
    const leads = this.adapter.isAccepted?.(row) === false ? "tries to lead" : "leads";
    this.ended.push({
      kind: "leadership",
      from,
      until,
      nodes: [node],
      title: `Node ${node} ${leads} ${this.adapter.reignOf(row)}`,
      sentences: [`Node ${node} proposes ${describeCommands(proposed)}.`, end],
    });
  }

  /** Builds the episode for a run without any election. */
  private quietEpisode(): Episode {
    const last = this.stepsMade - 1;
    return {
      kind: "quiet",
      from: 0,
      until: this.stepsMade,
      nodes: [...this.rows.keys()],
      title: "No election starts",
      sentences: [`The run ends in tick ${last}, before any election timer expires.`],
    };
  }
}

function episodeOfCut({ from, until, links }: Cut, steps: number, nodes: number): Episode {
  const isWhole = from === 0 && until === steps;
  const when = isWhole ? "during the run" : `in ${describeStepRange("tick", from, until)}`;
  const where = links.length === 1 ? "this link" : "these links";
  return {
    kind: "cut",
    from,
    until,
    nodes: [...new Set(links.flatMap(({ src, dst }) => [src, dst]))].sort((a, b) => a - b),
    title: capitalise(describeCut(links, nodes)),
    sentences: [`Every message that would arrive on ${where} ${when} is lost.`],
  };
}

/** Formats commands as `no new command`, `cmd-0 and cmd-1` or `5 commands, cmd-0 to cmd-4`. */
function describeCommands(commands: readonly string[]): string {
  if (commands.length < 3) return commands.join(" and ") || "no new command";
  return `${commands.length} commands, ${commands[0]} to ${commands.at(-1)}`;
}
