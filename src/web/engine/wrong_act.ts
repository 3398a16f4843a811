import { finished } from "../../base/work.ts";
import { CauseFollower, type EventCause } from "../../diagnose/events/event_cause.ts";
import { type EventRecord, eventRecord, withoutNumber } from "../../diagnose/events/event_lines.ts";
import { type Action, actionsOf } from "../../diagnose/events/node_actions.ts";
import { ofPeer, valueClues } from "../../diagnose/events/value_clues.ts";
import { wrongEvent } from "../../diagnose/events/wrong_event.ts";
import { contentRuleOf, ruleOfEvent } from "../../diagnose/rules/event_rule.ts";
import { ruleOf as ruleWithId } from "../../diagnose/rules/rule_table.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import type { MessageSending } from "../../labs/parts/events.ts";
import { capital } from "../../labs/parts/narration.ts";
import { deedOf } from "../../report/runs/deed_words.ts";
import type { EventDifferenceDocument } from "../../report/runs/events_report.ts";
import {
  cluesInWords,
  doingInWords,
  foundationInWords,
  timerInWords,
} from "../../report/runs/events_words.ts";
import { shownRule } from "../model/shown_rule.ts";
import { leadingOf } from "../model/timeline.ts";
import { type Act, actsIn, actsOfStep, inStep, isSent, messageOf, same } from "./acts.ts";
import { explainedStory } from "./explained_story.ts";
import type { Said, WrongAct } from "./protocol.ts";
import { type Snapshot, sidesOf, snapshotOf } from "./snapshots.ts";

type First = EventDifferenceDocument;

/** Compares a right node with the program's at the listing's first wrong event. For a wrong timer, it looks at the event that sets the timer. */
export function wrongAct(
  scenario: Scenario,
  first: First,
  listing: readonly EventRecord[],
): WrongAct {
  const { lab } = scenario;
  const wrong = wrongEvent(first);
  const node = Number(actorOf(wrong));
  const cause = (first.foundation === null && first.timer?.cause) || first.cause;
  const tick = (first.foundation === null ? first.timer?.tick : null) ?? first.tick;
  const acts = actsIn(scenario, tick);
  const isOfAct = (one: Act) =>
    cause.event === null
      ? one.deeds.some((deed) => same(eventRecord(lab, deed), wrong))
      : one.cause !== null && same(eventRecord(lab, one.cause), cause.event);
  const index = first.foundation === null && lab.messages?.length ? acts.findIndex(isOfAct) : -1;
  const act = acts[index];
  const got = messageOf(act);
  const state = act?.before[node];
  const role = state?.[lab.scope.state] as string | undefined;
  // If the act changes the node's role, the bug may be in the code of either.
  const who = nounOf(lab, role === act?.after[node]?.[lab.scope.state] ? role : undefined);
  const all = acts.flatMap(({ cause, deeds }) => [cause ?? [], deeds].flat());
  const [right = [], own = []] = [
    all.map((one) => eventRecord(lab, one)),
    listing.filter((one) => one["tick"] === tick),
  ].map((events) => (act ? deedsAmong(lab, events, cause, node) : []));
  const [missing, added] = [without(right, own), without(own, right)];
  const [before, after] = snapshotsAround(scenario, act, index);
  const setter = act && setterOf(scenario, first);
  const earlier = setter?.action && !same(setter.action.cause, cause) ? setter : undefined;
  const { row_name } = lab.scope;
  const [entry, done] =
    lab.tracking?.name === "slot" ? ["a slot", "learned"] : ["an entry", "committed"];
  const facts = [
    ...cluesInWords(lab, first, valueClues(lab, first, state), "just before this event"),
    ...(added.length === 0 && areCommitted(lab, missing, own, before?.logs[node])
      ? [
          `each missing message is for ${entry} that ${row_name} ${node} has already ${done} in a right run`,
        ]
      : []),
    ...(earlier?.action
      ? [
          `a right ${row_name} takes this value from ${earlier.name}, and last set that in ${lab.step_name} ${earlier.action.tick}, when it ${doingInWords(row_name, earlier.action.cause)}`,
        ]
      : []),
  ];
  const said = { sentence: "", nodes: [node], messages: act?.deeds.filter(isSent) ?? [] };
  const places = missing
    .slice(0, 1)
    .flatMap((one) => entriesIn(lab, one, after?.logs[node]).slice(0, 1))
    .flatMap((entry) => entry?.place ?? []);
  const rules = ruleOfEvent(lab, first)
    .paths.flatMap((path) => shownRule(path) ?? [])
    .map((rule) => ({ title: "The rule", rule }));
  return {
    tick,
    event: act ? placeInStory(scenario, act) : null,
    heading: `${earlier ? `Look at where your program sets and uses ${earlier.column}` : headingOf(lab, first, cause, who)}.`,
    got:
      act && cause.event
        ? saidOf(lab, [got ? { ...cause.event, kind: "sent" } : cause.event])
        : null,
    handled: got,
    ...comparison(lab, first, act, { missing, added, kept: without(own, added) }),
    facts: facts.map((fact) => `${capital(fact)}.`),
    rules: first.expected === null || first.actual === null ? [] : rules,
    picture: after ? sidesOf(lab, [after, after], [said, said], places)[0] : null,
    planned: lab.cuts?.cutsIn(scenario) ?? [],
  };
}

/** What to call a node in a role. A role such as Looking is no noun. */
function nounOf({ scope }: Lab, role: string | undefined): string {
  if (role === undefined) return scope.row_name;
  if (role === leadingOf(scope)) return "leader";
  return role.endsWith("ing") ? scope.row_name : role.toLowerCase();
}

const actorOf = (event: EventRecord) => event["node"] ?? event["from"];

/** The events of a step that a node has because of `cause`. */
function deedsAmong(lab: Lab, events: readonly EventRecord[], cause: EventCause, node: number) {
  const follower = new CauseFollower(lab);
  return events.filter((event) => {
    const { by, event: behind } = follower.causeOf(event);
    follower.follow(event);
    const isOwn = actorOf(event) === node && !follower.isAction(event);
    return isOwn && by === cause.by && same(behind, cause.event);
  });
}

/** The events that `others` lack. One that comes twice must come twice there too. */
function without(events: readonly EventRecord[], others: readonly EventRecord[]) {
  const left = Map.groupBy(others, withoutNumber);
  return events.filter((one) => left.get(withoutNumber(one))?.pop() === undefined);
}

/** The cluster before and after an act; neither if it is too large to watch. */
function snapshotsAround(scenario: Scenario, act: Act | undefined, index: number): Snapshot[] {
  const found: Snapshot[] = [];
  if (!act?.after.length) return found;
  inStep(scenario, act.step, (run) =>
    actsOfStep(run, scenario.lab, (ended) => {
      if (ended === index - 1 || ended === index) found.push(snapshotOf(run, scenario.lab));
    }),
  );
  return found;
}

function headingOf(lab: Lab, first: First, { by, event }: EventCause, who: string): string {
  const { foundation, timer, expected, actual } = first;
  if (actual === null) return "Check why your listing ends here";
  if (expected === null) return "Check why your listing goes on after the end of the run";
  if (foundation?.kind === "generator") return "Look at your random numbers";
  if (foundation !== null || by === "arrival") return "Look at how your network delivers messages";
  const wrong = wrongEvent(first);
  if (wrong["kind"] === "timer" && !timer?.cause) {
    return `Look at how a ${who} sets and checks its ${wrong["timer"]} timer`;
  }
  if (by === "message") return `Look at how a ${who} handles ${event?.["type"]}`;
  if (by === "command") return "Look at how your program takes a command";
  return by === "timer"
    ? `Look at what a ${who} does when its ${event?.["timer"]} timer runs out`
    : `Look at what a ${who} does in each ${lab.step_name}`;
}

/** The first of some events in words, and the first messages among them. */
function saidOf(lab: Lab, events: readonly EventRecord[]): Said {
  const sent = events.filter(({ kind }) => kind === "sent") as unknown as MessageSending[];
  return {
    sentence: `${capital(deedOf(lab, events[0] ?? {}))}.`,
    nodes: [],
    messages: sent,
  };
}

/** What only the right node does, and what only the program's does. `kept` are the events that both have in the act. */
function comparison(
  lab: Lab,
  first: First,
  act: Act | undefined,
  { missing, added, kept }: { missing: EventRecord[]; added: EventRecord[]; kept: EventRecord[] },
): Pick<WrongAct, "right" | "own"> {
  const { expected, actual, timer, foundation } = first;
  const say = (sentence: string): Said => ({ sentence, nodes: [], messages: [] });
  const next = (event: EventRecord | null, none: string): Said => {
    if (event === null) return say(none);
    const said = saidOf(lab, [event]);
    const isOfMessage = event["contents"] !== undefined;
    return {
      ...said,
      sentence: `Next, in ${lab.step_name} ${event["tick"]}: ${said.sentence}`,
      messages: isOfMessage ? [event as unknown as MessageSending] : [],
    };
  };
  const ended = "Your listing has ended.";
  if (foundation)
    return { right: null, own: say(`${capital(foundationInWords(lab, foundation))}.`) };
  if (timer && actual !== null) {
    const name = wrongEvent(first)["timer"];
    const column = lab.timers?.find((one) => one.name === name)?.deadline ?? "";
    const [was, is] = [act?.before, act?.after].map((all) => all?.[act?.node ?? -1]?.[column]);
    const does = was === is ? `Leaves its ${name} timer alone` : `Restarts its ${name} timer`;
    return {
      right:
        timer.cause && is !== undefined
          ? say(`${does}: it runs until ${lab.step_name} ${is}.`)
          : null,
      own: say(`The ${name} timer is wrong: ${timerInWords(lab, timer)}.`),
    };
  }
  if (missing.length + added.length === 0) {
    return { right: next(expected, "The run has ended."), own: next(actual, ended) };
  }
  const rest = kept.length === 1 ? "other event here is" : `other ${kept.length} events here are`;
  const sideOf = (events: EventRecord[], others: EventRecord[], who: string) => {
    if (events.length > 0) return saidOf(lab, events);
    const messages = others.length === 1 ? "message" : `${others.length} messages`;
    const what = others.every(({ kind }) => kind === "sent")
      ? `send the ${messages} that ${who} sends`
      : `do what ${who} does`;
    return say(`Doesn't ${what}.${kept.length === 0 ? "" : ` Its ${rest} the same.`}`);
  };
  if (missing.length === 0 && kept.length === 1 && actual !== null) {
    // One answer beside two shows at once that the program goes on where it should stop.
    const [right, more] = [saidOf(lab, kept), saidOf(lab, added)];
    return {
      right: { ...right, sentence: `${right.sentence} It has no other event here.` },
      own: { ...more, sentence: `The same, and also: ${more.sentence}` },
    };
  }
  return {
    right: sideOf(missing, added, "yours"),
    own: actual === null ? say(ended) : sideOf(added, missing, `a right ${lab.scope.row_name}`),
  };
}

/** The entries of a log that a message is about; undefined for one that the log lacks. */
function entriesIn({ tracking }: Lab, event: EventRecord, log: Snapshot["logs"][number] = []) {
  const ids = event["kind"] === "sent" && tracking?.ofMessage(event as unknown as MessageSending);
  return (ids || []).map((id) => log.find((one) => one.id === id));
}

/** Whether the missing messages, and only they, are about entries that the node had committed before it acted. */
function areCommitted(
  lab: Lab,
  missing: readonly EventRecord[],
  kept: readonly EventRecord[],
  log: Snapshot["logs"][number] | undefined,
): boolean {
  const isCommitted = (event: EventRecord) => {
    const entries = entriesIn(lab, event, log);
    return entries.length > 0 && entries.every((one) => one?.isCommitted);
  };
  // Without others of their type, nothing sets the missing ones apart.
  const others = kept.filter(({ type }) => type === missing[0]?.["type"]);
  return others.length > 0 && missing.every(isCommitted) && !others.some(isCommitted);
}

/** If the wrong value is copied from the node's state: that field, and the act of a right run that last sets it. */
function setterOf(scenario: Scenario, first: First) {
  const { lab } = scenario;
  const rule = contentRuleOf(lab, first);
  const { seq, to, from } = first.expected ?? {};
  const carried = first.members[0]?.member.split(".")[1];
  const names = [carried, `${carried}_index`];
  const column = rule?.column ?? lab.scope.columns.find(({ name }) => names.includes(name))?.name;
  if (column === undefined || !(rule?.column || rule?.isDumped)) return undefined;
  let [name, action]: [string, Action | undefined] = [column, undefined];
  const watched = { node: Number(from), column, step: first.tick };
  let last: Action | undefined;
  const actions = finished(
    actionsOf(scenario, watched, 0, (sent, until) => {
      if (sent["seq"] === seq) last = until.at(-1);
    }),
  );
  let known: string | undefined;
  for (const one of actions.slice(0, actions.indexOf(last as Action) + 1)) {
    const [field, value] = one.value === null ? [name, known] : ofPeer(column, one.value, to);
    // A rule may also set the value that it had.
    const isOfPeer = field === column || one.cause.event?.["from"] === to;
    const isSet =
      value !== known ||
      (one.cause.section === ruleWithId(rule.steps[0] ?? "#")?.section && isOfPeer);
    if (isSet && known !== undefined) action = one;
    [name, known] = [field, value];
  }
  return action && { column, name, action };
}

/** The place of an act's event among those that Explore tells of its step; null for the first. */
function placeInStory(scenario: Scenario, act: Act): number | null {
  const { events } = explainedStory(scenario, act.step, act.step);
  const told = events.filter(({ step }) => step === act.step);
  const handled = messageOf(act)?.seq;
  // An event of the node's own, such as its election, tells more than the message that causes it.
  const kinds = act.deeds.map(({ kind }) => kind);
  const own = told.findLastIndex(
    ({ kind, nodes }) => kinds.includes(kind) && nodes.includes(act.node),
  );
  const at = told.findIndex(({ messages }) => messages.some(({ seq }) => seq === handled));
  const shown = own < 0 ? at : own;
  return shown > 0 ? shown : null;
}
