import { randomPartition, withoutFaults } from "../../../src/labs/cluster/fault_plans.ts";
import type { Draws } from "../../../src/labs/kernel/draws.ts";
import type { Lab, Scenario } from "../../../src/labs/lab.ts";
import { transitionsOf } from "./transitions.ts";

/** Draws scenarios that have only published flags. */

/**
 * One of the lab's random scenarios, without Assay's extra flags. Half of the clusters get a random
 * partition instead.
 */
export function randomScenario(lab: Lab, draws: Draws): Scenario {
  const given = publishedParameters(lab, lab.random(draws));
  const nodes = Number(given.get("nodes"));
  if (isCluster(lab) && nodes > 1 && draws.below(2) === 0) {
    given.set("partition", randomPartition(draws, nodes).join(","));
  }
  return lab.scenario(given);
}

/**
 * Draws a candidate for the search. Some are variations of `useful` scenarios, which caught rare
 * bugs, because a similar run often catches more.
 */
export function candidateScenario(lab: Lab, draws: Draws, useful: readonly Scenario[]): Scenario {
  const kind = draws.below(4);
  if (!isCluster(lab)) {
    const given = (kind > 1 ? lab.directed?.(draws) : undefined) ?? lab.random(draws);
    return lab.scenario(publishedParameters(lab, given));
  }
  let scenario: Scenario;
  if (kind === 0) scenario = randomScenario(lab, draws);
  else if (kind === 1 && useful.length > 0) scenario = varied(draws.pick(useful), draws);
  else scenario = unstableCluster(lab, draws);
  return draws.below(4) === 0 ? scenario : endedAtTransition(scenario, draws);
}

/** A busy cluster in its first ticks. A few run until their election timers have expired. */
export function shortCluster(lab: Lab, draws: Draws): Scenario {
  const nodes = draws.between(3, 6);
  const seed = String(draws.below(1_000_000));
  const given = withoutFaults(seed, nodes, draws.below(30) === 0 ? 300 : 16, draws.between(4, 15));
  if (draws.below(2) === 0) given.set("partition", randomPartition(draws, nodes).join(","));
  return lab.scenario(given);
}

export function isCluster({ parameters }: Lab): boolean {
  return ["nodes", "rounds", "proposals", "partition"].every((name) => name in parameters);
}

function publishedParameters(lab: Lab, given: ReadonlyMap<string, string>): Map<string, string> {
  return new Map([...given].filter(([name]) => !lab.parameters[name]?.extension));
}

/**
 * Draws a cluster with many cut links. Without outages, the leader only changes if some nodes can't
 * hear it.
 */
function unstableCluster(lab: Lab, draws: Draws): Scenario {
  const nodes = draws.pick([3, 3, 4, 4, 5, 5, 5, 6, 7]);
  const seed = String(draws.below(1_000_000));
  const given = withoutFaults(seed, nodes, draws.between(300, 2500), randomProposals(draws));
  const links = Array.from({ length: draws.between(1, Math.ceil(nodes / 2)) }, () =>
    randomPartition(draws, nodes),
  );
  return lab.scenario(given.set("partition", links.flat().join(",")));
}

function randomProposals(draws: Draws): number {
  return draws.below(draws.pick([6, 20, 60, 300]));
}

/** The same cluster and partition with another seed or load. */
function varied({ lab, query, steps }: Scenario, draws: Draws): Scenario {
  const given = new Map(query).set("rounds", String(steps + draws.below(200)));
  if (draws.below(2) === 0) given.set("seed", String(draws.below(1_000_000)));
  else given.set("proposals", String(randomProposals(draws)));
  return lab.scenario(given);
}

/** Cuts a run short at a transition, with all kinds equally likely. */
function endedAtTransition(scenario: Scenario, draws: Draws): Scenario {
  const kinds = [...Map.groupBy(transitionsOf(scenario), ({ kind }) => kind).values()];
  if (kinds.length === 0) return scenario;
  const { step } = draws.pick(draws.pick(kinds));
  return endedAfter(scenario, step + draws.pick([0, 0, draws.below(6)]));
}

/** The run with `step` as its last step. Commands keep about the same rate, but may move. */
export function endedAfter(scenario: Scenario, step: number): Scenario {
  const rounds = step + 1;
  const given = new Map(scenario.query);
  const proposals = Math.round((Number(given.get("proposals")) * rounds) / scenario.steps);
  given.set("rounds", String(rounds)).set("proposals", String(proposals));
  return scenario.lab.scenario(given);
}
