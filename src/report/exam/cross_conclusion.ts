import { plural } from "../../base/text/plural.ts";
import { joinList } from "../../labs/parts/narration.ts";
import { runbookBlocks } from "../diagnosis/field_hint.ts";
import { type Block, block } from "../words/block.ts";
import {
  describeBaseline,
  describeChange,
  describeDifference,
  describeGroups,
} from "./cross_words.ts";
import type { Case, Cross, Exam, Split } from "./exam.ts";

/** What a whole cross exam shows: who agrees, where the others part, and who has the published hashes. */

export function crossBlocks(exam: Exam): Block[] {
  const isBuiltIn = isOfBuiltInLab(exam);
  const sentences = exam.cases.flatMap(({ cross }) =>
    cross ? [describeGroups(cross), ...(isBuiltIn ? [] : describeBaseline(cross))].join("; ") : [],
  );
  const groups = [...Map.groupBy(sentences, (sentence) => sentence)]
    .sort(([, a], [, b]) => b.length - a.length)
    .map(([sentence, { length }]) => `${plural(length, "case")}: ${sentence}`);
  return [
    block("groups", ...groups),
    ...(exam.cross?.splits ?? []).flatMap(splitBlocks),
    ...(isBuiltIn ? baselineBlocks(exam) : []),
    // Most cases of `auto` ask no program for digests.
    block("note", exam.auto ? null : describeUndigested(exam.cases)),
  ];
}

/** The cases that get a row. In a user's own lab, the hashes are the result. In a built-in one, only those that replace published ones are. */
export function notableCases(exam: Exam): readonly Case[] {
  const { cases } = exam;
  if (!isOfBuiltInLab(exam)) return cases;
  const others = cases.filter(({ outcome }) => outcome !== "passed");
  if (others.length > 0) return others;
  return cases.filter(({ cross }) => cross && isPublished(cross) && describeChange(cross) !== null);
}

/** Whether the exam has a step for each pair that differs in this case. That says more than their final states. */
export function isCoveredBySplits({ cross, note }: Case, exam: Exam): boolean {
  const pairs = (exam.cross?.splits ?? [])
    .filter(({ step }) => step !== null)
    .map(({ difference }) => [difference.from, difference.name]);
  if (note !== null || !cross?.differences.length) return false;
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

function splitBlocks(split: Split): Block[] {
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
    block("events", ...(specified?.events.length ? [lead, ...specified.events] : [])),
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
  const describePublished = (name: string): string => {
    const missed = published.filter(
      ({ outputs = [], baseline }) =>
        !outputs.some((one) => one.name === name && one.sha256 === baseline?.sha256),
    );
    const count = `the published hash in ${published.length - missed.length} of ${plural(published.length, "scenario")}`;
    return missed.length === 0 ? count : `${count}, not in ${joinList(missed.map(({ id }) => id))}`;
  };
  const describeSpecified = (name: string): string => {
    const { length } = all.filter(({ baseline }) => baseline?.agreeing.includes(name));
    return `like Assay's specification in ${length} of ${plural(all.length, "case")}`;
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
