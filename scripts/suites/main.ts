/**
 * `npm run suites` repeats the search for each lab's suites. It writes them to
 * data/<lab>/suites.json, with the hashes of all digests and the result of every known bug in every
 * scenario. Options:
 *   -- keep: skips the search, and updates the hashes and results. Changed hashes of published
 *     scenarios go into the lab's index.ts. Adds fixtures/<lab>/rare.tsv to `thorough`, and
 *     fixtures/<lab>/fixed.tsv to `auto`.
 *   -- catalogue, -- thorough, -- basic: searches only for that suite. `basic` is in
 *     data/<lab>/basic.json.
 *   -- auto: only draws the extra scenarios of `auto`, for data/<lab>/auto.json.
 *   -- --candidates N: how many scenarios to try for `thorough` (400) or `basic` (8000).
 *   -- --seconds N: the time limit per lab for the `thorough` search (3600). Results are cached in
 *     build/suites/, so the next call resumes.
 *   -- FOLDER…: only these labs instead of all in src/labs.
 * A new lab needs neither these files nor fixtures. The same sources, seed, fixtures and number of
 * candidates always give the same files. Run `node scripts/mutants/main.ts classify` afterwards to
 * measure the suites.
 */
import "./without_kills.ts";
import { existsSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { buildMutants } from "../../src/build/build_mutants.ts";
import { PROJECT_ROOT } from "../../src/cli/oracles/local_oracle.ts";
import { instantiateScenario } from "../../src/labs/define.ts";
import type { Lab, Scenario } from "../../src/labs/lab.ts";
import { mutationsOf } from "../../src/labs/mutations/index.ts";
import { isBasic, type SuiteScenario } from "../../src/labs/parts/suite.ts";
import { AUTO_SUITES, REGISTRY } from "../../src/labs/registry.ts";
import { drawAutoSuite, withCurrentKills, withFixedCases } from "./auto/auto_file.ts";
import { basicFileBeside, writeBasic } from "./basic/basic_file.ts";
import { searchBasic } from "./basic/search.ts";
import { ambiguousScenarios, bugVariantsOf } from "./bug_kills.ts";
import { extraRareScenarios, fixtureScenarios } from "./fixture_scenarios.ts";
import { renewPublished } from "./published_hashes.ts";
import {
  createIfMissing,
  currentSuites,
  killsOfScenarios,
  publishedDigestHashes,
  suiteFileOf,
  suiteOf,
  writeData,
  writeSuites,
} from "./suite_files.ts";
import { searchSuite } from "./suite_search.ts";
import { type Counts, searchThorough } from "./thorough_search.ts";

const SEED = 1;

/** The maximum number of scenarios in `thorough`: a larger suite wouldn't be run often. */
const MAX_THOROUGH = 30;
const MAX_BASIC = 40;
const THOROUGH_CANDIDATES = 400;
const BASIC_CANDIDATES = 8000;

const USAGE =
  "usage: npm run suites [-- [keep | catalogue | thorough | basic | auto] [--candidates N] [--seconds N] [folder]…]";
const { values: options, positionals: words } = parseArgs({
  allowPositionals: true,
  options: {
    candidates: { type: "string" },
    seconds: { type: "string", default: "3600" },
  },
});
const TASKS = ["keep", "catalogue", "thorough", "basic", "auto"];
const task = words.find((word) => TASKS.includes(word)) ?? "all";
const given = words.filter((word) => !TASKS.includes(word)).map((word) => resolve(word));
const unknown = given.find((folder) => !existsSync(join(folder, "index.ts")));
if (unknown !== undefined) {
  console.error(`${unknown} is not a lab's folder; ${USAGE}`);
  process.exit(2);
}
if (![options.candidates ?? "0", options.seconds].every((text) => /^[0-9]{1,6}$/.test(text))) {
  console.error(USAGE);
  process.exit(2);
}

async function importLab(folder: string): Promise<Lab> {
  const exported: object = await import(pathToFileURL(join(folder, "index.ts")).href);
  const lab = Object.values(exported).find((value) => value?.suites !== undefined);
  if (lab === undefined) throw new Error(`${folder}/index.ts exports no lab`);
  return lab as Lab;
}

function progress(text: string): void {
  console.error(`${(performance.now() / 1000).toFixed(0).padStart(5)} s  ${text}`);
}

function search(lab: Lab): readonly Scenario[] {
  const { scenarios, candidates, confused } = searchSuite(
    lab,
    bugVariantsOf(lab),
    fixtureScenarios(lab),
    SEED,
  );
  console.log(
    `${lab.id}: ${scenarios.length} scenarios of ${candidates} kill every bug; ${confused} pairs of bugs look alike on all`,
  );
  return scenarios;
}

/** Searches for the `thorough` suite. Returns no scenarios if the lab has no mutations. */
async function thorough(lab: Lab, base: readonly Scenario[]): Promise<readonly Scenario[]> {
  const mutations = await mutationsOf(lab);
  if (mutations === null) return [];
  const result = searchThorough(lab, mutations, {
    base,
    candidates: Number(options.candidates ?? THOROUGH_CANDIDATES),
    seconds: Number(options.seconds),
    seed: SEED,
    max: MAX_THOROUGH,
    progress,
  });
  const describeCounts = ({ dump, all }: Counts): string => `${all} (${dump} in a final dump)`;
  console.log(
    `${lab.id}: ${result.scenarios.length} scenarios of ${result.candidates}, beside ${base.length} of the other suites, show ${describeCounts(result.shown)} of ${describeCounts(result.seen)} mutations that any of these shows`,
  );
  return result.scenarios;
}

async function write(lab: Lab, folder: string): Promise<void> {
  const file = suiteFileOf(folder);
  const published = renewPublished(lab, join(folder, "index.ts"));
  const before = currentSuites(lab);
  const isSought = (suite: string): boolean => task === "all" || task === suite;
  const scenariosOf = (list: readonly SuiteScenario[]): Scenario[] =>
    list.map((listed) => instantiateScenario(lab, listed));
  const catalogue = await suiteOf(
    before.catalogue,
    isSought("catalogue") ? search(lab) : scenariosOf(before.catalogue.scenarios),
  );
  const others = scenariosOf([...lab.scenarios, ...catalogue.scenarios]);
  const own = isSought("thorough")
    ? await thorough(lab, [...others, ...extraRareScenarios(lab, others)])
    : scenariosOf(before.thorough.scenarios);
  const rare = extraRareScenarios(lab, [...others, ...own]);
  const suites = {
    digestHashes: await publishedDigestHashes(lab),
    catalogue,
    thorough: await suiteOf(before.thorough, [...own, ...rare], "T"),
  };
  const all = [...published, ...suites.catalogue.scenarios, ...suites.thorough.scenarios];
  writeSuites(file, suites, killsOfScenarios(lab, all), await ambiguousScenarios(lab, all));
  const basicBefore = lab.suites.find(isBasic);
  if (basicBefore === undefined) return;
  const candidates = Number(options.candidates ?? BASIC_CANDIDATES);
  const basic = isSought("basic")
    ? await searchBasic(lab, { candidates, seed: SEED, max: MAX_BASIC, progress })
    : scenariosOf(basicBefore.scenarios);
  await writeBasic(basicFileBeside(file), lab, await suiteOf(basicBefore, basic, "B"));
}

async function writeAuto(lab: Lab, folder: string): Promise<void> {
  const before = (await AUTO_SUITES[lab.id]?.())?.auto;
  if (before === undefined) return;
  const auto =
    task === "auto"
      ? await drawAutoSuite(lab, before)
      : withCurrentKills(lab, withFixedCases(lab, before));
  writeData(join(dirname(suiteFileOf(folder)), "auto.json"), auto);
}

const folders =
  given.length > 0 ? given : REGISTRY.map(({ id }) => join(PROJECT_ROOT, "src/labs", id));
for (const folder of folders) createIfMissing(suiteFileOf(folder));
await buildMutants();
for (const folder of folders) {
  const lab = await importLab(folder);
  if (task !== "auto") await write(lab, folder);
  await writeAuto(lab, folder);
}
