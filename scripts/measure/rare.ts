/**
 * `node scripts/measure/rare.ts LAB [SECONDS [SEED]]` searches for scenarios that detect the mutations that all suites miss, and known bugs
 * marked as unobservable. It stops after SECONDS of CPU, and prints lines for fixtures/<lab>/rare.tsv. `npm run generate` then
 * adds them to the suite `thorough` and to the tables. The same seed gives the same scenarios.
 */

import { buildMutants, readMutationTable } from "../../src/build/build_mutants.ts";
import { findLab } from "../../src/labs/index.ts";
import { Draws } from "../../src/labs/kernel/draws.ts";
import type { Scenario } from "../../src/labs/lab.ts";
import { mutationsOf } from "../../src/labs/mutations/index.ts";
import { isWrongDumpLetter, mutationKey } from "../../src/labs/parts/mutation_table.ts";
import { MutationGroups } from "../mutants/mutation_groups.ts";
import { MutationRunner, protocolVariants } from "../mutants/mutation_runner.ts";
import { rareScenarios } from "../suites/rare_scenarios.ts";

const [id = "", seconds = "200", seed = "1"] = process.argv.slice(2);
const lab = findLab(id);
await buildMutants();
const mutations = await mutationsOf(lab);
const table = readMutationTable(id);
if (!mutations || !table) throw new Error(`${id} has no table of changes`);
const isInSuite = (outcomes: string): boolean =>
  [...outcomes].some((letter) => letter === "l" || isWrongDumpLetter(letter));
const onlyRandom = table.classes.filter(({ outcomes }) => !isInSuite(outcomes));
const keys = new Set([...table.unseen, ...onlyRandom.flatMap(({ members }) => members)]);
const changes = (await mutations.describe()).filter((one) => keys.has(mutationKey(one.id)));
const hidden = new Set(lab.bugs.flatMap((bug) => (bug.is_observable ? [] : [bug.id])));
const bugs = protocolVariants(lab).filter(({ bug }) => hidden.has(bug));

const groups = new MutationGroups(
  changes.map(({ number }) => number),
  mutations,
);
const shown = new Set<number>();
const found: Scenario[] = [];
let tried = 0;
for (const scenario of rareScenarios(lab, new Draws({ hi: 0, lo: Number(seed) }))) {
  const { user, system } = process.cpuUsage();
  if (user + system > 1e6 * Number(seconds)) break;
  tried++;
  const runner = new MutationRunner(scenario, mutations);
  const numbers = groups.shownBy(runner);
  const ids = bugsShownBy(runner).filter((bug) => hidden.delete(bug));
  for (const number of numbers) shown.add(number);
  if (numbers.length + ids.length > 0) found.push(scenario);
  process.stderr.write(`\r\u001b[K${tried} scenarios tried, ${shown.size} changes shown`);
}
console.error(`\n${groups.size} changes and ${hidden.size} known bugs are still not shown`);

// A later scenario may make an earlier one redundant, so pick a greedy cover.
const candidates = found.map((scenario) => ({ scenario, shows: namesShownBy(scenario) }));
const open = new Set(candidates.flatMap(({ shows }) => shows));
while (open.size > 0) {
  const [best] = candidates
    .map(({ scenario, shows }) => ({ scenario, shows: shows.filter((name) => open.has(name)) }))
    .toSorted((a, b) => b.shows.length - a.shows.length || a.scenario.steps - b.scenario.steps);
  if (best === undefined) break;
  for (const name of best.shows) open.delete(name);
  console.log(`${best.scenario.flags}\t${best.shows.join(" | ")}`);
}

function bugsShownBy(runner: MutationRunner): string[] {
  return bugs.filter((one) => runner.runBug(one).outcome !== "same").map(({ bug }) => bug);
}

/** The mutations and bugs that a scenario detects. Omits mutations that only crash or hang: nobody needs a suite to notice them. */
function namesShownBy(scenario: Scenario): string[] {
  const runner = new MutationRunner(scenario, mutations as NonNullable<typeof mutations>);
  const seen = changes.filter(
    ({ number }) => shown.has(number) && ["dump", "digests"].includes(runner.outcomeOf(number)),
  );
  return [...new Set([...seen.map(({ sentence }) => sentence), ...bugsShownBy(runner)])];
}
