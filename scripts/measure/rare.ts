/**
 * `node scripts/measure/rare.ts LAB [SECONDS [SEED]]` searches for scenarios that detect the
 * mutations that all suites miss, and known bugs marked as unobservable. It stops after SECONDS of
 * CPU, and prints lines for fixtures/<lab>/rare.tsv, which `npm run generate` adds to the
 * `thorough` suite. Released suites never grow, so for a released lab, put the scenarios in a new
 * suite instead. The same seed gives the same scenarios.
 *   --staggered: in a cluster lab, tries only runs that cut the leader's links a tick or two apart.
 *      It prints lines for fixtures/<lab>/fixed.tsv, the fixed cases of `auto`. Those compare only
 *      the final state, so each run ends while the state is still wrong.
 */

import { parseArgs } from "node:util";
import { buildMutants, readMutationTable } from "../../src/build/build_mutants.ts";
import { findLab } from "../../src/labs/index.ts";
import { Draws } from "../../src/labs/kernel/draws.ts";
import type { Scenario } from "../../src/labs/lab.ts";
import { mutationsOf } from "../../src/labs/mutations/index.ts";
import { isWrongDumpLetter, mutationKey } from "../../src/labs/parts/mutation_table.ts";
import { MutationGroups } from "../mutants/mutation_groups.ts";
import { MutationRunner, type Outcome, protocolVariants } from "../mutants/mutation_runner.ts";
import { rareScenarios, staggeredScenarios } from "../suites/rare_scenarios.ts";

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: { staggered: { type: "boolean" } },
});
const [id = "", seconds = "200", seed = "1"] = positionals;
const lab = findLab(id);
await buildMutants();
const mutations = await mutationsOf(lab);
const table = readMutationTable(id);
if (!mutations || !table) throw new Error(`${id} has no table of changes`);
const isInSuite = (outcomes: string): boolean =>
  [...outcomes].some((letter) => letter === "l" || isWrongDumpLetter(letter));
const onlyRandom = table.classes.filter(({ outcomes }) => !isInSuite(outcomes));
const keys = new Set([...table.unseen, ...onlyRandom.flatMap(({ members }) => members)]);
const changes = (await mutations.describe()).filter((mutation) =>
  keys.has(mutationKey(mutation.id)),
);
const hidden = new Set(lab.bugs.flatMap((bug) => (bug.is_observable ? [] : [bug.id])));
const bugs = protocolVariants(lab).filter(({ bug }) => hidden.has(bug));

const groups = new MutationGroups(
  changes.map(({ number }) => number),
  mutations,
);
const shown = new Set<number>();
const revealing: Scenario[] = [];
let tried = 0;
const drawScenarios = options.staggered ? staggeredScenarios : rareScenarios;
for (const scenario of drawScenarios(lab, new Draws({ hi: 0, lo: Number(seed) }))) {
  const { user, system } = process.cpuUsage();
  if (user + system > 1e6 * Number(seconds)) break;
  tried++;
  const runner = new MutationRunner(scenario, mutations);
  const numbers = groups.shownBy(runner);
  const ids = bugsShownBy(runner).filter((bug) => hidden.delete(bug));
  for (const number of numbers) shown.add(number);
  if (numbers.length + ids.length > 0) revealing.push(scenario);
  if (options.staggered)
    revealing.push(...numbers.flatMap((number) => endWhileWrong(scenario, number)));
  process.stderr.write(`\r\u001b[K${tried} scenarios tried, ${shown.size} changes shown`);
}
console.error(`\n${groups.size} changes and ${hidden.size} known bugs are still not shown`);

// A later scenario may make an earlier one redundant, so pick a greedy cover.
const candidates = revealing.map((scenario) => ({ scenario, shows: namesShownBy(scenario) }));
const open = new Set(candidates.flatMap(({ shows }) => shows));
while (open.size > 0) {
  const [best] = candidates
    .map(({ scenario, shows }) => ({ scenario, shows: shows.filter((name) => open.has(name)) }))
    .toSorted((a, b) => b.shows.length - a.shows.length || a.scenario.steps - b.scenario.steps);
  if (best === undefined) break;
  for (const name of best.shows) open.delete(name);
  console.log(`${best.scenario.flags}\t${best.shows.join(" | ")}`);
}

/**
 * The shortest prefix of the run that ends in a wrong state with this mutation, and needs no extra
 * flags. Empty if there is none.
 */
function endWhileWrong(scenario: Scenario, number: number): Scenario[] {
  const runner = new MutationRunner(scenario, mutations as NonNullable<typeof mutations>);
  for (const step of runner.wrongSteps(number)) {
    const shorter = scenario.shortened(step + 1);
    if (shorter !== null && shorter.query.length <= scenario.query.length) return [shorter];
  }
  return [];
}

function bugsShownBy(runner: MutationRunner): string[] {
  return bugs.filter((variant) => isCaught(runner.runBug(variant).outcome)).map(({ bug }) => bug);
}

function isCaught(outcome: Outcome): boolean {
  return options.staggered ? outcome === "dump" : outcome !== "same";
}

/**
 * The mutations and bugs that a scenario detects. Omits mutations that only crash or hang: nobody
 * needs a suite to notice them.
 */
function namesShownBy(scenario: Scenario): string[] {
  const runner = new MutationRunner(scenario, mutations as NonNullable<typeof mutations>);
  const outcomes: Outcome[] = options.staggered ? ["dump"] : ["dump", "digests"];
  const seen = changes.filter(
    ({ number }) => shown.has(number) && outcomes.includes(runner.outcomeOf(number)),
  );
  return [...new Set([...seen.map(({ sentence }) => sentence), ...bugsShownBy(runner)])];
}
