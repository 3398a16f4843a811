import type { BrokenRules, Places, RulePlace, SameRules } from "../parts/places.ts";

export const WRONG_COMMAND_ROUTING = "Commands are lost, mistimed or sent to the wrong leader";
export const WRONG_HEARTBEATS = "Heartbeats are sent too early, too late or not at all";
const WRONG_TIMER = "The election timer doesn't expire in the correct tick";

/**
 * Describes the simulation code that all clusters share. `arrival` is the specification section on
 * message arrival, and `fields` are the node fields with a numeric initial value.
 */
export function clusterPlaces(lab: string, arrival: string, fields: readonly string[]): Places {
  const arrives: RulePlace = {
    about: "the timing, order and delivery of messages",
    wrong: "Messages don't reach the correct nodes in the correct tick and order",
    section: arrival,
    word: "splitmix64",
  };
  const timer: RulePlace = {
    about: "the election timeout",
    wrong: WRONG_TIMER,
    section: `${lab}.md, "Node state"`,
    word: "reset_timer",
  };
  const generator: RulePlace = {
    about: "the splitmix64 function",
    wrong: "splitmix64 returns wrong numbers",
    section: 'kernel.md, "splitmix64"',
    word: "splitmix64",
  };
  const loop: RulePlace = {
    about: "the sequence of steps in a tick",
    wrong: "A tick's steps are missing or out of order, or the cluster's setup is wrong",
    section: `${lab}.md, "Cluster loop"`,
    word: "Schedule",
  };
  const setup: RulePlace = { ...loop, about: "the cluster's setup" };
  const injected: RulePlace = {
    about: "the choice of leader for a command",
    wrong: WRONG_COMMAND_ROUTING,
    section: `${lab}.md, "Cluster loop"`,
    word: "Inject",
  };
  const quorum: RulePlace = {
    about: "the quorum size",
    wrong: "Nodes have the wrong quorum size or initial state",
    section: `${lab}.md, "Parameters"`,
    word: "quorum",
  };
  const initialValues = fields.map((name) => [
    name,
    {
      about: `the initial ${name}`,
      wrong: `Nodes start with the wrong ${name}`,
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
      about: "the rule for dropping messages",
      wrong: "Messages are lost or delivered when they shouldn't be",
      section: `${lab}.md, "Cluster loop"`,
      word: "Discard",
    },
    "schedule.ts": {
      about: "the command schedule",
      wrong: "Commands aren't scheduled for the correct tick",
      section: `${lab}.md, "Cluster loop"`,
      word: "Schedule",
    },
    "peer_set.ts": {
      about: "the handling of node sets",
      wrong: "The nodes that replied aren't recorded or counted correctly",
      section: `${lab}.md, "Node state"`,
      word: "set of",
    },
    "cluster_loop.ts": setup,
    Cluster: setup,
    step: loop,
    inject: { ...injected, about: "the injection of queued commands" },
    leader: injected,
    send: {
      isCalledByAll: true,
      about: "the sending of messages",
      wrong: "Messages carry wrong values, go to the wrong node or aren't sent",
      section: `${lab}.md, "Handlers"`,
      word: "carries",
    },
    broadcast: {
      isCalledByAll: true,
      about: "the sending of broadcasts",
      wrong: "Broadcasts have the wrong recipients, order or contents",
      section: 'kernel.md, "Ticks and messages"',
      word: "Broadcast.",
    },
    Node: { ...quorum, about: "a node's quorum size or initial state" },
    quorumIsMajority: quorum,
    ELECTION_SPREAD: timer,
    ELECTION_TICKS: timer,
    isTimerExpired: timer,
    reset_timer: timer,
    timer_start: timer,
    HEARTBEAT_TICKS: {
      about: "the timing of heartbeats",
      wrong: WRONG_HEARTBEATS,
      section: `${lab}.md, "on_tick"`,
      word: "heartbeat_due =",
    },
  };
}

/** Adds the symptoms that all clusters share to a lab's own. */
export function clusterRules(labRules: BrokenRules): BrokenRules {
  return {
    start_election: "A node doesn't start its election correctly",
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
