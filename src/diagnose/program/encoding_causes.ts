import { type RunContext, runInSlices } from "../../base/run_context.ts";
import { sha256Hex } from "../../base/sha256.ts";
import { runScenario } from "../../labs/expected.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import { dumpOfHypothesis } from "../dump/hypothesis_dump.ts";
import type { Finding } from "../findings.ts";
import { findingsOfClasses, groupHypotheses } from "../hypotheses/equivalence_classes.ts";
import { type Hypothesis, hypothesesOf } from "../hypotheses/hypotheses.ts";
import { isEncodingChange } from "../hypotheses/mutation_runs.ts";

/**
 * Finds the encoding bugs that reproduce all of a program's `hashes` in published scenarios,
 * correct or not. They only change how the correct state is written, so they hold whichever rules
 * led to that state.
 */
export async function findEncodingCauses(
  lab: Lab,
  hashes: ReadonlyMap<Scenario, string>,
  runContext: RunContext | undefined,
): Promise<Finding[]> {
  const { bugs, changes } = await hypothesesOf(lab);
  let candidates = [...bugs, ...changes].filter(({ part }) => isEncodingChange(part));
  for (const [scenario, sha256] of hashes) {
    const run = await runInSlices(runScenario(scenario), runContext);
    const fitting: Hypothesis[] = [];
    for (const candidate of candidates) {
      const { dump } = await dumpOfHypothesis(candidate, scenario, run, runContext);
      if (dump !== null && (await sha256Hex(dump)) === sha256) fitting.push(candidate);
    }
    if (fitting.length === 0) return [];
    candidates = fitting;
  }
  const wrong = [...hashes].filter(([{ published }, sha256]) => sha256 !== published?.sha256);
  const support = {
    kind: "published",
    scenarios: hashes.size,
    wrong_scenarios: wrong.length,
  } as const;
  const observedIds = new Set([...hashes.keys()].flatMap(({ listed }) => listed?.id ?? []));
  return findingsOfClasses(lab, groupHypotheses(candidates), "reproduces", support, observedIds);
}
