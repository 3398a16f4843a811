import { LIMITS } from "../../base/limits.ts";
import type { Lab, Run, Scenario } from "../lab.ts";
import {
  isMessage,
  isTimer,
  kindOf,
  type LabEvent,
  type LocalEvent,
  type MessageArrival,
  type TimerExpiry,
} from "../parts/events.ts";
import { capital, named } from "../parts/narration.ts";
import type { AskedEvent } from "../parts/reasons.ts";
import type { DecidedRequest } from "../parts/telling.ts";
import {
  type CausedEvent,
  causedStep,
  changedColumns,
  type Effect,
  isRightRun,
  type ScopeRows,
  WATCHED_NODES,
} from "./causes.ts";
import { type LogChange, LogTails, tailOf } from "./log_tails.ts";

/** An event of a run, described for a person. */
export interface ToldEvent {
  readonly step: number;
  /** The kind of the event, the type of its message, or the state that its nodes get into. */
  readonly kind: string;
  /** For example `Node 1 asks nodes 0 and 2 for a vote in term 1.` */
  readonly sentence: string;
  /** Equal for events that do the same, whenever and for whatever reason. Absent for messages. */
  readonly deed?: string;
  /** The two parts of the sentence, if a message makes a leader commit or wait. */
  readonly parts?: readonly [arrival: string, outcome: string];
  /** The nodes that act. */
  readonly nodes: readonly number[];
  /** The messages of the event: one node's message to one or more others. Empty for other events. */
  readonly messages: readonly MessageArrival[];
  /** The changes that it makes. They may be in later steps, when its messages arrive. */
  readonly effects: readonly Effect[];
  /** Whether a leader still can't commit an entry that a majority has. */
  readonly isWaiting?: boolean;
  /** Whether the first message's receiver doesn't take it for one from its leader. */
  readonly isStale?: boolean;
  /** Whether that receiver lacks the entry after which the message continues. */
  readonly isUnfit?: boolean;
  /** The place in the log that a message or its outcome is about. */
  readonly place?: number | null;
  /** The message that makes a node change its state, if an earlier event tells it. */
  readonly causes?: readonly MessageArrival[];
  /** Whether it only tells how the previous event changes the logs. */
  readonly isSequel?: boolean;
}

/** The events in the steps from <= step < until. */
export interface ToldEvents {
  readonly from: number;
  readonly until: number;
  readonly events: readonly ToldEvent[];
  /** The ends of the nodes' logs: before these steps, and whenever one changes. */
  readonly logs: readonly LogChange[];
}

/** What decides the reason for an event. */
export function askedOf(event: ToldEvent): AskedEvent {
  const { kind, messages, effects, isWaiting, isStale, isUnfit } = event;
  const columns = [
    ...(isWaiting ? ["waiting"] : []),
    ...(isStale ? ["stale"] : []),
    ...(isUnfit ? ["unfit"] : []),
    ...(messages[0]?.contents["entries"] ? ["entries"] : []),
    ...refusalsIn(messages[0] ?? {}),
    ...effects.flatMap(({ replaces, changes }) => [
      ...(replaces === null ? [] : ["replaces"]),
      ...changes.flatMap(({ name, before }) => [name, `was-${before}`]),
    ]),
  ];
  return { kind: messages[0]?.kind === "lost" ? "lost" : kind, columns };
}

/** Lists the flags that are false in a message: `ok` gives `not-ok`. */
export function refusalsIn(message: object): string[] {
  const { contents = {} } = message as Partial<MessageArrival>;
  return Object.keys(contents).flatMap((name) => (contents[name] === false ? `not-${name}` : []));
}

/** A message that is repeated within this many steps isn't told again. Leaders send heartbeats every 50 ticks. */
const REPEATED = 120;
/** No message takes more steps. */
const LONGEST_WAY = 3;
/** Begin this many steps earlier, to know which nodes have heard from a leader. No election timer runs longer. */
const HEARD = 300;
/** The shortest election timer. If one expires sooner after a leader's message, that message didn't reset it. */
const SHORTEST_TIMER = 150;

/** An event that may still get more messages that were sent together. */
interface OpenEvent extends ToldEvent {
  readonly messages: MessageArrival[];
  readonly effects: Effect[];
  /** Makes the sentence from the names of the receivers. */
  readonly say: ((to: string) => string) | null;
  /** For example `Message from tick 0: ` if the sender's state has changed since; otherwise empty. */
  readonly origin: string;
  /** A sentence about entries that a leader commits or can't commit yet; otherwise empty. */
  readonly outcome: string;
}

/**
 * Tells a run from a step on, up to LIMITS.told_events and LIMITS.told_messages, without repetitions. If `isPart`, it also leaves out
 * what the story from the beginning has told before, so that each event has the same place in its step. Throws a WorkLimitError.
 */
export function toldEvents(scenario: Scenario, from: number, isPart = false): ToldEvents {
  const run = scenario.start();
  const runTo = (step: number, make: () => void) => {
    while (run.step_index < Math.min(step, run.steps)) make();
  };
  runTo(from - HEARD, () => run.step());
  const teller = new Teller(scenario, run);
  // Telling the steps before takes too long in a large cluster.
  const lead = isPart && run.scope().length <= WATCHED_NODES ? REPEATED + LONGEST_WAY : 0;
  runTo(from - lead, () => teller.listen());
  runTo(from, () => teller.step());
  const [begun, before] = [run.messages, teller.count];
  teller.logs.look(run, scenario.lab, from - 1);
  let until = from;
  while (run.step_index < run.steps) {
    const isFull =
      teller.count - before >= LIMITS.told_events || run.messages - begun >= LIMITS.told_messages;
    if (isFull && until > from) break;
    teller.step();
    until = run.step_index;
  }
  run.release?.();
  const events = teller.told(!isPart && from > 0).slice(before);
  return { from, until, events, logs: teller.logs.changes };
}

class Teller {
  private readonly scenario: Scenario;
  private readonly lab: Lab;
  private readonly run: Run;
  readonly logs = new LogTails();
  private readonly events: OpenEvent[] = [];
  private readonly state: number;
  /** After the last step. */
  private latest: ScopeRows;
  /** By node: the last leader that it heard from, and when. */
  private readonly heard = new Map<number, { readonly from: number; readonly tick: number }>();
  /** Nodes that have since got a message which may be from a leader, but doesn't restart their timer. */
  private readonly reached = new Set<number>();
  /** By node: the step in which its state last changed. */
  private readonly moved = new Map<number, number>();
  /** By number of a message: the one that its sender had just handled. */
  private readonly decided = new Map<number, DecidedRequest>();
  /** By link and words: when the message was last sent, and whether it arrived. */
  private readonly said = new Map<string, { step: number; kind: string }>();
  /** By sending: the receivers of its copies that are lost, or that arrived before the telling began. */
  private readonly apart = new Map<string, number[]>();
  /** Open events by sender, time and words. */
  private readonly open = new Map<string, OpenEvent>();
  /** The told events for the events of the latest step. */
  private readonly tellers = new Map<CausedEvent, OpenEvent>();
  /** Events whose effects have been told. */
  private readonly explained = new Set<CausedEvent>();

  constructor(scenario: Scenario, run: Run) {
    const { lab } = scenario;
    this.scenario = scenario;
    this.lab = lab;
    this.run = run;
    this.state = lab.scope.columns.findIndex(({ name }) => name === lab.scope.state);
    this.latest = run.scope();
  }

  get count(): number {
    return this.events.length;
  }

  /** Makes a step without telling it, to collect what later events need. */
  listen(): void {
    const { run } = this;
    const isWatched = this.latest.length <= WATCHED_NODES;
    let asked: DecidedRequest | undefined;
    run.observe((event) => {
      if (!isMessage(event)) return;
      this.hear(event);
      if (!isWatched) return;
      this.setApart(event);
      if (event.kind === "delivered") asked = this.decide(event, run.scope()[event.to] ?? []);
    });
    if (isWatched) run.observeSends?.(({ seq }) => asked && this.decided.set(seq, asked));
    const step = run.step_index;
    run.step();
    run.observeSends?.(null);
    const before = this.latest;
    this.latest = run.scope();
    this.move(step, before);
  }

  private setApart(message: MessageArrival): void {
    const key = sendingOf(message);
    this.apart.set(key, [...(this.apart.get(key) ?? []), message.to]);
  }

  private move(step: number, before: ScopeRows): void {
    for (const node of this.latest.keys()) {
      if (this.stateIn(this.latest, node) !== this.stateIn(before, node))
        this.moved.set(node, step);
    }
  }

  step(): void {
    const { run, lab } = this;
    const step = run.step_index;
    const before = this.latest;
    const events = causedStep(run, this.scenario);
    const after = run.scope();
    this.latest = after;
    if (events.length > 0) this.logs.look(run, lab, step);
    if (lab.scope.message_types.length === 0) {
      this.operation(step, events, before, after);
      return;
    }
    const actors = new Set<number>();
    this.tellers.clear();
    for (const caused of events) {
      const { event } = caused;
      if (isMessage(event)) {
        const wrong = this.wrongly(event, caused);
        // The decision explains the change, not the request.
        const effects = wrong === null ? [] : this.effectsOf(caused);
        this.message(event, caused);
        if (wrong !== null) this.add(event.type, step, wrong, [event.to], effects);
      } else {
        const told = isTimer(event)
          ? this.timer(event, this.stateIn(before, event.node), this.stateIn(after, event.node))
          : this.localWords(event, caused);
        if (told === null) continue;
        actors.add(event.node);
        const putOff = isTimer(event) ? this.putOff(event) : "";
        const runsOut = `${this.lab.scope.row_name} ${event.node}'s election timer runs out`;
        const words = putOff === "" ? told : runsOut;
        const [nodes, effects] = [[event.node], this.effectsOf(caused)];
        const end = `${putOff}. ${outcomeOf(caused)}`.trimEnd();
        const kind = isTimer(event) ? null : kindOf(lab.events, event);
        // A command is the same deed at any place of the log.
        const deed = deedOf(kind?.begins ? [nodes, kind.mark(event as LabEvent).label] : event);
        this.add(event.kind, step, words, nodes, effects, end, deed);
      }
    }
    this.changes(step, before, after, actors, events);
    // Do this last: messages that arrive in the step in which their sender changes belong to its old state.
    this.move(step, before);
  }

  /** Tells a step of a lab without messages. Cuts and heals come before the operation. */
  private operation(
    step: number,
    events: readonly CausedEvent[],
    before: ScopeRows,
    after: ScopeRows,
  ): void {
    const moved = this.changes(step, before, after, new Set(), []);
    const effects = after.flatMap((row, node): Effect[] => {
      const changes = changedColumns(this.lab, before[node], row).filter(
        ({ name }) => name !== this.lab.scope.state,
      );
      return changes.length === 0
        ? []
        : [{ step, node, changes, replaces: null, ...tailOf(this.run, this.lab, node, row) }];
    });
    for (const event of moved) {
      event.effects.push(...effects.filter(({ node }) => event.nodes.includes(node)));
    }
    const others = effects.filter(({ node }) => !moved.some(({ nodes }) => nodes.includes(node)));
    for (const caused of events) {
      const { event } = caused;
      const words = isMessage(event) || isTimer(event) ? null : this.localWords(event, caused);
      if (words === null) continue;
      this.add(event.kind, step, words, [(event as LocalEvent).node], others, ".", deedOf(event));
    }
  }

  private localWords(
    event: Exclude<LocalEvent, TimerExpiry>,
    { words }: CausedEvent,
  ): string | null {
    return words === undefined ? kindOf(this.lab.events, event).words(event) : words;
  }

  /** An excerpt's events are read one by one, so each says if its message went to more nodes than it names. */
  told(isExcerpt: boolean): ToldEvent[] {
    const nodes = this.latest.length;
    return this.events.map(({ say, origin, outcome, ...event }) => {
      if (say === null) return event;
      const { messages } = event;
      const to = [...new Set(messages.map((message) => message.to))].sort((a, b) => a - b);
      const isAll = to.length > 1 && to.length === nodes - 1;
      const words = say(isAll ? "all others" : named(this.lab.scope.row_name, to));
      const lost = messages.length === 1 ? "the message is lost" : "the messages are lost";
      // A refusal names two messages, so "the message" could be either.
      const loss =
        refusalsIn(messages[0] ?? {}).length > 0 ? ". The refusal is lost" : `, but ${lost}`;
      const end = messages[0]?.kind === "lost" ? loss : "";
      const count = messages.length > to.length ? ` (${messages.length} messages)` : "";
      const [first] = messages as [MessageArrival];
      const apart = (isExcerpt && this.apart.get(sendingOf(first))) || [];
      const isPartial = to.length < nodes - 1 && new Set([...to, ...apart]).size === nodes - 1;
      const all = isPartial ? ` (sent to all others in ${this.lab.step_name} ${first.sent})` : "";
      const parts = [`${capital(origin + words)}${all || count}${end}.`, outcome] as const;
      return outcome === ""
        ? { ...event, sentence: parts[0] }
        : { ...event, sentence: parts.join(" "), parts };
    });
  }

  private stateIn(rows: ScopeRows, node: number): string {
    return String(rows[node]?.[this.state]);
  }

  /** The effect of the event's cause, unless it has already been told. */
  private effectsOf({ cause }: CausedEvent): Effect[] {
    if (cause.effect === null || this.explained.has(cause)) return [];
    this.explained.add(cause);
    return [cause.effect];
  }

  private hear(message: MessageArrival): void {
    const { kind, from, to, tick, sent } = message;
    if (kind === "lost") return;
    const leading = this.lab.scope.columns[this.state]?.values?.at(-1);
    if (this.lab.telling?.isLeader?.(message, this.latest[to] ?? [])) {
      this.heard.set(to, { from, tick });
      this.reached.delete(to);
    } else if (this.stateIn(this.latest, from) === leading || (this.moved.get(from) ?? -1) > sent) {
      this.reached.add(to);
    }
  }

  private decide(request: MessageArrival, row: ScopeRows[number]): DecidedRequest {
    const { bugs = [] } = this.scenario;
    return { request, row, bugs };
  }

  /** Tells a request that a node grants against the rules, when it does so; null for other messages. */
  private wrongly(message: MessageArrival, { known, effect, answers }: CausedEvent): string | null {
    const decided = this.decide(message, known.receiver);
    for (const seq of answers) this.decided.set(seq, decided);
    if (effect === null || message.type !== this.lab.telling?.request) return null;
    const words = this.lab.telling?.wrongly?.(decided, effect.changes) ?? null;
    return words === null ? null : `${this.lab.scope.row_name} ${message.to} ${words}`;
  }

  private message(message: MessageArrival, caused: CausedEvent): void {
    const { kind, from, to, sent, tick, type } = message;
    const { telling, scope } = this.lab;
    this.hear(message);
    if (kind === "lost" && this.latest.length <= WATCHED_NODES) this.setApart(message);
    const asked = this.decided.get(message.seq);
    const decided = asked?.request.from === to && asked.request.to === from ? asked : undefined;
    const isOtherState = caused.effect?.changes.some(({ name }) => name === scope.state) === true;
    const wordsTo = (others: string): string | null => {
      if (telling === undefined) return `sends ${others} a ${type}`;
      const words = telling.message(message, others, { ...caused.known, decided });
      // Leave out a plain answer, unless it has an effect that no other event explains.
      const isTold = words !== null || caused.effect === null || isOtherState;
      return isTold ? words : `answers ${others} (${type})`;
    };
    const words = wordsTo("");
    if (words === null) return;
    const link = `${from} ${to} ${words}`;
    const last = this.said.get(link);
    this.said.set(link, { step: tick, kind });
    const isRepeated = last !== undefined && last.kind === kind && tick - last.step < REPEATED;
    // A leader acts on each refusal that reaches it, though no column shows that.
    const isRefusal = kind === "delivered" && refusalsIn(message).length > 0;
    if (isRepeated && caused.effect === null && !isRefusal) return;
    const effects = this.effectsOf(caused);
    const key = `${from} ${sent} ${kind} ${words}`;
    const together = this.open.get(key);
    if (together !== undefined) {
      together.messages.push(message);
      together.effects.push(...effects);
      if (together.step === tick) this.tellers.set(caused, together);
      return;
    }
    // "Votes for" belongs to the step in which the vote is given. Here it would read like a second one.
    const arrival = telling?.arrival?.(message) ?? null;
    const say = (others: string) => arrival ?? `${scope.row_name} ${from} ${wordsTo(others)}`;
    const outcome = outcomeOf(caused);
    const isOld = arrival === null && (this.moved.get(from) ?? -1) > sent;
    const origin = isOld ? `Message from ${this.lab.step_name} ${sent}: ` : "";
    const { isWaiting, place } = caused;
    const row = caused.known.receiver.length > 0 ? caused.known.receiver : this.latest[to];
    const isStale = telling?.isLeader?.(message, row ?? []) === false;
    const isUnfit = telling?.isUnfit?.(message, caused.known.receiver) === true;
    const told = { sentence: "", say, origin, outcome, isWaiting, isStale, isUnfit, place };
    const made = { step: tick, kind: type, nodes: [from], messages: [message], effects, ...told };
    this.open.set(key, made);
    this.tellers.set(caused, made);
    this.events.push(made);
  }

  private timer(event: TimerExpiry, before: string, after: string): string | null {
    const { telling, scope } = this.lab;
    const who = `${scope.row_name} ${event.node}`;
    if (telling === undefined) return `${who} has its ${event.timer} timer run out`;
    const heard = event.timer === "election" ? this.heard.get(event.node) : undefined;
    const isLong = heard !== undefined && event.tick - heard.tick >= SHORTEST_TIMER;
    const noLeader = isLong
      ? `has heard from no leader since ${this.lab.step_name} ${heard.tick}`
      : "hears from no leader";
    const isReached = this.reached.has(event.node);
    const why = isReached ? "times out" : noLeader;
    const words = telling.timer(event, before, after, why, isRightRun(this.scenario));
    if (words === null) return null;
    const isSince = isReached && isLong && this.dueOf(event, heard.tick) === event.tick;
    const since = `. A leader last restarted its timer in ${this.lab.step_name} ${heard?.tick}`;
    return `${who} ${words}${isSince ? since : ""}`;
  }

  /** The reason why an election timer shouldn't have run out yet: its node has heard from a leader. Empty if there is none. */
  private putOff(event: TimerExpiry): string {
    const { telling, scope, step_name } = this.lab;
    const heard = event.timer === "election" ? this.heard.get(event.node) : undefined;
    if (telling === undefined || heard === undefined || event.tick - heard.tick >= SHORTEST_TIMER) {
      return "";
    }
    return this.dueOf(event, heard.tick) > event.tick
      ? `, though it heard from ${scope.row_name} ${heard.from} in ${step_name} ${heard.tick}`
      : "";
  }

  /** When a timer runs out that is reset in `tick`. */
  private dueOf({ timer, node }: TimerExpiry, tick: number): number {
    const form = this.lab.timers?.find(({ name }) => name === timer);
    return form?.due?.(this.scenario.values, node, tick) ?? 0;
  }

  /** Tells state changes that no event explains. */
  private changes(
    step: number,
    before: ScopeRows,
    after: ScopeRows,
    actors: ReadonlySet<number>,
    events: readonly CausedEvent[],
  ): OpenEvent[] {
    const { telling, scope } = this.lab;
    const hidden = this.run.hidden?.() ?? [];
    const changed = new Map<
      string,
      {
        state: string;
        words: readonly [one: string, several: string, reason?: string];
        nodes: number[];
        effects: Effect[];
        after: OpenEvent | undefined;
      }
    >();
    for (const [node, row] of after.entries()) {
      const state = this.stateIn(after, node);
      if (state === this.stateIn(before, node) || actors.has(node)) continue;
      const cause = events.findLast(
        ({ effect }) =>
          effect?.node === node && effect.changes.some(({ name }) => name === scope.state),
      );
      const words = telling?.became?.({
        cause: cause?.event ?? null,
        before: before[node] ?? [],
        after: row,
        hidden: hidden[node] ?? [],
      }) ??
        telling?.states[state] ?? [`is now ${state}`, `are now ${state}`];
      const key = words.join();
      const told = changed.get(key) ?? { state, words, nodes: [], effects: [], after: undefined };
      changed.set(key, told);
      told.nodes.push(node);
      if (cause === undefined) continue;
      told.effects.push(...this.effectsOf(cause));
      told.after = this.tellers.get(cause.cause);
    }
    return [...changed.values()].map(({ state, words, nodes, effects, after: cause }) => {
      const [one, several, reason] = words;
      const told = `${named(scope.row_name, nodes)} ${nodes.length === 1 ? one : several}`;
      const made = this.add(state, step, told, nodes, effects, reason ? `: ${reason}.` : ".");
      // Put the change of a single node directly after its cause.
      if (cause !== undefined && nodes.length === 1) {
        this.events.pop();
        this.events.splice(this.events.lastIndexOf(cause) + 1, 0, made);
      }
      return made;
    });
  }

  private add(
    kind: string,
    step: number,
    words: string,
    nodes: readonly number[],
    effects: readonly Effect[],
    end = ".",
    deed = words,
  ): OpenEvent {
    const own = { messages: [], effects: [...effects], say: null, origin: "", outcome: "" };
    const made = { step, kind, sentence: capital(words) + end, deed, nodes, ...own };
    this.events.push(made);
    return made;
  }
}

/** Equal for the copies of a message that a node sends to several others. */
const sendingOf = ({ from, sent, type, contents }: MessageArrival): string =>
  JSON.stringify([from, sent, type, contents]);

const deedOf = (event: object): string => JSON.stringify({ ...event, tick: null });

/** The sentence about commits that follows the event's own; empty if there is none. */
function outcomeOf({ outcome }: CausedEvent): string {
  return outcome === null ? "" : `${outcome}.`;
}
