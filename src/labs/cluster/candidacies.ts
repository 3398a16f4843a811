import { isMessage, type MessageArrival, type RunEvent } from "../parts/events.ts";
import type { Episode, Rows } from "../parts/narration.ts";
import { compareNumbers } from "../parts/narration.ts";
import type { ElectionContext, ElectionListener } from "./cluster_narration.ts";
import {
  type Candidacy,
  type CandidacyTexts,
  electionsInWords,
  type Words,
} from "./elections_in_words.ts";

type Row = Rows[number];

interface Answer {
  readonly number: string;
  readonly isYes: boolean;
  /** Why support is refused, if the message says so. */
  readonly why?: Words;
}

/** How a lab describes candidates. Each stands in an election with a number, its term or ballot. */
export interface CandidacyWords extends CandidacyTexts {
  readonly leading: string;
  readonly seeking: string;
  /** The node's current number, for example `4` or `2.1`. */
  numberOf(row: Row): string;
  /** The number for which a message asks for support; null for other messages. */
  requestIn(message: MessageArrival): string | null;
  /** The answer to such a request: support or a refusal; null for other messages. */
  answerIn(message: MessageArrival): Answer | null;
  /** The sender's number in a message. A higher one ends the receiver's candidacy. */
  toldIn(message: MessageArrival): string | null;
  /** Why a node with this row must refuse a request; null if its row before does not say. */
  mustRefuse?(request: MessageArrival, row: Row): Words | null;
  /** Why a node with this row refuses support under a number; null if its row does not say. */
  hasRefused?(node: number, row: Row, number: string): Words | null;
}

/** Collects candidacies in labs whose elections have numbers: the terms of Raft, the ballots of Paxos. */
export class Candidacies implements ElectionListener {
  private readonly words: CandidacyWords;
  private readonly context: ElectionContext;
  private readonly all: Candidacy[] = [];
  /** By node: its latest candidacy, finished or not. */
  private readonly latest = new Map<number, Candidacy>();
  /** By node: its current candidacy. */
  private readonly open = new Map<number, Candidacy>();
  /** By open candidacy and receiver of its request: why the receiver must refuse. */
  private readonly refusing = new Map<Candidacy, Map<number, Words>>();
  /** By node, in the current step: the first sender of a higher number, or the leader with the node's own number. */
  private readonly told = new Map<number, { from: number; number: string }>();

  constructor(words: CandidacyWords, context: ElectionContext) {
    this.words = words;
    this.context = context;
  }

  event(event: RunEvent, rows: Rows): void {
    if (!isMessage(event)) return;
    const receiver = rows[event.to] ?? [];
    if (this.open.size > 0) {
      this.request(event, receiver);
      this.answer(event, rows[event.from] ?? []);
    }
    if (event.kind === "delivered") this.hear(event, receiver);
  }

  /** Whether a message ends the receiver's candidacy or leadership. */
  private hear(message: MessageArrival, receiver: Row): void {
    const { words, told } = this;
    const { from, to } = message;
    const role = receiver[0];
    if ((role !== words.leading && role !== words.seeking) || told.has(to)) return;
    const number = words.toldIn(message);
    if (number === null) return;
    const difference = compareNumbers(number, words.numberOf(receiver));
    const isRival = difference === 0 && this.context.contact.isLeader(message, receiver);
    if (difference > 0 || isRival) told.set(to, { from, number });
  }

  private request(message: MessageArrival, receiver: Row): void {
    const own = this.open.get(message.from);
    if (own === undefined || this.words.requestIn(message) !== own.number) return;
    if (message.kind === "lost") {
      own.lostRequests++;
      return;
    }
    const why = this.words.mustRefuse?.(message, receiver) ?? null;
    if (why === null) return;
    const refusing = this.refusing.get(own) ?? new Map();
    this.refusing.set(own, refusing.set(message.to, why));
  }

  private answer(message: MessageArrival, sender: Row): void {
    const { kind, from, to } = message;
    const own = this.open.get(to);
    if (own === undefined) return;
    const answer = this.words.answerIn(message);
    if (answer === null || answer.number !== own.number) return;
    const isLost = kind === "lost";
    if (!answer.isYes) {
      const known = answer.why ?? this.refusing.get(own)?.get(from);
      const why = known ?? this.words.hasRefused?.(from, sender, own.number) ?? null;
      own.refusals.push({ node: from, tick: message.tick, why, isLost });
      return;
    }
    if (isLost) {
      own.unheard.push(from);
      return;
    }
    // Support after the majority changes nothing.
    const isMajority = 1 + own.supporters.length > Math.floor(this.context.nodes / 2);
    if (!isMajority && !own.supporters.includes(from)) own.supporters.push(from);
  }

  whyLeadsNoMore(node: number): string | null {
    const told = this.told.get(node);
    if (told === undefined) return null;
    return `learns of ${this.words.noun} ${told.number} from node ${told.from}, and follows`;
  }

  step(step: number, before: Rows, rows: Rows): void {
    const { leading, seeking } = this.words;
    for (const [node, row] of rows.entries()) {
      const role = row[0];
      const isSeeking = role === seeking;
      const comesToLead = role === leading && before[node]?.[0] !== leading;
      let own = this.open.get(node);
      if (own === undefined && !isSeeking && !comesToLead) continue;
      const number = this.words.numberOf(row);
      if (isSeeking && own !== undefined && own.number !== number) {
        this.close(own, step, "timer");
        own = undefined;
      }
      if (own === undefined) {
        const isFirst = this.all.length === 0 && rows.length > 1;
        const isOnly = rows.filter(([other]) => other === seeking).length === 1;
        own = this.begin(node, number, step);
        if (isFirst && isOnly) own.why.push(`Timers differ: node ${node}'s ends first.`);
      }
      if (comesToLead) this.close(own, step, "won");
      else if (!isSeeking) {
        own.told = this.told.get(node) ?? null;
        this.close(own, step, "stepped down");
      }
    }
    this.told.clear();
  }

  private begin(node: number, number: string, from: number): Candidacy {
    const made: Candidacy = {
      node,
      number,
      from,
      until: from,
      why: this.whyStands(node, number, from),
      supporters: [],
      unheard: [],
      refusals: [],
      lostRequests: 0,
      end: "run over",
      told: null,
    };
    this.all.push(made);
    this.latest.set(node, made);
    this.open.set(node, made);
    return made;
  }

  private whyStands(node: number, number: string, tick: number): string[] {
    const { noun, under } = this.words;
    const stands = `stands for election ${under} ${noun} ${number}`;
    const last = this.latest.get(node);
    if (last !== undefined && last.until === tick && last.end === "timer") {
      return [
        `Node ${node} has not won ${noun} ${last.number}.`,
        `In tick ${tick} its election timer runs out again, and it ${stands}.`,
      ];
    }
    return [
      ...this.context.contact.whyRunsOut(node, tick),
      `In tick ${tick} its election timer runs out, and it ${stands}.`,
    ];
  }

  private close(candidacy: Candidacy, until: number, end: Candidacy["end"]): void {
    candidacy.until = until;
    candidacy.end = end;
    this.open.delete(candidacy.node);
    this.refusing.delete(candidacy);
  }

  end(steps: number): readonly Episode[] {
    for (const own of this.open.values()) own.until = steps;
    return electionsInWords(this.words, this.context, this.all);
  }
}
