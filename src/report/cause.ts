import type { Certainty } from "../diagnose/findings.ts";
import type { RuleId } from "../labs/parts/rule_id.ts";
import type { FindingDocument, Report } from "./schema.ts";

/** A known bug, a broken rule, or a pattern in the differences. */
export interface Cause {
  /** Compare causes by this id, never by title. */
  readonly id: string;
  readonly certainty: Certainty;
  /** Whether no other candidate fits. */
  readonly isOnly: boolean;
  /** The known bug's id, or `a with b` if several fit only together. */
  readonly bug: string | null;
  readonly isPair?: boolean;
  /**
   * The specification rule that a mutation breaks. Null for known bugs, whose rules are marked in
   * the specification (diagnose/rules/rule_table.ts).
   */
  readonly rule: RuleId | null;
  readonly kind: FindingDocument["kind"];
  readonly title: string;
  /** What the program does differently; null if the title says it all. */
  readonly explanation: string | null;
  /** A sentence without a full stop. */
  readonly evidence: string | null;
  readonly fix: string | null;
  /** Where a run with this bug diverges (`departure`), and the invariant it violates (`harm`). */
  readonly departure?: FindingDocument["departure"];
  readonly harm?: FindingDocument["harm"];
  /** The course's stance, if this cause is only a difference from Assay's specification. */
  readonly difference?: FindingDocument["difference"];
  /** Whether the program may be correct under the course's rules (course/may_follow_course.ts). */
  readonly mayFollowCourse?: boolean;
  readonly detailFields?: FindingDocument["detail_fields"];
  /** Whether `departure` is shown only with --details, and `harm` too unless it is a warning. */
  readonly hidesEffects?: boolean;
  /** The findings that were grouped into this cause. */
  readonly findings: readonly FindingDocument[];
}

/**
 * Labels a cause's certainty as in docs/diagnosis.md. A mutation is never `found`, because a
 * similar bug may produce the same output.
 */
export function certaintyLabel(cause: Cause): "proven" | "found" | "likely" | "in part" {
  const { certainty, isOnly, bug, kind } = cause;
  if (certainty === "proven") return "proven";
  if (isPartial(cause)) return "in part";
  const isMutation = bug === null && kind !== null;
  return certainty === "reproduces" && isOnly && !isMutation ? "found" : "likely";
}

/**
 * Whether a cause explains only part of the output. Reproducing all published hashes counts as
 * complete, because the course's rules may account for the other runs.
 */
function isPartial({ certainty, findings }: Cause): boolean {
  return certainty === "consistent" && findings[0]?.gives_published !== "all";
}

export function isSure(cause: Cause): boolean {
  return ["proven", "found"].includes(certaintyLabel(cause));
}

/**
 * Lowers the certainty of causes found in a single scenario. One final state can fit a known
 * protocol bug by chance, so such a bug stays `found` only if the dump violates an invariant, and
 * never as half of a pair. `report` is absent if only a hash was seen.
 */
export function fromOneScenario(
  causes: readonly Cause[],
  report?: Pick<Report, "violations" | "beyond_course"> | null,
): Cause[] {
  const isBroken = report?.violations.some(
    ({ course_may_break }) => !(course_may_break && report.beyond_course),
  );
  return causes.map((cause) =>
    isProtocolBug(cause) && (cause.isPair || !isBroken) ? { ...cause, isOnly: false } : cause,
  );
}

/** Whether a cause is a known protocol bug, or a pair that includes one, which always comes first. */
function isProtocolBug({ kind, bug }: Cause): boolean {
  return kind === "protocol" && bug !== null;
}

export function isProtocolMutation({ kind, bug }: Cause): boolean {
  return kind === "protocol" && bug === null;
}

/** Whether a cause is a protocol bug that fits only in part. For one dump, that is mostly chance. */
export function isPartialProtocolBug(cause: Cause): boolean {
  return isProtocolBug(cause) && isPartial(cause);
}

/** Whether all causes are encoding or transport bugs, which make protocol rules irrelevant. */
export function isEncodingOrTransport({ causes }: { readonly causes: readonly Cause[] }): boolean {
  const isWriting = (cause: Cause): boolean =>
    (cause.kind === "encoding" || cause.kind === "transport") &&
    !isPartial(cause) &&
    cause.findings.every((finding) => finding.kind !== "protocol");
  return causes.length > 0 && causes.every(isWriting);
}
