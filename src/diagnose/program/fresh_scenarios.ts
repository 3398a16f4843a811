import { mixHash } from "../../base/bytes.ts";
import { LIMITS } from "../../base/limits.ts";
import { type RunContext, runInSlices } from "../../base/run_context.ts";
import { utf8Bytes } from "../../base/utf8_bytes.ts";
import { runKeyOf } from "../../labs/default_values.ts";
import { listedScenarios, tryScenario } from "../../labs/define.ts";
import { Draws } from "../../labs/kernel/draws.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import type { Parameter } from "../../labs/parts/parameter_types.ts";
import { type Predictions, REQUIRED_PREDICTIONS } from "../findings.ts";
import { type Hypothesis, hypothesesOf } from "../hypotheses/hypotheses.ts";
import type { MutationRuns } from "../hypotheses/mutation_runs.ts";
import { type CaseEvidence, coversAllSuites, type Evidence, hasWrongHash } from "./evidence.ts";
import { type Candidate, candidateKey, hashRun } from "./outcome.ts";

/** The maximum number of scenarios to draw for a candidate. */
const MAX_DRAWS = 12_000;
/**
 * How many scenarios to simulate for ranking: the minimum, or more until enough of them expose the
 * candidate.
 */
const MIN_SCORED = 250;
const MAX_SCORED = 1_000;
/**
 * Drawing this many scenarios takes up to 20 ms, because some labs run a cluster to find its
 * leader.
 */
const DRAWS_PER_SLICE = 25;
/** Scenarios should distinguish the candidate from this many similar mutations (its rivals). */
const MAX_RIVALS = 3;
/** At most this many rivals are taken from the candidate's own equivalence class. */
const MAX_EQUIVALENT_RIVALS = 2;
/**
 * Runs are compared by every 32nd state. Runs with large states are skipped, because a chosen
 * scenario's states are hashed several times.
 */
const STATE_SAMPLING = { every: 32, max_bytes: LIMITS.fresh_bytes };
/** The step and message limits for a chosen scenario. A fast program runs that in milliseconds. */
const MAX_STEPS = 4_000;
const MAX_MESSAGES = 30_000;

/**
 * Draws test scenarios, seeded by the candidate so that they can't be cherry-picked and needn't be
 * stored. Three in four vary a failed scenario; the rest are random. Yields null when it is time to
 * pause.
 */
function* drawScenarios(
  { lab, cases }: Evidence,
  candidate: Candidate,
): Generator<Scenario | null> {
  const failing = cases.filter(
    (caseEvidence) => caseEvidence.scenario.listed !== null && hasWrongHash(caseEvidence),
  );
  const draws = new Draws({ hi: 0, lo: mixHash(0, utf8Bytes(candidateKey(candidate))) >>> 0 });
  const known = new Set<string>();
  for (let i = 0; i < MAX_DRAWS; i++) {
    if (i % DRAWS_PER_SLICE === DRAWS_PER_SLICE - 1) yield null;
    const random = i % 8 < 4 ? lab.random(draws) : (lab.directed ?? lab.random)(draws);
    const parameters =
      failing.length === 0 || i % 4 === 0
        ? random
        : varyScenario(lab, draws.pick(failing).scenario, random, draws);
    const scenario = tryScenario(lab, parameters);
    if (scenario === null || scenario.listed !== null || known.has(scenario.flags)) continue;
    if (scenario.steps === 0 || scenario.steps > MAX_STEPS) continue;
    known.add(scenario.flags);
    yield scenario;
  }
}

/** Varies a scenario: always its seed, and half the time other parameters too. */
function varyScenario(
  lab: Lab,
  { query }: Scenario,
  other: ReadonlyMap<string, string>,
  draws: Draws,
): Map<string, string> {
  const parameters = new Map(query);
  const isOnlySeed = draws.below(2) === 0;
  for (const [name, parameter] of Object.entries(lab.parameters)) {
    if (parameter.is_opt_in) continue;
    const text = parameters.get(name);
    if (parameter.type.name === "u64") parameters.set(name, draws.u64());
    else if (isOnlySeed || draws.below(3) > 0) continue;
    else if (text !== undefined && isNumber(parameter))
      parameters.set(name, drawNearbyNumber(text, draws));
    else if (other.has(name)) parameters.set(name, other.get(name) as string);
  }
  return parameters;
}

function isNumber({ type }: Parameter<unknown>): boolean {
  return type.minimum !== undefined;
}

/** Draws a number that differs by 1, or by up to 50%. */
function drawNearbyNumber(text: string, draws: Draws): string {
  const value = Number(text);
  const half = Math.floor(value / 2);
  return String(draws.pick([value + 1, Math.max(0, value - 1), draws.between(half, value + half)]));
}

/**
 * Counts the runs in the evidence whose scenarios were drawn to test this candidate, and how many
 * of those failed.
 */
export async function countPredictions(
  evidence: Evidence,
  candidate: Candidate,
  runContext?: RunContext,
): Promise<Predictions> {
  const fresh = new Map<string, CaseEvidence>(
    evidence.cases.flatMap((caseEvidence) =>
      caseEvidence.scenario.listed === null && caseEvidence.final !== null
        ? [[runKeyOf(caseEvidence.scenario), caseEvidence] as const]
        : [],
    ),
  );
  let [runs, wrong] = [0, 0];
  // Redrawing the scenarios is slow, and the counts matter only for a proof.
  if (fresh.size === 0 || !coversAllSuites(evidence)) return { runs, wrong };
  for (const scenario of drawScenarios(evidence, candidate)) {
    if (scenario === null) await runContext?.pause();
    const caseEvidence = scenario === null ? undefined : fresh.get(runKeyOf(scenario));
    if (caseEvidence === undefined) continue;
    runs++;
    if (hasWrongHash(caseEvidence)) wrong++;
    if (runs === fresh.size) break;
  }
  return { runs, wrong };
}

export interface FreshOptions {
  readonly runContext?: RunContext | undefined;
  /** The maximum number of steps to simulate when choosing scenarios. */
  readonly work?: number | undefined;
  /** The keys ({@link runKeyOf}) of scenarios to skip, because they were already requested. */
  readonly asked?: ReadonlySet<string>;
}

/**
 * Chooses scenarios that test the first candidate's predictions, aiming for half in which it
 * predicts a failure. Prefers scenarios in which similar mutations behave differently, which would
 * reveal that the program has one of those instead.
 */
export async function freshScenarios(
  evidence: Evidence,
  candidates: readonly Candidate[],
  runs: MutationRuns,
  { runContext, work = Number.POSITIVE_INFINITY, asked = new Set() }: FreshOptions = {},
): Promise<readonly Scenario[]> {
  const [first, ...others] = candidates;
  if (first === undefined) return [];
  // Give up if the bug only shows in runs longer than any fresh scenario.
  const failing = evidence.cases.filter(hasWrongHash);
  if (failing.every(({ scenario }) => scenario.steps > MAX_STEPS)) return [];
  const predicted = await countPredictions(evidence, first, runContext);
  const missing = (what: keyof Predictions): number =>
    Math.max(0, REQUIRED_PREDICTIONS[what] - predicted[what]);
  if (missing("runs") + missing("wrong") === 0) return [];
  const rivals = [...others, ...(await rivalsOf(evidence.lab, first))].slice(0, MAX_RIVALS);
  const usedFlags = new Set(evidence.cases.map(({ scenario }) => scenario.flags));
  const drawn: DrawnScenario[] = [];
  let remainingWork = work;
  let wrongs = 0;
  for (const scenario of drawScenarios(evidence, first)) {
    const enough = wrongs >= missing("wrong") ? MIN_SCORED : MAX_SCORED;
    if (drawn.length >= enough || remainingWork <= 0) break;
    if (scenario === null) {
      await runContext?.pause();
      continue;
    }
    if (usedFlags.has(scenario.flags) || asked.has(runKeyOf(scenario))) continue;
    const startCorrect = () => scenario.start({ message_limit: MAX_MESSAGES });
    const correctHash = await runInSlices(hashRun(startCorrect, STATE_SAMPLING), runContext);
    const outcome = (candidate: Candidate): Promise<number | null> => {
      remainingWork -= scenario.steps;
      const parts = candidate.map(({ part }) => part);
      const start = () =>
        runs.start(parts, scenario, { message_limit: MAX_MESSAGES, fuel: LIMITS.fresh_fuel });
      return runInSlices(hashRun(start, STATE_SAMPLING), runContext);
    };
    const candidateHash = await outcome(first);
    await runContext?.pause();
    if (correctHash === null || candidateHash === null) continue;
    const isWrong = candidateHash !== correctHash;
    // The most similar rival counts more than all others together.
    let apart = 0;
    for (const rival of isWrong ? rivals : []) {
      apart = 2 * apart + ((await outcome(rival)) === candidateHash ? 0 : 1);
    }
    await runContext?.pause();
    drawn.push({ scenario, isWrong, apart });
    if (isWrong) wrongs++;
  }
  const ranked = drawn.toSorted((a, b) => b.apart - a.apart);
  const wrong = ranked.filter((draw) => draw.isWrong).slice(0, missing("wrong"));
  const rest = ranked.filter((draw) => !wrong.includes(draw));
  return [...wrong, ...rest]
    .slice(0, Math.max(wrong.length, missing("runs")))
    .map(({ scenario }) => scenario);
}

interface DrawnScenario {
  readonly scenario: Scenario;
  /** Whether the candidate predicts a wrong run. */
  readonly isWrong: boolean;
  /** A bit for each rival that behaves differently. The most similar rival has the highest bit. */
  readonly apart: number;
}

/** Lists the mutations that behave most like a candidate in the suites, closest first. */
async function rivalsOf(lab: Lab, candidate: Candidate): Promise<Candidate[]> {
  const [hypothesis, second] = candidate;
  if (hypothesis === undefined || second !== undefined) return [];
  const { changes } = await hypothesesOf(lab);
  const ids = listedScenarios(lab).map(({ id }) => id);
  const outcomes = (of: Hypothesis): (string | null)[] =>
    ids.map((id) => of.precomputedOutcome(id));
  const isSame = (other: Hypothesis): boolean =>
    other.id === hypothesis.id || other.bugs.some((bug) => hypothesis.bugs.includes(bug));
  const mutations = changes.filter(({ part }) => part.of === "simulation");
  const known = mutations.find(isSame);
  if (known === undefined) return [];
  const knownOutcomes = outcomes(known);
  const alike = (known.members?.each ?? [])
    .filter(({ id }) => id !== hypothesis.id)
    .slice(0, MAX_EQUIVALENT_RIVALS);
  const others = mutations
    .filter((other) => !isSame(other))
    .map((other) => {
      const apart = outcomes(other).filter((outcome, i) => outcome !== knownOutcomes[i]).length;
      return { other, apart };
    })
    .toSorted((a, b) => a.apart - b.apart)
    .slice(0, MAX_RIVALS)
    .map(({ other }) => other);
  return [...alike, ...others].map((rival) => [rival]);
}
