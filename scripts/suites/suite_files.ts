import { hash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { writeWhole } from "../../src/build/write_whole.ts";
import { PROJECT_ROOT } from "../../src/cli/oracles/local_oracle.ts";
import { instantiateScenario } from "../../src/labs/define.ts";
import { runScenarioSync, simulate } from "../../src/labs/expected.ts";
import type { Lab, Scenario } from "../../src/labs/lab.ts";
import type { AutoSuiteData } from "../../src/labs/parts/auto_data.ts";
import {
  distinctSuiteScenarios,
  type Kills,
  type MutationScore,
  type Suite,
  type SuiteScenario,
  suiteById,
} from "../../src/labs/parts/suite.ts";
import {
  type BasicSuiteData,
  EMPTY_SUITE_DATA,
  type GeneratedSuiteData,
  type MutationScoreData,
  type SuiteData,
  UNGENERATED_SUITE,
} from "../../src/labs/parts/suite_data.ts";
import { bugVariantsOf, killColumn, killsOf } from "./bug_kills.ts";
import { digestsSha256 } from "./digests_hash.ts";
import { titleOf } from "./suite_search.ts";

/** Reads and writes a lab's suites and their mutation scores. */

export type FoundSuite = Pick<Suite, "version" | "scenarios">;

export interface FoundSuites {
  /** The hashes of the published scenarios' digests, by scenario id. */
  readonly digestHashes: SuiteData["listings"];
  readonly catalogue: FoundSuite;
  /** Without the scenarios of the other suites. */
  readonly thorough: FoundSuite;
}

/**
 * The file with a lab's suites: in data/ for labs in src/labs, otherwise in the lab's own folder.
 */
export function suiteFileOf(folder: string): string {
  const isRegistered = dirname(folder) === join(PROJECT_ROOT, "src/labs");
  return join(isRegistered ? join(PROJECT_ROOT, "data", basename(folder)) : folder, "suites.json");
}

/** Creates an empty suite file, because a new lab imports the file before it has any suites. */
export function createIfMissing(file: string): void {
  if (!existsSync(file)) writeData(file, EMPTY_SUITE_DATA);
}

function read(file: string): SuiteData {
  return JSON.parse(readFileSync(file, "utf8"));
}

export function writeData(file: string, data: SuiteData | BasicSuiteData | AutoSuiteData): void {
  writeWhole(file, `${JSON.stringify(data, null, 2)}\n`);
}

/** `kills` must have the results of all scenarios, published ones first. */
export function writeSuites(
  file: string,
  suites: FoundSuites,
  kills: Kills,
  ambiguous: readonly string[],
): void {
  const before = read(file);
  writeData(file, {
    listings: suites.digestHashes,
    catalogue: serializeSuite(suites.catalogue),
    thorough: serializeSuite(suites.thorough),
    kills: serializeKills(kills),
    ambiguous: ambiguous.join(" "),
    mutation: before.mutation,
  });
}

export function serializeSuite({ version, scenarios }: FoundSuite): GeneratedSuiteData {
  return {
    version,
    scenarios: scenarios.map(({ id, title, parameters, sha256, digests_sha256, size_bytes }) =>
      [id, size_bytes, sha256, digests_sha256, queryOf(parameters), title].join(" "),
    ),
  };
}

export function serializeKills(kills: Kills): SuiteData["kills"] {
  return Object.fromEntries(Object.entries(kills).map(([bug, rows]) => [bug, rows.join(" ")]));
}

export function writeScores(file: string, scores: Readonly<Record<string, MutationScore>>): void {
  const all = Object.entries(scores);
  const [, any] = all[0] ?? [];
  if (any === undefined) return;
  const { tried, seen, random } = any;
  const shown = all.map(([id, { by_dump, by_listing }]) => [id, `${by_dump} ${by_listing}`]);
  const by_scenario = Object.assign({}, ...all.map(([, score]) => score.by_scenario));
  const mutation: MutationScoreData = {
    tried,
    seen,
    random,
    shown: Object.fromEntries(shown),
    by_scenario: queryOf(by_scenario),
  };
  writeData(file, { ...read(file), mutation });
}

export function queryOf(values: Readonly<Record<string, string | number>>): string {
  return Object.entries(values)
    .map(([name, value]) => `${name}=${value}`)
    .join("&");
}

/** The lab's current suites, as a search would return them. */
export function currentSuites(lab: Lab): FoundSuites {
  const own = distinctSuiteScenarios(lab.suites);
  const currentSuite = (id: "catalogue" | "thorough"): FoundSuite => {
    const suite = suiteById(lab.suites, id);
    if (suite === null) return UNGENERATED_SUITE;
    return { version: suite.version, scenarios: own.get(suite) ?? [] };
  };
  const digestHashes = lab.scenarios.map(({ id, digests_sha256 }) => [id, digests_sha256] as const);
  return {
    digestHashes: Object.fromEntries(digestHashes),
    catalogue: currentSuite("catalogue"),
    thorough: currentSuite("thorough"),
  };
}

/**
 * Converts found scenarios to a suite. Known scenarios keep their ids; new ones get unused ids with
 * this letter.
 */
export async function suiteOf(
  before: FoundSuite,
  chosen: readonly Scenario[],
  letter: "K" | "T" | "B" = "K",
): Promise<FoundSuite> {
  let last = Math.max(0, ...before.scenarios.map(({ id }) => Number(id.slice(1))));
  const scenarios: SuiteScenario[] = [];
  for (const scenario of chosen) {
    // Avoid `toExpected`, which rejects a hash that differs from the stored one.
    const dump = simulate(scenario);
    scenarios.push({
      id: scenario.listed?.id ?? `${letter}${String(++last).padStart(2, "0")}`,
      title: titleOf(scenario),
      parameters: Object.fromEntries(scenario.query),
      sha256: hash("sha256", dump),
      digests_sha256: await digestsSha256(scenario),
      size_bytes: dump.length,
    });
  }
  scenarios.sort((a, b) => (a.id < b.id ? -1 : 1));
  const isSame = JSON.stringify(scenarios) === JSON.stringify(before.scenarios);
  return { version: isSame ? before.version : String(Number(before.version) + 1), scenarios };
}

export async function publishedDigestHashes(lab: Lab): Promise<FoundSuites["digestHashes"]> {
  const digestHashes: Record<string, string> = {};
  for (const scenario of lab.scenarios) {
    digestHashes[scenario.id] = await digestsSha256(instantiateScenario(lab, scenario));
  }
  return digestHashes;
}

/** Runs every known bug of the lab in the scenarios. Returns nothing if there are no scenarios. */
export function killsOfScenarios(lab: Lab, scenarios: readonly SuiteScenario[]): Kills {
  if (scenarios.length === 0) return {};
  const variants = bugVariantsOf(lab);
  const columns = scenarios.map((listed) => {
    const scenario = instantiateScenario(lab, listed);
    return killColumn(runScenarioSync(scenario), scenario, variants);
  });
  return killsOf(variants, columns);
}
