import type { Lab, RunbookRow, Scenario } from "../labs/lab.ts";
import type { Bug } from "../labs/parts/bug.ts";
import type { SuiteScenario } from "../labs/parts/suite.ts";
import type { SkippedSearch } from "./dump/budget.ts";
import type { DifferenceShape } from "./dump/difference_shape.ts";
import type { PartialMatch } from "./dump/dump_scorer.ts";
import type { RelatedDump } from "./dump/suspects.ts";
import type { Harm } from "./effects/harm.ts";
import type { BugDivergence } from "./events/run_divergence.ts";
import type { MutationDescription } from "./hypotheses/hypotheses.ts";
import type { InjectedChange } from "./hypotheses/mutation_runs.ts";
import type { EvidenceExtent } from "./program/evidence.ts";

/** The results of a diagnosis, as data. report/diagnosis/ turns them into sentences. */

/** The evidence for a finding. Sizes are in bytes, and steps count from 0. */
export type FindingEvidence =
  /** The bug reproduces the submitted bytes exactly. */
  | {
      readonly kind: "same-bytes";
      readonly size_bytes: number;
      /** Whether the whole expected dump can be recovered from the submitted bytes. */
      readonly isIntact?: boolean;
    }
  | { readonly kind: "same-hash" }
  | { readonly kind: "empty" }
  /** The submitted hash is that of an empty file. */
  | { readonly kind: "empty-hash" }
  | { readonly kind: "prefix"; readonly size_bytes: number; readonly of_bytes: number }
  /** The submitted hash is the expected hash of another scenario. */
  | { readonly kind: "listed-hash"; readonly lab: Lab; readonly scenario: SuiteScenario }
  /** The submission has another lab's magic. `scenario` is that lab's closest, if any. */
  | { readonly kind: "other-magic"; readonly lab: Lab; readonly scenario: SuiteScenario | null }
  | { readonly kind: "other-scenarios"; readonly matches: readonly Omit<RelatedDump, "bytes">[] }
  /**
   * The submission is the state after each step in `matches`, instead of after `asked`. -1 is the
   * initial state, and `total` is one step too many.
   */
  | {
      readonly kind: "other-steps";
      readonly matches: readonly number[];
      readonly asked: number;
      readonly total: number;
    }
  /**
   * The bug explains all evidence in `extent`. That may be less than all `observedCount` scenarios
   * if the budget ran out.
   */
  | {
      readonly kind: "evidence";
      readonly extent: EvidenceExtent;
      readonly observedCount: number;
      readonly hasShorterRuns: boolean;
    }
  /** The bug reproduces the final dumps of all scenarios. Its digests weren't compared. */
  | { readonly kind: "final-dumps"; readonly scenarios: number }
  /**
   * The bug reproduces the digests or event log before step `until`, or entirely if that is null.
   * `isCutShort` means that the rest wasn't compared.
   */
  | { readonly kind: "listing"; readonly until: number | null; readonly isCutShort?: true }
  /** The bug reproduces all `runs` of up to `steps` steps, but not all longer ones. */
  | {
      readonly kind: "short-runs";
      readonly steps: number;
      readonly runs: number;
      readonly wrong_runs: number;
    }
  /** The bug reproduces one failing run of `steps` steps, but not all other failures. */
  | { readonly kind: "one-run"; readonly steps: number }
  /** The bug reproduces the hashes of the published `scenarios`. */
  | {
      readonly kind: "published";
      readonly scenarios: number;
      readonly wrong_scenarios: number;
    }
  | { readonly kind: "partial"; readonly explanation: PartialMatch }
  /** The differences have a pattern. */
  | { readonly kind: "shape"; readonly shape: DifferenceShape }
  /** After undoing the bug's damage, the submission begins like a dump of the lab. */
  | { readonly kind: "undone"; readonly bug: Bug }
  /** The runbook has a row for the first divergence. */
  | { readonly kind: "runbook"; readonly row: Pick<RunbookRow, "id" | "where" | "culprit"> };

/**
 * How certain a finding is (docs/diagnosis.md, "Confidence levels").
 * - `proven`: all states in all suites are known, nothing else explains them, and the finding
 *   predicted fresh scenarios correctly.
 * - `reproduces`: it explains all evidence.
 * - `consistent`: it explains a part.
 * - `likely`: the runbook or a pattern suggests it.
 */
export type Certainty = "proven" | "reproduces" | "consistent" | "likely";

/** Whether a finding explains all evidence. */
export function isReproducing({ certainty }: { readonly certainty: Certainty }): boolean {
  return certainty === "proven" || certainty === "reproduces";
}

export interface Finding {
  readonly certainty: Certainty;
  /**
   * The known bug, or several that explain the evidence together. Empty for any other cause, such
   * as a mutation or a runbook row.
   */
  readonly bugs: readonly Bug[];
  /**
   * Mutations that are equivalent to the finding in all suites, the likeliest first. Lists up to
   * LIMITS.listed_members of `changes_total`.
   */
  readonly changes: readonly MutationDescription[];
  readonly changes_total: number;
  /** The mutation that was run on behalf of `changes`. */
  readonly mutation?: InjectedChange | undefined;
  /** The bugs and mutations of a combination, which explain the evidence only together. */
  readonly members?: readonly CauseDescription[];
  readonly support: FindingEvidence;
  /** Set if the evidence is too weak to show the finding in a short report. */
  readonly isWeak?: true;
  /** The ids of other scenarios that detect the bug. */
  readonly confirm: readonly string[];
  /**
   * How the bug affects a scenario's run. `scenario` is null outside the suites. Only set on the
   * first finding.
   */
  readonly effects?: {
    readonly scenario: string | null;
    readonly parameters: Scenario["parameters"];
    readonly departure: BugDivergence;
    readonly harm: Harm | null;
  };
}

/** Builds a finding that has no mutations, and names no scenarios to confirm it. */
export function plainFinding(
  certainty: Certainty,
  support: FindingEvidence,
  bugs: readonly Bug[] = [],
): Finding {
  return { certainty, bugs, changes: [], changes_total: 0, support, confirm: [] };
}

/** Whether a finding is a single mutation that no known bug is equivalent to. */
export function isMutationFinding({ bugs, changes }: Finding): boolean {
  return bugs.length === 0 && changes.length > 0;
}

export type CauseDescription = Pick<Finding, "bugs" | "changes" | "changes_total" | "mutation">;

/** How many hypotheses explain all evidence. */
export interface CauseCounts {
  /** Known bugs; several variants count once. */
  readonly bugs: number;
  readonly changes: number;
  /** The number of distinct causes, counting equivalent bugs and mutations once. */
  readonly classes: number;
}

/** The most useful thing to run next. */
export type NextRun =
  /** The digests of the failing scenario. */
  | { readonly kind: "listing" }
  /** A suite scenario in which the remaining candidates produce different dumps. */
  | { readonly kind: "scenario"; readonly id: string }
  /** All scenarios of a suite with their digests. */
  | { readonly kind: "suite"; readonly id: string }
  /**
   * The event logs of all scenarios, because other bugs may produce the same states with different
   * messages.
   */
  | { readonly kind: "events" }
  /** More fresh scenarios, to test predictions. The counts are of those already run. */
  | ({ readonly kind: "fresh" } & Predictions);

/** The correct states that a stalled run's dump equals (dump/stall.ts). */
export interface Stall {
  /** The earlier steps of the same run. -1 is the initial state. */
  readonly steps: readonly number[];
  /** Another scenario, as `scenario C` or as its flags. */
  readonly otherScenario: string | null;
  /** In an exam, the id of the scenario that was checked. */
  readonly examCase?: string | undefined;
}

export interface Diagnosis {
  /** The most certain first. Includes every single bug that produces the same bytes. */
  readonly findings: readonly Finding[];
  readonly shared: CauseCounts;
  /** Set if the run has stalled, so that choosing among the findings would be a guess. */
  readonly stall?: Stall | undefined;
  /** The ids of scenarios that distinguish all bugs that reproduce the submission. */
  readonly told_apart_by: readonly string[];
  /** The scenario that distinguishes the most causes, if any does. */
  readonly decided_by?: string | undefined;
  /** Like `decided_by`, but among the published scenarios, which any port can run. */
  readonly decided_by_published?: string | undefined;
  /** The tested predictions of the first finding; null if there are none. */
  readonly foretold: Predictions | null;
  /** Null if nothing explains the evidence, or if the finding is proven. */
  readonly next: NextRun | null;
  /** The number of tested hypotheses of each kind. */
  readonly tried: {
    readonly bugs: number;
    /** Mutations of the simulation, the layout and the parameters. */
    readonly changes: number;
    readonly pairs: number;
    readonly scenarios: number;
    readonly steps: number;
  };
  readonly left_out: readonly SkippedSearch[];
  /** The parse error of an unexplained dump; absent if the dump parses. */
  readonly unreadable?: string;
}

/**
 * A proof needs correct predictions in `runs` fresh scenarios, and the program must fail `wrong` of
 * them.
 */
export const REQUIRED_PREDICTIONS = { runs: 200, wrong: 100 } as const;

/** The correct predictions of a candidate so far. A wrong prediction would have ruled it out. */
export interface Predictions {
  readonly runs: number;
  /** How many of those runs the program failed. */
  readonly wrong: number;
}

/**
 * Whether a known bug is the only explanation of all failures. Its fix is then more useful than the
 * first divergence.
 */
export function isKnownBug(diagnosis: Diagnosis | null): boolean {
  const [first] = diagnosis?.findings ?? [];
  const isGiven = first !== undefined && isReproducing(first);
  return isGiven && first.bugs.length > 0 && diagnosis?.shared.classes === 1;
}
