import { WorkLimitError } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import { releaseLarge } from "../../base/memory.ts";
import { type RunContext, runInSlices } from "../../base/run_context.ts";
import { sha256Hex, textSha256 } from "../../base/sha256.ts";
import { computeDigests } from "../../labs/digests/digests.ts";
import { simulateInSlices } from "../../labs/expected.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import type { HashedCase } from "../../report/request_schemas.ts";
import { loadAutoSuite } from "../plan/auto_suite.ts";
import type { OutputVerdicts } from "./verdicts_schema.ts";

export interface BatchCase extends Omit<HashedCase, "scenario" | "parameters"> {
  readonly scenario: Scenario;
}

/**
 * Checks each case's hashes without diagnosing them. Simulates only scenarios that no suite lists.
 * Stops once `isSpent` returns true, but always checks the first case.
 */
export async function checkBatch(
  lab: Lab,
  cases: readonly BatchCase[],
  runContext?: RunContext,
  isSpent = (): boolean => false,
): Promise<OutputVerdicts[]> {
  const auto = cases.some(({ scenario }) => scenario.listed === null) && (await loadAutoSuite(lab));
  const ofAuto = new Map(
    auto ? auto.cases.map((testCase) => [testCase.scenario.flags, testCase.listed]) : [],
  );
  const verdicts: OutputVerdicts[] = [];
  for (const { scenario, hash, dump, digests } of cases) {
    const listed = scenario.listed ?? ofAuto.get(scenario.flags);
    const ofState =
      (hash ?? dump) && (listed?.sha256 ?? (await withinLimits(stateHash(scenario, runContext))));
    const ofDigests =
      digests &&
      (listed?.digests_sha256 || (await withinLimits(digestsHash(scenario, runContext))));
    verdicts.push({
      hash: verdictOn(hash, ofState),
      dump: verdictOn(dump, ofState),
      digests: verdictOn(digests, ofDigests),
    });
    if (isSpent()) break;
  }
  return verdicts;
}

function verdictOn(actual: string | null, expected: string | null): OutputVerdicts["hash"] {
  if (actual === null || expected === null) return null;
  return actual.toLowerCase() === expected ? "match" : "mismatch";
}

async function stateHash(scenario: Scenario, runContext?: RunContext): Promise<string> {
  const dump = await runInSlices(simulateInSlices(scenario), runContext);
  const sha256 = await sha256Hex(dump);
  releaseLarge(dump);
  return sha256;
}

async function digestsHash(scenario: Scenario, runContext?: RunContext): Promise<string | null> {
  if (scenario.steps > LIMITS.digest_lines) return null;
  const whole = { from: 0, until: scenario.steps, stride: 1 };
  let text = "";
  for await (const { step, sha256 } of computeDigests(scenario, whole, { runContext }))
    text += `${step} ${sha256}\n`;
  return textSha256(text);
}

/**
 * Returns null for a run that exceeds the work limit, so that the rest of the batch is still
 * checked.
 */
function withinLimits(hash: Promise<string | null>): Promise<string | null> {
  return hash.catch((error) => {
    if (error instanceof WorkLimitError) return null;
    throw error;
  });
}
