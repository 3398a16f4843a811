import basic from "../../../data/paxos/basic.json" with { type: "json" };
import suites from "../../../data/paxos/suites.json" with { type: "json" };
import { clusterLab } from "../cluster/cluster_lab.ts";
import { commandsIn } from "../cluster/cluster_parameters.ts";
import { clusterLeadership } from "../cluster/leadership.ts";
import { publishedScenarios } from "../cluster/published_scenarios.ts";
import { defineLab } from "../define.ts";
import { knownBugs } from "../parts/bug.ts";
import { suitesOf } from "../parts/suite_data.ts";
import { dumpInvariants } from "./dump_invariants.ts";
import { dumpTrace } from "./dump_trace.ts";
import { encodingBugs } from "./encoding_bugs.ts";
import { errata } from "./errata.ts";
import { eventRules, events, timers } from "./events.ts";
import { invariants } from "./invariants.ts";
import { layout } from "./layout.ts";
import { MESSAGE_FORMS } from "./messages.ts";
import { narration, tracking, votes } from "./narration.ts";
import { brokenRules, places, sameRules } from "./places.ts";
import { protocolBugs } from "./protocol_bugs.ts";
import { randomScenario } from "./random.ts";
import { misreadings, start } from "./run.ts";
import { followerAdvice, runbook } from "./runbook.ts";
import { scope } from "./scope.ts";

/** Dump sizes and hashes from docs/specification/paxos.md, "Published scenarios". */
const scenarios = publishedScenarios(
  {
    A: [729, "0a35fdad1dd97c76a40a61b020c6181a56c4a40d4f723cb68fe70c2112aa9b63"],
    B: [4457, "3cc6cae6cb7f9d2b7cb88088a0f22581ac4c41bd86bab1b3676dd0ba33fd7ead"],
    C: [99, "f28d025af748a790beded6167115c7094a7f939b45d439728e4d6b7e144c3be0"],
    D: [41, "e5e0248c7c4fa20991b90afdac828eab91a7414497461dadc2e1553040693139"],
    E: [351, "674e62d809248ac99401054c195d29b0e2eed6ccc78ec45e96da8aaf69c36096"],
    F: [2257, "7d80176abad54e533b2f4174e84f58432a000255fbb2ecbbb1dd915cb6bb6ab5"],
  },
  { D: ", stopped before its first election" },
);

export const paxos = defineLab({
  ...clusterLab("paxos", "val-"),
  name: "Multi-Paxos",
  title: "a Multi-Paxos cluster",
  summary:
    "Ballots, promises, accepts and a log decided slot by slot (Multi-Paxos) on a simulated network without FIFO links; " +
    "the dump holds every node's state.",
  specification: "paxos-1",
  program: "paxosctl",
  start,
  // Each proposal needs two table rows, plus, per node, a message in transit, two slots and two
  // dump entries.
  weigh: (parameters) => commandsIn(parameters) * (40 + parameters.nodes * 90),
  suites: suitesOf(scenarios, suites, basic),
  published_max: { nodes: 8 },
  random: randomScenario,
  layout,
  scope,
  dump_trace: dumpTrace,
  messages: MESSAGE_FORMS,
  timers,
  events,
  event_rules: eventRules,
  places,
  broken_rules: brokenRules,
  same_rules: sameRules,
  narration,
  votes,
  leadership: clusterLeadership(
    "promised.proposer",
    "my_ballot.round",
    "my_ballot.proposer",
    "accepts[].ballot.proposer",
  ),
  tracking,
  runbook,
  follower_advice: followerAdvice,
  ...knownBugs(protocolBugs, encodingBugs),
  misreadings,
  invariants,
  dump_invariants: dumpInvariants,
  course: { fixes: "published-scenarios", may_break: ["leader-promised-itself"], errata },
  not_pinned: [
    "Delays and the order of messages. Other delays, FIFO links or broadcasts in descending order give the same hashes.",
    "A change of leader. In all six scenarios, either the first candidate leads to the end or no node leads.",
    "Recovery. No new leader finds accepted values or has to fill a gap, so none of the six dumps contains a no-op.",
    "Repair. A program gives the same hashes if it omits CatchUp, sends each Accept only once, or has no ballot in Nack.",
    "Which leader gets the values if there are two. None of the six scenarios has two leaders.",
  ],
});
