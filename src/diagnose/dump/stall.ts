/**
 * Detects a dump that identifies no bug because the run has stalled. If no leader is elected or
 * nothing is proposed, the dump equals an earlier state or that of a quieter scenario, and dozens
 * of unrelated mutations reproduce it.
 */

import { type RunContext, runInSlices } from "../../base/run_context.ts";
import { sha256Hex } from "../../base/sha256.ts";
import { simulateInSlices, toExpected } from "../../labs/expected.ts";
import { isHealedFollower } from "../../labs/healed.ts";
import type { Scenario } from "../../labs/lab.ts";
import { lookUpCauses } from "../cause_index/look_up.ts";
import { type Diagnosis, isReproducing, type Stall } from "../findings.ts";
import type { CaseEvidence } from "../program/evidence.ts";
import { type SingleCauses, searchCauses } from "./single_causes.ts";
import { Suspects } from "./suspects.ts";

/**
 * With fewer mutations, a dump from another step or scenario is usually just that. The count alone
 * proves nothing: dozens of mutations also imitate some well-known bugs.
 */
const MIN_MUTATIONS = 20;

/**
 * Checks a dump that `mutationCount` mutations reproduce. The caller must rule out the known bugs
 * first.
 */
export async function findStall(
  scenario: Scenario,
  sha256: string,
  causes: SingleCauses,
  mutationCount: number,
): Promise<Stall | undefined> {
  // A follower that is in an earlier state after a heal has failed to catch up.
  if (isHealedFollower(scenario)) return undefined;
  const lastStep = scenario.after ?? scenario.steps - 1;
  const steps = (await causes.allSteps()).matching.filter((step) => step < lastStep);
  if (!steps.includes(-1) && mutationCount < MIN_MUTATIONS) return undefined;
  const listed = scenario.lab.scenarios.find(
    (other) => other !== scenario.listed && other.sha256 === sha256,
  );
  const [relative] = (await causes.scenarios()).matching;
  const otherScenario = listed ? `scenario ${listed.id}` : (relative?.scenario.flags ?? null);
  return steps.length > 0 || otherScenario !== null ? { steps, otherScenario } : undefined;
}

/**
 * Checks the first failing published case of an exam, if many mutations and no known bug fit the
 * whole exam.
 */
export async function findExamStall(
  cases: readonly CaseEvidence[],
  { findings, shared }: Diagnosis,
  runContext: RunContext | undefined,
): Promise<Stall | undefined> {
  if (!findings.some(isReproducing) || shared.bugs > 0 || shared.changes < MIN_MUTATIONS)
    return undefined;
  // Go by the lab's order, because each runner sorts its cases differently.
  const [failed] = (cases[0]?.scenario.lab.scenarios ?? []).flatMap((published) =>
    cases.filter(({ scenario, final }) => scenario.listed === published && final?.agrees === false),
  );
  if (!failed?.final) return undefined;
  const { scenario, final } = failed;
  const causes =
    (await lookUpCauses(scenario, final.sha256, runContext)) ??
    (await simulateCauses(scenario, final.sha256, runContext));
  const stall = await findStall(scenario, final.sha256, causes, shared.changes);
  return stall && { ...stall, examCase: scenario.listed?.id };
}

/** Replaces the cause index where there is none, as on the command line. */
async function simulateCauses(
  scenario: Scenario,
  sha256: string,
  runContext: RunContext | undefined,
): Promise<SingleCauses> {
  const dump = await runInSlices(simulateInSlices(scenario), runContext);
  const suspects = new Suspects(await toExpected(scenario, dump), runContext?.diagnosis_work);
  const isSubmitted = async (bytes: Uint8Array) => (await sha256Hex(bytes)) === sha256;
  return searchCauses(suspects, sha256, isSubmitted, runContext);
}
