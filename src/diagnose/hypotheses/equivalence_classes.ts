import { LIMITS } from "../../base/limits.ts";
import type { Lab } from "../../labs/lab.ts";
import type { Bug } from "../../labs/parts/bug.ts";
import { failingScenariosOf, idsPreferringSmallSuites } from "../../labs/parts/suite.ts";
import type { CauseCounts, Certainty, Finding, FindingEvidence } from "../findings.ts";
import type { Hypothesis, MutationDescription } from "./hypotheses.ts";

/**
 * Causes that no suite scenario distinguishes: known bugs with their equivalent mutations, or
 * mutations alone.
 */
export interface EquivalenceClass {
  readonly bugs: readonly Bug[];
  readonly hypotheses: readonly Hypothesis[];
}

/**
 * Groups causes of the same evidence into classes: first those with known bugs, in order, then the
 * other mutations. Two bugs share a class if a mutation is equivalent to both. Equivalence to a bug
 * outside `bugs` is ignored.
 */
export function groupIntoClasses(
  bugs: readonly Bug[],
  hypotheses: readonly Hypothesis[],
): readonly EquivalenceClass[] {
  const classes: { bugs: Bug[]; hypotheses: Hypothesis[] }[] = bugs.map((bug) => ({
    bugs: [bug],
    hypotheses: [],
  }));
  for (const hypothesis of sortFieldOrders(hypotheses)) {
    const named = classes.filter((equivalenceClass) =>
      equivalenceClass.bugs.some((bug) => hypothesis.bugs.includes(bug)),
    );
    const [first, ...others] = named;
    if (first === undefined) {
      classes.push({ bugs: [], hypotheses: [hypothesis] });
      continue;
    }
    first.hypotheses.push(hypothesis);
    for (const other of others) {
      first.bugs.push(...other.bugs);
      first.hypotheses.push(...other.hypotheses);
      classes.splice(classes.indexOf(other), 1);
    }
  }
  return classes;
}

/**
 * Sorts the changes of the field order among themselves, the smallest first. Equal values let
 * several orders fit, and a swap of two neighbours is the likeliest.
 */
function sortFieldOrders(hypotheses: readonly Hypothesis[]): Hypothesis[] {
  const spanOf = ({ part }: Hypothesis) => (part.of === "layout" && part.change.span_bytes) || 0;
  const orders = hypotheses.filter(spanOf).sort((a, b) => spanOf(a) - spanOf(b));
  return hypotheses.map((hypothesis) => (spanOf(hypothesis) > 0 && orders.shift()) || hypothesis);
}

/** Like {@link groupIntoClasses}, for a list that mixes bug variants and mutations. */
export function groupHypotheses(matching: readonly Hypothesis[]): readonly EquivalenceClass[] {
  const bugs = new Set(
    matching.flatMap((hypothesis) => (hypothesis.changes === 0 ? hypothesis.bugs : [])),
  );
  const changes = matching.filter((hypothesis) => hypothesis.changes > 0);
  return groupIntoClasses([...bugs], changes);
}

export function countCauses(classes: readonly EquivalenceClass[]): CauseCounts {
  const hypotheses = classes.flatMap((equivalenceClass) => equivalenceClass.hypotheses);
  return {
    bugs: new Set(classes.flatMap(({ bugs }) => bugs)).size,
    changes: hypotheses.reduce((sum, { changes }) => sum + changes, 0),
    classes: classes.length,
  };
}

/**
 * Builds a finding for each known bug, and for the first few classes without one. `confirm` omits
 * the scenarios in `observedIds`.
 */
export async function findingsOfClasses(
  lab: Lab,
  classes: readonly EquivalenceClass[],
  certainty: Certainty,
  support: FindingEvidence,
  observedIds: ReadonlySet<string> = new Set(),
): Promise<Finding[]> {
  const findings: Finding[] = [];
  let unnamed = 0;
  for (const equivalenceClass of classes) {
    const changes = await describeClass(equivalenceClass);
    if (equivalenceClass.bugs.length === 0 && unnamed++ < LIMITS.listed_classes) {
      findings.push({ certainty, bugs: [], ...changes, support, confirm: [] });
    }
    for (const bug of equivalenceClass.bugs) {
      const confirm = detectingScenarios(lab, bug).filter((id) => !observedIds.has(id));
      findings.push({ certainty, bugs: [bug], ...changes, support, confirm });
    }
  }
  return findings;
}

/** Describes up to LIMITS.listed_members mutations of a class, and counts them all. */
export async function describeClass({
  hypotheses,
}: EquivalenceClass): Promise<Pick<Finding, "changes" | "changes_total" | "mutation">> {
  const changes: MutationDescription[] = [];
  for (const hypothesis of hypotheses) {
    if (changes.length < LIMITS.listed_members) changes.push(...(await hypothesis.describe()));
  }
  return {
    changes: changes.slice(0, LIMITS.listed_members),
    changes_total: hypotheses.reduce((sum, hypothesis) => sum + hypothesis.changes, 0),
    mutation: hypotheses[0]?.part,
  };
}

/** The scenarios of the suites that detect all variants of a bug. */
export function detectingScenarios({ suites }: Lab, { id }: Bug): readonly string[] {
  return idsPreferringSmallSuites(suites, (suite) => failingScenariosOf(suite, id).always);
}
