import { joinList } from "../../../base/text/lists.ts";
import { plural } from "../../../base/text/plural.ts";
import { SUITE_WITH_LARGE_RUN } from "../../../labs/expand_scenario.ts";
import { AUTO } from "../../../labs/parts/auto_data.ts";
import { IF_SPECIFICATION } from "../../../report/course/course_messages.ts";
import { describeShiftCause } from "../../../report/diagnosis/shift_messages.ts";
import type { ReportSummary, SuggestedStep } from "../../../report/report_summary.ts";
import type { Report } from "../../../report/schema.ts";
import { suggestEvents, textStep } from "../../../report/suggested_steps.ts";
import {
  type Block,
  type BlockLine,
  block,
  prose,
  proseAround,
} from "../../../report/text_parts/block.ts";
import { describeDifferingRuns } from "../../cross/cross_messages.ts";
import { describeInvariantCoverage } from "../../cross/invariant_messages.ts";
import type { AutoPart, Exam } from "../../exam.ts";
import { decideExamStatus } from "../../verdict/exam_status.ts";
import { departsFromCourse } from "../../verdict/score.ts";
import { EXPLANATION } from "../exam_commands.ts";
import { suggestHealTest, suggestPartitionTest, untestedBlock, untestedIn } from "./heal_advice.ts";
import { autoCommand, crossCommand, describeNextExams } from "./next_exams.ts";

/** Advice about a program as a whole, shared by all report formats. */

export const ADD_DUMP =
  "Add --dump to your program (about five lines of code) to see the first wrong field and its runbook row.";

/**
 * Whether adding --dump would locate a failure. False if the lab stores only hashes, or if a
 * rebuilt dump has located one.
 */
export function lacksDump({ cases, without }: Pick<Exam, "cases" | "without">): boolean {
  if (without?.includes("--dump") || hasRebuiltDump(cases)) return false;
  return cases.some(
    ({ dump_fault, report }) =>
      dump_fault === "unsupported" && report?.expected.size_bytes !== null,
  );
}

function hasRebuiltDump(cases: Exam["cases"]): boolean {
  return cases.some(({ report }) => report?.rebuilt !== undefined);
}

/**
 * Suggests the output flag to add after a wrong state. Prefers --dump if the wrong field is
 * unknown, because it is far less work than --events.
 */
export function suggestNextOutput(
  summary: ReportSummary,
  isHashOnly: boolean,
  without: readonly string[] = [],
): SuggestedStep | null {
  const events = without.includes("--events") ? null : suggestEvents(summary);
  const shorter = summary.divergence?.shorter_runs;
  const isFieldUnknown = shorter !== undefined && shorter.report === undefined;
  return isHashOnly && isFieldUnknown && !without.includes("--dump") ? textStep(ADD_DUMP) : events;
}

/** The suites that can include the large run. Other suites also report `large_run: "not-run"`. */
const SUITES_WITH_LARGE_RUN = [AUTO, EXPLANATION, SUITE_WITH_LARGE_RUN];

/**
 * Lists the outputs that a passing exam compared, such as `hash and dump in 6 cases; not compared:
 * digests`. Returns null for other exams.
 */
export function describeCompared(exam: Exam): string | null {
  const { compared } = exam;
  if (compared === undefined || decideExamStatus(exam) !== "passed") return null;
  const { cases, rejections, large_run } = compared;
  const outputs = ["hash", "dump", "digests"] as const;
  const byCount = Map.groupBy(
    outputs.filter((name) => compared[name] > 0),
    (name) => compared[name],
  );
  const checked = [...byCount].map(([count, names], i) => {
    const outOfAll = `${count < cases ? `${count} of ` : ""}${plural(cases, "case")}`;
    return `${joinList(names)} in ${i === 0 ? outOfAll : count}`;
  });
  if (rejections > 0) checked.push(plural(rejections, "rejection"));
  if (large_run === "compared") checked.push("the large run's final state");
  // In a custom lab with dumps, programs aren't asked for a hash.
  const isAsked = { hash: exam.score !== null, dump: true, digests: !compared.has_inputs };
  const unchecked: string[] = outputs.filter(
    (name) => isAsked[name] && cases > 0 && compared[name] === 0,
  );
  if (large_run === "not-run" && SUITES_WITH_LARGE_RUN.includes(exam.suite))
    unchecked.push("the large run");
  // Only in reports that 0.26 or earlier saved.
  if (large_run === "timed-out") unchecked.push("the large run, which took too long");
  if (large_run === "refused") unchecked.push("the large run, which the program rejected");
  return `${checked.join(", ") || "nothing"}${unchecked.length > 0 ? `; not compared: ${joinList(unchecked)}` : ""}`;
}

export function hasRandomSuite({ suite }: Exam): boolean {
  return suite.startsWith("random --");
}

/** Gives the options of a random run, including its seed, unless its totals have that. */
function describeRandomSuite(exam: Exam): string | null {
  const { suite, random } = exam;
  if (random === undefined) return hasRandomSuite(exam) ? suite : null;
  return random.agreed + random.differed === 0 ? `random --seed ${random.seed}` : null;
}

/** Builds the exam's notes, and the lines that say what a pass did and didn't cover. */
export function remarkBlocks(exam: Exam): Block[] {
  const compared = describeCompared(exam);
  const { without } = exam;
  const leftOut = block("left out", prose(without && `${joinList(without)}, as you asked`));
  const inAnswer = [
    ...(exam.cross?.differing_runs?.map(describeDifferingRuns) ?? []),
    ...describeIgnoringPorts(exam),
  ];
  return [
    block(
      "note",
      markNotes(
        exam,
        (exam.notes ?? []).filter((note) => !inAnswer.includes(note)),
      ),
    ),
    block("suite", describeRandomSuite(exam)),
    block("ran", prose(decideExamStatus(exam) === "passed" ? describeAutoParts(exam) : null)),
    // Skipped outputs only weaken a pass, so a failing exam shows them only with --details.
    { ...leftOut, isDetail: exam.totals.failed > 0 },
    block(
      "compared",
      compared ? prose(compared, ...describeInvariantCoverage(exam), suggestDigests(exam)) : [],
    ),
    untestedBlock(untestedIn(exam)),
  ];
}

function suggestDigests({ compared, is_curl_job }: Exam): string | null {
  const step = is_curl_job ? "set REQUIRE=digests" : "add --require digests";
  return compared?.has_unused_digests ? `${IF_SPECIFICATION}, ${step} to compare them too.` : null;
}

/** A custom lab's notes aren't marked as prose, because some of them end with a command. */
export function markNotes({ folder }: Exam, notes: readonly string[]): readonly BlockLine[] {
  return folder === undefined ? prose(...notes) : notes;
}

const AUTO_PARTS: Readonly<Record<AutoPart, readonly [singular: string, plural?: string]>> = {
  published: ["published scenario"],
  probes: ["flag check"],
  basic: ["basic scenario"],
  thorough: ["thorough scenario"],
  short: ["short run"],
  recovery: ["run ending after a heal or election", "runs ending after a heal or election"],
  partitions: ["long partition"],
  failovers: ["run with many failovers", "runs with many failovers"],
  edges: ["edge case"],
  fixed: ["rare-bug check"],
  heal: ["run ending when heal() returns", "runs ending when heal() returns"],
};

/** Lists what the `auto` suite ran. The counts add up to the totals line. */
function describeAutoParts({ auto, compared }: Exam): string | null {
  if (auto === undefined) return null;
  const parts = auto.parts.map(({ part, cases }) => plural(cases, ...AUTO_PARTS[part]));
  return joinList(compared?.large_run === "compared" ? [...parts, "1 large run"] : parts);
}

const FLAG_GAINS: Readonly<Record<string, string>> = {
  "--digests": "check every state, not just the last",
  "--outage": "test recovery from link failures",
};

function adviseFlag(flag: string): string {
  if (flag === "--dump") return ADD_DUMP;
  return `Add ${flag} to your program so that the auto suite can ${FLAG_GAINS[flag] ?? "run more scenarios"}.`;
}

/** After a pass of one of these suites, the log recommends `auto`. */
const SMALLER_SUITES = ["published", "catalogue", "basic"];

/** Suggests a stronger suite if all programs passed a small one, or a flag to add after `auto`. */
export function largerSuiteBlocks(exams: readonly Exam[]): Block[] {
  if (!exams.every((exam) => decideExamStatus(exam) === "passed")) return [];
  const recovery = block("next", suggestHealTest(exams), ...suggestPartitionTest(exams));
  if (recovery.lines.length > 0) return [recovery];
  const flag = exams.find((exam) => exam.auto?.next_flag)?.auto?.next_flag;
  if (flag) return [block("next", prose(adviseFlag(flag)))];
  const isBuiltIn = ({ score, cases }: Exam) =>
    score !== null ||
    ["published", "computed"].includes(cases[0]?.cross?.baseline?.provenance ?? "");
  const passed = exams.filter(
    (exam) =>
      isBuiltIn(exam) &&
      (SMALLER_SUITES.includes(exam.score?.suite.id ?? exam.suite) ||
        (!exam.auto && exam.lacks.includes("--digests"))),
  );
  const [first] = passed;
  if (first === undefined) return [];
  if (first.suite === AUTO) return [];
  if (first.cross) {
    const ports = first.cross.programs.map(({ command }) => command);
    return [
      block("next", proseAround("Compare them in more scenarios: ", crossCommand(first, ports))),
    ];
  }
  const programs = passed.map(({ program }) => program);
  if (passed.some(mayDifferLater)) return [block("next", ...describeNextExams(first, programs))];
  return [
    block(
      "next",
      proseAround("Rule out more bugs with a larger suite: ", autoCommand(first, programs)),
    ),
  ];
}

/** Whether a program based on the course could pass this exam but fail a larger one. */
function mayDifferLater({ score, cases }: Exam): boolean {
  return departsFromCourse(score) && cases.every(({ report }) => report?.provenance !== "computed");
}

export type MissingFlags = Pick<Exam, "refused_flags" | "ignored_flags" | "is_curl_job"> & {
  readonly suite?: string | undefined;
};

/**
 * Reports the scenario flags that a program rejects or ignores, and suggests suites that don't need
 * them.
 */
export function describeMissingFlags(
  { refused_flags: refused = [], ignored_flags: ignored = [], suite, is_curl_job }: MissingFlags,
  who?: string,
): string[] {
  const lines: string[] = [];
  if (refused.length > 0) {
    const which = refused.length === 1 ? "it" : "one of them";
    lines.push(
      `${suite === undefined ? "Some" : "These"} scenarios need ${joinList(refused)}, but ${who ?? "your program"} rejected every scenario with ${which}.`,
    );
  }
  if (ignored.length > 0) {
    const which = ignored.length === 1 ? "that flag" : "those flags";
    lines.push(
      `${who ?? "Your program"} ignores ${joinList(ignored)}: its hashes match the same scenarios without ${which}.`,
    );
  }
  if (lines.length === 0 || [undefined, "basic", "published", AUTO].includes(suite)) return lines;
  const option = is_curl_job ? "SUITE=" : "--suite ";
  return [
    ...lines,
    `Run an exam with ${option}${AUTO}, which adapts to your program, or ${option}basic, which needs only the published flags.`,
  ];
}

export function describeIgnoringPorts({ cross }: Exam): string[] {
  return (cross?.ignored_flags ?? []).flatMap(({ name, flags }) =>
    describeMissingFlags({ ignored_flags: flags }, name),
  );
}

/** Suggests where to look for the source of nondeterminism when no dump reveals it. */
export function nondeterminismAdvice(
  { is_uninitialised, may_share_file }: NonNullable<Exam["differing_runs"]>,
  dumps: readonly (Report | null | undefined)[],
  isHashOnly = false,
): Block {
  // The finding's message already names the possible causes.
  if (may_share_file) return block("next");
  const shift = dumps
    .map((report) => report?.first_divergence?.shift)
    .find((candidate) => candidate?.kind === "inserted");
  if (shift !== undefined)
    return block(
      "next",
      prose(
        `${describeShiftCause(shift).fix} The inserted bytes may be uninitialised struct padding.`,
      ),
    );
  if (is_uninitialised)
    return block(
      "next",
      prose("Look for an uninitialised field, or run the program under valgrind."),
    );
  const text = "Look for a hash map that you iterate without sorting its keys.";
  return block("next", prose(text, isHashOnly ? ADD_DUMP : null));
}
