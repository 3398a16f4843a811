import { isReproducing } from "../../diagnose/findings.ts";
import type { DiagnosisDocument, FindingDocument, Report } from "../schema.ts";

/**
 * The bug id for a correct dump of another step. Distant steps are tried only if no neighbouring
 * step fits.
 */
export const WRONG_STEP_ID = "wrong-step";
const NEIGHBOURS = 3;

/** Whether a known bug or mutation explains all observed output. */
export function isReproduced({ findings }: DiagnosisDocument): boolean {
  return findings[0] !== undefined && isReproducing(findings[0]);
}

export function reproducingFindings(report: Pick<Report, "diagnosis"> | null): FindingDocument[] {
  return (report?.diagnosis?.findings ?? []).filter(isReproducing);
}

/** Whether a cause's effects were simulated in the run of this report. */
export function isDepartureOf(
  departure: FindingDocument["departure"],
  report: Pick<Report, "scenario" | "parameters"> | null | undefined,
): boolean {
  if (departure === undefined || departure.scenario !== report?.scenario) return false;
  // Scenarios outside the suites have no id.
  return (
    departure.scenario !== null ||
    JSON.stringify(departure.parameters) === JSON.stringify(report.parameters)
  );
}

export function hasProtocolCause(report: Pick<Report, "diagnosis"> | null): boolean {
  return reproducingFindings(report).some(({ kind }) => kind === "protocol");
}

/**
 * Whether at most one cause explains all observed output. A protocol cause counts only if mutations
 * were tried too, since one of them might also fit. Transport and encoding bugs are evident from
 * the bytes.
 */
export function isOnlyCause({ findings, shared, tried }: DiagnosisDocument): boolean {
  // A distant step's state may match by chance. Only an off-by-one error is plausible.
  if (findings[0]?.bug === WRONG_STEP_ID && tried.steps > NEIGHBOURS) return false;
  return shared.classes <= 1 && (tried.changes > 0 || findings[0]?.kind !== "protocol");
}

/**
 * Finds the likely causes if no known bug fits: patterns in the differences (`shapes`), and the
 * first difference's runbook row (`culprit`). The row is omitted if bytes are only shifted, or if
 * the diagnosis ruled it out.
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
  // Without a diagnosis, which would account for shifted bytes, any alignment rules out the row.
  const isInPlace = alignment === null || diagnosis !== null;
  return { shapes, culprit: isInPlace && isConfirmed ? culprit : null };
}

/** Returns a finding's bug id, or both ids of a pair; null if it isn't a known bug. */
export function bugOf({ bug, with: other }: Pick<FindingDocument, "bug" | "with">): string | null {
  return other === null ? bug : `${bug} with ${other}`;
}

/** Whether the program wrote a correct dump that was then corrupted in transit. */
export function isDamagedOnly({ kind, with: other, gives }: FindingDocument): boolean {
  return kind === "transport" && other === null && gives === "dump";
}

/**
 * Returns the id with which the simulation can inject a protocol finding: a known bug (alone or
 * paired with an encoding bug), a mutation or a misread parameter. Null for other findings.
 */
export function runnableBugId(finding: FindingDocument): string | null {
  const { kind, bug, with: other, changes } = finding;
  const [first] = changes;
  if (kind !== "protocol") return null;
  if (bug !== null) return other === null ? bug : `${bug}+${other}`;
  if (first === undefined) return null;
  return first.of === "simulation" ? first.id : `${first.of}:${first.id}`;
}
