import { hexOffset } from "../../base/hex.ts";
import { joinList } from "../../base/text/lists.ts";
import { plural } from "../../base/text/plural.ts";
import { entrySuffix } from "../../report/diagnosis/entry_messages.ts";
import { describeShift, wrongWidthIn } from "../../report/diagnosis/shift_messages.ts";
import { wrongStringSuffix } from "../../report/diagnosis/string_messages.ts";
import { chooseFilesFinding, offsetInFiles } from "../../report/dump/verdict_text.ts";
import { type Block, type BlockLine, block, prose } from "../../report/text_parts/block.ts";
import { formatFieldValue } from "../../report/text_parts/format_value.ts";
import { columnLines } from "../../report/text_parts/labelled.ts";
import { visible } from "../../report/text_parts/visible.ts";
import type { Case, Cross, GroupDifference, LogDifference } from "../exam.ts";
import { outcomeOf } from "../verdict/outcome.ts";
import { sharedFaultOf } from "../verdict/shared_fault.ts";
import { EXPECTED_ANSWER } from "./group_outputs.ts";

/** Describes programs or files that were compared with each other, without calling any correct. */

const BASELINES = {
  published: { source: "Assay's specification", hash: "the published hash" },
  computed: { source: "Assay's specification", hash: "Assay's hash" },
  recorded: { source: "the recorded dump", hash: "the recorded dump" },
};

/** Names what the programs were checked against, as a whole and as a hash. */
function nameBaseline({
  provenance,
  is_listed,
  is_answer,
  is_hash,
}: NonNullable<Cross["baseline"]>) {
  if (is_answer) return { source: "the expected answer", hash: "the expected answer" };
  const hash = is_listed ? "the listed hash" : "the recorded hash";
  return is_hash ? { source: hash, hash } : BASELINES[provenance];
}

export const INDIVIDUAL_FAILURES = {
  "other-hash": "prints a hash that doesn't match its dump",
  "ignored-flag": "ignores a required flag",
};

/**
 * Describes a case, one sentence per line: who agrees and who differs, then who matches the lab's
 * dump.
 */
export function describeCross(cross: Cross): string[] {
  const overlaps = cross.also_agree.map((names) => `${joinList(names)} also agree with each other`);
  const fault = sharedFaultOf(cross);
  if (fault) return [describeGroups(cross), fault.detail];
  return [describeGroups(cross, describeGroupDifference), ...overlaps, ...describeBaseline(cross)];
}

/**
 * Says which programs agree, differ or gave no output. `describePlace` supplies the text after
 * "differs".
 */
export function describeGroups(cross: Cross, describePlace = (_: GroupDifference) => ""): string {
  const { groups, differences, also_agree, failures = [], own_failures = [], must_reject } = cross;
  const [largest = [], ...others] = groups;
  const fault = sharedFaultOf(cross);
  if (fault) return `${joinList(largest)} agree, but ${fault.clause}`;
  const oriented = differences.map((difference) => orientDifference(difference, cross));
  // Of two groups, start with the one that has the published hash.
  const ordered =
    others.length === 1 && oriented[0] !== differences[0] ? groups.toReversed() : groups;
  const isPlain = (ordered[0]?.length ?? 0) > 1 && others.length === 1 && also_agree.length === 0;
  const differing = oriented.map((difference) => {
    const { name, from } = difference;
    const group = groups.find((members) => members.includes(name)) ?? [];
    const place = `${isPlain ? "" : ` from ${from}`}${describePlace(difference)}`;
    if (group.length === 1) return `${name} differs${place}`;
    const verb = also_agree.length === 0 ? "differ" : `${name} differs`;
    return `${joinList(group)} agree with each other, but ${verb}${place}`;
  });
  const failed = failures.map(({ name, trouble }) =>
    outcomeOf(trouble) === "failed"
      ? `${name} wrongly ${trouble.kind} the input`
      : `${name} gave no result (${trouble.kind})`,
  );
  if (must_reject && largest.length > 0)
    return [`${joinList(largest)} rejected the input`, ...failed].join("; ");
  const programFailures = own_failures.map(
    ({ name, kind }) => `${name} ${INDIVIDUAL_FAILURES[kind]}`,
  );
  // Programs that miss an answer aren't compared with each other.
  const hasAnswer = differences[0]?.from === EXPECTED_ANSWER;
  const agreement = hasAnswer ? [] : describeLargest(ordered);
  return [...agreement, ...differing, ...programFailures, ...failed].join("; ");
}

/**
 * Reverses a difference if only the outlier has the published hash, so that sentences describe the
 * program that is wrong. Otherwise, neither side is known to be correct.
 */
export function orientDifference(
  difference: GroupDifference,
  { baseline, outputs = [] }: Cross,
): GroupDifference {
  const { name, from, is_swapped } = difference;
  const isRight = (program: string) =>
    baseline?.provenance === "published" &&
    outputs.some((output) => output.name === program && output.sha256 === baseline.sha256);
  return isRight(name) && !isRight(from)
    ? { ...difference, name: from, from: name, is_swapped: !is_swapped }
    : difference;
}

function describeLargest(groups: Cross["groups"]): string[] {
  const [largest = []] = groups;
  if (largest.length > 1) return [`${joinList(largest)} agree`];
  if (groups.length > 2) return [`${joinList(groups.flat())} all differ`];
  return groups.length === 1 ? [`only ${joinList(largest)} gave a result`] : [];
}

/**
 * Says who has the lab's output. Silent for an unpublished scenario, where a buggy port of the
 * course may agree with Assay by chance although the correct ones don't.
 */
export function describeBaseline({ baseline, groups }: Cross): string[] {
  if (baseline === undefined || baseline.provenance === "computed" || groups.length === 0)
    return [];
  const { agreeing, scenario } = baseline;
  const where = scenario === undefined ? "" : `, in scenario ${scenario}`;
  const who = agreeing.length === 0 ? "none" : joinList(agreeing);
  return [
    `${who} ${agreeing.length > 1 ? "agree" : "agrees"} with ${nameBaseline(baseline).source}${where}`,
  ];
}

/** Returns the names of the report's expected and actual sides, in that order. */
export function sidesOfDifference({ name, from, is_swapped }: GroupDifference): [string, string] {
  return is_swapped ? [name, from] : [from, name];
}

/**
 * Rewords the verdict if the outlier is the report's expected side, because the usual sentence
 * would blame the majority. Returns null otherwise.
 */
export function describeSwapped(difference: GroupDifference): string | null {
  const { name, from, is_swapped } = difference;
  return is_swapped
    ? visible(`${name} differs from ${from}${describeGroupDifference(difference)}`)
    : null;
}

export function describeGroupDifference(difference: GroupDifference): string {
  const { report, is_swapped, digests } = difference;
  if (digests?.has_equal_end) {
    return ` in ${digests.step_name} ${digests.first_step}, though the final dumps agree`;
  }
  if (report === null) return " in the hash";
  const { first_divergence: first, files } = report;
  if (first === null) return files?.finding === undefined ? "" : `: ${files.finding}`;
  const [expected, actual] = sidesOfDifference(difference);
  const at = ` at ${hexOffset(offsetInFiles(report, first))}: `;
  const shift = describeShift(report, { isReversed: is_swapped, hasFullPath: true });
  if (shift !== null) return at + shift;
  const finding = files && chooseFilesFinding(report, first)?.sentence;
  if (finding) return `${at}${is_swapped ? `in ${actual}, ` : ""}${finding}`;

  const both = (inActual: string, inExpected: string): string => {
    const parts = [`${inActual} in ${actual}`, `${inExpected} in ${expected}`];
    return (is_swapped ? parts.toReversed() : parts).join(", ");
  };
  if (report.verdict !== "mismatch") {
    const size = (side: "actual" | "expected") => plural(report[side].size_bytes ?? 0, "byte");
    return `${at}the dump has ${both(size("actual"), size("expected"))}`;
  }
  const width = files === undefined ? wrongWidthIn(report) : null;
  if (width !== null) {
    const other = `${plural(Number(width.expected), "byte")} wide`;
    return `${at}${width.field} is ${both(width.actual, other)}`;
  }
  const value = (side: "actual" | "expected") =>
    formatFieldValue(first.type, first[`${side}_value`], first[`${side}_bytes`]);
  const values = both(value("actual"), value("expected")) + wrongStringSuffix(report, both);
  return `${at}${first.field} is ${values}${entrySuffix(report, is_swapped)}`;
}

export function differenceBlocks(
  difference: GroupDifference,
  baseline?: Cross["baseline"],
): Block[] {
  const { name, from, report, digests, note, broken } = difference;
  const agreeingCount = [name, from].filter((side) => baseline?.agreeing.includes(side)).length;
  const isKnown = baseline?.provenance === "published" || baseline?.is_answer;
  const missesKnownResult = isKnown && agreeingCount < 2;
  const isSettledByList = baseline?.is_listed && agreeingCount === 1;
  const doubt = missesKnownResult || isSettledByList || broken ? "" : " Either may be wrong.";
  const [expected, actual] = sidesOfDifference(difference);
  // If the final dumps agree, the case's first line already names the step.
  const step =
    digests && !digests.has_equal_end ? `${digests.step_name} ${digests.first_step}` : null;
  return [
    block("digests", prose(step && `${from} and ${name} first differ in ${step}`)),
    block("note", prose(note)),
    block(
      "sides",
      prose(report && `Below, - and "expected" mean ${expected}, and + means ${actual}.${doubt}`),
    ),
  ];
}

export function differingCommands(
  { outputs = [] }: Cross,
  { name, from, digests }: GroupDifference,
): string[] {
  return outputs
    .filter((output) => [name, from].includes(output.name))
    .map((output) => (digests && output.digests_command) ?? output.command);
}

export function describeLogs({
  from,
  name,
  line,
  before,
  lines,
  is_whole,
}: LogDifference): BlockLine[] {
  const logs = `The event logs of ${from} and ${name}`;
  if (line === null) {
    const why = "so the cause is something that they don't record";
    const extent = is_whole ? `in this run, ${why}` : "as far as Assay read them";
    return prose(`${logs} are equal ${extent}.`);
  }
  const rows = [
    ...before.map((text) => ["both", `| ${text}`]),
    ...[from, name].map((side, i) => [side, lines[i] === null ? "(ends here)" : `| ${lines[i]}`]),
  ];
  return [...prose(`${logs} first differ in line ${line}:`), ...columnLines(rows)];
}

/**
 * Builds a cross exam's table with a heading row: the hashes if all programs agree, otherwise who
 * agrees with whom.
 */
export function crossTable(cases: readonly Case[]): string[][] {
  const isAgreed = cases.every(({ outcome }) => outcome === "passed");
  const rows = cases.flatMap(({ name, outcome, cross }) => {
    if (cross === undefined) return [];
    if (!isAgreed) return [[name, outcome.replace("-", " "), describeGroups(cross)]];
    if (cross.must_reject) return [[name, "", "(rejected)", ""]];
    const [hash = "", ...others] = new Set(cross.outputs?.map(({ sha256 }) => sha256));
    const shown = others.length === 0 ? hash : "(only ignored parts differ)";
    return [[name, cross.flags ?? "", shown, describeChange(cross) ?? ""]];
  });
  const head = isAgreed ? ["case", "flags", "sha256", ""] : ["case", "outcome", "programs"];
  return rows.length === 0 ? [] : [head, ...rows.map((row) => row.map((cell) => visible(cell)))];
}

/** Says how the output that all programs share differs from the lab's; null if it doesn't. */
export function describeChange({ baseline, groups, outputs = [] }: Cross): string | null {
  if (baseline === undefined || baseline.agreeing.length === groups.flat().length) return null;
  const { hash } = nameBaseline(baseline);
  const isSame = outputs.every(({ sha256 }) => sha256 === baseline.sha256);
  return isSame ? `${hash}, but the digests differ` : `differs from ${hash}`;
}

export function describeDifferingRuns({
  name,
  message,
}: Record<"name" | "message", string>): string {
  return `${name}: ${message}`;
}
