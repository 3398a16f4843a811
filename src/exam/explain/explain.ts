import type { RunOutput } from "../../diagnose/explain/run_outputs.ts";
import type { Lab } from "../../labs/lab.ts";
import { computeVersions } from "../../labs/version.ts";
import { findUntested } from "../cause/heal_coverage.ts";
import type { ExplainResponse } from "../explain_schema.ts";
import { explainResponse } from "./explain_document.ts";
import { type ExplainOptions, explainRunOutputs } from "./find_explanation.ts";

/**
 * Finds the bug that explains all of a program's output, or the scenarios to run next. `origin` is
 * the server URL, if any.
 */
export async function explain(
  lab: Lab,
  runOutputs: readonly RunOutput[],
  options: ExplainOptions,
  origin: string | null = null,
): Promise<ExplainResponse> {
  const runs = runOutputs.map(({ scenario, sha256, digests, digests_sha256 }) => {
    const hasDigests = (digests ?? digests_sha256) !== null;
    // The response uses these only if every output is correct.
    return { scenario, hasDigests, isCorrect: { dump: sha256 !== null, digests: hasDigests } };
  });
  return explainResponse(
    await explainRunOutputs(lab, runOutputs, options),
    await computeVersions(lab),
    origin,
    findUntested(lab, runs, {}),
  );
}
