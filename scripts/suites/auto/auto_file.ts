import { hash } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import { MutationRuns } from "../../../src/diagnose/hypotheses/mutation_runs.ts";
import { isInPublishedRanges } from "../../../src/exam/plan/plan_suite.ts";
import { basicScenarios, instantiateScenario, scenarioById } from "../../../src/labs/define.ts";
import { runScenarioSync, simulate, workOf } from "../../../src/labs/expected.ts";
import { Draws } from "../../../src/labs/kernel/draws.ts";
import type { Lab, Scenario } from "../../../src/labs/lab.ts";
import { readAutoLine } from "../../../src/labs/named_scenarios.ts";
import type { AutoSuiteData } from "../../../src/labs/parts/auto_data.ts";
import { parseQueryPairs, type SuiteData } from "../../../src/labs/parts/suite_data.ts";
import { candidateScenario, isCluster } from "../basic/scenarios.ts";
import { targetsOf } from "../basic/targets.ts";
import { Trial } from "../basic/trial.ts";
import { bugVariantsOf, killColumn, killsOf } from "../bug_kills.ts";
import { digestsSha256 } from "../digests_hash.ts";
import { fixedScenarios } from "../fixture_scenarios.ts";
import { queryOf, serializeKills } from "../suite_files.ts";
import { CLUSTER_RUNS } from "./cluster_runs.ts";
import type { RunDrawer } from "./run_drawer.ts";
import { STORE_RUNS } from "./store_runs.ts";

/**
 * Draws the scenarios of the `auto` suite. Most are random, not chosen by the bugs that they catch,
 * so that they also catch unknown bugs.
 */

const SHORT_RUNS = 200;
const RECOVERY_RUNS = 60;
const PARTITION_RUNS = 50;
const FAILOVER_RUNS = 100;
const BURST_RUNS = 25;
const ROTATION_RUNS = 5;
/** Larger runs would slow down programs, and the search for a cause. */
const MAX_WORK = 6_000;
const MAX_DUMP_BYTES = 48 * 1024;
const SUBSTITUTE_CANDIDATES = 4_000;

export async function drawAutoSuite(lab: Lab, before: AutoSuiteData): Promise<AutoSuiteData> {
  const drawer = isCluster(lab) ? CLUSTER_RUNS : STORE_RUNS;
  const basic = basicScenarios(lab).map((listed) => instantiateScenario(lab, listed));
  const kept = basic.filter(isWithinRanges);
  const short = drawRuns(SHORT_RUNS, (draws) => drawer.short(lab, draws));
  short.push(
    ...(await findSubstitutes(
      lab,
      basic.filter((scenario) => !kept.includes(scenario)),
      [...kept, ...short],
    )),
  );
  const edges = drawer.edges(lab, new Draws({ hi: 4, lo: 0 }));
  const drawn = {
    version: before.version,
    basic: kept.map(({ listed }) => listed?.id).join(" "),
    probes: linesOf(
      "P",
      drawer.probes.map((query) =>
        lab.scenario(
          new Map([...scenarioById(lab, drawer.probed).query, ...parseQueryPairs(query)]),
        ),
      ),
    ),
    short: linesOf("S", short),
    recovery: linesOf(
      "R",
      drawRuns(RECOVERY_RUNS, (draws) => drawer.recovery(lab, draws)),
    ),
    ...drawLongRuns(lab, drawer),
    // A large cluster soon hides a mistake, so compare its digests too.
    edges: isCluster(lab) ? await linesWithDigests("E", edges) : linesOf("E", edges),
    ...(drawer.heal && healData(lab, drawer.heal(lab))),
  };
  return withNextVersion(before, { ...drawn, ...fixedData(lab) });
}

/** Keeps every draw, at its full length: runs that are filtered or shortened catch fewer bugs. */
function drawLongRuns(
  lab: Lab,
  { long }: RunDrawer,
): Pick<AutoSuiteData, "partitions" | "failovers"> {
  const { failovers } = lab;
  if (long === undefined || failovers === undefined) return {};
  const drawAll = (length: number, draw: (lab: Lab, draws: Draws) => Scenario) => {
    const draws = new Draws({ hi: 3, lo: length });
    return Array.from({ length }, () => draw(lab, draws));
  };
  return {
    partitions: linesOf("L", drawAll(PARTITION_RUNS, long.partition)),
    failovers: linesOf("F", [
      ...drawAll(FAILOVER_RUNS, (_, draws) => lab.scenario(failovers.draw(draws))),
      ...drawAll(BURST_RUNS, long.bursts),
      ...drawAll(ROTATION_RUNS, long.rotation),
    ]),
  };
}

/** Updates the fixed cases from the lab's fixtures. Returns `auto` itself if they are current. */
export function withFixedCases(lab: Lab, auto: AutoSuiteData): AutoSuiteData {
  return withNextVersion(auto, { ...auto, ...fixedData(lab) });
}

function withNextVersion(before: AutoSuiteData, now: AutoSuiteData): AutoSuiteData {
  const version = String(Number(before.version) + 1);
  return isDeepStrictEqual(now, before) ? before : { ...now, version };
}

function fixedData(lab: Lab): Pick<AutoSuiteData, "fixed"> {
  const fixed = linesOf("X", fixedScenarios(lab));
  return fixed.length === 0 ? {} : { fixed };
}

/** Recomputes which known bugs the `heal` runs catch, and keeps the scenarios. */
export function withCurrentKills(lab: Lab, auto: AutoSuiteData): AutoSuiteData {
  const runs = auto.heal?.map((line) => instantiateScenario(lab, readAutoLine(line)));
  return runs === undefined ? auto : { ...auto, heal_kills: killsIn(lab, runs) };
}

function healData(lab: Lab, runs: readonly Scenario[]): Pick<AutoSuiteData, "heal" | "heal_kills"> {
  return { heal: linesOf("H", runs), heal_kills: killsIn(lab, runs) };
}

function killsIn(lab: Lab, runs: readonly Scenario[]): SuiteData["kills"] {
  const variants = bugVariantsOf(lab);
  const columns = runs.map((scenario) => killColumn(runScenarioSync(scenario), scenario, variants));
  return serializeKills(killsOf(variants, columns));
}

function isWithinRanges({ lab, query }: Scenario): boolean {
  return isInPublishedRanges(lab, new Map(query));
}

function drawRuns(count: number, draw: (draws: Draws) => Scenario): Scenario[] {
  const draws = new Draws({ hi: 2, lo: count });
  const byFlags = new Map<string, Scenario>();
  while (byFlags.size < count) {
    const scenario = draw(draws);
    const run = runScenarioSync(scenario);
    const isSmall = workOf(run) <= MAX_WORK && run.dump().length <= MAX_DUMP_BYTES;
    if (isSmall && scenario.listed === null && isWithinRanges(scenario))
      byFlags.set(scenario.flags, scenario);
  }
  return [...byFlags.values()].sort((a, b) => a.steps - b.steps);
}

/**
 * Finds scenarios within the published ranges for the bugs that `dropped` catches and `kept`
 * misses.
 */
async function findSubstitutes(
  lab: Lab,
  dropped: readonly Scenario[],
  kept: readonly Scenario[],
): Promise<Scenario[]> {
  if (dropped.length === 0) return [];
  const runs = await MutationRuns.of(lab);
  const [old, own] = [dropped, kept].map((some) =>
    some.map((scenario) => new Trial(runs, scenario)),
  ) as [Trial[], Trial[]];
  let open = (await targetsOf(runs)).filter(
    (target) =>
      old.some((trial) => trial.catches(target)) && !own.some((trial) => trial.catches(target)),
  );
  const draws = new Draws({ hi: 2, lo: 0 });
  const substitutes: Scenario[] = [];
  for (let i = 0; i < SUBSTITUTE_CANDIDATES && open.length > 0; i++) {
    const trial = new Trial(runs, candidateScenario(lab, draws, substitutes));
    if (!isWithinRanges(trial.scenario) || !open.some((target) => trial.catches(target))) continue;
    substitutes.push(trial.scenario);
    open = open.filter((target) => !trial.catches(target));
  }
  for (const { id } of open) console.log(`${lab.id}: basic catches ${id}, but auto doesn't`);
  return substitutes;
}

function linesOf(letter: string, scenarios: readonly Scenario[]): string[] {
  return scenarios.map((scenario, i) => {
    const dump = simulate(scenario);
    const id = `${letter}${String(i + 1).padStart(3, "0")}`;
    return `${id} ${dump.length} ${hash("sha256", dump)} ${queryOf(Object.fromEntries(scenario.query))}`;
  });
}

async function linesWithDigests(letter: string, scenarios: readonly Scenario[]): Promise<string[]> {
  const hashes = await Promise.all(scenarios.map(digestsSha256));
  return linesOf(letter, scenarios).map((line, i) => `${line} ${hashes[i]}`);
}
