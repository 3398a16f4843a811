import { named } from "../parts/narration.ts";
import { type EventFacts, type EventReason, partsOf, type Reasons } from "../parts/reasons.ts";

/** Why a message doesn't arrive. */
export const LOST: EventReason = [
  ({ event }) => {
    const { from, to, tick } = partsOf<{ tick: number }>(event);
    return `The link from node ${from} to node ${to} is cut in tick ${tick}, when the message would arrive.`;
  },
  "A message that would arrive on a cut link is lost.",
];

/** Why a leader notes only what a follower has confirmed. `column` has the follower's own value, and `words` describe such a value. */
export function confirmedOnly(
  { cause, all }: EventFacts,
  column: string,
  confirmed: number | string | undefined,
  words: (value: number | string) => string,
): string {
  const risk =
    "A leader that notes too much counts copies that may not exist, and one that notes too little commits late.";
  const own = all[cause?.from ?? -1]?.[column];
  if (cause === null || confirmed === undefined || own === undefined || own === confirmed)
    return `The leader uses this value to decide what to commit. ${risk}`;
  return `Node ${cause.from} sent this answer in tick ${cause.sent}, and it confirms ${words(confirmed)}. The picture shows node ${cause.from} with ${words(own)}, but a leader can't see a follower's log: it only has the answers. ${risk}`;
}

/** Why a leader takes a client's command, and why it can't commit it if it reaches no quorum. */
export function taken(
  known: EventFacts,
  command: string,
  nouns = "commands",
  commit = "commit",
): string {
  const { node, all, reached = all.length } = known;
  if (2 * reached > all.length)
    return `A client sent ${command}, and only the leader takes ${nouns}.`;
  const others = reached === 1 ? "no other node" : `only ${reached - 1} of the others`;
  return `A client sent ${command}, and node ${node} takes it because it still leads. But it is in touch with ${others}, so it can't ${commit} ${command} while that lasts: ${quorumOf(known)} must confirm it.`;
}

/** `2 of the 3 nodes`. */
export function quorumOf({ all }: EventFacts): string {
  return `${Math.floor(all.length / 2) + 1} of the ${all.length} nodes`;
}

/** The nodes in a hidden column: `nodes 0 and 2`. */
export function nodesIn(ids: unknown): string {
  return named("node", String(ids).split(" ").map(Number));
}

/** Why this node's timer is the one that runs out. `deadline` is the hidden column of the timer. */
export function unheard({ node, step, all }: EventFacts, deadline: string): string {
  const [next] = all
    .map((values, id) => ({ id, role: values["role"], due: Number(values[deadline]) }))
    .filter(({ id, role, due }) => id !== node && due > step && !String(role).startsWith("Lead"))
    .sort((a, b) => a.due - b.due);
  const others =
    next === undefined
      ? ""
      : `; timers have random lengths, and node ${next.id}'s runs until tick ${next.due}`;
  return `No leader restarted node ${node}'s timer in time${others}.`;
}

/** Says that a leader's message restarts the receiver's timer; null if the timer doesn't change. */
export function putOff({ node, before, after }: EventFacts, deadline: string): string | null {
  if (before[deadline] === after[deadline]) return null;
  if (String(before["role"]).startsWith("Lead")) {
    return `Node ${node} gives way to a newer leader, so its timer starts again.`;
  }
  return `Without it, node ${node}'s timer would have run out in tick ${before[deadline]} and started an election.`;
}

/** Says when a node could start an election if it didn't restart its timer. */
export function unrestarted({ node, step, before }: EventFacts): string {
  const due = Math.max(step, Number(before["election_deadline"] ?? before["deadline"]));
  return `If it didn't restart its timer, node ${node} could start an election ${due > step ? `in tick ${due}` : "at once"}`;
}

export const RESTARTS =
  "A node restarts its election timer only at the events for which a rule says so.";

/** Why two runs must have the same timing. */
export const TIMING: Reasons = {
  "differs delay": [
    "A real network could deliver it at either time. This one is simulated, so that all right programs get the same run.",
    "The seed decides how many ticks a message takes. Messages that are due in the same tick arrive in a fixed order.",
  ],
  "differs order": [
    "Any order would be safe, but all right programs must get the same run.",
    "A node sends to the others in the order of their ids.",
  ],
  "differs restart": [
    (known) => {
      const { ok = true } = partsOf<{ ok?: boolean }>(known.event);
      const even = ok ? "" : ", even if their logs don't match";
      return `The message shows that node ${known.node}'s leader is alive${even}. ${unrestarted(known)}, and disturb that leader.`;
    },
    "A leader regularly sends a message to all others, which resets their election timers.",
  ],
  "differs waiting": [
    "Otherwise the command would be lost, and all later ones would get other places in the log.",
    "A command that is due while nobody leads waits for the next leader.",
  ],
  "differs unrestarted": [
    "This event doesn't show that the node has a leader. Restarting the timer could delay a needed election.",
    RESTARTS,
  ],
  "differs timer": [
    "In all right programs, a timer restarts at the same events and then runs equally long.",
    "The seed decides how long an election timer runs after each restart.",
  ],
};
