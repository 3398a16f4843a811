import { LIMITS } from "../../base/limits.ts";
import { hasSmallBudget, type RunContext, runInSlices } from "../../base/run_context.ts";
import { diagnoseSuite } from "../../diagnose/check/check_program.ts";
import { checkSubmission, type Findings } from "../../diagnose/check/check_submission.ts";
import type { Diagnosis } from "../../diagnose/findings.ts";
import type { Evidence } from "../../diagnose/program/evidence.ts";
import { caseEvidence } from "../../diagnose/program/evidence.ts";
import { instantiateScenario } from "../../labs/define.ts";
import { simulateInSlices, toExpected } from "../../labs/expected.ts";
import type { Lab } from "../../labs/lab.ts";
import type { Registry } from "../../labs/lab_entry.ts";
import type { Suite, SuiteScenario } from "../../labs/parts/suite.ts";
import { suiteSha256 } from "../../labs/version.ts";
import type { Score } from "../exam.ts";
import { digestsByHash } from "../executions/read_outputs.ts";
import { type ScenarioVerdict, scoreVerdicts } from "../verdict/check_suite.ts";
import { decideCase } from "../verdict/decide_case.ts";

/**
 * A program's lower-case hashes for a scenario: of the dump, and of the --digests output if known.
 */
export interface SubmittedHashes {
  readonly sha256: string;
  readonly digests_sha256: string | null;
}

export interface ScoredScenario {
  readonly scenario: SuiteScenario;
  readonly verdict: Exclude<ScenarioVerdict, "not-asked">;
  readonly actual: string | null;
  readonly actual_digests: string | null;
  /**
   * The findings for a wrong hash; null if the hash is correct or missing, or if too many were
   * already diagnosed.
   */
  readonly findings: Findings | null;
}

export interface CheckedSuite {
  readonly scenarios: readonly ScoredScenario[];
  readonly score: Score;
  /** The bugs that explain all hashes, including correct ones; null if none is wrong. */
  readonly diagnosis: Diagnosis | null;
}

/** A program's hashes by scenario id; null where it gave none. */
export type HashesOfSuite = ReadonlyMap<string, SubmittedHashes | null>;

export async function checkHashes(
  lab: Lab,
  suite: Suite,
  hashes: HashesOfSuite,
  registry: Registry,
  runContext?: RunContext,
): Promise<CheckedSuite> {
  const scenarios: ScoredScenario[] = [];
  let diagnosed = 0;
  // A small platform budget covers the whole request, so diagnose only one case: each may use it
  // all.
  const max = hasSmallBudget(runContext) ? 1 : LIMITS.diagnosed_cases;
  for (const scenario of suite.scenarios) {
    const submitted = hashes.get(scenario.id) ?? null;
    const actual = submitted?.sha256 ?? null;
    const verdict = verdictOf(scenario, submitted);
    const isWrong = actual !== null && actual !== scenario.sha256;
    const shouldDiagnose = isWrong && diagnosed++ < max;
    const findings = shouldDiagnose
      ? await findingsOfHash(lab, scenario, actual, registry, runContext)
      : null;
    const actual_digests = submitted?.digests_sha256 ?? null;
    scenarios.push({ scenario, verdict, actual, actual_digests, findings });
  }
  const verdicts = new Map(scenarios.map(({ scenario: { id }, verdict }) => [id, verdict]));
  // Skip the cause index. With a small budget, using it would drop the per-scenario diagnoses that
  // clients of `score` read.
  const diagnosis = await diagnoseSuite(scoredEvidence(lab, scenarios), {
    runContext,
    usesIndex: false,
  });
  const score = scoreVerdicts(suite, lab.bugs, verdicts, await suiteSha256(suite));
  return { scenarios, score, diagnosis };
}

function scoredEvidence(lab: Lab, scored: readonly ScoredScenario[]): Evidence {
  const cases = scored.flatMap(({ scenario, actual, actual_digests }) => {
    if (actual === null) return [];
    const digestsHash =
      actual_digests === null
        ? null
        : {
            sha256: actual_digests,
            agrees: actual_digests === scenario.digests_sha256,
          };
    return caseEvidence(
      instantiateScenario(lab, scenario),
      actual,
      actual === scenario.sha256,
      digestsHash,
    );
  });
  return { lab, cases };
}

/** Decides one scenario. Wrong digests fail it even if the final state is correct. */
function verdictOf(
  { sha256, digests_sha256 }: SuiteScenario,
  submitted: SubmittedHashes | null,
): ScoredScenario["verdict"] {
  if (submitted === null) return "missing";
  const { outcome } = decideCase({
    required: "hash",
    hash: { kind: "given", sha256: submitted.sha256, isExpected: submitted.sha256 === sha256 },
    digests:
      submitted.digests_sha256 === null
        ? undefined
        : digestsByHash(digests_sha256, submitted.digests_sha256),
  });
  return outcome === "passed" ? "passed" : "failed";
}

async function findingsOfHash(
  lab: Lab,
  of: SuiteScenario,
  sha256: string,
  registry: Registry,
  runContext: RunContext | undefined,
): Promise<Findings> {
  const scenario = instantiateScenario(lab, of);
  const expected = await toExpected(
    scenario,
    await runInSlices(simulateInSlices(scenario), runContext),
  );
  return checkSubmission(expected, { kind: "hash", sha256 }, "bugs", registry, runContext);
}
