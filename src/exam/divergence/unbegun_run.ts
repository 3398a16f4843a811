import { sha256Hex } from "../../base/sha256.ts";
import type { RunDivergence } from "../../report/divergence_schema.ts";
import type { HashedScenario } from "../plan/hash_without.ts";

/**
 * Detects a program that dumps its initial state in every run, given at least two. It may run no
 * steps, or never elect a leader.
 */
export async function findUnbegunRun(
  program: string,
  hashedRuns: readonly HashedScenario[],
): Promise<RunDivergence | null> {
  const wrong = hashedRuns
    .filter(({ final }) => final?.agrees === false)
    .map(({ scenario }) => scenario);
  const [shortest] = wrong.sort((a, b) => a.steps - b.steps);
  if (shortest === undefined || hashedRuns.length < 2) return null;
  // If the lab has a known bug with this effect, let the diagnosis report it, along with its fix.
  if (shortest.lab.bugs.some(({ skips_run }) => skips_run)) return null;
  for (const { scenario, final } of hashedRuns) {
    const run = scenario.start();
    const initial = await sha256Hex(run.dump());
    run.release?.();
    if (initial !== final?.sha256) return null;
  }
  const step = shortest.lab.step_name;
  return {
    sentence: `No run seems to start, or no election can finish: each run dumps the initial state, correctly encoded. Check that your program runs its ${step}s, and that a node can reach a quorum.`,
    section: null,
    rule: null,
    values: [],
    lines: [],
    around: [],
    command: `${program} ${shortest.flags}`,
    is_foundation: true,
    scenarios: wrong.length,
  };
}
