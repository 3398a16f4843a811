import { readMutationTable } from "../../../src/build/build_mutants.ts";
import { MutationRuns } from "../../../src/diagnose/hypotheses/mutation_runs.ts";
import { listedScenarios } from "../../../src/labs/define.ts";
import { runScenarioSync, workOf } from "../../../src/labs/expected.ts";
import { Draws } from "../../../src/labs/kernel/draws.ts";
import type { Lab, Scenario } from "../../../src/labs/lab.ts";
import { mutationKey } from "../../../src/labs/parts/mutation_table.ts";
import { findHandshakes, lastEffectsOf } from "./handshakes.ts";
import { OpenTargets } from "./open_targets.ts";
import { candidateScenario } from "./scenarios.ts";
import { type Target, targetsOf } from "./targets.ts";
import { endingsOf } from "./transitions.ts";
import { Trial } from "./trial.ts";

/**
 * Searches for a lab's `basic` suite: scenarios with published flags whose final hashes catch every
 * target (wrong program) that any candidate catches. `survey` tries the candidates, and `cover`
 * picks a greedy set cover. Remaining slots go to runs that end just after a state change, to catch
 * bugs that aren't targets.
 */

export interface BasicOptions {
  readonly candidates: number;
  readonly seed: number;
  readonly max: number;
  readonly progress: (text: string) => void;
}

/** Once this many candidates catch a target, later candidates skip it. */
const ENOUGH_DETECTIONS = 3;
/** A target that one of this many first candidates catches is common, so later ones skip it. */
const EARLY_CANDIDATES = 100;
/** How many candidates compete for a place in the suite. */
const RIVALS = 6;
/** New candidates may be variations of the latest useful ones, up to this many. */
const PARENTS = 30;
/** The most steps and messages of a candidate, so that a diagnosis can try all mutations in it. */
const MAX_WORK = 8000;

interface Survey {
  /** The candidates that caught a target still being sought, latest first. */
  readonly useful: readonly Trial[];
  /** The caught targets, the rarest first. */
  readonly targets: readonly Target[];
  /** The shortest candidate that ends with each kind of transition. */
  readonly endings: ReadonlyMap<string, Scenario>;
}

export async function searchBasic(lab: Lab, options: BasicOptions): Promise<Scenario[]> {
  const surveyed = await survey(lab, options);
  const needed = withoutSuperfluous(cover(surveyed), surveyed.targets).map(
    ({ scenario }) => scenario,
  );
  const withTransitions = withEndings(needed, surveyed.endings, endingsOf);
  const all = withEndings(withTransitions, findHandshakes(lab, options.seed), lastEffectsOf);
  options.progress(
    `${lab.id}: ${needed.length} scenarios catch ${surveyed.targets.length} targets; ${all.length} also have all endings`,
  );
  // If the cover is too large, drop its first scenarios, which were picked for the rarest targets.
  const kept = needed.length > options.max ? needed.slice(-options.max) : all.slice(0, options.max);
  return kept.toSorted((a, b) => a.steps - b.steps);
}

async function survey(lab: Lab, { candidates, seed, progress }: BasicOptions): Promise<Survey> {
  const runs = await MutationRuns.of(lab);
  // Skip mutations that had no effect during classification, even with all flags and digests.
  const unseen = new Set(readMutationTable(lab.id)?.unseen);
  const sought = (await targetsOf(runs)).filter(({ id }) => !unseen.has(mutationKey(id)));
  const open = new OpenTargets(runs, sought);
  const draws = new Draws({ hi: 0, lo: seed });
  const taken = listedScenarios(lab);
  const useful: Trial[] = [];
  const detections = new Map<Target, number[]>();
  const endings = new Map<string, Scenario>();
  for (let i = 0; i < candidates; i++) {
    if (i % 1000 === 0) progress(`${lab.id}: candidate ${i}; ${detections.size} targets caught`);
    const parents = useful.slice(0, PARENTS).map(({ scenario }) => scenario);
    const scenario = candidateScenario(lab, draws, parents);
    if (scenario.listed !== null && taken.includes(scenario.listed)) continue;
    if (workOf(runScenarioSync(scenario)) > MAX_WORK) continue;
    for (const kind of endingsOf(scenario)) {
      if (scenario.steps < (endings.get(kind)?.steps ?? Infinity)) endings.set(kind, scenario);
    }
    const trial = new Trial(runs, scenario);
    const caught = open.caughtBy(trial);
    if (caught.length > 0) useful.unshift(trial);
    for (const target of caught) {
      const catchers = [...(detections.get(target) ?? []), i];
      detections.set(target, catchers);
      if (i < EARLY_CANDIDATES || catchers.length === ENOUGH_DETECTIONS) open.close(target);
    }
  }
  const targets = [...detections]
    .toSorted(([, a], [, b]) => Math.max(...b) / b.length - Math.max(...a) / a.length)
    .map(([target]) => target);
  return { useful, targets, endings };
}

/**
 * A greedy cover: repeatedly takes the rarest uncaught target, and picks a candidate that catches
 * it and as many others as possible.
 */
function cover({ useful, targets }: Survey): Trial[] {
  const chosen: Trial[] = [];
  let left = targets;
  for (let rarest = left[0]; rarest !== undefined; rarest = left[0]) {
    const [best] = useful
      .filter((trial) => trial.catches(rarest))
      .slice(0, RIVALS)
      .map((trial) => ({ trial, missed: left.filter((target) => !trial.catches(target)) }))
      .toSorted(
        (a, b) =>
          a.missed.length - b.missed.length || a.trial.scenario.steps - b.trial.scenario.steps,
      );
    if (best === undefined) throw new Error(`${rarest.id} was caught once, but not again`);
    chosen.push(best.trial);
    left = best.missed;
  }
  return chosen;
}

function withoutSuperfluous(
  chosen: readonly Trial[],
  targets: readonly Target[],
): readonly Trial[] {
  let kept = chosen;
  for (const trial of chosen) {
    const others = kept.filter((otherTrial) => otherTrial !== trial);
    if (targets.every((target) => others.some((otherTrial) => otherTrial.catches(target))))
      kept = others;
  }
  return kept;
}

/** Appends a scenario from `endings` for each kind of ending that the list still lacks. */
function withEndings(
  needed: readonly Scenario[],
  endings: Survey["endings"],
  kindsOf: (scenario: Scenario) => string[],
): Scenario[] {
  const all = [...needed];
  const present = new Set(needed.flatMap(kindsOf));
  for (const [kind, scenario] of endings) {
    if (present.has(kind)) continue;
    all.push(scenario);
    for (const other of kindsOf(scenario)) present.add(other);
  }
  return all;
}
