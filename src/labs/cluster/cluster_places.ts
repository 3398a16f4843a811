import type { BrokenRules, Places, RulePlace, SameRules } from "../parts/places.ts";

export const WRONG_COMMAND_ROUTING =
  "Commands go to the wrong leader, in the wrong tick or nowhere";
export const WRONG_HEARTBEATS = "Heartbeats aren't sent when they are due";
const WRONG_TIMER = "The election timer runs out in the wrong tick";

/**
 * Describes the shared parts of a cluster. `arrival` is the section about the arrival of messages. `fields` are the fields of a node's
 * state with a number as their initial value.
 */
export function clusterPlaces(lab: string, arrival: string, fields: readonly string[]): Places {
  const arrives: RulePlace = {
    about: "when and in which order messages arrive",
    wrong: "Messages arrive in the wrong tick or in the wrong order",
    section: arrival,
    word: "splitmix64",
  };
  const timer: RulePlace = {
    about: "when the election timer runs out",
    wrong: WRONG_TIMER,
    section: `${lab}.md, "Node state"`,
    word: "reset_timer",
  };
  const generator: RulePlace = {
    about: "how splitmix64 is computed",
    wrong: "splitmix64 gives wrong numbers",
    section: 'kernel.md, "splitmix64"',
    word: "splitmix64",
  };
  const loop: RulePlace = {
    about: "what happens in a tick, and in which order",
    wrong: "The steps of a tick are wrong, or in the wrong order",
    section: `${lab}.md, "Cluster loop"`,
    word: "Schedule",
  };
  const injected: RulePlace = {
    about: "which leader takes the commands",
    wrong: WRONG_COMMAND_ROUTING,
    section: `${lab}.md, "Cluster loop"`,
    word: "Inject",
  };
  const quorum: RulePlace = {
    about: "the size of a quorum",
    wrong: "The quorum has the wrong size",
    section: `${lab}.md, "Parameters"`,
    word: "quorum",
  };
  const initialValues = fields.map((name) => [
    name,
    {
      about: `${name} at the start of a run`,
      wrong: `Nodes begin with a wrong ${name}`,
      section: `${lab}.md, "Node state"`,
      word: name,
    },
  ]);
  return {
    ...Object.fromEntries(initialValues),
    "message_queue.ts": arrives,
    "simulated_network.ts": arrives,
    "splitmix64.ts": generator,
    "u64.ts": timer,
    "links.ts": {
      about: "which messages are lost",
      wrong: "The wrong messages are lost",
      section: `${lab}.md, "Cluster loop"`,
      word: "Discard",
    },
    "schedule.ts": {
      about: "when a command is due",
      wrong: "Commands fall due in the wrong tick",
      section: `${lab}.md, "Cluster loop"`,
      word: "Schedule",
    },
    "peer_set.ts": {
      about: "how a set of nodes is kept",
      wrong: "The nodes that answered are counted wrongly",
      section: `${lab}.md, "Node state"`,
      word: "set of",
    },
    "cluster_loop.ts": loop,
    Cluster: loop,
    step: loop,
    inject: injected,
    leader: injected,
    send: {
      isCalledByAll: true,
      about: "what a message carries, and to whom it goes",
      wrong: "Messages carry wrong values, or go to the wrong node",
      section: `${lab}.md, "Handlers"`,
      word: "carries",
    },
    broadcast: {
      isCalledByAll: true,
      about: "to whom a broadcast goes",
      wrong: "Broadcasts go to the wrong nodes, or in the wrong order",
      section: 'kernel.md, "Ticks and messages"',
      word: "Broadcast.",
    },
    Node: quorum,
    quorumIsMajority: quorum,
    ELECTION_SPREAD: timer,
    ELECTION_TICKS: timer,
    isTimerExpired: timer,
    reset_timer: timer,
    timer_start: timer,
    HEARTBEAT_TICKS: {
      about: "when heartbeats are sent",
      wrong: WRONG_HEARTBEATS,
      section: `${lab}.md, "on_tick"`,
      word: "heartbeat_due =",
    },
  };
}

/** Adds the descriptions of broken rules that all clusters share to a lab's own. */
export function clusterRules(labRules: BrokenRules): BrokenRules {
  return {
    start_election: "A node begins its election wrongly",
    ...labRules,
  };
}

export const CLUSTER_SAME_RULES: SameRules = [
  ["message_queue.ts", "simulated_network.ts"],
  ["reset_timer", "u64.ts", "ELECTION_SPREAD", "ELECTION_TICKS", "isTimerExpired", "timer_start"],
  ["step", "cluster_loop.ts", "Cluster"],
  ["inject", "leader"],
  ["quorumIsMajority", "Node"],
];
