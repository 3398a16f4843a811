import { LIMITS } from "../../../base/limits.ts";
import { DivergenceFinder } from "../../../exam/divergence/divergence_finder.ts";
import type { Capabilities } from "../../../exam/executions/capabilities.ts";
import type { TracedStep } from "../../../exam/explain/explain_text.ts";
import type { RunDivergence } from "../../../report/divergence_schema.ts";
import { programProbeOf } from "../../examiner/simulated/divergence_search.ts";
import type { Results } from "../../examiner/simulated/exam_cause.ts";
import { firstEventIn } from "../../examiner/simulated/first_event.ts";
import type { ExplainInput } from "./explain_input.ts";

/** Reads a program's event logs, which an exam does only to explain a failed case. */

/** Finds the first wrong event of a program whose states are all correct, in the shortest case. */
export async function findWrongEvents(
  { examConfig, userScenario, interruption, seconds, log }: ExplainInput,
  results: Results,
  capabilities: Capabilities,
): Promise<readonly RunDivergence[]> {
  const isInTime = interruption.startTimeLimit(seconds / 4);
  const cases = results
    .map(({ testCase }) => testCase)
    .filter(({ scenario }) => scenario.listed !== null || scenario === userScenario)
    .filter(({ scenario: { steps } }) => steps > 0 && steps <= LIMITS.kept_lines)
    .toSorted((a, b) => a.scenario.steps - b.scenario.steps);
  for (const { name, scenario } of cases) {
    const event = isInTime() ? await firstEventIn(examConfig, scenario) : "none";
    if (event === "none") break;
    if (event !== "empty" && event?.isLogEmpty) continue;
    log("events", "comparing the event logs");
    if (event === null || event === "empty") continue;
    const hasDigests = capabilities["digests"] === "offered";
    const run = { name, scenario, hasDigests, report: null, firstWrongStep: async () => null };
    const finder = new DivergenceFinder(programProbeOf(examConfig, isInTime), capabilities);
    await finder.searchSuite([run], examConfig);
    return finder.divergences;
  }
  return [];
}

/**
 * Finds the run and the step that a divergence describes. Returns null if it names no step, and for
 * a shorter run, whose report already lists the correct events.
 */
export async function locateDivergence(
  { lab, examConfig }: ExplainInput,
  results: Results,
  divergence: RunDivergence | undefined,
): Promise<TracedStep | null> {
  const examined = results.find(({ result }) => result.name === divergence?.case);
  if (divergence === undefined || examined === undefined) return null;
  if (divergence.is_final || divergence.is_foundation || divergence.shorter_runs) return null;
  const { scenario } = examined.testCase;
  const event = divergence.section === null ? null : await firstEventIn(examConfig, scenario);
  if (typeof event === "string") return null;
  const step = divergence.section === null ? examined.result.listing?.first_step : event?.tick;
  // A trace shows the whole cluster, so it needs no flag that selects one node's dump.
  const query = scenario.query.filter(([name]) => !lab.parameters[name]?.is_view);
  return step == null ? null : { query, step };
}
