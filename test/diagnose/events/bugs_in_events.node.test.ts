import { describe, expect, test } from "vitest";
import { finished } from "../../../src/base/work.ts";
import {
  EventComparator,
  type EventDifference,
} from "../../../src/diagnose/events/event_comparator.ts";
import { streamEventLog } from "../../../src/diagnose/events/events_of_run.ts";
import { examineTimer } from "../../../src/diagnose/events/timer_cause.ts";
import { instantiateScenario, listedScenarios } from "../../../src/labs/define.ts";
import { LABS } from "../../../src/labs/index.ts";
import type { Lab, RunOptions, Scenario } from "../../../src/labs/lab.ts";
import { SpecificationRules } from "../../support/specification_rules.ts";

/**
 * Checks that a bug's first wrong event is blamed on the rule that the bug breaks, or on a rule
 * that uses it. Each bug runs in the shortest listed scenario in which its first variant changes an
 * event. ELSEWHERE lists the exceptions, each with its first wrong event and the reason.
 */

/** Marks a bug that changes no event in any listed scenario. */
const NOTHING = "nothing";
type Elsewhere = Readonly<Record<string, readonly [first: string, why: string]>>;

const COMMIT =
  "it changes last_committed or commit_index alone, which no message of a listed scenario tells";

const ELSEWHERE: Readonly<Record<string, Elsewhere>> = {
  zab: {
    "vote-lower-id": [
      "different sent LookForLeader by on_tick",
      "a handler changes the vote, which the node broadcasts in its tick",
    ],
    "ahead-follows": [
      "missing sent LookForLeader by on_tick",
      "the handler sends nothing either way: an election that was not begun shows in the tick",
    ],
    "leader-not-self-accepting": [
      "different sent RejectEpoch by NewEpoch",
      "accepted_epoch shows when another leader's epoch is judged by it",
    ],
    "counter-not-reset": [
      "different sent Propose by Cluster loop",
      "next_counter shows in the first proposal",
    ],
    "propose-no-try-commit": [NOTHING, "it shows in a cluster of one alone, which sends nothing"],
    "follower-ignores-commit": [
      "additional sent Commit by AckLeader",
      "last_committed of a follower shows when it leads",
    ],
    "heartbeat-no-commit": [NOTHING, COMMIT],
  },
  kv: {
    "commit-late": [NOTHING, "which entry is committed is no event"],
    "no-commit-count": [NOTHING, "it is of the snapshot"],
    "heal-forgotten": [NOTHING, "what heal does to a replica is no event"],
    "heal-live-log": [NOTHING, "what heal does to a replica is no event"],
    "heal-aliased-log": [NOTHING, "what heal does to a replica is no event"],
    "del-ignored": [NOTHING, "applying an entry is no event"],
    "replay-keeps-state": [NOTHING, "what a replay does to a replica is no event"],
  },
  raft: {
    "vote-cleared-on-append": [
      "different sent RequestVoteReply by RequestVote",
      "voted_for shows in the next vote",
    ],
    "step-down-keeps-role": [
      "additional timer heartbeat by on_tick",
      "a role shows in what the node does in its tick",
    ],
    "candidate-ignores-append": [
      NOTHING,
      "the listed scenarios show it in states, of which no message tells",
    ],
    "propose-no-advance": [NOTHING, COMMIT],
    "heartbeat-no-commit": [
      "different sent AppendEntries by RequestVoteReply",
      "a follower's commit_index is in messages only when it leads",
    ],
    "commit-not-max": [NOTHING, "a follower's commit_index is in messages only when it leads"],
    "commit-before-check": [NOTHING, "a follower's commit_index is in messages only when it leads"],
    "next-index-plus-one": [
      "different sent AppendEntries by Cluster loop",
      "next_index shows in what is sent next",
    ],
    "match-from-length": [
      "different sent AppendEntries by Cluster loop",
      "match_index and next_index show in what is sent next",
    ],
    "match-not-max": [
      "different sent AppendEntries by Cluster loop",
      "match_index and next_index show in what is sent next",
    ],
    "votes-from-old-terms": [NOTHING, "no listed scenario shows it at all"],
    "commit-beyond-last-new": [NOTHING, "no listed scenario shows it at all"],
    "commit-unclamped": [NOTHING, "no listed scenario shows it at all"],
  },
  paxos: {
    "candidate-not-promising": [
      "different sent Nack by Prepare",
      "promised shows when another ballot is judged by it",
    ],
    "promise-not-recorded": [
      "missing sent Nack by Heartbeat",
      "promised shows when another ballot is judged by it",
    ],
    "recovery-without-own": [
      "different sent Accept by Promise",
      "merged shows in what the new leader proposes",
    ],
    "leader-not-accepting": [
      "different sent Promise by Prepare",
      "accepts show in the next promise",
    ],
    "votes-kept": [
      "additional decided by Accepted",
      "acceptors that were kept show when one more is counted",
    ],
    "learn-on-accept": [
      "missing sent CatchUp by Heartbeat",
      "learned shows in what a node asks for",
    ],
    "decided-appended": [
      "different sent CatchUp by Heartbeat",
      "learned shows in what a node asks for",
    ],
    "nack-ballot-ignored": [
      "different campaigned by on_tick",
      "promised shows in the round of the next ballot",
    ],
    "promises-of-other-ballots": [NOTHING, "no listed scenario shows it at all"],
    "accepted-of-other-ballots": [NOTHING, "no listed scenario shows it at all"],
    "first-accept-kept": [NOTHING, "the events of a Promise have only the number of its accepts"],
    "decided-overwrites": [NOTHING, "no listed scenario shows it at all"],
  },
};

const eventLogOf = (scenario: Scenario, options: RunOptions = {}): string =>
  [...streamEventLog(scenario, { from: 0, until: scenario.steps }, { options })].join("");

async function firstWrong(
  scenarios: readonly Scenario[],
  rightOf: (scenario: Scenario) => string,
  bug: string,
): Promise<EventDifference | null> {
  for (const scenario of scenarios) {
    const eventLog = eventLogOf(scenario, { bugs: [{ bug, variant: 0 }] });
    if (eventLog === rightOf(scenario)) continue;
    const comparator = new EventComparator(scenario, { from: 0, until: scenario.steps });
    try {
      await comparator.push(new TextEncoder().encode(eventLog));
      return withSetting(scenario, (await comparator.finish()).difference);
    } finally {
      comparator.end();
    }
  }
  return null;
}

/** The cause of a wrong timer is the rule that last set it, or should have set it. */
function withSetting(scenario: Scenario, first: EventDifference | null): EventDifference | null {
  if (first === null) return null;
  const isMissing = first.kind !== "additional";
  const event = isMissing ? first.expected : first.actual;
  if (event?.["kind"] !== "timer") return first;
  const timer = finished(examineTimer(scenario, { event, isMissing, next: first.late_timer }));
  const cause = timer.cause?.cause ?? (isMissing ? null : timer.setting?.cause);
  return cause ? { ...first, cause } : first;
}

function describeFirst(first: EventDifference | null): string {
  if (first === null) return NOTHING;
  const { kind, expected, actual, cause } = first;
  const event = (kind === "missing" || kind === "different" ? expected : actual) ?? {};
  const section = /"(.*?)(\{.*)?"$/.exec(cause.section)?.[1];
  const what = [event["kind"], event["type"] ?? event["timer"]].filter(
    (word) => word !== undefined,
  );
  return `${kind} ${what.join(" ")} by ${section}`;
}

const protocolBugs = ({ bugs }: Lab) => bugs.filter(({ kind }) => kind === "protocol");

describe.each(LABS)("the first wrong event of a bug in $id", (lab) => {
  const elsewhere = ELSEWHERE[lab.id] ?? {};

  test("leads to the rule that the bug breaks, except for the listed bugs", {
    tags: "deep",
  }, async () => {
    const rules = new SpecificationRules(lab.id);
    const scenarios = listedScenarios(lab)
      .map((listed) => instantiateScenario(lab, listed))
      .toSorted((a, b) => a.steps - b.steps);
    const known = new Map<Scenario, string>();
    const rightOf = (scenario: Scenario): string => {
      const eventLog = known.get(scenario) ?? eventLogOf(scenario);
      known.set(scenario, eventLog);
      return eventLog;
    };
    const others: Record<string, string> = {};
    for (const { id } of protocolBugs(lab)) {
      const first = await firstWrong(scenarios, rightOf, id);
      const isThere = first !== null && rules.isBrokenIn(id, first.cause.section);
      if (!isThere) others[id] = describeFirst(first);
    }
    expect(others).toEqual(
      Object.fromEntries(Object.entries(elsewhere).map(([id, [first]]) => [id, first])),
    );
  });
});
