import type { MessageArrival } from "../parts/events.ts";
import { named, type Rows, spanned } from "../parts/narration.ts";
import type { LinkCuts } from "./cuts.ts";
import { LONGEST_TIMER } from "./election_deadline.ts";

/** Whether a message comes from a leader that its receiver follows. `row` is the receiver's. */
export type IsLeader = (message: MessageArrival, row: Rows[number]) => boolean;

/** Records what has happened to a node's messages since the node last heard from a leader. */
interface Silence {
  /** The tick in which it heard; -1 if it never has. */
  heard: number;
  /** Whether a node that leads has reached it since, with a message that doesn't count as a sign of life. */
  isReached: boolean;
  /** By sender: how many were lost, from which tick on, and whether one came from a leader. */
  readonly lost: Map<number, { count: number; readonly first: number; isLeader: boolean }>;
  /** By recent tick: the message that arrived; null if there were several. */
  readonly arrived: Map<number, MessageArrival | null>;
}

/** The deadline of a node's election timer that restarts in a tick. */
type Due = (node: number, tick: number) => number;

/** Records when each node last heard from a leader, and which messages were lost or arrived since. */
export class LeaderContact {
  readonly isLeader: IsLeader;
  private readonly cuts: LinkCuts;
  private readonly due: Due;
  private readonly silences: Silence[];

  constructor(nodes: number, isLeader: IsLeader, cuts: LinkCuts, due: Due) {
    this.isLeader = isLeader;
    this.cuts = cuts;
    this.due = due;
    this.silences = Array.from({ length: nodes }, () => ({
      heard: -1,
      isReached: false,
      lost: new Map(),
      arrived: new Map(),
    }));
  }

  /** `row` is the receiver's state before it handles the message. `isLeading` says that the sender leads. */
  message(message: MessageArrival, row: Rows[number], isLeading: boolean): void {
    const { kind, from, to, tick } = message;
    const silence = this.silences[to] as Silence;
    const { lost, arrived } = silence;
    if (kind === "lost") {
      const own = lost.get(from) ?? { count: 0, first: tick, isLeader: false };
      own.count++;
      own.isLeader ||= this.isLeader(message, row);
      lost.set(from, own);
    } else if (this.isLeader(message, row)) {
      silence.heard = tick;
      silence.isReached = false;
      lost.clear();
      arrived.clear();
    } else {
      silence.isReached ||= isLeading;
      arrived.set(tick, arrived.has(tick) ? null : message);
      if (arrived.size > LONGEST_TIMER + 1) arrived.delete(arrived.keys().next().value as number);
    }
  }

  /** Why a node's election timer runs out in a tick, in whole sentences. */
  whyRunsOut(node: number, tick: number): string[] {
    const { heard, isReached, lost, arrived } = this.silences[node] as Silence;
    const leaders = [...lost].filter(([, own]) => own.isLeader).sort(([a], [b]) => a - b);
    const senders = named(
      "node",
      leaders.map(([id]) => id),
    );
    // It may have led itself before.
    const never = leaders.length > 0 ? `has not heard from ${senders}` : "hears from no leader";
    const since = heard >= 0 ? `has heard from no leader since tick ${heard}` : never;
    const lack = isReached
      ? `has got no message that counts as a leader's sign of life${heard >= 0 ? ` since tick ${heard}` : ""}`
      : since;
    const count = leaders.reduce((sum, [, own]) => sum + own.count, 0);
    const what = count === 1 ? `message from ${senders} was` : `messages from ${senders} were`;
    const [only] = leaders.length === 1 ? leaders : [];
    const cut = only && this.cuts.at(only[0], node, tick);
    const because =
      cut && cut.from <= only[1].first
        ? `, because the link is cut in ${spanned("tick", cut.from, cut.until)}`
        : "";
    const silent = `Node ${node} ${lack}${count === 0 ? "" : `: ${count} ${what} lost${because}`}.`;
    // The deadline shows which tick restarted the timer, unless two ticks give the same.
    const [start = heard, ...others] = [heard, ...arrived.keys()].filter(
      (one) => this.due(node, one) === tick,
    );
    if (heard < 0 || start === heard || others.length > 0) return [silent];
    const cause = arrived.get(start);
    const by = cause ? `Node ${cause.from}'s ${cause.type}` : "A message";
    return [silent, `${by} restarted node ${node}'s timer in tick ${start}.`];
  }
}
