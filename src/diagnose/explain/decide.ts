import { type RunContext, runInSlices } from "../../base/run_context.ts";
import { runKeyOf } from "../../labs/default_values.ts";
import { Draws } from "../../labs/kernel/draws.ts";
import type { Scenario } from "../../labs/lab.ts";
import { type Hypothesis, hypothesesOf } from "../hypotheses/hypotheses.ts";
import type { MutationRuns } from "../hypotheses/mutation_runs.ts";
import type { EvidenceDiagnosis } from "../program/diagnose_evidence.ts";
import { type Candidate, hashRun } from "../program/outcome.ts";

/** A scenario that distinguishes candidates. */
export interface DecidingScenario {
  readonly scenario: Scenario;
  /** How many different outcomes the candidates have. */
  readonly parts: number;
}

export interface DecidingOptions {
  /** The keys ({@link runKeyOf}) of scenarios to skip, because they were already run. */
  readonly observedIds: ReadonlySet<string>;
  /** Whether the program reveals every state, or only the final dump. */
  readonly of: "states" | "end";
  /** The maximum number of messages and steps of the scenario. */
  readonly work?: number;
}

/** The maximum number of candidates to compare, and the maximum number of scenarios to try. */
const MAX_CANDIDATES = 4;
const MAX_SCENARIOS = 40;
const DEFAULT_WORK = 30_000;

/**
 * Looks for a random scenario in which the candidates differ, preferably all of them. Returns null
 * if there is none.
 */
export async function findDecidingScenario(
  runs: MutationRuns,
  candidates: readonly Candidate[],
  { observedIds, of, work = DEFAULT_WORK }: DecidingOptions,
  runContext?: RunContext,
): Promise<DecidingScenario | null> {
  const { lab } = runs;
  const compared = candidates.slice(0, MAX_CANDIDATES);
  const draws = new Draws({ hi: 0, lo: 1 });
  let best: DecidingScenario | null = null;
  for (let i = 0; i < MAX_SCENARIOS; i++) {
    const draw = i % 2 === 0 ? lab.random : (lab.directed ?? lab.random);
    const scenario = lab.scenario(draw(draws));
    if (scenario.steps === 0 || scenario.steps > work / 4 || observedIds.has(runKeyOf(scenario)))
      continue;
    const outcomes = new Set<number | null>();
    for (const candidate of compared) {
      const parts = candidate.map(({ part }) => part);
      const start = () => runs.start(parts, scenario, { message_limit: work });
      const every = of === "end" ? Number.POSITIVE_INFINITY : 1;
      outcomes.add(await runInSlices(hashRun(start, { every }), runContext));
      await runContext?.pause();
    }
    if (outcomes.has(null) || outcomes.size <= (best?.parts ?? 1)) continue;
    best = { scenario, parts: outcomes.size };
    if (best.parts === compared.length) return best;
  }
  return best;
}

const MAX_EQUIVALENTS = 2;
/**
 * The message and step limit for distinguishing equivalent mutations. It is low because that search
 * precedes every proof.
 */
const EQUIVALENTS_WORK = 4000;

/**
 * If only one cause is left, looks for a random scenario that distinguishes it from the mutations
 * that are equivalent to it in all suites, so that the right one is reported. Returns null if it
 * finds none.
 */
export async function distinguishEquivalents(
  runs: MutationRuns,
  { candidates: [candidate, ...others], findings: [finding] }: EvidenceDiagnosis,
  options: DecidingOptions,
  runContext?: RunContext,
): Promise<DecidingScenario | null> {
  if (candidate === undefined || finding === undefined || others.length > 0) return null;
  const { changes } = await hypothesesOf(runs.lab);
  const each = changes.flatMap((hypothesis) => hypothesis.members?.each ?? [hypothesis]);
  const alike = finding.changes
    .map(({ id }): Hypothesis | undefined =>
      each.find((hypothesis) => hasMutationId(hypothesis, id)),
    )
    .filter((hypothesis) => hypothesis !== undefined)
    .filter(({ id }) => candidate[0]?.id !== id)
    .map((hypothesis): Candidate => [hypothesis]);
  return alike.length === 0
    ? null
    : findDecidingScenario(
        runs,
        [candidate, ...alike.slice(0, MAX_EQUIVALENTS)],
        { ...options, work: EQUIVALENTS_WORK },
        runContext,
      );
}

function hasMutationId({ id, part }: Hypothesis, change: string): boolean {
  return id === change || id === `${part.of}:${change}`;
}
