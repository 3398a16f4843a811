import { LIMITS } from "../../src/base/limits.ts";
import { explainRunOutputs } from "../../src/diagnose/explain/explain.ts";
import type { RunOutput } from "../../src/diagnose/explain/run_outputs.ts";
import type { Lab } from "../../src/labs/lab.ts";
import { findHypothesis, hashRun, programWith } from "../support/evidence.ts";

/** The maximum number of requests that the simulated client sends. */
const MAX_REQUESTS = 6;

/**
 * The last request of a client of `explain`, as JSON. It has all output of a program with one bug or change, for the suites and for
 * the new scenarios that it was asked to run.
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
