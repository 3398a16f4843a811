import type { Cause } from "../../diagnose/causes_apart.ts";
import { isReproducing } from "../../diagnose/findings.ts";
import { capital, listed } from "../../labs/parts/narration.ts";
import { LIMITS } from "../../limits.ts";
import type { DiagnosisDocument, FindingDocument, Report } from "../schema.ts";
import { plural } from "../words/plural.ts";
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

/** The known bug that gives the most wrong dumps of a program, but not everything. */
export interface ClosestBug {
  readonly id: string;
  readonly title: string;
  /** How many wrong dumps it gives, and the scenarios of the others. `spoils` counts the right ones that it would make wrong. */
  readonly gives: number;
  readonly misses: readonly string[];
  readonly spoils: number;
}

/** The causes of a wrong dump that fit other evidence, and the titles of those that don't. */
export interface CausesLeft {
  readonly left: readonly DumpCause[];
  readonly out: readonly string[];
  /** The run of the wrong dump, if the evidence is later dumps: `scenario K02`. */
  readonly earlier: string | null;
  readonly isAfterSeveral?: boolean;
  /** The scenarios of the dumps that were checked before, if these are the evidence; null for a run with other flags. */
  readonly passed: readonly (string | null)[];
  /** How many different bugs and changes fit, if all were tried. */
  readonly classes?: number;
  /** Present if the dumps came together and no cause gives them all. Assay assumes that one program wrote them. */
  readonly closest?: ClosestBug | null;
  /** The command of the wrong dump. */
  readonly command: string;
  /** The scenario that tells the remaining causes apart; null if none does. */
  readonly next: { readonly id: string; readonly command: string } | null;
}

/** Whether these are the causes of a dump that also give the dumps before it. */
export function isNarrowing(found: CausesLeft | null): boolean {
  return (
    found !== null &&
    found.closest === undefined &&
    found.passed.length > 0 &&
    found.left.length > 0
  );
}

/**
 * Keeps only the causes that also give the earlier dumps. If there are none, the report stays as it is, unless the dumps came
 * together: then it keeps the closest known bug, and the causes in `found.left`.
 */
export function narrowed(report: Report, found: CausesLeft | null): Report {
  const { diagnosis } = report;
  if (diagnosis !== null && found?.closest !== undefined) {
    const left = found.left.flatMap(({ findings }) => findings);
    const isClosest = (one: FindingDocument) => isReproducing(one) && one.bug === found.closest?.id;
    // Findings without a run come from the look of the bytes.
    const own = diagnosis.findings.filter((one) => isClosest(one) || one.gives === null);
    const findings = [...own, ...left.filter((one) => !isClosest(one))];
    const shared = { ...diagnosis.shared, classes: Math.max(2, diagnosis.shared.classes) };
    return { ...report, diagnosis: { ...diagnosis, findings, shared, next: null } };
  }
  if (diagnosis === null || found === null || !isNarrowing(found)) return report;
  const { left, next } = found;
  // Causes that the search has left out may fit as well.
  const unlisted = isCutShort(dumpCauses(diagnosis)) ? 1 : 0;
  return {
    ...report,
    diagnosis: {
      ...diagnosis,
      findings: left.flatMap(({ findings }) => findings),
      shared: { ...diagnosis.shared, classes: found.classes ?? left.length + unlisted },
      told_apart_by: [],
      decided_by: next?.id ?? null,
      next: null,
    },
  };
}

export function closestInWords({ title, gives, misses, spoils }: ClosestBug): string {
  const so =
    spoils === 0
      ? ". Your program may make this mistake in more cases, or have a second bug"
      : `. It would also fail ${plural(spoils, "scenario")} that you pass. Your program may have this bug only in some cases`;
  const but =
    misses.length === 0 || misses.length > NAMED_DUMPS ? "" : `, but not ${listed(misses)}`;
  return `The closest known bug is "${title}". It gives ${gives} of your ${gives + misses.length} wrong dumps${but}${so}.`;
}

/** More dumps than this are only counted. */
const NAMED_DUMPS = 3;

/** Says how many causes are left. One that is left may be narrower than any before, so the numbers need not add up. */
export function leftInWords(found: CausesLeft): string {
  const { left, out, earlier, passed, closest, isAfterSeveral } = found;
  const unchanged = "If your program is unchanged,";
  if (passed.length > 0) {
    const runs = [...new Set(passed.map((id) => id ?? "your own flags"))];
    const those = passed.length === 1 ? "that" : "those";
    const others =
      runs.length > NAMED_DUMPS ? `your ${passed.length} others` : `${those} of ${listed(runs)}`;
    const assumed = `Assay assumes that the same program wrote this dump and ${others}.`;
    if (closest !== undefined) return `${assumed} No cause that was tried gives them all.`;
    return left.length === 0
      ? `No cause that was found gives both this dump and ${others}. Has your program changed?`
      : assumed;
  }
  const [by, dump] =
    earlier === null
      ? ["This listing", "your dump"]
      : [
          `${unchanged} this ${isAfterSeveral ? "set of dumps" : "dump"}`,
          `your dump of ${earlier}`,
        ];
  if (left.length > 0 && out.length > 0)
    return `${by} leaves ${plural(left.length, "cause")} of ${dump}.`;
  const [of, fits] = [left.length + out.length, left.length > 0];
  if (fits) return `${by} fits ${of === 1 ? "the cause" : `each of the ${of} causes`} of ${dump}.`;
  return `${by} fits no cause of ${dump}, in the variants that Assay tested.`;
}
