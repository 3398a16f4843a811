import { isReproducing } from "../../diagnose/findings.ts";
import type { DiagnosisDocument, FindingDocument, Report } from "../schema.ts";

/** Questions about the findings of a diagnosis. */

/** The bug id for a correct dump of another step. Neighbouring steps are tried first, and others only if none of them fits. */
export const WRONG_STEP_ID = "wrong-step";
const NEIGHBOURS = 3;

/** Whether a known bug or a mutation explains everything that was seen. */
export function isReproduced({ findings }: DiagnosisDocument): boolean {
  return findings[0] !== undefined && isReproducing(findings[0]);
}

/** The known bugs and mutations that explain the whole submission. */
export function reproducingFindings(report: Pick<Report, "diagnosis"> | null): FindingDocument[] {
  return (report?.diagnosis?.findings ?? []).filter(isReproducing);
}

/**
 * Whether only one cause explains everything that was seen. Otherwise the program may break another rule. For transport and
 * encoding bugs this needs no test of mutations, because the bytes themselves show them.
 */
export function isOnlyCause({ findings, shared, tried }: DiagnosisDocument): boolean {
  // A state of a distant step may match by chance. Only an off-by-one error is likely.
  if (findings[0]?.bug === WRONG_STEP_ID && tried.steps > NEIGHBOURS) return false;
  return shared.classes <= 1 && (tried.changes > 0 || findings[0]?.kind !== "protocol");
}

/**
 * The likely cause if no known bug fits: what the differences look like, and the runbook's entry for the first one. The runbook
 * is left out if bytes are only shifted, or if the diagnosis found that it does not apply.
 */
export function likelyCauses({
  first_divergence,
  alignment,
  diagnosis,
}: Pick<Report, "first_divergence" | "alignment" | "diagnosis">): {
  readonly shapes: readonly FindingDocument[];
  readonly culprit: NonNullable<Report["first_divergence"]>["culprit"];
} {
  const culprit = first_divergence?.culprit ?? null;
  const likely = (diagnosis?.findings ?? []).filter(({ certainty }) => certainty === "likely");
  const shapes = likely.filter(({ runbook }) => runbook === null);
  const isConfirmed = diagnosis === null || likely.length > shapes.length;
  // A diagnosis leaves the runbook out if bytes are only shifted.
  const isInPlace = alignment === null || diagnosis !== null;
  return { shapes, culprit: isInPlace && isConfirmed ? culprit : null };
}

/** The id of a finding's bug, or both ids of a pair; null if it isn't a known bug. */
export function bugOf({ bug, with: other }: Pick<FindingDocument, "bug" | "with">): string | null {
  return other === null ? bug : `${bug} with ${other}`;
}

/** Whether the program wrote a correct dump that was then corrupted in transport. */
export function isDamagedOnly({ kind, with: other, gives }: FindingDocument): boolean {
  return kind === "transport" && other === null && gives === "dump";
}

/**
 * The name under which the simulation can be run with a finding: known protocol bugs, alone or with one in the encoding, a
 * mutation, or a misread parameter. null for anything else.
 */
export function runnableBugId(finding: FindingDocument): string | null {
  return finding.kind === "protocol" ? nameIn(finding) : null;
}

/** The name of a finding's run, even if the bug is only in the encoding; null if the dump was damaged in transport. */
function nameIn({ kind, bug, with: other, changes: [first] }: FindingDocument): string | null {
  if (kind === "transport") return null;
  if (bug !== null) return other === null ? bug : `${bug}+${other}`;
  if (first === undefined) return null;
  return first.of === "simulation" ? first.id : `${first.of}:${first.id}`;
}
