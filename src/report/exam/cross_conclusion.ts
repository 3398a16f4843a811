import { plural } from "../../base/text/plural.ts";
import { joinList } from "../../labs/parts/narration.ts";
import { runbookBlocks } from "../diagnosis/field_hint.ts";
import type { SuggestedStep } from "../report_summary.ts";
import { asDetails, type Block, block } from "../words/block.ts";
import { columnLines } from "../words/labelled.ts";
import {
  describeBaseline,
  describeChange,
  describeDifference,
  describeDifferingRuns,
  describeGroups,
} from "./cross_words.ts";
import type { Case, Cross, Exam, LogDifference, Split } from "./exam.ts";

/** What a whole cross exam shows: who agrees, where the others part, and who has the published hashes. */

/** Which programs agree, with the differing groups first, and which of them are nondeterministic. */
export function groupBlocks(exam: Exam): Block[] {
  const isBuiltIn = isOfBuiltInLab(exam);
  const rows = exam.cases.flatMap(({ cross, outcome }) => {
    if (cross === undefined) return [];
    const words = [describeGroups(cross), ...(isBuiltIn ? [] : describeBaseline(cross))];
    return { sentence: words.join("; "), isPassed: outcome === "passed" };
  });
  const passes = (group: typeof rows) => Number(group.every(({ isPassed }) => isPassed));
  const groups = [...Map.groupBy(rows, ({ sentence }) => sentence)]
    .sort(([, a], [, b]) => passes(a) - passes(b) || b.length - a.length)
    .map(([sentence, { length }]) => `${plural(length, "case")}: ${sentence}`);
  return [
    block("groups", ...groups),
    ...(exam.cross?.differing_runs ?? []).flatMap((one) => [
      block("cause", describeDifferingRuns(one)),
      block("run twice", one.command),
    ]),
  ];
}

/** The first line in which the event logs of each pair differ. */
export function logBlocks({ cross }: Exam): Block[] {
  return (cross?.logs ?? []).flatMap((log) => [
    block("logs", ...describeLogs(log)),
    block("shown by", ...log.commands),
  ]);
}

function describeLogs({ from, name, line, before, lines, is_whole }: LogDifference): string[] {
  const logs = `The event logs of ${from} and ${name}`;
  if (line === null) {
    const why = "so the mistake lies in something that they don't show";
    return [`${logs} are equal ${is_whole ? `in this run, ${why}` : "as far as Assay read them"}.`];
  }
  const rows = [
    ...before.map((text) => ["both", `| ${text}`]),
    ...[from, name].map((side, i) => [side, lines[i] === null ? "(ends here)" : `| ${lines[i]}`]),
  ];
  const forms = line === 1 ? ["These are their first lines, so the logs may differ in form."] : [];
  return [`${logs} first differ in line ${line}:`, ...columnLines(rows), ...forms];
}

/** The step in which each pair parts, and who has the published hashes. `hasLead` moves Assay's own events to the details. */
export function splitAndHashBlocks(exam: Exam, hasLead: boolean): Block[] {
  return [
    ...(exam.cross?.splits ?? []).flatMap((split) => splitBlocks(split, hasLead)),
    ...(isOfBuiltInLab(exam) ? baselineBlocks(exam) : []),
    // Most cases of `auto` ask no program for digests.
    block("note", exam.auto ? null : describeUndigested(exam.cases)),
  ];
}

/** The step for programs of a built-in lab that have no logs to compare; null for others. */
export function suggestEventLogs(exam: Exam): SuggestedStep | null {
  const lacking = exam.cross?.lacks_events;
  if (lacking === undefined || !isOfBuiltInLab(exam)) return null;
  return {
    text: `Add --events to ${joinList(lacking)}, with a line for each send, delivery and timer, and Assay shows the first line in which the logs differ. Read how:`,
    command: "docs/course.md#add-an-event-log",
  };
}

/** Whether the programs differ in a published scenario. */
export function differInPublished({ cross }: Case): boolean {
  return cross !== undefined && isPublished(cross) && new Set(hashesOf(cross)).size > 1;
}

function hashesOf({ outputs = [] }: Cross): string[] {
  return outputs.map(({ sha256 }) => sha256);
}

/** The cases that get a row. In a user's own lab, the hashes are the result. In a built-in one, only those that replace published ones are. */
export function notableCases(exam: Exam): readonly Case[] {
  const { cases } = exam;
  if (!isOfBuiltInLab(exam)) return cases;
  const others = cases.filter(({ outcome }) => outcome !== "passed");
  if (others.length > 0) return others;
  return cases.filter(({ cross }) => cross && isPublished(cross) && describeChange(cross) !== null);
}

/** Whether the exam has a step for each pair that differs in this case. That says more than their final states, unless one is published. */
export function isCoveredBySplits(one: Case, exam: Exam): boolean {
  const { cross, note } = one;
  const pairs = (exam.cross?.splits ?? [])
    .filter(({ step }) => step !== null)
    .map(({ difference }) => [difference.from, difference.name]);
  if (note !== null || !cross?.differences.length || differInPublished(one)) return false;
  return cross.differences.every(({ from, name }) =>
    pairs.some((pair) => pair.includes(from) && pair.includes(name)),
  );
}

function isOfBuiltInLab({ cross, cases }: Exam): boolean {
  return (
    cross !== undefined &&
    cases.some((one) => (one.cross?.baseline?.provenance ?? "recorded") !== "recorded")
  );
}

function isPublished({ baseline }: Cross): boolean {
  return baseline?.provenance === "published";
}

function splitBlocks(split: Split, hasLead: boolean): Block[] {
  const { difference, step, step_name, is_first, equal_flags, commands, specified } = split;
  const { name, from, report } = difference;
  const when = step === null ? `Even without any ${step_name}` : `After ${step_name} ${step}`;
  const healed = `They may also have differed for a while before that ${step_name}.`;
  const lead = `Up to there, ${specified?.name} has the states of Assay's run, which does this in ${step_name} ${step}:`;
  return [
    block(
      "split",
      `${when}, ${name} differs from ${from}${describeDifference(difference)}.`,
      is_first ? null : healed,
    ),
    ...(report ? runbookBlocks(report) : []),
    block("differ", ...commands),
    block("agree", equal_flags && `with ${equal_flags}`),
    ...asDetails(
      [block("events", ...(specified?.events.length ? [lead, ...specified.events] : []))],
      hasLead,
    ),
  ];
}

function baselineBlocks({ lab, cases, cross: settings }: Exam): Block[] {
  const all = cases.flatMap(({ name, cross }) =>
    cross?.baseline ? { id: name.slice(lab.length + 1), ...cross } : [],
  );
  const published = all.filter(isPublished);
  /** A line for each group of programs that get the same words. */
  const linesBy = (describe: (name: string) => string): string[] =>
    [...Map.groupBy(settings?.programs.map(({ name }) => name) ?? [], describe)].map(
      ([words, names]) => `${joinList(names)}: ${words}`,
    );
  /** Only a case in which the program answered shows whether it has that hash. */
  const answeredBy = (name: string, some: typeof all) =>
    some.flatMap((one) => {
      const output = one.outputs?.find((other) => other.name === name);
      return output ? { ...one, sha256: output.sha256 } : [];
    });
  const withRest = (count: string, answered: number, total: number): string => {
    if (answered === total) return count;
    const rest = `no answer in ${plural(total - answered, answered === 0 ? "case" : "more case")}`;
    return answered === 0 ? rest : `${count}; ${rest}`;
  };
  const describePublished = (name: string): string => {
    const answered = answeredBy(name, published);
    const missed = answered.filter(({ sha256, baseline }) => sha256 !== baseline?.sha256);
    const count = `the published hash in ${answered.length - missed.length} of ${plural(answered.length, "scenario")}`;
    const which = missed.length === 0 ? "" : `, not in ${joinList(missed.map(({ id }) => id))}`;
    return withRest(count + which, answered.length, published.length);
  };
  const describeSpecified = (name: string): string => {
    const answered = answeredBy(name, all);
    const { length } = answered.filter(({ baseline }) => baseline?.agreeing.includes(name));
    const count = `like Assay's specification in ${length} of ${plural(answered.length, "case")}`;
    return withRest(count, answered.length, all.length);
  };
  const lines = [
    ...(published.length > 0 ? linesBy(describePublished) : ["No published scenario ran."]),
    ...(all.length > published.length ? linesBy(describeSpecified) : []),
  ];
  return [block("hashes", ...lines, "Only their agreement decides this exam.")];
}

/** Names the programs that were compared without digests. */
function describeUndigested(cases: readonly Case[]): string | null {
  // A case without flags has no steps.
  const undigested = cases
    .filter(({ cross }) => cross?.flags !== undefined)
    .map(({ cross }) => (cross?.outputs ?? []).filter((output) => output.digests_command === null))
    .filter((outputs) => outputs.length > 0);
  const names = [...new Set(undigested.flat().map(({ name }) => name))];
  if (names.length === 0) return null;
  return `${plural(undigested.length, "case")}: only the final state of ${joinList(names)} was compared, without --digests`;
}
