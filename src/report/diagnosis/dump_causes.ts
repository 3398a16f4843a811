import { LIMITS } from "../../base/limits.ts";
import type { Cause } from "../../diagnose/causes_apart.ts";
import { isReproducing } from "../../diagnose/findings.ts";
import { capital } from "../../labs/parts/narration.ts";
import type { DiagnosisDocument, FindingDocument, Report } from "../schema.ts";
import { isOnlyCause, likelyIn, sureness } from "./diagnosis_text.ts";
import { isOnlyHint, NOTHING_FITS } from "./field_hint.ts";

/** A cause that explains the whole dump by itself: a known bug, or a broken rule, which several changes may break. */
export interface DumpCause extends Cause {
  /** The first finding with this cause. */
  readonly finding: FindingDocument;
  /** All of them. */
  readonly findings: readonly FindingDocument[];
  /** For a broken rule, a change that would break it, as a phrase; null if the title says it all. */
  readonly example: string | null;
}

/** The causes that each explain the whole dump, the likeliest first. */
export function dumpCauses({ findings }: Pick<DiagnosisDocument, "findings">): DumpCause[] {
  // Findings that break the same are one cause.
  const groups = Map.groupBy(
    findings.filter(isReproducing),
    ({ breaks, title }) => breaks ?? title,
  );
  return [...groups.values()].map((all) => {
    const [finding] = all as [FindingDocument];
    const { title, bug } = finding;
    const details = all.map(({ detail }) => detail).filter((text) => text !== title);
    return {
      title,
      names: all.map(nameIn).filter((name) => name !== null),
      finding,
      findings: all,
      example: bug === null ? (details.find((text) => text !== null) ?? null) : null,
    };
  });
}

/** Why a dump is wrong, as far as it is known. */
export interface Why {
  /** The causes to check, the likeliest first. */
  readonly causes: readonly DumpCause[];
  /** Whether each cause gives the whole dump. If not, each is only likely. */
  readonly isExplained: boolean;
  /** Whether the only cause is also the only possible one. */
  readonly isOnly: boolean;
  /** The lab's runbook on the first wrong field. */
  readonly hint: NonNullable<Report["first_divergence"]>["culprit"];
}

export function whyOf(report: Pick<Report, "first_divergence" | "alignment" | "diagnosis">): Why {
  const { diagnosis } = report;
  const explaining = diagnosis === null ? [] : dumpCauses(diagnosis);
  const { shapes, culprit } = likelyIn(report);
  if (diagnosis !== null && explaining.length > 0) {
    return { causes: explaining, isExplained: true, isOnly: isOnlyCause(diagnosis), hint: null };
  }
  const partial = diagnosis?.findings.filter(({ certainty }) => certainty === "consistent") ?? [];
  const causes = [...shapes, ...partial].map(causeOf);
  return { causes, isExplained: false, isOnly: false, hint: culprit };
}

/** A single finding as a cause. */
export function causeOf(finding: FindingDocument): DumpCause {
  const names = [nameIn(finding)].filter((name) => name !== null);
  return { title: finding.title, names, finding, findings: [finding], example: null };
}

/** How sure a cause is on the page, where one that gives only a part stands apart. */
export function labelOf(finding: FindingDocument, isOnly: boolean): string {
  return finding.gives === "part" ? "in part" : sureness(finding, isOnly);
}

/** The cause in one sentence; null if nothing is known. `isImpossible`: the first wrong number contradicts the rest. */
export function causeInWords(report: Report, isImpossible = false): string | null {
  const { causes, isExplained, isOnly, hint } = whyOf(report);
  if (isImpossible && !isExplained) return `This ${report.first_divergence?.field} is impossible.`;
  const [first] = causes;
  if (isExplained && causes.length > 1) return `${severalInWords(causes)}.`;
  if (first !== undefined) return `${capital(labelOf(first.finding, isOnly))}: ${first.title}.`;
  return hint === null || isOnlyHint(hint) ? NOTHING_FITS : `Likely: ${hint.text}`;
}

/** `5 or more causes give exactly this dump`: the search ends after some. */
export function severalInWords(causes: readonly DumpCause[], what = "this dump"): string {
  return `${causes.length}${isCutShort(causes) ? " or more" : ""} causes give exactly ${what}`;
}

function isCutShort(causes: readonly DumpCause[]): boolean {
  return causes.flatMap(({ names }) => names).length >= LIMITS.listed_classes;
}

/** Whether the program's dump was right before it was damaged on its way. */
export function isDamagedOnly({ kind, with: other, gives }: FindingDocument): boolean {
  return kind === "transport" && other === null && gives === "dump";
}

/**
 * The name under which the simulation can be run with a finding: known protocol bugs, alone or with one in the encoding, a single
 * change, or a misread parameter. null for anything else.
 */
export function runnableIn(finding: FindingDocument): string | null {
  return finding.kind === "protocol" ? nameIn(finding) : null;
}

/** The name of a finding's run, even if the bug is only in the encoding; null if the dump was damaged in transport. */
export function nameIn({
  kind,
  bug,
  with: other,
  changes: [first],
}: FindingDocument): string | null {
  if (kind === "transport") return null;
  if (bug !== null) return other === null ? bug : `${bug}+${other}`;
  if (first === undefined) return null;
  return first.of === "simulation" ? first.id : `${first.of}:${first.id}`;
}
