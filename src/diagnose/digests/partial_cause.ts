import { WorkLimitError } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import { hasSmallBudget, type RunContext } from "../../base/run_context.ts";
import { StateHashes } from "../../labs/digests/state_hashes.ts";
import { workOf } from "../../labs/expected.ts";
import type { Scenario } from "../../labs/lab.ts";
import type { Bug } from "../../labs/parts/bug.ts";
import { Budget, type SkippedSearch } from "../dump/budget.ts";
import { changedScenarios } from "../effects/changed_scenario.ts";
import { type Diagnosis, plainFinding } from "../findings.ts";
import { MutationRuns } from "../hypotheses/mutation_runs.ts";
import type { ObservedState } from "../program/evidence.ts";
import { PrefixSearch } from "../program/prefix_search.ts";

/** A run reproduces the states before step `until`, which is infinite if all states match. */
interface MatchedPrefix {
  readonly until: number;
  /** Whether the budget ran out before any difference was found. */
  readonly isCutShort: boolean;
}

/**
 * For a diagnosis without findings, adds the known bug that reproduces the most digests, including
 * the first wrong one. A program with several bugs behaves like its first bug until the next takes
 * effect.
 */
export async function withPartialCause(
  diagnosis: Diagnosis,
  scenario: Scenario,
  states: readonly ObservedState[],
  runContext?: RunContext,
): Promise<Diagnosis> {
  const wrong = states.find(({ agrees }) => !agrees);
  if (wrong === undefined) return diagnosis;
  const budget = new Budget(runContext?.diagnosis_work);
  const tried = new Set<Bug>();
  let best: (MatchedPrefix & { readonly bug: Bug }) | null = null;
  for (const bug of scenario.lab.bugs) {
    if (bug.kind === "transport") continue;
    for (const { scenario: changed } of await changedScenarios(scenario, bug.id)) {
      // Check the first wrong state alone first, which is much faster.
      const first = await matchPrefix(changed, [wrong], budget, runContext);
      if (!first.isCutShort) tried.add(bug);
      if (first.until <= wrong.step) continue;
      const all = await matchPrefix(changed, states, budget, runContext);
      if (all.until > (best?.until ?? wrong.step)) best = { ...all, bug };
    }
  }
  if (best === null) return diagnosis;
  const { bug, isCutShort } = best;
  // A bug may match every line here, if the main diagnosis ran out of budget before trying it.
  const until = Number.isFinite(best.until) ? best.until : null;
  if (until !== null && !isCutShort) {
    const matched = states.filter(({ step }) => step < until);
    if (!(await isDistinctive(bug, scenario, matched, runContext))) return diagnosis;
  }
  const support = { kind: "listing", until, ...(isCutShort && { isCutShort }) } as const;
  if (isCutShort) budget.skip("more-lines", "work-spent");
  const untried = diagnosis.left_out.map(
    (skipped): SkippedSearch =>
      skipped.what === "every-hypothesis" ? { ...skipped, what: "more-hypotheses" } : skipped,
  );
  return {
    ...diagnosis,
    findings: [plainFinding(until === null ? "reproduces" : "consistent", support, [bug])],
    ...(until === null && { shared: { bugs: 1, changes: 0, classes: 1 } }),
    tried: { ...diagnosis.tried, bugs: diagnosis.tried.bugs || tried.size },
    left_out: [...untried, ...budget.leftOut],
  };
}

/** Whether no other cause reproduces `states`. A small budget can't afford to find out. */
async function isDistinctive(
  bug: Bug,
  scenario: Scenario,
  states: readonly ObservedState[],
  runContext: RunContext | undefined,
): Promise<boolean> {
  if (hasSmallBudget(runContext)) return false;
  const { lab } = scenario;
  // Check the first wrong state alone first, which is much faster.
  const cases = [states.filter(({ agrees }) => !agrees).slice(0, 1), states].map((some) => ({
    scenario,
    final: null,
    digestsHash: null,
    states: some,
  }));
  const search = new PrefixSearch({ lab, cases }, await MutationRuns.of(lab), runContext);
  return search.isDistinctive(new Set([bug]), cases);
}

async function matchPrefix(
  scenario: Scenario,
  states: readonly ObservedState[],
  budget: Budget,
  runContext: RunContext | undefined,
): Promise<MatchedPrefix> {
  if (budget.work < 0) return { until: 0, isCutShort: true };
  const run = scenario.start({ message_limit: Math.min(LIMITS.messages, budget.work) });
  const bytesOf = () => {
    const bytes = run.digestInput();
    budget.bytes -= bytes.length;
    return bytes;
  };
  const hashes = new StateHashes(run, { runContext, bytesOf });
  let next = 0;
  try {
    for (const { step, sha256 } of states) {
      if (step >= run.steps) return { until: next, isCutShort: false };
      if (budget.bytes < 0) return { until: next, isCutShort: true };
      if ((await hashes.after(step)) !== sha256) return { until: step, isCutShort: false };
      next = step + 1;
    }
    return { until: Number.POSITIVE_INFINITY, isCutShort: false };
  } catch (error) {
    if (error instanceof WorkLimitError) return { until: next, isCutShort: true };
    throw error;
  } finally {
    budget.work -= workOf(run);
    hashes.end();
  }
}
