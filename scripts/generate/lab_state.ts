/** Checks, without writing anything, whether a lab's files in data/ match its sources. */

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { DATA } from "../../src/build/build_cause_index.ts";
import { indexPath, readIndexHeader } from "../../src/diagnose/cause_index/index_file.ts";
import { computeIndexFingerprint } from "../../src/diagnose/cause_index/numbering.ts";
import {
  basicScenarios,
  instantiateScenario,
  listedScenarios,
  offeredScenarios,
} from "../../src/labs/define.ts";
import type { Lab } from "../../src/labs/lab.ts";
import { readAutoLine } from "../../src/labs/named_scenarios.ts";
import { listAutoLines } from "../../src/labs/parts/auto_data.ts";
import type { SuiteScenario } from "../../src/labs/parts/suite.ts";
import { AUTO_SUITES } from "../../src/labs/registry.ts";
import { withFixedCases } from "../suites/auto/auto_file.ts";
import { digestsSha256 } from "../suites/digests_hash.ts";
import { extraRareScenarios } from "../suites/fixture_scenarios.ts";
import { withCurrentHash } from "../suites/published_hashes.ts";
import { killsOfScenarios, serializeKills } from "../suites/suite_files.ts";

/** The scenarios whose stored dump hash or digests hash no longer matches the simulation. */
export async function findChangedHashes(lab: Lab): Promise<SuiteScenario[]> {
  const changed: SuiteScenario[] = [];
  for (const listed of [...offeredScenarios(lab), ...(await autoScenarios(lab))]) {
    if (!(await hasSameHashes(lab, listed))) changed.push(listed);
  }
  return changed;
}

export async function autoScenarios({ id }: Lab): Promise<SuiteScenario[]> {
  return listAutoLines((await AUTO_SUITES[id]?.())?.auto).map(readAutoLine);
}

async function hasSameHashes(lab: Lab, listed: SuiteScenario): Promise<boolean> {
  if (withCurrentHash(lab, listed).sha256 !== listed.sha256) return false;
  // Most `auto` cases and new labs have no stored hash for the digests.
  if (listed.digests_sha256 === "") return true;
  return (await digestsSha256(instantiateScenario(lab, listed))) === listed.digests_sha256;
}

/** Says why the lab's data is stale; null if it is current. */
export async function describeStaleness(lab: Lab): Promise<string | null> {
  const listed = listedScenarios(lab);
  const scenarios = listed.map((scenario) => instantiateScenario(lab, scenario));
  if (extraRareScenarios(lab, scenarios).length > 0) return "rare.tsv has a new scenario";
  const auto = (await AUTO_SUITES[lab.id]?.())?.auto;
  if (auto && withFixedCases(lab, auto) !== auto) return "fixed.tsv has a new scenario";
  if (!(await hasCurrentIndex(lab))) return "its mutations, known bugs or scenarios have changed";
  // Rerun the known bugs, because the index's fingerprint covers their ids but not their code.
  const hasSameKills =
    hasStoredKills(lab, "suites.json", listed) &&
    hasStoredKills(lab, "basic.json", basicScenarios(lab));
  return hasSameKills ? null : "a known bug's dumps have changed";
}

async function hasCurrentIndex(lab: Lab): Promise<boolean> {
  for (const listed of offeredScenarios(lab)) {
    const file = join(DATA, indexPath(lab.id, listed.id));
    const fingerprint = await computeIndexFingerprint(instantiateScenario(lab, listed));
    if (!existsSync(file) || !readIndexHeader(readFileSync(file, "utf8"), fingerprint))
      return false;
  }
  return true;
}

function hasStoredKills(lab: Lab, name: string, scenarios: readonly SuiteScenario[]): boolean {
  if (scenarios.length === 0) return true;
  const { kills } = JSON.parse(readFileSync(join(DATA, lab.id, name), "utf8"));
  return isDeepStrictEqual(kills, serializeKills(killsOfScenarios(lab, scenarios)));
}
