import { compareDottedNumbers } from "../../base/text/dotted_numbers.ts";
import { isMessage, type MessageArrival, type RunEvent } from "../parts/events.ts";
import type { Episode, NodeRows } from "../parts/narration.ts";
import type { ElectionContext, ElectionListener } from "./cluster_narration.ts";
import { type Candidacy, type CandidacyTexts, describeElections } from "./describe_elections.ts";

type Row = NodeRows[number];

interface VoteReply {
  readonly number: string;
  readonly isYes: boolean;
}

/** Reads candidacies from a lab's states and messages. A "number" is a term or ballot. */
export interface CandidacyAdapter extends CandidacyTexts {
  readonly leading: string;
  readonly candidateRole: string;
  /** Returns the node's current term or ballot, such as `4` or `2.1`. */
  numberOf(row: Row): string;
  /** Returns the term or ballot of a vote request; null for other messages. */
  requestIn(message: MessageArrival): string | null;
  /** Reads the reply to a vote request; null for other messages. */
  replyIn(message: MessageArrival): VoteReply | null;
  /**
   * Returns the term or ballot that a message reveals. A higher one ends the receiver's candidacy.
   */
  reportedIn(message: MessageArrival): string | null;
  /** Whether only leaders send this message. Absent if candidates never share a term or ballot. */
  isFromLeader?(message: MessageArrival): boolean;
}

/**
 * Collects the candidacies in a run, for labs with numbered elections: Raft terms, Paxos ballots.
 */
export class Candidacies implements ElectionListener {
  private readonly adapter: CandidacyAdapter;
  private readonly context: ElectionContext;
  private readonly all: Candidacy[] = [];
  /** Each node's current candidacy. */
  private readonly open = new Map<number, Candidacy>();
  /** By node: the first term or ballot received in this step that would make it step down. */
  private readonly reported = new Map<number, string>();

  constructor(adapter: CandidacyAdapter, context: ElectionContext) {
    this.adapter = adapter;
    this.context = context;
  }

  event(event: RunEvent, rows: NodeRows): void {
    if (!isMessage(event)) return;
    const receiver = rows[event.to] ?? [];
    if (this.open.size > 0) {
      this.recordRequest(event);
      this.recordReply(event);
    }
    if (event.kind === "delivered") this.recordRival(event, receiver);
  }

  /** Records the message's term or ballot if it ends the receiver's candidacy or leadership. */
  private recordRival(message: MessageArrival, receiver: Row): void {
    const { adapter, reported } = this;
    const { to } = message;
    const role = receiver[0];
    if ((role !== adapter.leading && role !== adapter.candidateRole) || reported.has(to)) return;
    const number = adapter.reportedIn(message);
    if (number === null) return;
    const difference = compareDottedNumbers(number, adapter.numberOf(receiver));
    const isRival = difference === 0 && adapter.isFromLeader?.(message) === true;
    if (difference > 0 || isRival) reported.set(to, number);
  }

  private recordRequest(message: MessageArrival): void {
    const candidacy = this.open.get(message.from);
    if (message.kind !== "lost" || candidacy === undefined) return;
    if (this.adapter.requestIn(message) === candidacy.number) candidacy.lostRequests++;
  }

  private recordReply(message: MessageArrival): void {
    const candidacy = this.open.get(message.to);
    const reply = candidacy && this.adapter.replyIn(message);
    if (!candidacy || reply?.number !== candidacy.number) return;
    if (!reply.isYes) candidacy.refusals++;
    else if (message.kind === "lost") candidacy.lostSupport++;
    // Votes beyond a majority aren't counted.
    else if (1 + candidacy.supporters.size <= Math.floor(this.context.nodes / 2)) {
      candidacy.supporters.add(message.from);
    }
  }

  step(step: number, before: NodeRows, rows: NodeRows): void {
    const { leading, candidateRole } = this.adapter;
    for (const [node, row] of rows.entries()) {
      const role = row[0];
      const isCandidate = role === candidateRole;
      const becomesLeader = role === leading && before[node]?.[0] !== leading;
      let candidacy = this.open.get(node);
      if (candidacy === undefined && !isCandidate && !becomesLeader) continue;
      const number = this.adapter.numberOf(row);
      if (isCandidate && candidacy !== undefined && candidacy.number !== number) {
        this.close(candidacy, step, "timer");
        candidacy = undefined;
      }
      candidacy ??= this.begin(node, number, step);
      if (becomesLeader) this.close(candidacy, step, "won");
      else if (!isCandidate) {
        candidacy.reported = this.reported.get(node) ?? null;
        this.close(candidacy, step, "stepped down");
      }
    }
    this.reported.clear();
  }

  private begin(node: number, number: string, from: number): Candidacy {
    const candidacy: Candidacy = {
      node,
      number,
      from,
      until: from,
      supporters: new Set(),
      lostSupport: 0,
      refusals: 0,
      lostRequests: 0,
      end: "run over",
      reported: null,
    };
    this.all.push(candidacy);
    this.open.set(node, candidacy);
    return candidacy;
  }

  private close(candidacy: Candidacy, until: number, end: Candidacy["end"]): void {
    candidacy.until = until;
    candidacy.end = end;
    this.open.delete(candidacy.node);
  }

  end(steps: number): readonly Episode[] {
    for (const candidacy of this.open.values()) candidacy.until = steps;
    return describeElections(this.adapter, this.context, this.all);
  }
}
