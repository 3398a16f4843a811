import { LIMITS } from "../../src/base/limits.ts";
import type { RunOutput } from "../../src/diagnose/explain/run_outputs.ts";
import { explainRunOutputs } from "../../src/exam/explain/find_explanation.ts";
import type { Lab } from "../../src/labs/lab.ts";
import { findHypothesis, hashRun, programWith } from "../support/evidence.ts";

const MAX_REQUESTS = 6;

/**
 * Simulates a client of `explain`, and returns its last request as JSON. That request holds all
 * output of a program with the bug or mutation `id`, for every scenario that the oracle asked for.
 */
export async function lastExplainRequest(lab: Lab, id: string): Promise<string> {
  const program = programWith(await findHypothesis(lab, id));
  const seen = new Map<string, RunOutput>();
  for (let i = 0; i < MAX_REQUESTS; i++) {
    const { next } = await explainRunOutputs(lab, [...seen.values()], {
      fresh_work: LIMITS.fresh_work,
    });
    for (const scenario of next?.scenarios ?? []) {
      const { dump_sha256, digests_sha256, digests } = await hashRun(program(scenario));
      seen.set(scenario.flags, {
        scenario,
        sha256: dump_sha256,
        digests_sha256,
        digests: next?.kind === "listings" ? digests : null,
      });
    }
    if (next === null) break;
  }
  const observations = [...seen.values()].map(({ scenario: { listed, query }, ...printed }) => ({
    ...(listed === null ? { parameters: Object.fromEntries(query) } : { scenario: listed.id }),
    ...printed,
  }));
  return JSON.stringify({ observations });
}
