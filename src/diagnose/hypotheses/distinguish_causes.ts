import { LIMITS } from "../../base/limits.ts";
import { type RunContext, workBudgetOf } from "../../base/run_context.ts";
import { sha256Hex } from "../../base/sha256.ts";
import { instantiateScenario, listedScenarios } from "../../labs/define.ts";
import { simulate } from "../../labs/expected.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import { letterOf } from "../../labs/parts/mutation_table.ts";
import { isKnownToPass, SURVIVES, type SuiteScenario } from "../../labs/parts/suite.ts";
import type { Hypothesis } from "./hypotheses.ts";
import { tryMutationRun } from "./mutation_runs.ts";

/**
 * The variants of one candidate cause. Empty for a cause that Assay can't simulate, such as a dump
 * of the wrong step. Scenarios are ranked as if it passed them all, but the program may repeat it.
 */
export type CauseVariants = readonly Hypothesis[];

/** The share of the diagnosis budget for simulating dumps that the precomputed tables lack. */
const BUDGET_SHARE = 1 / 100;

/** Cached, because parsing every scenario's flags takes longer than ranking the scenarios. */
const parsedScenarios = new WeakMap<SuiteScenario, Scenario>();

/**
 * Finds the suite scenario whose dump distinguishes the most causes, and returns its id or null.
 * Known bugs have priority. `all` has the likeliest cause first, and `observedIds` are the
 * scenarios to skip.
 */
export async function bestDistinguishingScenario(
  lab: Lab,
  all: readonly CauseVariants[],
  observedIds: ReadonlySet<string>,
  runContext?: RunContext,
): Promise<string | null> {
  const known = all.filter(isKnownBug);
  const rivals = [
    ...known,
    ...all.filter((cause) => !isKnownBug(cause)).slice(0, LIMITS.listed_classes),
  ];
  // Rank scenarios by their best possible score, assuming that every unknown dump is unique.
  const ranked = listedScenarios(lab)
    .filter(({ id }) => !observedIds.has(id))
    .map((listed) => {
      const letters = lettersOf(
        rivals,
        (hypothesis) => precomputedLetter(lab, hypothesis, listed) ?? hypothesis.id,
      );
      return { listed, max: scoreDistinctPairs(letters, known.length) };
    })
    .toSorted((a, b) => b.max - a.max);
  let steps = BUDGET_SHARE * workBudgetOf(runContext);
  let best = { id: null as string | null, pairs: 0 };
  for (const { listed, max } of ranked) {
    if (max <= best.pairs) break;
    const scenario = parsedScenarios.get(listed) ?? instantiateScenario(lab, listed);
    parsedScenarios.set(listed, scenario);
    const ran = new Map<Hypothesis, string>();
    for (const hypothesis of rivals.flat()) {
      const isTooLong = scenario.steps > Math.min(steps, LIMITS.naming_steps);
      if (isTooLong || precomputedLetter(lab, hypothesis, listed) !== null) continue;
      steps -= scenario.steps;
      ran.set(hypothesis, await letterOfRun(hypothesis, scenario, listed));
      await runContext?.pause();
    }
    const letters = lettersOf(
      rivals,
      (hypothesis) => precomputedLetter(lab, hypothesis, listed) ?? ran.get(hypothesis) ?? UNKNOWN,
    );
    const pairs = scoreDistinctPairs(letters, known.length);
    // A scenario qualifies only if two simulated causes differ there.
    const simulated = letters.filter((_, i) => rivals[i]?.length !== 0);
    if (pairs > best.pairs && scoreDistinctPairs(simulated, 0) > 0) best = { id: listed.id, pairs };
  }
  return best.id;
}

const isKnownBug = ([first]: CauseVariants): boolean =>
  first === undefined || first.bugs.length > 0;

/** Placeholder for an unknown dump, which may equal any other. */
const UNKNOWN = "?";

function lettersOf(
  rivals: readonly CauseVariants[],
  letter: (hypothesis: Hypothesis) => string,
): string[][] {
  return rivals.map((rival) => (rival.length === 0 ? [SURVIVES] : rival.map(letter)));
}

/**
 * Scores a scenario by the pairs of causes that it distinguishes. `letters` has each cause's
 * one-letter dump hashes. The first `known` causes are known bugs; a pair with one outweighs all
 * other pairs.
 */
function scoreDistinctPairs(letters: readonly (readonly string[])[], known: number): number {
  let pairs = 0;
  for (const [i, rivalLetters] of letters.entries()) {
    for (const other of letters.slice(i + 1)) {
      const isAlike =
        [...rivalLetters, ...other].includes(UNKNOWN) ||
        rivalLetters.some((letter) => other.includes(letter));
      if (!isAlike) pairs += i < known ? letters.length ** 2 : 1;
    }
  }
  // On a tie, prefer a scenario that the likeliest cause fails: a wrong dump says more than a
  // correct one.
  return pairs > 0 && !letters[0]?.includes(SURVIVES) ? 2 * pairs + 1 : 2 * pairs;
}

/**
 * Looks up the one-letter hash of the hypothesis's dump (mutation_table.ts). Returns null if it
 * isn't precomputed.
 */
function precomputedLetter(
  { suites }: Lab,
  hypothesis: Hypothesis,
  { id }: SuiteScenario,
): string | null {
  if ("bugVariant" in hypothesis.part && isKnownToPass(suites, id, hypothesis.part.bugVariant))
    return SURVIVES;
  return hypothesis.dumpLetterIn?.(id) ?? null;
}

async function letterOfRun(
  hypothesis: Hypothesis,
  scenario: Scenario,
  listed: SuiteScenario,
): Promise<string> {
  const start = (options = {}) => hypothesis.start(scenario, options) ?? scenario.start(options);
  const dump = tryMutationRun(() => simulate({ ...scenario, start }));
  if (dump === null) return UNKNOWN;
  const sha256 = await sha256Hex(dump);
  return sha256 === listed.sha256 ? SURVIVES : letterOf(sha256);
}
