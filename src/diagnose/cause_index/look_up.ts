/**
 * The cause index stores the results of the cause search for every suite scenario, keyed by the
 * wrong dump's hash, so that the Worker can diagnose a dump without hundreds of simulations.
 *
 * make_index.ts generates it, index_file.ts defines its format, and suite_table.ts tabulates it for
 * whole suites. Two checks detect a stale index: a fingerprint of the hypotheses and the
 * simulation's code (numbering.ts), and rerunning the matched causes that the fingerprint doesn't
 * cover.
 */

import { LIMITS } from "../../base/limits.ts";
import { LruCache } from "../../base/lru_cache.ts";
import { type RunContext, runInSlices, workBudgetOf } from "../../base/run_context.ts";
import { sha256Hex } from "../../base/sha256.ts";
import { unitsOfDump } from "../../base/work.ts";
import { instantiateScenario } from "../../labs/define.ts";
import { runScenario } from "../../labs/expected.ts";
import type { Lab, Run, Scenario } from "../../labs/lab.ts";
import { estimateRunBytes, estimateScenarioBytes } from "../../labs/memory_estimates.ts";
import type { SuiteScenario } from "../../labs/parts/suite.ts";
import type { Matches } from "../dump/budget.ts";
import { dumpOfHypothesis, runHypothesis } from "../dump/hypothesis_dump.ts";
import type { SingleCauses } from "../dump/single_causes.ts";
import type { Hypothesis } from "../hypotheses/hypotheses.ts";
import { isEncodingChange } from "../hypotheses/mutation_runs.ts";
import {
  directoryPath,
  indexPath,
  readDirectory,
  readEntry,
  readIndexHeader,
  type SearchExtent,
} from "./index_file.ts";
import { computeIndexFingerprint, numberingOf } from "./numbering.ts";

export interface IndexedCauses extends SingleCauses {
  /** The known bugs' variants that produce the dump, then the mutations. */
  readonly hypotheses: readonly Hypothesis[];
  readonly hasKnownBug: boolean;
}

/**
 * Looks up the causes of a wrong dump by its hash. Null if the index is missing, is stale or has no
 * entry; the caller must then search.
 */
export async function lookUpCauses(
  scenario: Scenario,
  sha256: string,
  runContext: RunContext | undefined,
): Promise<IndexedCauses | null> {
  const causes = await readCauses(scenario, sha256, runContext);
  return causes && (await isRefuted(causes.hypotheses, scenario, sha256, runContext))
    ? null
    : causes;
}

/**
 * Looks up whether a hash comes from a wrong state or a wrong encoding. Returns null if there is no
 * entry or both fit. Simulates nothing, so a diagnosis must confirm the result.
 */
export async function lookUpKind(
  scenario: Scenario,
  sha256: string,
  runContext: RunContext,
): Promise<"state" | "encoding" | null> {
  const causes = await readCauses(scenario, sha256, runContext);
  if (causes === null) return null;
  if (causes.hypotheses.every(({ part }) => isEncodingChange(part))) return "encoding";
  // If both kinds fit, return null so that the caller runs the full check.
  return causes.hypotheses.some(({ part }) => isEncodingChange(part)) ? null : "state";
}

/**
 * Finds the candidates whose index has this hash, split by whether a known bug or only a mutation
 * produces it.
 */
export async function lookUpScenarios(
  lab: Lab,
  candidates: readonly SuiteScenario[],
  sha256: string,
  runContext: RunContext | undefined,
): Promise<Record<"byBug" | "byMutation", SuiteScenario[]>> {
  const ids = readDirectory((await runContext?.readIndex?.(directoryPath(lab.id))) ?? "", sha256);
  const byBug: SuiteScenario[] = [];
  const byMutation: SuiteScenario[] = [];
  for (const listed of candidates.filter(({ id }) => ids.includes(id))) {
    const causes = await readCauses(instantiateScenario(lab, listed), sha256, runContext);
    if (causes !== null) (causes.hasKnownBug ? byBug : byMutation).push(listed);
  }
  return { byBug, byMutation };
}

/** Whether an up-to-date index shows that no single bug or mutation produces this hash. */
export async function isAbsentFromIndex(
  { lab, listed, after }: Scenario,
  sha256: string,
  runContext: RunContext | undefined,
): Promise<boolean> {
  if (listed === null || after !== null) return false;
  const file = await runContext?.readIndex?.(indexPath(lab.id, listed.id));
  if (!file || readEntry(file, sha256) !== null) return false;
  return readIndexHeader(file, await fingerprintOf(lab, listed)) !== null;
}

const fingerprints = new WeakMap<SuiteScenario, string>();

async function fingerprintOf(lab: Lab, listed: SuiteScenario): Promise<string> {
  const known =
    fingerprints.get(listed) ?? (await computeIndexFingerprint(instantiateScenario(lab, listed)));
  fingerprints.set(listed, known);
  return known;
}

async function readCauses(
  scenario: Scenario,
  sha256: string,
  runContext: RunContext | undefined,
): Promise<IndexedCauses | null> {
  const { lab, listed, after } = scenario;
  if (listed === null || after !== null) return null;
  const file = (await runContext?.readIndex?.(indexPath(lab.id, listed.id))) ?? "";
  const entry = readEntry(file, sha256);
  if (entry === null) return null;
  const header = readIndexHeader(file, await fingerprintOf(lab, listed));
  if (header === null) return null;

  const [, bugsExtent, scenariosExtent, nearStepsExtent, allStepsExtent, mutationsExtent] = header;
  const [numbers, relatives, nearSteps, allSteps] = entry;
  const numbering = await numberingOf(lab);
  const named = new Set(numbers.map((number) => numbering.hypotheses[number]));
  const hypotheses = numbering.searched.filter((hypothesis) => named.has(hypothesis));
  const bugs = hypotheses.flatMap((hypothesis) =>
    hypothesis.changes === 0 ? hypothesis.bugs : [],
  );
  const mutations = hypotheses.filter((hypothesis) => hypothesis.changes > 0);
  const scenarios = relatives.flatMap((number) => scenario.relatives()[number] ?? []);
  const lastStep = (count: number): number => count - 1;
  return {
    hypotheses,
    hasKnownBug: bugs.length > 0,
    bugs: async () => matches(bugsExtent, bugs),
    scenarios: async () => matches(scenariosExtent, scenarios),
    nearSteps: async () => matches(nearStepsExtent, nearSteps.map(lastStep)),
    allSteps: async () => matches(allStepsExtent, allSteps.map(lastStep)),
    mutations: async () => matches(mutationsExtent, mutations),
  };
}

function matches<T>([tried, leftOut]: SearchExtent, matching: readonly T[]): Matches<T> {
  return { matching, tried, leftOut: leftOut.map(([what, why]) => ({ what, why })) };
}

/** Memory budget for recently used finished runs. */
const RUN_CACHE_BYTES = 1024 * 1024;
const correctRuns = new LruCache<Run, Scenario>(RUN_CACHE_BYTES);

async function correctRunOf(scenario: Scenario, runContext: RunContext | undefined): Promise<Run> {
  const run = correctRuns.peek(scenario) ?? (await runInSlices(runScenario(scenario), runContext));
  correctRuns.use(scenario, run, estimateScenarioBytes(scenario) + estimateRunBytes(scenario, run));
  return run;
}

/**
 * Reruns the indexed causes, as far as the budget allows, and returns true if one no longer
 * produces the dump. Skips mutations of the simulation: the fingerprint covers their code, whereas
 * other causes keep their ids when edited.
 */
async function isRefuted(
  hypotheses: readonly Hypothesis[],
  scenario: Scenario,
  sha256: string,
  runContext: RunContext | undefined,
): Promise<boolean> {
  let budget = Math.min(workBudgetOf(runContext), LIMITS.changed_work);
  for (const hypothesis of hypotheses.filter(({ part }) => part.of !== "simulation")) {
    const { dump, work } = isEncodingChange(hypothesis.part)
      ? await dumpOfHypothesis(
          hypothesis,
          scenario,
          await correctRunOf(scenario, runContext),
          runContext,
        )
      : await runHypothesis(hypothesis, scenario, runContext, { message_limit: budget });
    if (dump === null) return work < budget;
    if ((await sha256Hex(dump)) !== sha256) return true;
    budget -= work + unitsOfDump(dump.length);
    if (budget <= 0) break;
  }
  return false;
}
