import { type Diagnosis, isReproducing } from "../../diagnose/findings.ts";
import type { Lab } from "../../labs/lab.ts";
import { courseMarksOfProgram } from "../../labs/parts/course.ts";
import { failingScenariosOf } from "../../labs/parts/suite.ts";
import { describeErrata } from "../../report/course/errata.ts";
import { OTHER_RUNS } from "../../report/course/may_follow_course.ts";
import { diagnosisDocument } from "../../report/diagnosis/diagnosis_messages.ts";
import {
  bugOf,
  hasProtocolCause,
  isDamagedOnly,
  isReproduced,
  reproducingFindings,
} from "../../report/diagnosis/findings.ts";
import type { RunDivergence } from "../../report/divergence_schema.ts";
import type { DiagnosisDocument, FindingDocument, Report } from "../../report/schema.ts";
import type { Case, Conclusion, Exam, Outcome } from "../exam.ts";
import {
  areOnlyFollowersWrong,
  type ComparedCase,
  findCatchUpMistake,
  findReplicationMistake,
  hasDivergedFollower,
} from "./catch_up_finding.ts";
import { summarizeDumpCause } from "./dump_cause.ts";

interface CaseResult extends ComparedCase {
  readonly outcome: Outcome;
  readonly report: Pick<
    Report,
    "scenario" | "parameters" | "diagnosis" | "verdict" | "beyond_course"
  > | null;
}

interface SearchResults {
  readonly divergence?: RunDivergence | null | undefined;
  /** Undefined if the program is held to Assay's rules. */
  readonly isPublishedExam?: boolean | undefined;
  /** Whether followers were compared at the moment of a heal. */
  readonly isHealTested?: boolean | undefined;
}

/**
 * Draws one conclusion from all cases of an exam; null if none failed. `diagnosis` covers all of
 * the program's output. If it finds nothing, a pair of bugs or corruption in transit may still fit
 * every failure.
 */
export function conclusionOf(
  lab: Lab,
  cases: readonly CaseResult[],
  diagnosis: Diagnosis | null,
  { divergence = null, isPublishedExam, isHealTested }: SearchResults = {},
): Conclusion | null {
  const failures = cases.filter(({ outcome }) => outcome === "failed").length;
  if (failures === 0) return null;
  const finals = cases.flatMap(({ report }) =>
    report === null
      ? []
      : {
          scenario: report.scenario,
          agrees: report.verdict === "match",
          isBeyondCourse: report.beyond_course === true,
        },
  );
  const catch_up = findCatchUpMistake(lab, cases, isHealTested);
  const replication = findReplicationMistake(lab, cases);
  // The course also requires equal snapshots after a heal, so it can't excuse replicas that
  // diverge.
  const hasConverged = catch_up === null && !hasDivergedFollower(lab, cases);
  const marks = hasConverged ? courseMarksOfProgram(lab, finals) : {};
  const document = diagnosis && withoutRunScenarios(diagnosisDocument(lab, diagnosis), cases);
  const hasOneCause = document !== null && isReproduced(document);
  const in_common = hasOneCause || divergence?.is_foundation ? [] : commonBugs(lab, cases);
  const explained_by = hasOneCause
    ? namedBugs(reproducingFindings({ diagnosis: document }))
    : in_common;
  const errata = lab.course?.errata;
  const needsErrata = errata && hasUnexplainedPublishedHash(cases, document, in_common);
  return {
    failures,
    ...marks,
    ...(needsErrata && { course_errata: describeErrata(errata) }),
    ...(isPublishedExam && { is_published_exam: true }),
    ...(isPublishedExam === false && { may_have_other_rules: true }),
    diagnosis: document,
    explained_by,
    in_common,
    ...(divergence && { first_fault: narrowToFollowers(divergence, lab, cases) }),
    ...(catch_up && { catch_up }),
    ...(replication && { replication }),
  };
}

/**
 * If only followers are wrong, drops the offer of --events, which describe only the leader. If
 * replication is at fault, also drops the suspected rules, which the leader runs correctly.
 */
function narrowToFollowers(
  divergence: RunDivergence,
  lab: Lab,
  cases: readonly CaseResult[],
): RunDivergence {
  const { state_only } = divergence;
  if (state_only === undefined || !areOnlyFollowersWrong(lab, cases)) return divergence;
  if (findReplicationMistake(lab, cases) === null)
    return { ...divergence, state_only: { ...state_only, events_link: null } };
  const unplaced = { place: null, link: null, suspects: [], events_link: null };
  return { ...divergence, rule: null, state_only: unplaced };
}

/** Whether a hash that the course specifies is wrong, and no cause reproduces all such hashes. */
function hasUnexplainedPublishedHash(
  cases: readonly CaseResult[],
  diagnosis: DiagnosisDocument | null,
  inCommon: Conclusion["in_common"],
): boolean {
  const wrong = cases.flatMap(({ report }) =>
    report && report.verdict !== "match" && !report.beyond_course ? report : [],
  );
  const hasCause = diagnosis?.findings.some(
    (finding) => !finding.is_weak && (isReproducing(finding) || finding.gives_published === "all"),
  );
  // The bugs in common are known to fit only the failures that were diagnosed.
  const hasCommonCause = inCommon.length > 0 && wrong.every((report) => report.diagnosis !== null);
  return wrong.length > 0 && !hasCause && !hasCommonCause;
}

/** Removes the exam's scenarios from those that a diagnosis suggests running to confirm a cause. */
function withoutRunScenarios(
  diagnosis: DiagnosisDocument,
  cases: readonly Pick<CaseResult, "report">[],
): DiagnosisDocument {
  const ran = new Set(cases.map(({ report }) => report?.scenario));
  const findings = diagnosis.findings.map((finding) => ({
    ...finding,
    confirm: finding.confirm.filter((id) => !ran.has(id)),
  }));
  return { ...diagnosis, findings };
}

function commonBugs(lab: Lab, cases: readonly CaseResult[]): Conclusion["in_common"] {
  const diagnosed = cases.filter(({ report }) => report?.diagnosis);
  const [first, ...others] = diagnosed.map(({ report }) => reproducingFindings(report));
  if (first === undefined) return [];
  const passed = new Set(
    cases.flatMap(({ outcome, report }) =>
      outcome === "passed" && report?.scenario ? [report.scenario] : [],
    ),
  );
  const isEverywhere = (finding: FindingDocument): boolean =>
    others.every((findings) => findings.some((other) => bugOf(other) === bugOf(finding)));
  const isRefuted = ({ bug }: FindingDocument): boolean =>
    (passed.size > 0 && OTHER_RUNS.includes(bug ?? "")) ||
    lab.suites.some((suite) =>
      failingScenariosOf(suite, bug ?? "").always.some((id) => passed.has(id)),
    );
  // Keep only pairs of bugs and corruption in transit. The exam's diagnosis has already ruled out
  // single bugs and mutations.
  const isOpen = ({ with: other, kind }: FindingDocument): boolean =>
    other !== null || kind === "transport";
  return namedBugs(
    first.filter((finding) => isOpen(finding) && isEverywhere(finding) && !isRefuted(finding)),
  );
}

function namedBugs(findings: readonly FindingDocument[]): Conclusion["explained_by"] {
  return findings.flatMap(({ bug, with: other, title, fix }) =>
    bug === null ? [] : [{ bug, with: other, title, fix }],
  );
}

/**
 * Chooses the diagnosis to show for one case: the exam's if that found the cause, otherwise the
 * case's findings that no other case rules out. Returns null if none remain. Damage in transit is
 * never ruled out, because the same mistake may alter other bytes differently, or not at all.
 */
export function diagnosisForCase(
  { diagnosis, in_common, first_fault }: Conclusion,
  caseDiagnosis: DiagnosisDocument | null,
): DiagnosisDocument | null {
  if (diagnosis !== null && isReproduced(diagnosis)) return diagnosis;
  if (diagnosis === null && first_fault?.is_foundation) return null;
  // If no mutations were tried, the exam's diagnosis is incomplete and rules nothing out.
  if (caseDiagnosis === null || diagnosis === null || diagnosis.tried.changes === 0)
    return caseDiagnosis;
  const findings = caseDiagnosis.findings.filter(
    (finding) => isDamagedOnly(finding) || in_common.some((left) => bugOf(left) === bugOf(finding)),
  );
  return findings.length === 0 ? null : { ...caseDiagnosis, findings };
}

/** Removes from each case the causes that don't fit the exam's conclusion. */
export function concludedCases(cases: readonly Case[], conclusion: Conclusion | null): Case[] {
  return cases.map((testCase) => {
    const { report, note } = testCase;
    if (conclusion === null || report === null || report.verdict === "match") return testCase;
    const diagnosis = diagnosisForCase(conclusion, report.diagnosis);
    if (diagnosis === null && summarizeDumpCause(report) !== null) return testCase;
    // Omit the `EXCLUDED` note if a cause reproduces the published hashes. The log reports such a
    // cause even though other cases don't fit it.
    const isRefuted =
      conclusion.diagnosis?.findings.every((finding) => !finding.gives_published) === true;
    const isExcluded = diagnosis === null && isRefuted && reproducingFindings(report).length > 0;
    const notes = [note, isExcluded ? EXCLUDED : null].filter((text) => text !== null);
    const { is_only_dump_wrong, ...rest } = testCase;
    return {
      ...(hasProtocolCause(report) || hasProtocolCause(conclusion) ? rest : testCase),
      report: { ...report, diagnosis: diagnosis && withoutRunScenarios(diagnosis, cases) },
      note: notes.length === 0 ? null : notes.join("; "),
      ...(isExcluded && { detail_notes: [...(testCase.detail_notes ?? []), EXCLUDED] }),
    };
  });
}

const EXCLUDED = "the causes that fit this case don't fit the others";

/**
 * Whether one cause explains all of the program's output, so that cases need no separate causes.
 */
export function hasOneCause(conclusion: Exam["conclusion"]): boolean {
  return reproducingFindings(conclusion).some(({ is_weak }) => !is_weak);
}
