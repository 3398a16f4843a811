import { joinList } from "../../base/text/lists.ts";
import { plural } from "../../base/text/plural.ts";
import { hasReversedField } from "../../report/diagnosis/runbook_line.ts";
import {
  causeOf,
  EMPTY_SUMMARY,
  type ReportSummary,
  type SuggestedStep,
} from "../../report/report_summary.ts";
import { examCommand } from "../../report/suggested_steps.ts";
import { type Block, block, prose } from "../../report/text_parts/block.ts";
import { LISTED_CASES } from "../case_facts.ts";
import type { Case, Cross, Exam, WrongPort } from "../exam.ts";
import { differInPublished, hashesOf, isPublished } from "../verdict/known_results.ts";
import { describeSharedFaultCounts, sharedFaultOf } from "../verdict/shared_fault.ts";
import {
  describeBaseline,
  describeChange,
  describeGroups,
  INDIVIDUAL_FAILURES,
} from "./cross_messages.ts";

/** Summarizes a cross exam: which programs agree, and which match the published hashes. */

/** Counts the cases by which programs agree in them. Failing groups come first. */
export function groupBlock(exam: Exam): Block {
  const passes = (cases: readonly Case[]) =>
    Number(cases.every(({ outcome }) => outcome === "passed"));
  const groups = [...groupBySplit(exam, exam.cases)]
    .sort(([, a], [, b]) => passes(a) - passes(b) || b.length - a.length)
    .map(([sentence, { length }]) => `${plural(length, "case")}: ${sentence}`);
  return block("groups", prose(...groups));
}

/**
 * Groups the cases by who agrees with whom, under a sentence that says so. It is worded after a
 * published case if there is one, because only that shows which program is wrong.
 */
function groupBySplit(exam: Exam, cases: readonly Case[]): Map<string, Case[]> {
  const isBuiltIn = isOfBuiltInLab(exam);
  const describe = (cross: Cross | undefined, baseline: Cross["baseline"]) => {
    if (cross === undefined) return "";
    const matching = isBuiltIn ? [] : describeBaseline(cross);
    return [describeGroups({ ...cross, baseline }), ...matching].join("; ");
  };
  const groups = Map.groupBy(cases, ({ cross }) => describe(cross, undefined));
  const reworded = new Map<string, Case[]>();
  for (const [sentence, group] of groups) {
    const published = group.find(differInPublished)?.cross;
    reworded.set(published ? describe(published, published.baseline) : sentence, group);
  }
  return reworded;
}

/**
 * Builds clauses for a failing cross exam's first line: which programs differ, and which have a
 * wrong published hash. Empty without --cross.
 */
export function describeDisagreement(exam: Exam): string[] {
  const failed = exam.cases.filter(({ cross, outcome }) => cross && outcome === "failed");
  const sentences = [...groupBySplit(exam, failed).keys()];
  const names = exam.cross?.programs.map(({ name }) => name) ?? [];
  const counts = names.flatMap((name) => {
    const differing = failed.filter(({ cross }) => {
      const correct = cross?.baseline?.is_answer ? cross.baseline.agreeing : cross?.groups[0];
      return !correct?.includes(name);
    });
    const programFailures = failed.flatMap(({ cross }) =>
      (cross?.own_failures ?? []).filter((failure) => failure.name === name),
    );
    const byWords = Map.groupBy(programFailures, ({ kind }) => INDIVIDUAL_FAILURES[kind]);
    return [["differs", differing] as const, ...byWords]
      .filter(([, { length }]) => length > 0)
      .map(([words, { length }]) => `${name} ${words} in ${plural(length, "case")}`);
  });
  counts.push(...describeSharedFaultCounts(failed));
  const missing = [...Map.groupBy(names, (name) => joinList(missedPublishedHashes(exam, name)))]
    .filter(([ids]) => ids !== "")
    .map(
      ([ids, who]) =>
        `${joinList(who)} ${who.length > 1 ? "don't" : "doesn't"} match the published hash of ${ids}`,
    );
  return [...(sentences.length > 1 ? counts : sentences), ...missing];
}

function missedPublishedHashes({ lab, cases }: Exam, program: string): string[] {
  return cases.flatMap(({ name, cross }) => {
    const output = cross?.outputs?.find((candidate) => candidate.name === program);
    const isMissed =
      cross && output && isPublished(cross) && output.sha256 !== cross.baseline?.sha256;
    return isMissed ? name.slice(lab.length + 1) : [];
  });
}

/**
 * Says how often each program matches the published hashes and Assay's (built-in labs only), and
 * whose digests weren't compared.
 */
export function baselineBlocks(exam: Exam): Block[] {
  return [
    ...(isOfBuiltInLab(exam) ? [hashBlock(exam)] : []),
    // Skip this note for `auto`, where most cases never ask for digests.
    block("note", prose(exam.auto ? null : describeUndigested(exam.cases))),
  ];
}

/**
 * Suggests an exam of one port if the ports agree on a wrong published hash: comparing them further
 * can't find a bug that they share. Returns null while a disagreement fails the exam.
 */
export function suggestPublishedExam(exam: Exam): SuggestedStep | null {
  const { cases, cross: settings } = exam;
  const hasDisagreement = cases.some(
    ({ outcome, cross }) => outcome === "failed" && cross?.differences.length,
  );
  const [port] = settings?.programs ?? [];
  if (port === undefined || hasDisagreement || !cases.some(agreeOnWrongHash)) return null;
  return {
    text: "The ports agree on a wrong published hash. Test one of them alone to look for the bug:",
    command: examCommand(exam, [port.command], "published"),
  };
}

export function summarizeEncodingBugs({ encoding_bugs: bugs = [] }: WrongPort): ReportSummary {
  return { ...EMPTY_SUMMARY, causes: bugs.map((finding) => causeOf(finding, bugs.length === 1)) };
}

function agreeOnWrongHash({ cross }: Case): boolean {
  if (cross === undefined || !isPublished(cross) || cross.failures?.length) return false;
  const hashes = new Set(hashesOf(cross));
  return hashes.size === 1 && !hashes.has(cross.baseline?.sha256 ?? "");
}

/**
 * Suggests adding --dump in a built-in lab, if no dump field or event log line shows how the
 * programs differ.
 */
export function suggestDumps(exam: Exam): SuggestedStep | null {
  const { lacks_dump: lacking, splits = [], logs = [], wrong_ports = [] } = exam.cross ?? {};
  if (lacking === undefined || !isOfBuiltInLab(exam)) return null;
  if (splits[0]?.difference.report || logs.some(({ line }) => line !== null)) return null;
  if (wrong_ports.some(({ report }) => report.rebuilt)) return null;
  const text = `Add --dump to ${joinList(lacking)} to see the first field in which the programs differ.`;
  return { text, command: null };
}

export function suggestEventLogs(exam: Exam): SuggestedStep | null {
  const { lacks_events: lacking, wrong_ports = [] } = exam.cross ?? {};
  if (lacking === undefined || !isOfBuiltInLab(exam)) return null;
  // An encoding bug changes no event, and must be fixed before dumps can be compared.
  const isReversed = exam.cases.some(({ cross }) =>
    cross?.differences.some(({ report }) => report && hasReversedField(report)),
  );
  if (isReversed || wrong_ports.some(({ encoding_bugs }) => encoding_bugs)) return null;
  return {
    text: `Add --events to ${joinList(lacking)} (one line per send, delivery and timer) to see where the logs first differ. See:`,
    command: "docs/course.md#add-an-event-log",
  };
}

/**
 * Selects the cases for the table. A small or unrecorded custom lab lists all of them. Other labs
 * list those that didn't pass or, if all passed, the published ones that differ from the lab's
 * output.
 */
export function notableCases<TCase extends Case>(
  exam: Exam,
  cases: readonly TCase[],
): readonly TCase[] {
  const isLargeAndRecorded =
    cases.length > LISTED_CASES && cases.every(({ cross }) => cross?.baseline);
  if (!isOfBuiltInLab(exam) && !isLargeAndRecorded) return cases;
  const others = cases.filter(({ outcome }) => outcome !== "passed");
  if (others.length > 0) return others;
  return cases.filter(({ cross }) => cross && isPublished(cross) && describeChange(cross) !== null);
}

function isOfBuiltInLab({ cross, cases }: Exam): boolean {
  return (
    cross !== undefined &&
    cases.some((testCase) => (testCase.cross?.baseline?.provenance ?? "recorded") !== "recorded")
  );
}

function hashBlock(exam: Exam): Block {
  const { cases, cross: settings } = exam;
  const all = cases.flatMap(({ cross }) => (cross?.baseline ? cross : []));
  const published = all.filter(isPublished);
  /** Builds one line for each group of programs that have the same description. */
  const linesBy = (describe: (name: string, verb: string) => string): string[] => {
    const names = settings?.programs.map(({ name }) => name) ?? [];
    return [...Map.groupBy(names, (name) => describe(name, "match")).values()].map(
      (group) =>
        `${joinList(group)} ${describe(group[0] as string, group.length > 1 ? "match" : "matches")}.`,
    );
  };
  /** Selects the cases in which the program produced output. Only those can match or mismatch. */
  const answeredBy = (name: string, some: typeof all) =>
    some.filter(({ outputs }) => outputs?.some((output) => output.name === name));
  const withRest = (count: string, answered: number, total: number): string => {
    if (answered === total) return count;
    const rest = `gave no result in ${plural(total - answered, answered === 0 ? "case" : "more case")}`;
    return answered === 0 ? rest : `${count}, and ${rest}`;
  };
  const describePublished = (name: string, verb: string): string => {
    const answered = answeredBy(name, published);
    const missed = missedPublishedHashes(exam, name);
    const count = `${verb} ${answered.length - missed.length} of ${plural(answered.length, "published hash", "published hashes")}`;
    const which = missed.length === 0 ? "" : ` (wrong: ${missed.join(", ")})`;
    return withRest(count + which, answered.length, published.length);
  };
  const describeSpecified = (name: string, verb: string): string => {
    const answered = answeredBy(name, all);
    const { length } = answered.filter(({ baseline }) => baseline?.agreeing.includes(name));
    const count = `${verb} Assay's specification in ${length} of ${plural(answered.length, "case")}`;
    return withRest(count, answered.length, all.length);
  };
  const lines = [
    ...(published.length > 0 ? linesBy(describePublished) : ["No published scenario ran."]),
    ...(all.length > published.length ? linesBy(describeSpecified) : []),
  ];
  const failsAlone = all.some((cross) => cross.own_failures ?? sharedFaultOf(cross));
  const hasMismatch = all.some(({ baseline, outputs = [] }) =>
    outputs.some(({ name }) => !baseline?.agreeing.includes(name)),
  );
  const reassurance =
    hasMismatch && !failsAlone ? "With --cross, this doesn't fail the exam." : null;
  return block("hashes", prose(...lines, reassurance));
}

function describeUndigested(cases: readonly Case[]): string | null {
  // Skip cases with an input file instead of flags, which never have digests.
  const undigested = cases
    .filter(({ cross }) => cross?.flags !== undefined)
    .map(({ cross }) => (cross?.outputs ?? []).filter((output) => output.digests_command === null))
    .filter((outputs) => outputs.length > 0);
  const names = [...new Set(undigested.flat().map(({ name }) => name))];
  if (names.length === 0) return null;
  return `only the final state of ${joinList(names)} was compared in ${plural(undigested.length, "case")} (no --digests)`;
}
