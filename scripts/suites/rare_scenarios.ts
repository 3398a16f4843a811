import { outagesText, withoutFaults } from "../../src/labs/cluster/fault_plans.ts";
import { tryScenario } from "../../src/labs/define.ts";
import type { Draws } from "../../src/labs/kernel/draws.ts";
import type { Outage } from "../../src/labs/kernel/links.ts";
import type { Lab, Run, Scenario } from "../../src/labs/lab.ts";

/**
 * The ticks that a cluster without faults needs for its first leader, and the ticks that a later
 * election takes.
 */
const FIRST_LEADER_TICKS = 300;
const ELECTION_TICKS = 320;
const MAX_STEPS = 1700;
const MAX_FLAGS_LENGTH = 1500;
/** How many random scenarios to try in search of a leader that is re-elected. */
const ATTEMPTS = 200;

/** A set of nodes that is cut off from the others for a while. */
interface Cut {
  readonly from: number;
  readonly until: number;
  readonly side: ReadonlySet<number>;
  /**
   * Set if messages are lost in one direction only: those that leave the side, or those that enter
   * it.
   */
  readonly only?: "out" | "in" | undefined;
}

/**
 * Yields scenarios small enough for a suite, cycling through several kinds. The sequence depends
 * only on the lab and the seed.
 */
export function* rareScenarios(lab: Lab, draws: Draws): Generator<Scenario, never> {
  const drawn = () => tryScenario(lab, lab.random(draws));
  const directed = () => tryScenario(lab, (lab.directed ?? lab.random)(draws));
  const [interrupted, returning] = [
    () => interruptedElections(lab, draws),
    () => returningLeader(lab, draws),
  ];
  const shifting = () => shiftingMajority(lab, draws);
  const kinds =
    lab.parameters["outage"] === undefined
      ? [drawn, directed]
      : [
          interrupted,
          drawn,
          interrupted,
          directed,
          interrupted,
          returning,
          shifting,
          shifting,
          shifting,
          shifting,
        ];
  for (let i = 0; ; i++) {
    const scenario = kinds[i % kinds.length]?.() ?? null;
    if (scenario === null || scenario.steps === 0) continue;
    if (scenario.steps <= MAX_STEPS && scenario.flags.length <= MAX_FLAGS_LENGTH) yield scenario;
  }
}

/**
 * Scenarios in which the leader's links fail a tick or two apart, and other links fail during the
 * next election. The followers then enter that election with different logs and commit points.
 */
export function* staggeredScenarios(lab: Lab, draws: Draws): Generator<Scenario, never> {
  for (;;) {
    const scenario = staggeredCut(lab, draws);
    if (scenario !== null) yield scenario;
  }
}

function staggeredCut(lab: Lab, draws: Draws): Scenario | null {
  const nodes = draws.pick([3, 4, 5, 5, 5, 5]);
  const seed = String(draws.below(1000));
  // Commands arrive at a fixed interval, so a shorter run keeps them in the same ticks.
  const interval = draws.pick([2, 3, 3, 5, 10, 20]);
  const outages: Outage[] = [];
  const endingAt = (tick: number): Scenario | null => {
    const intervals = Math.ceil(tick / interval);
    const parameters = withoutFaults(seed, nodes, intervals * interval, intervals - 1);
    if (outages.length > 0) parameters.set("outage", outagesText(outages));
    return tryScenario(lab, parameters);
  };
  const cutAt = draws.between(20, draws.pick([80, FIRST_LEADER_TICKS + 50]));
  const leader = leaderIn(endingAt(MAX_STEPS), cutAt);
  if (leader === null) return null;
  const followers = Array.from({ length: nodes }, (_, id) => id).filter((id) => id !== leader);
  const until = draws.pick([MAX_STEPS, cutAt + ELECTION_TICKS]);
  const isOneWay = draws.below(2) === 0;
  for (const follower of followers) {
    const from = cutAt + draws.below(4);
    outages.push({ from, until, src: leader, dst: follower });
    if (!isOneWay) outages.push({ from, until, src: follower, dst: leader });
  }

  const cutOff = endingAt(cutAt + 2 * ELECTION_TICKS);
  let election = cutOff && nextRoleChange(cutOff, cutAt);
  while (cutOff && election?.node === leader) election = nextRoleChange(cutOff, election.tick + 1);
  if (election === null) return null;
  const start = election.tick + draws.pick([0, 0, draws.below(100)]);
  for (let times = draws.between(1, 3); times > 0; times--) {
    const from = start + draws.below(10);
    const src = draws.pick(followers);
    const dst = draws.pick(followers.filter((id) => id !== src));
    outages.push({ from, until: from + 1 + draws.below(draws.pick([8, 160])), src, dst });
  }
  return endingAt(start + draws.pick([60, 120, ELECTION_TICKS]));
}

/**
 * A scenario in which one minority after the other is cut off, so that the nodes end up with the
 * entries of different leaders.
 */
function shiftingMajority(lab: Lab, draws: Draws): Scenario | null {
  const nodes = 5;
  const cuts: Cut[] = [];
  let from = draws.between(FIRST_LEADER_TICKS - 100, FIRST_LEADER_TICKS);
  for (let times = draws.between(3, 5); times > 0; times--) {
    const until = from + draws.pick([draws.between(10, 100), draws.between(180, ELECTION_TICKS)]);
    cuts.push({ from, until, side: new Set(randomNodes(draws, nodes, 2)) });
    // Sometimes start the next cut before this one ends, so that there may be no majority at all.
    from = Math.max(from, until - draws.pick([0, draws.below(100)]));
  }
  const given = new Map([
    ["seed", draws.u64()],
    ["nodes", String(nodes)],
    ["rounds", String(from + 100)],
    ["proposals", String(draws.between(10, 60))],
    ["outage", outageOf(nodes, cuts)],
  ]);
  return tryScenario(lab, given);
}

/**
 * A scenario whose faults begin just when a node changes its role, so that elections and
 * synchronizations break off halfway.
 */
function interruptedElections(lab: Lab, draws: Draws): Scenario | null {
  const nodes = draws.pick([2, 3, 3, 3, 4, 4, 5, 5, 5]);
  const given = new Map([
    ["seed", draws.u64()],
    ["nodes", String(nodes)],
    ["rounds", String(draws.between(700, MAX_STEPS))],
    ["proposals", String(draws.pick([draws.below(8), draws.below(30), draws.below(120)]))],
  ]);
  const cuts: Cut[] = [];
  let scenario = tryScenario(lab, given);
  let at = 0;
  for (let times = draws.between(2, 8); times > 0 && scenario !== null; times--) {
    const change = nextRoleChange(scenario, at);
    if (change === null) break;
    const from = change.tick + draws.pick([draws.below(4), draws.below(12), draws.below(150)]);
    const until = from + draws.pick([1 + draws.below(8), draws.below(160), 150 + draws.below(400)]);
    const first = draws.below(3) > 0 ? change.node : draws.below(nodes);
    const side = new Set([first, ...randomNodes(draws, nodes, draws.below(nodes >> 1))]);
    cuts.push({ from, until, side, only: draws.pick([undefined, "out", "in"] as const) });
    scenario = tryScenario(lab, new Map([...given, ["outage", outageOf(nodes, cuts)]]));
    at = draws.pick([from + 1, draws.between(from, until), until]);
  }
  return scenario;
}

/** The first role change at or after tick `from`; null if there is none. */
function nextRoleChange(scenario: Scenario, from: number): { tick: number; node: number } | null {
  const run = scenario.start();
  try {
    while (run.step_index < Math.min(from, run.steps)) run.step();
    const before = rolesIn(scenario.lab, run);
    while (run.step_index < run.steps) {
      const tick = run.step_index;
      run.step();
      const node = rolesIn(scenario.lab, run).findIndex((role, i) => role !== before[i]);
      if (node >= 0) return { tick, node };
    }
    return null;
  } finally {
    run.release?.();
  }
}

function rolesIn({ scope: { columns, state } }: Lab, run: Run): string[] {
  const role = columns.findIndex(({ name }) => name === state);
  return run.scope().map((row) => String(row[role]));
}

/**
 * A scenario in which a leader is cut off while it takes commands, loses them to another leader,
 * and leads again. Random faults hardly ever do that. Null if none was found.
 */
function returningLeader(lab: Lab, draws: Draws): Scenario | null {
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const nodes = draws.pick([3, 4, 5, 5, 5, 6, 7]);
    const given = new Map([
      ["seed", draws.u64()],
      ["nodes", String(nodes)],
      ["rounds", String(draws.between(1200, MAX_STEPS))],
      ["proposals", String(draws.pick([draws.below(20), draws.between(20, 150)]))],
    ]);
    const cuts: Cut[] = [];
    const withCuts = (): Scenario | null =>
      tryScenario(lab, new Map([...given, ["outage", outageOf(nodes, cuts)]]));
    let at = FIRST_LEADER_TICKS + draws.below(150);
    const first = leaderIn(tryScenario(lab, given), at);
    if (first === null) continue;
    // The leader's side is a minority and can't commit, so the entries that it appends are lost.
    const max = Math.ceil(nodes / 2) - 1;
    const side = new Set([first, ...randomNodes(draws, nodes, draws.below(max))]);
    cuts.push({ from: at, until: at + ELECTION_TICKS + draws.below(120), side });
    at = (cuts[0] as Cut).until + draws.pick([draws.below(12), draws.below(160)]);
    const second = leaderIn(withCuts(), at);
    if (second === null || side.has(second)) continue;
    cuts.push({ from: at, until: at + ELECTION_TICKS + draws.below(200), side: new Set([second]) });
    const scenario = withCuts();
    const end = Math.min((cuts[1] as Cut).until, Number(scenario?.steps) - 1);
    if (leaderIn(scenario, end) === first) return scenario;
  }
  return null;
}

function randomNodes(draws: Draws, nodes: number, count: number): number[] {
  return Array.from({ length: count }, () => draws.below(nodes));
}

function outageOf(nodes: number, cuts: readonly Cut[]): string {
  const links: number[] = [];
  for (const { from, until, side, only } of cuts) {
    for (let src = 0; src < nodes; src++) {
      for (let dst = 0; dst < nodes; dst++) {
        const direction = side.has(src) ? "out" : "in";
        const isCut = side.has(src) !== side.has(dst) && (only ?? direction) === direction;
        if (isCut) links.push(from, until, src, dst);
      }
    }
  }
  return links.join(",");
}

/** Returns the most recently elected node that still leads at `tick`, or null if none does. */
function leaderIn(scenario: Scenario | null, tick: number): number | null {
  if (scenario === null || tick >= scenario.steps) return null;
  const run = scenario.start();
  const since = new Map<number, number>();
  while (run.step_index < tick) {
    run.step();
    for (const [node, role] of rolesIn(scenario.lab, run).entries()) {
      if (!/^Lead/.test(role)) since.delete(node);
      else if (!since.has(node)) since.set(node, run.step_index);
    }
  }
  run.release?.();
  const [latest] = [...since].toSorted(([, a], [, b]) => b - a);
  return latest?.[0] ?? null;
}
