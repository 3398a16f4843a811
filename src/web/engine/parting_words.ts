import { plural } from "../../base/text/plural.ts";
import { differingMembers, eventRecord, withoutNumber } from "../../diagnose/events/event_lines.ts";
import { NEVER } from "../../labs/cluster/election_deadline.ts";
import { HIDDEN_IN_WORDS } from "../../labs/cluster/hidden_in_words.ts";
import type { Lab, Run, ScopeValue } from "../../labs/lab.ts";
import { isMessage, isTimer, type RunEvent } from "../../labs/parts/events.ts";
import { capital, compareNumbers, named } from "../../labs/parts/narration.ts";
import { reasonOf } from "../../labs/parts/reasons.ts";
import { entryNames } from "../../labs/trace/committed_entries.ts";
import { valueInWords } from "../../labs/trace/consequences.ts";
import { refusalsIn } from "../../labs/trace/told_events.ts";
import { deedOf } from "../../report/runs/deed_words.ts";
import { deadlineOf, leadingOf } from "../model/timeline.ts";
import { type Act, type Deed, isSent, messageOf, rowOf, toldReason } from "./acts.ts";
import type { NodeValue, Said, ToldReason } from "./protocol.ts";
import { differingValues, hiddenApart, type Snapshot, supportersOf } from "./snapshots.ts";

/** One of two runs after the first act that differs. */
export interface Stop extends Snapshot {
  /** Undefined if only the other run has this act. */
  readonly act: Act | undefined;
  /** In words: the act's cause, what a leader commits in it, and what it can't commit yet. */
  readonly cause: string | null;
  readonly commits: string | null;
  readonly waits: string | null;
  /** The last entry that a leader commits in the act. `copies` has, by id of an uncommitted entry, how many copies it knows of. */
  readonly committed: string | null;
  readonly copies: ReadonlyMap<string, number>;
  /** The logs before the act. */
  readonly earlier: Snapshot["logs"];
  /** The numbers of the messages that are lost in the next steps. */
  readonly lost: ReadonlySet<number>;
  /** The term of the last vote that the acting node has got from another one; null if it has got none. */
  lastVoteOf(voter: number): string | null;
}

/** An event in words. `run` knows the commands that a message is about, and `act` the request that it answers. */
export function inWords(
  lab: Lab,
  event: RunEvent | Deed,
  { run, act }: { run?: Run; act?: Act | undefined },
): string {
  const { telling, scope } = lab;
  const plain = capital(deedOf(lab, eventRecord(lab, event)));
  if (!isSent(event) && (!isMessage(event) || run === undefined || event.kind === "lost"))
    return plain;
  const message = { sent: event.tick, ...event, kind: "delivered" } as const;
  const { [event.from]: sender = [], [event.to]: receiver = [] } = run?.scope() ?? [];
  const ranges = telling?.about?.(message, sender, receiver) ?? [];
  const commands = ranges.map((range) => (run && entryNames(run, event.from, range)?.text) ?? null);
  const [request, row] = [messageOf(act), rowOf(lab, act?.before[act.node])];
  const decided = request !== null && row.length > 0 ? { request, row, bugs: null } : undefined;
  const known = { sender, receiver, commands, decided };
  const words = telling?.message(message, `${scope.row_name} ${event.to}`, known);
  return words == null ? plain : capital(`${scope.row_name} ${event.from} ${words}`);
}

const textOf = (deed?: Deed) => withoutNumber({ ...deed });

/** The deeds of an act that the other run's act lacks. */
function ownDeeds({ act }: Stop, other: Stop): readonly Deed[] {
  const others = new Set(other.act?.deeds.map(textOf));
  return act?.deeds.filter((deed) => !others.has(textOf(deed))) ?? [];
}

/** The reason against a value that goes down in a run although it never may; else null. */
function fallen({ reasons = {} }: Lab, { act }: Stop, { node, name }: NodeValue) {
  const [before, after] = [act?.before, act?.after].map((all) => String(all?.[node]?.[name]));
  return (compareNumbers(after ?? "", before ?? "") < 0 && reasons[`lower ${name}`]) || null;
}

/** The role that a node takes in its act, if it has another one in the other run. */
function newRole(lab: Lab, own: Stop, other: Stop): NodeValue | undefined {
  return differingValues(lab, own, other).find(
    ({ node, name, value }) =>
      node === own.act?.node && name === lab.scope.state && value !== own.act.before[node]?.[name],
  );
}

/** The first hidden value that an act sets differently in two runs, as a sentence; else null. */
function notedIn(lab: Lab, own: Stop, other: Stop): string | null {
  const noted = hiddenApart(lab, own, other);
  return noted && `${valueInWords(lab, noted)} (${noted.field} is ${noted.shown}).`;
}

/** Says that a leader doesn't commit what the other run's does, with the copies that it knows of; null if it has no such entry. */
function uncommitted({ scope }: Lab, { act, logs, copies, values }: Stop, { committed }: Stop) {
  const entry = logs[act?.node ?? -1]?.find(({ id }) => id === committed);
  const count = copies.get(committed ?? "");
  if (entry === undefined || count === undefined) return null;
  const have = `${count} of ${plural(values.length, scope.row_name)} ${count === 1 ? "has" : "have"}`;
  const then = 2 * count > values.length ? "That is a quorum, but it" : "That is no quorum, so it";
  return `By ${scope.row_name} ${act?.node}'s count, ${have} ${entry.command || "the no-op"}, itself included. ${then} doesn't commit it`;
}

/** What one run does and the other doesn't. `isShared` says that both act on the same cause. */
export function saidOf(lab: Lab, own: Stop, other: Stop, isShared: boolean): Said {
  const said = withLosses(lab, own, deedSaid(lab, own, other, isShared));
  if (!isShared) return said;
  const parts = [notedIn(lab, own, other), said.sentence, ownVotes(lab, own, other)];
  return { ...said, sentence: parts.filter(Boolean).join(" ") };
}

/** Says whose votes the acting node counts only in this run; null if there are none, or if it is a candidate in one run only. */
function ownVotes(lab: Lab, own: Stop, other: Stop): string | null {
  const { node = -1 } = own.act ?? {};
  const [ours, theirs] = [supportersOf(lab, own, node), supportersOf(lab, other, node)];
  const only = ours.filter((id) => !theirs.includes(id)).map(Number);
  const { word = "", givenIn } = lab.telling?.support ?? {};
  // A node forgets its votes when it takes another role. The sentence about that role says enough.
  const isReset = newRole(lab, other, own) !== undefined && newRole(lab, own, other) === undefined;
  if (only.length === 0 || theirs.length === 0 || isReset) return null;
  const one = word.slice(0, -1);
  const origins = only.flatMap((id) => {
    if (id === node || givenIn === undefined) return [];
    const reign = own.lastVoteOf(id);
    return reign === null
      ? `It has got none from node ${id}.`
      : `The last one that it got from node ${id} is of ${lab.scope.reign?.word} ${reign}.`;
  });
  const counts = `Only in this run, node ${node} counts a ${one} from ${named("node", only)}.`;
  return [counts, ...origins].join(" ");
}

/** Marks the messages that will be lost, and says so of an answer or of the first one. */
export function withLosses({ scope: { row_name, state } }: Lab, stop: Stop, said: Said): Said {
  const lost = said.messages.filter((one) => isSent(one) && stop.lost.has(one.seq));
  const answer = lost.find(({ to }) => to === messageOf(stop.act)?.from);
  // If the node takes another role, the sentence is about that.
  const isTold = ({ from }: Said["messages"][number]) =>
    stop.act?.before[from]?.[state] === stop.values[from]?.[state];
  const { from, to } = answer ?? lost.find((one) => one === said.messages[0] && isTold(one)) ?? {};
  const what = answer ? "answer" : `message to ${row_name} ${to}`;
  const loss = ` ${capital(row_name)} ${from}'s ${what} will be lost: the link ${from} → ${to} is cut.`;
  const sentence = said.sentence + (to === undefined ? "" : loss);
  return { ...said, sentence, lost: lost.map(({ seq }) => seq) };
}

function deedSaid(lab: Lab, own: Stop, other: Stop, isShared: boolean): Said {
  const { step_name, scope } = lab;
  const { act } = own;
  const [deeds, [twin]] = [ownDeeds(own, other), ownDeeds(other, own)];
  const node = (act ?? other.act)?.node ?? -1;
  const values = differingValues(lab, own, other);
  const who = (id = node) => capital(`${scope.row_name} ${id}`);
  const say = (words: string, messages: Said["messages"] = deeds.filter(isSent)) => ({
    sentence: `${words}.`,
    nodes: [node],
    messages,
  });
  const changed = (value: NodeValue) => {
    const before = act?.before[value.node]?.[value.name];
    const verb = before === undefined ? "is" : before === value.value ? "stays" : "becomes";
    const how = fallen(lab, own, value) ? `goes down from ${before} to` : verb;
    const { column = "", word } = scope.reign ?? {};
    const [was, is, theirs] = [act?.before, own.values, other.values].map(
      (all) => all?.[value.node]?.[column],
    );
    const kept = lab.telling?.values?.[value.name]?.(value.value);
    // The other run resets the value for the new term.
    const isReset = !(Number(other.values[value.node]?.[value.name]) > Number(value.value));
    const isCarried =
      verb === "stays" && kept !== undefined && isReset && is === theirs && was !== is;
    const words = isCarried
      ? `${who(value.node)} enters ${word} ${is}, but still ${kept}`
      : valueInWords(lab, value);
    return `${words} (${value.name} ${how} ${value.value})`;
  };
  /** Tells an event. If the other run's has the same words, adds the value that differs. */
  const apart = (one: RunEvent | Deed, two: RunEvent | Deed | null | undefined) => {
    const words = inWords(lab, one, { act });
    const members = two ? differingMembers(eventRecord(lab, one), eventRecord(lab, two)) : [];
    const first = members.find(({ member }) => member !== "seq") ?? members[0];
    const value = first && `${first.member.replace("contents.", "")} ${first.expected}`;
    const isAlike = two && value && words === inWords(lab, two, { act: other.act });
    if (isAlike && values[0]) return say(`${words}. ${changed(values[0])}`);
    return say(
      isAlike ? `${words}, with ${value}` : words,
      one === handled ? [handled] : undefined,
    );
  };
  const [handled, missed] = [messageOf(act), isShared ? null : other.act?.cause];
  if (!isShared && act?.cause) {
    const said = apart(act.cause, missed);
    // The other run begins with another event, not with another form of this one.
    const isRival =
      missed && (other.act?.node !== node || messageOf(other.act)?.seq !== handled?.seq);
    return isRival ? { ...said, sentence: `First: ${said.sentence}` } : said;
  }
  if (missed && isMessage(missed)) {
    return say(`${who(missed.from)}'s message to ${scope.row_name} ${missed.to} isn't due yet`);
  }
  if (missed && isTimer(missed)) {
    const due =
      own.values[node]?.[lab.timers?.find(({ name }) => name === missed.timer)?.deadline ?? ""];
    const runs =
      Number(due) > missed.tick && due !== NEVER
        ? `runs until ${step_name} ${due}`
        : "doesn't run out";
    return say(`${who()}'s ${missed.timer} timer ${runs}`);
  }
  if (missed) return say(`${who()} doesn't do that in this ${step_name}`);
  const lower = values.find((one) => fallen(lab, own, one) ?? fallen(lab, other, one));
  if (lower) return say(changed(lower));
  const outcome =
    own.commits === other.commits
      ? null
      : (own.commits ?? own.waits ?? uncommitted(lab, own, other));
  if (outcome !== null) return say(outcome);
  // A new role tells more than a message, but less than an event of the node's own, such as its election.
  const role = newRole(lab, own, other);
  if (role && deeds.every(isSent)) {
    const hasLed = act?.before[node]?.[role.name] === leadingOf(scope);
    return say(hasLed ? `${who()} steps down (${role.name} becomes ${role.value})` : changed(role));
  }
  if (deeds[0] !== undefined) return apart(deeds[0], twin);
  if (values[0]) return say(changed(values[0]));
  if (twin && isSent(twin)) {
    const isSilent = !act?.deeds.some((one) => isSent(one) && one.to === twin.to);
    const what = isSilent ? "nothing" : `no ${twin.type}`;
    return say(`${who(twin.from)} sends ${scope.row_name} ${twin.to} ${what}`);
  }
  if (twin) return say(`${who(twin.node)} doesn't do that`);
  for (const [i, one] of act?.deeds.entries() ?? []) {
    const two = other.act?.deeds[i];
    if (textOf(one) !== textOf(two))
      return say(`First: ${inWords(lab, one, { act })}`, [one].filter(isSent));
    if (JSON.stringify(one) !== JSON.stringify(two)) return apart(one, two);
  }
  return say(`The cluster has ${plural(own.values.length, scope.row_name)}`);
}

/** Says what an act makes of a node's hidden field. `drawn` is the label in the picture, and `keys` are the peers or slots that differ. */
export function hiddenValue(lab: Lab, own: Stop, other: Stop, node: number, name: string) {
  const { act, values } = own;
  const [who, value = ""] = [capital(`${lab.scope.row_name} ${node}`), values[node]?.[name]];
  const isChanged = value !== act?.before[node]?.[name];
  const told = (
    words: string,
    name: string,
    value: ScopeValue,
    sentence: string,
    keys: string[] = [],
  ) => ({
    ...{ sentence, isChanged, keys },
    drawn: { node, name, value, words },
  });
  if (name === deadlineOf(lab)) {
    const [does, runs] = isChanged ? ["restarts", "now"] : ["doesn't restart", "still"];
    const until = value === NEVER ? "" : `: it ${runs} runs until ${lab.step_name} ${value}`;
    const words = `${who}'s election timer ${value === NEVER ? "is off" : `runs until ${lab.step_name} ${value}`}`;
    return told(words, "deadline", value, `${who} ${does} its election timer${until}.`);
  }
  const noted = hiddenApart(lab, own, other);
  if (noted)
    return told(valueInWords(lab, noted), noted.field, noted.shown, notedIn(lab, own, other) ?? "");
  const twins = String(other.values[node]?.[name]).split(" ");
  const pairs = String(value)
    .split(" ")
    .filter((one) => one.includes(":") && !twins.includes(one));
  const [key, first] = pairs[0]?.split(":") ?? [];
  const [field, shown] = first === undefined ? [name, value] : [`${name}[${key}]`, first];
  const words = `${who} ${HIDDEN_IN_WORDS[name]?.(pairs.join(" ") || String(value)) ?? `has ${name} ${value}`}`;
  const how = String(value).includes(":")
    ? ""
    : ` (${name} ${isChanged ? "becomes" : "stays"} ${value})`;
  const sentence = [`${words}${how}.`, act?.node === node && ownVotes(lab, own, other)];
  return told(
    words,
    field,
    shown,
    sentence.filter(Boolean).join(" "),
    pairs.map((one) => one.split(":")[0] ?? ""),
  );
}

/** Why the right run does what the other one doesn't; null if no reason of the lab is about this difference. */
export function reasonFor(lab: Lab, right: Stop, other: Stop, isShared: boolean) {
  const lower = differingValues(lab, right, other)
    .map((one) => fallen(lab, other, one))
    .find(Boolean);
  if (lower && isShared) return toldReason(lab, lower, right.act, null);
  const noted = isShared && hiddenApart(lab, right, other);
  const kinds = new Set(right.act?.deeds.map(kindOfDeed));
  const extra = ownDeeds(other, right)
    .map(kindOfDeed)
    .filter((kind) => isShared && !kinds.has(kind));
  const names = [...(noted ? [noted.name] : []), ...extra.map((kind) => `not-${kind}`)];
  const first = names.map((name) => lab.reasons?.[`differs ${name}`]).find(Boolean);
  const [deed = null] = ownDeeds(right, other);
  if (first) return toldReason(lab, first, right.act, deed);
  const columns = differences(lab, right, other, isShared);
  const reason = reasonOf(lab.reasons ?? {}, { kind: "differs", columns });
  return (
    reasonOfAct(lab, right, other, isShared) ?? (reason && toldReason(lab, reason, right.act, deed))
  );
}

/** What differs, in the words that follow `differs` in a lab's reasons. */
function differences(lab: Lab, right: Stop, other: Stop, isShared: boolean): string[] {
  const causes = [right, other].flatMap(({ act }) => act?.cause ?? []);
  if (!isShared && causes.length > 0) {
    if (causes.every((one) => isTimer(one) && one.timer === "election")) return ["timer"];
    const isSame = messageOf(right.act)?.seq === messageOf(other.act)?.seq;
    if (causes.length === 2 && causes.every(({ kind }) => kind === "injected")) return ["injected"];
    return causes.every(isMessage) && !isSame ? ["delay"] : [];
  }
  const [[deed], [twin]] = [ownDeeds(right, other), ownDeeds(other, right)];
  const names = differingValues(lab, right, other).map(({ name }) => name);
  const caused = causes[0] && kindOfDeed(causes[0]);
  const found = names.flatMap((name) => [name, `${caused}.${name}`]);
  if (deed && (!twin || kindOfDeed(twin) === kindOfDeed(deed))) {
    const members = twin ? differingMembers(eventRecord(lab, deed), eventRecord(lab, twin)) : [];
    const kind = kindOfDeed(deed);
    found.push(kind, ...members.map(({ member }) => member.replace("contents", kind)));
  }
  const order = ({ act }: Stop) => act?.deeds.map(textOf).join();
  return found.length === 0 && !deed && !twin && order(right) !== order(other) ? ["order"] : found;
}

const kindOfDeed = (one: RunEvent | Deed) => (isSent(one) || isMessage(one) ? one.type : one.kind);

/** The reason that the lab gives for the right run's act, if it is about the difference. */
function reasonOfAct(lab: Lab, right: Stop, other: Stop, isShared: boolean): ToldReason | null {
  const { reasons = {}, scope } = lab;
  const { act } = right;
  const handled = messageOf(act);
  // Without `columns`, the reason for any event of this kind is taken. That may have nothing to do with the bug.
  const find = (event: RunEvent | Deed | null, kind: string, columns?: readonly string[]) => {
    const reason = reasonOf(reasons, { kind, columns: columns ?? [] });
    if (reason === null || (columns && reason === reasons[kind])) return null;
    return (reason[2] === "receiver") === (event !== null && event === handled)
      ? toldReason(lab, reason, act, event, { logs: right.earlier })
      : null;
  };
  if (!act?.cause) return null;
  const { cause, node, before } = act;
  if (!isShared) {
    const isOwn = !other.act && !handled && (!isTimer(cause) || cause.timer === "election");
    return isOwn ? find(cause, cause.kind) : null;
  }
  const changed = differingValues(lab, right, other).filter(
    (one) => one.node === node && one.value !== before[node]?.[one.name],
  );
  const columns = changed.map(({ name }) => name);
  if (right.waits !== null && right.commits !== other.commits) columns.push("waiting");
  const received = handled && find(handled, handled.type, columns);
  const [deed] = ownDeeds(right, other);
  const role = newRole(lab, right, other);
  if (isTimer(cause) && cause.timer === "election" && (role ?? newRole(lab, other, right))) {
    return find(cause, "timer", [`was-${before[node]?.[scope.state]}`]) ?? find(cause, "timer");
  }
  const decided = (handled && role && find(null, String(role.value))) ?? received;
  if (decided !== null || deed === undefined) return decided;
  // A yes and a no are different deeds.
  const answerOf = (one: Deed) => [kindOfDeed(one), ...refusalsIn(one)].join();
  const isInBoth = other.act?.deeds.some((one) => answerOf(one) === answerOf(deed));
  const won = act.deeds.some(({ kind }) => kind === "elected") ? ["elected"] : [];
  const own = find(deed, kindOfDeed(deed), [...refusalsIn(deed), ...won, `on-${cause.kind}`]);
  return own ?? (isInBoth ? null : find(deed, kindOfDeed(deed)));
}
