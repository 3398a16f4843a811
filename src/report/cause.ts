import type { Certainty } from "../diagnose/findings.ts";
import type { RuleId } from "../labs/parts/rule_id.ts";
import type { FindingDocument, Report } from "./schema.ts";

/** A known bug, a broken rule, or a pattern in the differences. */
export interface Cause {
  /** Compare causes by this id, never by title. */
  readonly id: string;
  readonly certainty: Certainty;
  /** Whether nothing else that was tried fits. */
  readonly isOnly: boolean;
  /** The id of the known bug, or those of several that fit only together. */
  readonly bug: string | null;
  /** The rule that a mutation breaks. The specification itself marks those of known bugs (diagnose/rules/rule_table.ts). */
  readonly rule: RuleId | null;
  readonly kind: FindingDocument["kind"];
  readonly title: string;
  /** What the program does differently; null if the title says it all. */
  readonly explanation: string | null;
  /** A sentence without a full stop. */
  readonly evidence: string | null;
  readonly fix: string | null;
  /** Where a run with this bug diverges from the correct run, and the invariant that it breaks; absent if unknown. */
  readonly departure?: FindingDocument["departure"];
  readonly harm?: FindingDocument["harm"];
  /** Given if it is a difference from Assay's specification: what the course says about it. */
  readonly difference?: FindingDocument["difference"];
  /** Whether the program with this cause may be correct by the course (course/course_verdict.ts). */
  readonly mayFollowCourse?: boolean;
  /** Whether only the details have `departure` and `harm`, which are simulated. */
  readonly hidesEffects?: boolean;
  /** The findings of a diagnosis that have this cause. */
  readonly findings: readonly FindingDocument[];
}

/** How sure a cause is, in the words of docs/diagnosis.md. A mutation is never `found`: a similar mistake may do the same. */
export function certaintyLabel(cause: Cause): "proven" | "found" | "likely" | "in part" {
  const { certainty, isOnly, bug, kind } = cause;
  if (certainty === "proven") return "proven";
  if (isPartial(cause)) return "in part";
  const isMutation = bug === null && kind !== null;
  return certainty === "reproduces" && isOnly && !isMutation ? "found" : "likely";
}

/** Whether a cause explains only a part. If it gives all published hashes, the other runs may differ by the course's rules. */
function isPartial({ certainty, findings }: Cause): boolean {
  return certainty === "consistent" && findings[0]?.gives_published !== "all";
}

export function isSure(cause: Cause): boolean {
  return ["proven", "found"].includes(certaintyLabel(cause));
}

/**
 * The causes from a single scenario. Its final state can fit a known protocol bug by chance, so such a bug stays `found` only if the
 * dump breaks an invariant. `report` is missing if only a hash was seen.
 */
export function fromOneScenario(
  causes: readonly Cause[],
  report?: Pick<Report, "violations" | "beyond_course"> | null,
): Cause[] {
  const isBroken = report?.violations.some(
    ({ course_may_break }) => !(course_may_break && report.beyond_course),
  );
  return causes.map((cause) =>
    cause.kind === "protocol" && cause.bug !== null && !isBroken
      ? { ...cause, isOnly: false }
      : cause,
  );
}

/** Whether all causes are encoding or transport bugs, for which ticks and protocol rules are irrelevant. */
export function isEncodingOrTransport({ causes }: { readonly causes: readonly Cause[] }): boolean {
  const isWriting = (cause: Cause): boolean =>
    (cause.kind === "encoding" || cause.kind === "transport") &&
    !isPartial(cause) &&
    cause.findings.every((finding) => finding.kind !== "protocol");
  return causes.length > 0 && causes.every(isWriting);
}
