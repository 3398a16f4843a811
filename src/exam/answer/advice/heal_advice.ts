import { joinList } from "../../../base/text/lists.ts";
import { type RuleId, ruleOfSection } from "../../../labs/parts/rule_id.ts";
import { linkToRule } from "../../../report/links/specification_address.ts";
import {
  type Block,
  type BlockLine,
  block,
  prose,
  proseAround,
} from "../../../report/text_parts/block.ts";
import type { Exam } from "../../exam.ts";
import type { Untested } from "../../untested_schema.ts";
import { decideExamStatus } from "../../verdict/exam_status.ts";
import { autoCommand, crossCommand } from "./next_exams.ts";

/** Warns that a passing exam hasn't tested how followers catch up, and says how to test it. */

/** Returns an exam's `untested_` fields only if it passed, because a failure matters more. */
export function untestedIn(exam: Exam): Untested {
  return decideExamStatus(exam) === "passed" ? exam : {};
}

export function untestedBlock(untested: Untested): Block {
  return block(
    "untested",
    prose(describeUntestedHeal(untested), describeUntestedPartition(untested)),
  );
}

/** Says how far the heal was tested; null if it was fully tested. */
export function describeUntestedHeal({ untested_heal }: Untested): string | null {
  if (untested_heal === undefined) return null;
  const { procedure, followers_seen } = untested_heal;
  switch (followers_seen) {
    case "never":
      return `${procedure} wasn't tested: no follower's snapshot was compared after it.`;
    case "later":
      return `${procedure} was only partly tested: followers were compared only after the next proposal, which hides many bugs.`;
    case "unknown":
      return `${procedure} was only partly tested: unknown flags are ignored, so every snapshot may have been the leader's.`;
  }
}

/** Warns that a passing program may never cut off a replica; null if one was seen to lag. */
function describeUntestedPartition({ untested_heal, untested_partition }: Untested): string | null {
  if (!untested_partition) return null;
  const caveat = untested_heal ? "" : " The result for the heal assumes that one did.";
  return `The partition wasn't tested: Assay saw no follower fall behind.${caveat}`;
}

/**
 * Suggests how to test the heal. Empty if it was already tested, or if --without excludes a
 * flag that the test needs.
 */
export function suggestHealTest(exams: readonly Exam[]): BlockLine[] {
  const open = exams.filter(({ untested_heal }) => untested_heal !== undefined);
  const [first] = open;
  if (first?.untested_heal === undefined) return [];
  const flags = [...new Set(open.flatMap(({ untested_heal }) => untested_heal?.needs_flags ?? []))];
  if (first.untested_heal.flag_names?.some((flag) => first.without?.includes(flag))) return [];

  const programs = listPrograms(open);
  const who = describePrograms(open);
  const goal = `To test ${first.untested_heal.procedure}`;
  if (open.every(({ untested_heal }) => untested_heal?.followers_seen === "unknown"))
    return prose(`${goal}, make ${who} support ${joinList(flags)} and reject unknown flags.`);
  if (first.auto !== undefined && flags.length > 0)
    return prose(`${goal}, add ${joinList(flags)} to ${who}.`);
  // Only mention the flags, because a fixed suite doesn't reveal whether the program supports them.
  const needs = flags.length > 0 ? ` (it needs ${joinList(flags)})` : "";
  const command = first.cross ? crossCommand(first, programs) : autoCommand(first, programs);
  return [proseAround(`${goal}, run the auto suite${needs}: `, command)];
}

/** Names every flag that `auto` still needs to test the partition, and links to their meaning. */
export function suggestPartitionTest(exams: readonly Exam[]): (BlockLine | BlockLine[] | null)[] {
  const open = exams.filter(
    ({ untested_partition, auto }) => untested_partition && auto?.partition_flags,
  );
  const [first] = open;
  if (first === undefined) return [];
  const flags = [...new Set(open.flatMap(({ auto }) => auto?.partition_flags ?? []))];
  const section = `${first.lab}.md, "Parameters"`;
  const origin = first.cases[0]?.report?.reproduce.origin;
  return [
    prose(
      `To test the partition, add ${joinList(flags)} to ${describePrograms(open)} (${section}):`,
    ),
    linkToRule(ruleOfSection(section) as RuleId, origin, section),
  ];
}

function listPrograms(exams: readonly Exam[]): string[] {
  const ports = exams[0]?.cross?.programs.map(({ command }) => command);
  return ports ?? exams.map(({ program }) => program);
}

function describePrograms(exams: readonly Exam[]): string {
  return listPrograms(exams).length > 1 ? "your programs" : "your program";
}
