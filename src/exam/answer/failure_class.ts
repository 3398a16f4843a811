import type { Cause } from "../../report/cause.ts";
import { describeCourseDifference } from "../../report/course/course_messages.ts";
import { hasMoved } from "../../report/diagnosis/shift_messages.ts";
import { mainCauses } from "../../report/report_summary.ts";
import { formatName, isDigestsFailure } from "../case_facts.ts";
import { INDIVIDUAL_FAILURES } from "../cross/cross_messages.ts";
import type { Exam } from "../exam.ts";
import { sharedFaultOf } from "../verdict/shared_fault.ts";
import type { SummarizedCase } from "./case_summary.ts";

/**
 * A category of failures, based on the bugs that reproduce them, or else on a runbook row. SARIF
 * calls this a rule.
 */
export interface FailureClass {
  readonly id: string;
  readonly short: string;
  readonly full: string;
}

const RUNBOOK_RULE_TEXT = "The first wrong byte falls under this row of the lab's runbook.";
const FILES_RULE_TEXT = "Each result names the file, and says what assay diff found.";

/** Classifies a failing case. `reproducing` lists the causes that reproduce its entire output. */
export function classifyFailure(
  exam: Exam,
  testCase: SummarizedCase,
  reproducing: readonly Cause[],
): FailureClass {
  const { outcome, report, trouble, isFile } = testCase;
  const lab = formatName(report?.lab ?? exam.lab);
  if (outcome === "unexpectedly-passed") {
    return {
      id: `${lab}/unexpectedly-passed`,
      short: "A case listed as known to fail passes",
      full: "Remove the case from the known-failing list.",
    };
  }
  if (trouble !== null && outcome !== "trouble") {
    return {
      id: `${lab}/${trouble.kind}`,
      short: `The program wrongly ${trouble.kind} an input`,
      full: "A program must exit with code 0 for a valid input, and with an error for an invalid one.",
    };
  }
  const fault = sharedFaultOf(testCase.cross);
  if (fault !== undefined) {
    return {
      id: `${lab}/${fault.id}`,
      short: `The programs agree, but ${fault.clause}`,
      full: "Their result must match a published or listed hash, and satisfy the lab's invariants. With --invariants, the dump must also be readable.",
    };
  }
  if (testCase.cross && outcome === "failed") {
    const [programFailure] =
      testCase.cross.differences.length === 0 ? (testCase.cross.own_failures ?? []) : [];
    if (programFailure !== undefined) {
      const short = `A program ${INDIVIDUAL_FAILURES[programFailure.kind]}`;
      return {
        id: `${lab}/${programFailure.kind}`,
        short,
        full: "It fails regardless of the other programs.",
      };
    }
    if (testCase.cross.baseline?.is_answer) {
      const full = "Each program's output must match the case's expected answer.";
      return { id: `${lab}/wrong-answer`, short: "A program's answer is wrong", full };
    }
    const full = "The outputs differ from each other. Any of them may be the wrong one.";
    const short = isFile ? "The files differ" : "The programs disagree";
    return { id: `${lab}/cross`, short, full };
  }
  if (isFile && report === null) {
    return trouble === null
      ? { id: `${lab}/unpaired-file`, short: "A file is in only one folder", full: FILES_RULE_TEXT }
      : { id: `${lab}/trouble`, short: "A file could not be compared", full: FILES_RULE_TEXT };
  }
  if (trouble !== null || report === null) {
    return {
      id: `${lab}/trouble`,
      short: "The case has no result",
      full: "A program could not be run, crashed, timed out or printed unusable output, or the expected output was unavailable.",
    };
  }
  if (isDigestsFailure(testCase)) {
    return {
      id: `${lab}/listing`,
      short: "The final dump is correct, but earlier states are wrong",
      full: "The program's --digests differ from the expected ones, though its final dump is correct.",
    };
  }
  const causes = mainCauses(reproducing);
  const [first] = causes;
  if (first !== undefined && (report.diagnosis?.shared.classes ?? 0) > 1) {
    return {
      id: `${lab}/one-of/${causes.map(stableIdOf).join(",")}`,
      short: "One of several possible causes",
      full: `Each of these reproduces exactly what was submitted; other scenarios tell them apart: ${causes.map(({ title }) => title).join("; ")}.`,
    };
  }
  if (first !== undefined) {
    const kind = first.bug === null ? "change" : "bug";
    const [finding] = first.findings;
    const name = finding?.with ? `${finding.bug}+${finding.with}` : stableIdOf(first);
    const label = report.diagnosis?.stall || testCase.summary?.guesses ? "One possible" : "Likely";
    const advice =
      first.difference && report.beyond_course
        ? describeCourseDifference(first.difference)
        : first.fix;
    return {
      id: `${lab}/${kind}/${name}`,
      short: first.bug === null ? `${label} cause: ${first.title}` : first.title,
      full: [first.explanation, advice].filter((text) => text !== null).join(" "),
    };
  }
  if (exam.differing_runs !== undefined) {
    const short = "The program is nondeterministic";
    return { id: `${lab}/nondeterministic`, short, full: exam.differing_runs.message };
  }
  const culprit = report.first_divergence?.culprit ?? null;
  if (hasMoved(report)) {
    const full = "Bytes were inserted or lost, so the fields after them have moved.";
    return { id: `${lab}/shift`, short: "The dump's layout differs", full };
  }
  if (culprit !== null) {
    // A built-in runbook's advice may vary by field, so it goes in each result, not in the class.
    const full = report.files && culprit.text ? culprit.text : RUNBOOK_RULE_TEXT;
    return { id: `${lab}/${formatName(culprit.id)}`, short: culprit.where, full };
  }
  const id = `${lab}/${report.verdict}`;
  if (isFile) return { id, short: `The files differ (${report.verdict})`, full: FILES_RULE_TEXT };
  return { id, short: `The dump is wrong (${report.verdict})`, full: "No known cause." };
}

/** The id of a cause's bug or mutation. Keep it stable, or code scanning opens a new alert. */
function stableIdOf({ id, bug, findings }: Cause): string {
  return bug ?? findings[0]?.changes[0]?.id ?? id;
}
