import {
  LOST,
  nodesIn,
  putOff,
  quorumOf,
  RESTARTS,
  TIMING,
  taken,
  unheard,
  unrestarted,
} from "../cluster/cluster_reasons.ts";
import { compareNumbers } from "../parts/narration.ts";
import { type EventFacts, type EventReason, partsOf, type Reasons } from "../parts/reasons.ts";
import { type Ballot, ballotText, shown } from "./telling.ts";

const REFUSES = "A node refuses messages with a lower ballot than the one it has promised.";

const ASKS = "The leader asks all others to accept each value that it proposes.";
const CATCHES_UP = "A node that has fewer decisions than its leader asks for the others.";
const LEARNS =
  "A node learns a value only for its own slot: as the leader once a quorum has accepted it, else when it is told the decision.";
const ELECTED =
  "A candidate with the promises of a quorum leads, and proposes again what any of them has accepted.";

const OUTDATED: EventReason = [
  ({ node, before }) =>
    `Node ${node} has promised ballot ${before["promised"]}, and this message's ballot is lower. If such messages restarted the timer, a replaced leader could delay the next election.`,
  REFUSES,
];

const STEPS_DOWN: EventReason = [
  ({ node, after: { promised, my_ballot } }) =>
    `Nodes that have promised ballot ${promised} refuse node ${node}'s lower ballot ${my_ballot}, and may have a new leader, so it must give way.`,
  "A leader or candidate that learns of a higher ballot becomes a follower.",
];

/** Why a new leader proposes this value again: the ballots under which the nodes that promised have accepted one. */
function recovered({ event, after: { promises }, logs = [] }: EventFacts): string {
  const { slot, value } = partsOf<{ proposal: { slot: number; value: string } }>(event).proposal;
  const accepted = String(promises)
    .split(" ")
    .flatMap((node) => {
      const entry = logs[Number(node)]?.find(({ id }) => id === String(slot));
      const own = entry?.accepted ?? entry;
      return own?.reign ? { node, ...own } : [];
    })
    .sort((a, b) => compareNumbers(b.reign, a.reign));
  const [best, rival] = [accepted[0], accepted.find(({ command }) => command !== value)];
  if (best?.command !== value) return `An earlier leader may have decided slot ${slot} already.`;
  const has = `In slot ${slot}, node ${best.node} had accepted ${shown(value)} under ballot ${best.reign}`;
  return rival === undefined
    ? `${has}, so it may be decided already.`
    : `${has}, and node ${rival.node} ${shown(rival.command)} under the lower ballot ${rival.reign}, so only ${shown(value)} may be decided already.`;
}

export const reasons: Reasons = {
  timer: [
    (known) => {
      const { role, my_ballot, promises } = known.before;
      if (role !== "Candidate") return unheard(known, "deadline");
      return `Node ${known.node} needed the promises of ${quorumOf(known)} for ballot ${my_ballot}, but only ${nodesIn(promises)} had promised when its timer ran out.`;
    },
    "A node that hears from no leader until its timer runs out stands for election, with a higher ballot than all it knows of.",
  ],
  Prepare: [
    (known) =>
      `Node ${known.node} can only lead with the promises of ${quorumOf(known)}, and had only its own when it asked.`,
    "A candidate asks all others to promise its ballot.",
  ],
  Promise: [
    ({ node, before: { promised }, after }) => {
      const had =
        promised === after["promised"]
          ? "this ballot already"
          : `only the lower ballot ${promised}`;
      return `When the request arrived, node ${node} had promised ${promised === "0.0" ? "no ballot yet" : had}.`;
    },
    "A node that promises a ballot obeys no lower one, and sends all values that it has accepted.",
  ],
  elected: [
    ({ all, after: { promises, my_ballot } }) =>
      `It has the promises of ${nodesIn(promises)}, more than half of ${all.length}, so no ballot below ${my_ballot} can get a quorum any more.`,
    ELECTED,
  ],
  deposed: STEPS_DOWN,
  Follower: STEPS_DOWN,
  Nack: [
    ({ node, event, before: { promised } }) =>
      `Node ${node} had promised to obey no ballot below ${promised}, and ${ballotText(partsOf<{ ballot: Ballot }>(event).ballot)} is lower.`,
    REFUSES,
  ],
  injected: [
    (known) => taken(known, partsOf<{ value: string }>(known.event).value, "values", "decide"),
    "The leader proposes each new value for the next free slot.",
  ],
  filled: [
    ({ event }) =>
      `No promise has a value for slot ${partsOf<{ slot: number }>(event).slot}, and the slots after it must not wait forever.`,
    "A new leader proposes an empty value for each slot without a known value, if a later slot has one.",
  ],
  "Accept replaces": [
    ({ node, cause, conflict: [own, taken] = [] }) =>
      `Node ${node} had only accepted its value in slot ${own?.id}, under ballot ${own?.reign}. ${cause?.type === "Decided" ? "The new value is decided, and a slot has only one decision" : `The new value has the higher ballot ${taken?.reign}. That is safe: if a lower ballot had decided a value, the leader would propose that one`}.`,
    "An accepted value gives way to one with a higher ballot, and to the decided one.",
    "receiver",
  ],
  "Accept elected": [
    recovered,
    "For each slot, a new leader proposes the value with the highest ballot in the promises.",
  ],
  "Accept on-timer": [
    ({ node, event }) =>
      `Node ${node} has no quorum for slot ${partsOf<{ proposal: { slot: number } }>(event).proposal.slot} yet. Its request or the answer may be lost, so it asks again with each heartbeat.`,
    ASKS,
  ],
  Accept: [(known) => `A value counts only if ${quorumOf(known)} accept it.`, ASKS],
  Accepted: [
    ({ node, after: { promised } }) =>
      `Node ${node} had promised no ballot above ${promised}, and the leader counts who accepts.`,
    "A node accepts a value unless it has promised a higher ballot, and tells the leader.",
  ],
  decided: [
    (known) =>
      `Every later leader needs promises of ${quorumOf(known)}, and at least one of those nodes has accepted this value.`,
    "A value is decided for its slot once a quorum has accepted it.",
  ],
  Decided: [
    "Only the leader counts who has accepted a value, so it must tell the others.",
    "The leader tells all others each decision.",
  ],
  CatchUp: [
    ({ node, cause, before }) =>
      `The leader knew the decisions of all slots before ${partsOf<{ first_unlearned: number }>(cause).first_unlearned}, but node ${node} lacked that of slot ${before["first_unlearned"]}.`,
    CATCHES_UP,
  ],
  "Heartbeat stale": [
    ({ node, cause, before: { promised } }) => {
      const { from, ballot } = partsOf<{ ballot: Ballot }>(cause);
      return `Node ${from} still led under ballot ${ballotText(ballot)} when it sent this, but node ${node} has promised ballot ${promised}.`;
    },
    REFUSES,
    "receiver",
  ],
  Heartbeat: [
    (known) =>
      putOff(known, "deadline") ??
      `Without news from a leader, node ${known.node} would stand for election.`,
    "A leader regularly sends a message to all others, which resets their election timers.",
    "receiver",
  ],
  lost: LOST,
  "lower promised": [
    "A node that goes back on its promise could help an older leader to decide another value.",
    "The ballot that a node has promised never goes down.",
  ],
  "lower my_ballot": [
    "A node that used a ballot again could propose two values for one slot under it.",
    "A node's own ballot never goes down.",
  ],
  "lower learned_len": ["A decision is final.", "A node never forgets a decision."],
  "differs my_ballot": [
    "Nobody obeys a ballot below one that it has promised.",
    "A candidate takes the next round after the highest that it knows of.",
  ],
  "differs promised": [
    "A node that forgot a promise could still help an older leader to decide another value.",
    "A node remembers the highest ballot that it has promised, also its own.",
  ],
  "differs Decided.learned_len": [
    "Decisions may arrive twice, and in any order. Each one belongs in the slot that it names.",
    LEARNS,
  ],
  "differs Accept.learned_len": [
    "An accepted value isn't decided yet. It may never get a quorum, and a later leader may replace it.",
    LEARNS,
  ],
  "differs learned_len": [
    "A decision is final, so a quorum must have accepted the value under the same ballot first.",
    LEARNS,
  ],
  "differs elected": [
    "A value in a promise may be decided already, so it must keep its slot.",
    "A new leader puts new values after the last slot that it or any promise has a value for.",
  ],
  "differs injected.accepts_len": [
    "The leader counts itself for the quorum, so it must have the value too.",
    "A leader accepts each value that it proposes.",
  ],
  "differs not-elected": [
    (known) =>
      known.after["role"] === "Leader"
        ? `Node ${known.node} leads already, so more promises change nothing.`
        : `Node ${known.node} needs the promises of ${quorumOf(known)}. With fewer, it could miss a value that is decided already.`,
    ELECTED,
  ],
  "differs undecided": [
    "Only nodes that accept a value under the same ballot make a quorum, so each ballot counts anew, and each node once.",
    "A value is decided for its slot once a quorum has accepted it.",
  ],
  "differs CatchUp": [
    ({ node, before }) =>
      `Slot ${before["first_unlearned"]} is the first whose decision node ${node} lacks, whatever it knows of later slots.`,
    CATCHES_UP,
  ],
  "differs injected": [
    "Several nodes may believe that they lead. The others refuse the lower ballots, so the highest has the best chance.",
    "A new value goes to the leader with the highest ballot.",
  ],
  "differs Decided.unrestarted": [
    ({ node }) =>
      `Decided has no ballot, so node ${node} can't tell whether it comes from the current leader. If it restarted the timer, a replaced leader could delay the next election.`,
    RESTARTS,
  ],
  "differs kept": [
    (known) =>
      `Node ${known.node} has just promised ballot ${known.after["promised"]}, and that election needs time. ${unrestarted(known)}, and disturb it.`,
    RESTARTS,
  ],
  "differs Heartbeat.unrestarted": OUTDATED,
  "differs Accept.unrestarted": OUTDATED,
  ...TIMING,
};
