/**
 * `node scripts/rare.ts LAB [SECONDS]` looks for scenarios that show what no suite shows: single changes that had no effect so far, and
 * known bugs that are called unobservable. In each, a leader loses its tail and leads again. Prints lines for fixtures/<lab>/rare.tsv;
 * `npm run suites -- keep` then adds them to the suite `thorough`. The same seed gives the same scenarios.
 */

import { Draws } from "../src/kernel/draws.ts";
import { findLab } from "../src/labs/index.ts";
import type { Scenario } from "../src/labs/lab.ts";
import { keyOf } from "../src/labs/parts/mutant_table.ts";
import { mutantsOf } from "../src/mutants/index.ts";
import { buildMutants, readTable } from "../src/mutate/build_mutants.ts";
import { Examined, protocolReadings } from "./support/mutant_runs.ts";
import { returningLeader } from "./support/returning_leaders.ts";

const [id = "", seconds = "600", seed = "1"] = process.argv.slice(2);
const lab = findLab(id);
await buildMutants();
const mutants = await mutantsOf(lab);
const table = readTable(id);
if (!mutants || !table) throw new Error(`${id} has no table of changes`);
const unseen = new Set(table.unseen);
const texts = (await mutants.inWords()).filter((one) => unseen.has(keyOf(one.id)));
const hidden = new Set(lab.bugs.flatMap((bug) => (bug.is_observable ? [] : [bug.id])));
const bugs = protocolReadings(lab).filter(({ bug }) => hidden.has(bug));

const end = performance.now() + 1000 * Number(seconds);
const draws = new Draws({ hi: 0, lo: Number(seed) });
const found: { readonly scenario: Scenario; readonly shows: ReadonlySet<string> }[] = [];
/** A change that so many scenarios show isn't run again. */
const ENOUGH = 3;
const times = new Map<string, number>();
let tried = 0;
while (performance.now() < end) {
  const scenario = returningLeader(lab, draws);
  if (scenario === null) break;
  tried++;
  const examined = new Examined(scenario, mutants);
  const shows = new Set<string>();
  const isOpen = (name: string): boolean => (times.get(name) ?? 0) < ENOUGH;
  for (const { number, where, sentence } of texts) {
    const name = `${where}: ${sentence}`;
    if (!isOpen(name)) continue;
    const sight = examined.sight(number);
    if (sight === "dump" || sight === "listing") shows.add(name);
  }
  for (const bug of bugs) {
    if (isOpen(bug.bug) && examined.bug(bug).outcome !== "same") shows.add(bug.bug);
  }
  for (const name of shows) times.set(name, (times.get(name) ?? 0) + 1);
  if (shows.size > 0) found.push({ scenario, shows });
  process.stderr.write(`\r\u001b[K${tried} scenarios tried, ${times.size} changes shown`);
}
process.stderr.write("\n");

const open = new Set(times.keys());
while (open.size > 0) {
  const gain = ({ shows }: (typeof found)[number]): number =>
    [...shows].filter((name) => open.has(name)).length;
  const [best] = found.toSorted(
    (a, b) => gain(b) - gain(a) || a.scenario.flags.length - b.scenario.flags.length,
  );
  if (best === undefined || gain(best) === 0) break;
  const shown = [...best.shows].filter((name) => open.has(name));
  for (const name of shown) open.delete(name);
  console.log(`${best.scenario.flags}\t${shown.join(" | ")}`);
}
