import type { Bug } from "../../labs/parts/bug.ts";
import { diagnosticSuites, distinguishingScenarios } from "../../labs/parts/suite.ts";
import type { Certainty, Diagnosis, Finding, NextRun, Predictions } from "../findings.ts";
import { bestDistinguishingScenario } from "../hypotheses/distinguish_causes.ts";
import {
  countCauses,
  type EquivalenceClass,
  findingsOfClasses,
  groupHypotheses,
} from "../hypotheses/equivalence_classes.ts";
import type { Hypothesis } from "../hypotheses/hypotheses.ts";
import type { EventsMatch } from "./certainty.ts";
import { certaintyOf } from "./certainty.ts";
import {
  allRunsOf,
  type CaseEvidence,
  coversAllSuites,
  type Evidence,
  extentOf,
  hasAllStates,
  hasWrongHash,
  isDecisive,
} from "./evidence.ts";
import { countPredictions } from "./fresh_scenarios.ts";
import type { Candidate } from "./outcome.ts";
import { type ReproductionOptions, reproduceEvidence } from "./reproduction.ts";

/**
 * A diagnosis plus one candidate per equivalence class, whose predictions can be tested in fresh
 * scenarios.
 */
export interface EvidenceDiagnosis extends Diagnosis {
  readonly candidates: readonly Candidate[];
  /** Whether the findings also reproduce the program's events. */
  readonly messages: EventsMatch;
}

/**
 * Finds known bugs and mutations that explain all evidence about a program. At least one
 * observation must be wrong. A partial match is only reported if the budget ran out before the rest
 * was tested.
 */
export async function diagnoseEvidence(
  all: Evidence,
  options?: ReproductionOptions,
): Promise<EvidenceDiagnosis> {
  const {
    reproducing,
    on: evidence,
    tried,
    left_out,
    messages,
    hasUncheckedDigests,
  } = await reproduceEvidence(all, options);
  const observedRuns = allRunsOf(all);
  const classes = groupHypotheses(reproducing);
  const search = { tried: { ...tried, pairs: 0, scenarios: 0, steps: 0 }, left_out, messages };
  if (messages === "other") {
    // These causes reproduce every state but not the events, so report only known bugs.
    const named = classes.filter(({ bugs }) => bugs.length > 0);
    return {
      findings: await findingsOf(evidence, named, "consistent", observedRuns),
      shared: countCauses([]),
      told_apart_by: [],
      foretold: null,
      next: null,
      candidates: [],
      ...search,
    };
  }
  const candidates = classes.map((equivalenceClass): Candidate => {
    const variant = reproducing.find(
      ({ changes, bugs }) => changes === 0 && bugs[0] === equivalenceClass.bugs[0],
    );
    return [variant ?? (equivalenceClass.hypotheses[0] as Hypothesis)];
  });
  const [candidate] = candidates;
  const foretold =
    candidate === undefined
      ? null
      : await countPredictions(evidence, candidate, options?.runContext);
  const is_alone = classes.length === 1;
  const certainty = certaintyOf({ evidence, messages, is_alone, left_out, foretold });
  const best = await bestDistinguishingScenario(
    evidence.lab,
    candidates,
    seenScenarios(evidence),
    options?.runContext,
  );
  const findings = await findingsOf(evidence, classes, certainty, observedRuns);
  const support = { kind: "final-dumps", scenarios: all.cases.length } as const;
  return {
    findings: findings.map((finding) =>
      hasUncheckedDigests && finding.bugs.length === 0 ? { ...finding, support } : finding,
    ),
    shared: countCauses(classes),
    told_apart_by: distinguishedBy(evidence, classes),
    decided_by: best ?? undefined,
    foretold,
    next: certainty === "proven" ? null : chooseNextRun(evidence, classes, best, foretold),
    candidates,
    ...search,
  };
}

function findingsOf(
  evidence: Evidence,
  classes: readonly EquivalenceClass[],
  certainty: Certainty,
  observedRuns: readonly CaseEvidence[],
): Promise<Finding[]> {
  const hasShorterRuns = observedRuns.some(({ isShorterRun }) => isShorterRun);
  const support = {
    kind: "evidence",
    extent: extentOf(evidence),
    observedCount: observedRuns.length,
    hasShorterRuns,
  } as const;
  return findingsOfClasses(evidence.lab, classes, certainty, support, seenScenarios(evidence));
}

function seenScenarios({ cases }: Evidence): Set<string> {
  return new Set(cases.flatMap(({ scenario: { listed } }) => (listed === null ? [] : [listed.id])));
}

function distinguishedBy(evidence: Evidence, classes: readonly EquivalenceClass[]): string[] {
  const bugs: readonly Bug[] = classes.flatMap((equivalenceClass) => equivalenceClass.bugs);
  if (classes.length < 2 || classes.some((equivalenceClass) => equivalenceClass.bugs.length !== 1))
    return [];
  const observedIds = seenScenarios(evidence);
  const ids = bugs.map(({ id }) => id);
  return diagnosticSuites(evidence.lab.suites)
    .flatMap((suite) => [...distinguishingScenarios(suite, ids)])
    .filter((id) => !observedIds.has(id));
}

/**
 * Chooses what to ask for next: a wrong run's digests, a distinguishing scenario, fresh scenarios,
 * events or the whole suite.
 */
function chooseNextRun(
  evidence: Evidence,
  classes: readonly EquivalenceClass[],
  best: string | null,
  predicted: Predictions | null,
): NextRun | null {
  if (classes.length === 0) return null;
  if (
    !evidence.cases.some((caseEvidence) => hasWrongHash(caseEvidence) && hasAllStates(caseEvidence))
  )
    return { kind: "listing" };
  if (best !== null) return { kind: "scenario", id: best };
  const all = evidence.lab.suites.at(-1);
  if (all === undefined) return null;
  if (isDecisive(evidence)) return { kind: "fresh", runs: 0, wrong: 0, ...predicted };
  const isWithoutEvents = evidence.cases.every(({ events = null }) => events === null);
  const areStatesSeen = coversAllSuites(evidence) && evidence.cases.every(hasAllStates);
  return isWithoutEvents && areStatesSeen ? { kind: "events" } : { kind: "suite", id: all.id };
}
