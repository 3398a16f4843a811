import { EMPTY_SHA256 } from "../../base/hash_text.ts";
import { listedScenarios } from "../../labs/define.ts";
import type { StateKind } from "../../labs/digests/search.ts";
import { healBefore } from "../../labs/healed.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import { type CourseMarks, courseMarksOfProgram, isBeyondCourse } from "../../labs/parts/course.ts";

/**
 * All observations of one program. A hypothesis must explain all of them: the wrong states, the
 * correct states before them, and the scenarios that the program passes.
 */
export interface Evidence {
  readonly lab: Lab;
  /** One case for each scenario, passed or failed. */
  readonly cases: readonly CaseEvidence[];
  /**
   * Extra runs that a cause must also reproduce. They aren't looked up in the cause index, and
   * don't count towards a proof.
   */
  readonly further?: readonly CaseEvidence[] | undefined;
  /**
   * The ids of misreadings with timer constants fitted to the program's event logs. Hashes can
   * confirm such constants, but not reveal them.
   */
  readonly timer_fits?: readonly string[] | undefined;
}

/** The observations of a program in one scenario. */
export interface CaseEvidence {
  readonly scenario: Scenario;
  /** The hash of the scenario's dump; null if unknown. */
  readonly final: ObservedHash | null;
  /** The hash of the whole output of --digests; null if unknown, or if `states` has its lines. */
  readonly digestsHash: ObservedDigests | null;
  /** The hashes of individual states, sorted by step. */
  readonly states: readonly ObservedState[];
  /** The SHA-256 of the normalised --events output, correct or not, if known. */
  readonly events?: string | null;
  /** Set if this isn't an exam case, but a shortened run made to find the first wrong step. */
  readonly isShorterRun?: true;
}

/** A program's SHA-256 in lower case, and whether it is correct. */
export interface ObservedHash {
  readonly sha256: string;
  readonly agrees: boolean;
}

export interface ObservedDigests {
  readonly sha256: string;
  /** Null if the comparison was skipped, because the final dump is already wrong. */
  readonly agrees: boolean | null;
}

export interface ObservedState extends ObservedHash {
  readonly step: number;
  readonly of: StateKind;
}

/** Whether a case has events. If every log is empty, the program may not support --events. */
export function showsEvents({ events = null }: CaseEvidence): boolean {
  return events !== null && events !== EMPTY_SHA256;
}

/** Marks a program whose wrong final dumps could all be due to the course's rules. */
export function courseMarksOf({ lab, cases }: Evidence): CourseMarks {
  if (cases.some(endsWrongAfterHeal)) return {};
  const results = cases.flatMap(({ scenario, final }) =>
    final === null
      ? []
      : {
          scenario: scenario.listed?.id ?? null,
          agrees: final.agrees,
          isBeyondCourse: isBeyondCourse(scenario),
        },
  );
  return courseMarksOfProgram(lab, results);
}

/** Whether the last state after a heal is wrong. The course specifies it for every replica. */
function endsWrongAfterHeal({ scenario, states }: CaseEvidence): boolean {
  const last = states.at(-1);
  return last?.step === scenario.steps - 1 && !last.agrees && healBefore(scenario) !== null;
}

/** Builds a case from the final dump's hash and, optionally, the hash of all digests. */
export function caseEvidence(
  scenario: Scenario,
  sha256: string,
  agrees: boolean,
  digestsHash: ObservedDigests | null = null,
): CaseEvidence {
  return { scenario, final: { sha256, agrees }, digestsHash, states: [] };
}

export function hasWrongHash({ final, digestsHash, states }: CaseEvidence): boolean {
  return (
    final?.agrees === false || digestsHash?.agrees === false || states.some(({ agrees }) => !agrees)
  );
}

/** Whether the evidence covers the state after every step. */
export function hasAllStates({ scenario, digestsHash, states }: CaseEvidence): boolean {
  if (digestsHash !== null) return true;
  const steps = new Set(states.flatMap(({ step, of }) => (of === "digest" ? [step] : [])));
  return scenario.steps > 0 && steps.size === scenario.steps;
}

export interface EvidenceExtent {
  readonly scenarios: number;
  readonly wrong_scenarios: number;
  /** The number of scenarios in which every state is known. */
  readonly whole: number;
  /** The number of individually hashed states. */
  readonly states: number;
  readonly wrong_states: number;
}

export function allRunsOf({ cases, further = [] }: Evidence): CaseEvidence[] {
  return [...cases, ...further];
}

export function extentOf(evidence: Evidence): EvidenceExtent {
  const cases = allRunsOf(evidence);
  const states = cases.flatMap((testCase) => testCase.states);
  return {
    scenarios: cases.length,
    wrong_scenarios: cases.filter(hasWrongHash).length,
    whole: cases.filter(hasAllStates).length,
    states: states.length,
    wrong_states: states.filter(({ agrees }) => !agrees).length,
  };
}

/** Whether the program was run in all scenarios of the lab's suites. */
export function coversAllSuites({ lab, cases }: Evidence): boolean {
  const observedIds = new Set(
    cases.flatMap(({ scenario: { listed, after }, final, digestsHash }) =>
      listed !== null && after === null && (final ?? digestsHash) !== null ? [listed.id] : [],
    ),
  );
  return listedScenarios(lab).every(({ id }) => observedIds.has(id));
}

/** Whether the final dump, all states and all events are known. */
export function isFullyObserved(testCase: CaseEvidence): boolean {
  if (testCase.final === null) return false;
  return (
    testCase.scenario.steps === 0 || (hasAllStates(testCase) && (testCase.events ?? null) !== null)
  );
}

/**
 * Whether the evidence is complete enough to prove a bug: every scenario in the lab's suites was
 * run, and all states and events are known. Final dumps aren't enough, because runs recover and
 * many bugs end in the same bytes. Nor are states, because two bugs may differ only in their
 * messages.
 */
export function isDecisive(evidence: Evidence): boolean {
  return coversAllSuites(evidence) && evidence.cases.every(isFullyObserved);
}
