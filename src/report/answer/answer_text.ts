import { plural } from "../../base/text/plural.ts";
import { joinList } from "../../labs/parts/narration.ts";
import { causeListBlocks, leadBlocks, runBlocks, wrongBlock } from "../blocks.ts";
import { isEncodingOrTransport } from "../cause.ts";
import { excuseBlock } from "../course/ways_on.ts";
import { runbookBlocks } from "../diagnosis/field_hint.ts";
import { describeTried } from "../diagnosis/tried_words.ts";
import { describeMissingFlags, remarkBlocks } from "../exam/advice.ts";
import { hasOneCause } from "../exam/conclusion.ts";
import { logBlocks, splitAndHashBlocks } from "../exam/cross_conclusion.ts";
import { describeGroups } from "../exam/cross_words.ts";
import type { Case } from "../exam/exam.ts";
import { isSingleReport } from "../exam/exam_of.ts";
import {
  adviceLines,
  commandOfCase,
  describeSharedFailures,
  nameInProgram,
} from "../exam/programs_exam.ts";
import { scoreLine } from "../exam/score.ts";
import {
  caseLines,
  isBad,
  isDigestsFailure,
  type SummarizedCase,
  shownName,
} from "../exam/summary.ts";
import { renderVerdict } from "../exam/verdict_text.ts";
import { isExplained } from "../report_summary.ts";
import { asDetails, type Block, block, linesOf, type RenderOptions } from "../words/block.ts";
import { indented, labelled, UNPAINTED } from "../words/labelled.ts";
import type { Answer } from "./choose_answer.ts";

/** Prints answers as lines, which every format then embeds. */

const LISTED_NAMES = 6;

/** The lines of each program's answer; none for one that has nothing to explain. The line on the course follows the last that it concerns. */
export function answerTexts(answers: readonly Answer[], look: RenderOptions = {}): string[][] {
  const excused = answers.filter(({ lead }) => lead.mayFollowCourse);
  return answers.map((answer) => {
    if (isSingleReport(answer.exam)) return [];
    const course = answer === excused.at(-1) ? [courseBlock(excused, answers)] : [];
    const ending = [aloneBlock(answer), ...course, ...(hasFailed(answer) ? answer.next : [])];
    const paragraphsOf = answer.exam.cases[0]?.cross ? crossParagraphs : findingParagraphs;
    // No blank line after the count, so that the answer begins in the second line.
    return [
      ...countLine(answer),
      ...separated([...paragraphsOf(answer, look), linesOf(ending, look)]),
    ];
  });
}

/** The answers and the remarks in one piece, for formats that list the cases elsewhere. */
export function overviewLines(answers: readonly Answer[], look: RenderOptions = {}): string[] {
  return separated([...answerTexts(answers, look), remarkLines(answers, look)]);
}

/** What follows the answers: notes, what was compared, and the next step after a pass. */
export function remarkLines(
  answers: readonly Answer[],
  look: RenderOptions = {},
  hasScore = true,
): string[] {
  const [answer] = answers;
  if (answer === undefined || answer.name !== "") {
    const shared = describeSharedFailures(answers).flatMap((text) => labelled("agree", text));
    return [...shared, ...adviceLines(answers)];
  }
  const { exam, observation, lead, next } = answer;
  const { score, conclusion } = exam;
  // Passes rule out nothing if the program is nondeterministic, or has other rules.
  const isScored = observation.length === 0 && !hasOneCause(conclusion) && !lead.mayFollowCourse;
  const hasFlags = observation.some(({ label }) => label === "flags");
  const blocks = [
    ...remarkBlocks(exam),
    block("flags", ...(hasFlags ? [] : describeMissingFlags(exam))),
    ...asDetails([block("tried", conclusion?.diagnosis && describeTried(conclusion.diagnosis))]),
    ...(hasFailed(answer) ? [] : next),
  ];
  const scored = score !== null && isScored && hasScore ? scoreLine(score) : [];
  return [...scored, ...linesOf(blocks, look)];
}

/** Among several programs, the command that examines this one alone on the case that is shown. */
function aloneBlock({ name, exam, failure, trouble }: Answer): Block {
  const one = failure ?? trouble;
  return block("alone", one && name !== "" ? commandOfCase(exam, one) : null);
}

/** Whether the program failed, if only in cases that are known to fail. */
function hasFailed({ exam }: Answer): boolean {
  return exam.conclusion !== null || exam.cases.some(({ outcome }) => isBad(outcome));
}

/** Paragraphs with a blank line between them. */
function separated(paragraphs: readonly (readonly string[])[]): string[] {
  return paragraphs
    .filter((lines) => lines.length > 0)
    .flatMap((lines, i) => (i === 0 ? lines : ["", ...lines]));
}

/** `5 of 6 cases failed: A, B, C, E, F`; none if all passed. */
function countLine({ name, exam, lead, isOnlyDigests }: Answer): string[] {
  const { lab, cases, totals, not_run, conclusion } = exam;
  const total = Object.values(totals).reduce((sum, count) => sum + count, not_run);
  const bad = cases
    .filter(({ outcome }) => isBad(outcome))
    // A case with the correct hash would be a confusing example.
    .sort((a, b) => Number(isDigestsFailure(a)) - Number(isDigestsFailure(b)));
  if (bad.length === 0) return [];
  const counts = [...Map.groupBy(bad, describeBadOutcome)].map(([outcome, group]) => {
    const names = group
      .slice(0, LISTED_NAMES)
      .map((one) => shownName(one.name.slice(lab.length + 1)));
    const more = group.length > names.length ? ` and ${group.length - names.length} more` : "";
    return `${group.length} of ${plural(total, "case")} ${outcome}: ${names.join(", ")}${more}`;
  });
  const facts = [
    ...(isOnlyDigests ? ["only the digests differ"] : []),
    ...(lead.mayFollowCourse && conclusion?.has_published_hashes
      ? ["the published hashes match"]
      : []),
  ];
  return [`${name && `${shownName(name)}: `}${[...counts, ...facts].join("; ")}`];
}

function describeBadOutcome({ outcome, trouble }: Case): string {
  const words = outcome === "trouble" ? "in trouble" : outcome.replace("-", " ");
  return trouble === null ? words : `${words} (${trouble.kind})`;
}

/** The cause, the failed case, what goes wrong first, and the case in trouble, in the answer's order. */
function findingParagraphs(answer: Answer, look: RenderOptions): string[][] {
  const { observation, lead, failure, trouble, isPublished, broken } = answer;
  const lines = (...blocks: readonly Block[]) => linesOf(blocks, look);
  const listed = causeBlocksOf(answer, look);
  const divergence = divergenceBlocks(answer);
  const hidesBytes = !isPublished && !look.isDetailed && lines(...divergence).length > 0;
  const failed = failure ? titledCaseLines(failure, answer, { ...look, hidesBytes }) : [];
  const runs = shorterRunLines(answer, look);
  const invariant = block("broken", broken?.sentence, broken?.command);
  const [first] = lead.causes;
  // Without a cause, the blocks only say what was and wasn't tried.
  const [causes, unfound] = first === undefined ? [[], listed] : [listed, []];
  const isInvariantFirst = first === undefined && lead.wrong?.section === null;
  const rest = [
    isInvariantFirst ? [] : lines(invariant),
    ...(look.isDetailed ? doubtfulParagraphs(answer, look) : []),
    trouble ? titledCaseLines(trouble, answer, look) : [],
  ];
  if (!isPublished) {
    const certain = [...observation, ...(isInvariantFirst ? [invariant] : [])];
    return [lines(...certain, ...causes, ...divergence, ...unfound), runs, failed, ...rest];
  }

  // A cause of the published hashes may come first. Any other of a part was found in other runs, like the divergence.
  const isFirst = isExplained(lead) || first?.findings[0]?.gives_published !== undefined;
  const place = isFirst ? "before" : first?.certainty === "consistent" ? "also" : "after";
  const causesAt = (here: typeof place) => (place === here ? causes : []);
  const assuming = lines(...causesAt("also"), ...divergence);
  return [
    lines(...observation, ...causesAt("before")),
    failed,
    lines(...causesAt("after")),
    assuming.length === 0 ? [] : [...lines(assumptionBlock(answer)), ...assuming],
    runs,
    lines(...unfound),
    ...rest,
  ];
}

function doubtfulParagraphs(answer: Answer, look: RenderOptions): string[][] {
  const doubted = { ...answer, lead: { ...answer.doubtful, causes: [] } };
  const divergence = linesOf(divergenceBlocks(doubted), look);
  return [
    linesOf(causeListBlocks(answer.doubtful), look),
    divergence.length === 0 ? [] : [...linesOf([assumptionBlock(doubted)]), ...divergence],
    shorterRunLines(doubted, look),
  ];
}

/** A cross exam's log names the groups first. An odd program's answer, the event logs, a case and the split follow. */
function crossParagraphs(answer: Answer, look: RenderOptions): string[][] {
  const { exam, observation, odd, failure, trouble } = answer;
  const logs = logBlocks(exam);
  const oddParagraphs = odd.flatMap((one) => {
    const why = `${one.like} matches Assay's specification in every case, so Assay checked ${one.name} against that.`;
    const [first = [], ...rest] = findingParagraphs(one, look).filter(({ length }) => length > 0);
    return [[...linesOf([block("odd", why)]), ...first], ...rest];
  });
  const cases = [failure, trouble].map((one) => (one ? titledCaseLines(one, answer, look) : []));
  const [first = [], ...rest] = [
    ...oddParagraphs,
    linesOf(logs, look),
    ...cases,
    linesOf(splitAndHashBlocks(exam, odd.length + logs.length > 0), look),
  ].filter(({ length }) => length > 0);
  return [[...linesOf(observation, look), ...first], ...rest];
}

function assumptionBlock(answer: Answer): Block {
  const { lead, failure } = answer;
  if (isOfShownDump(answer) && lead.causes.length === 0) return block("also");
  const run = lead.wrong?.case === failure?.name ? "the same run" : "another run";
  return block(
    "also",
    `The next finding comes from ${run}, and assumes Assay's rules. If yours differ, it may not explain this failure.`,
  );
}

function causeBlocksOf({ lead, failure }: Answer, { isDetailed }: RenderOptions): Block[] {
  // The effect must belong to the scenario that is shown.
  const causes = lead.causes.map((one) => {
    const isShown = !failure || one.departure?.scenario === failure.report?.scenario;
    return isShown || isDetailed ? one : { ...one, departure: undefined, harm: undefined };
  });
  return causeListBlocks({ ...lead, causes });
}

/** Whether Assay has seen nothing go wrong before the final dump of the case that is shown. */
function isOfShownDump({ lead, failure }: Answer): boolean {
  return failure !== undefined && lead.wrong?.command === `${failure.command} --dump`;
}

/** What goes wrong first, and where to look. After a bug of the encoding, only the details have that. */
function divergenceBlocks(answer: Answer): Block[] {
  const { lead, failure } = answer;
  const { wrong } = lead;
  const isSameRun = wrong?.case === failure?.name;
  const hasCommand =
    wrong?.shorter_runs || isOfShownDump(answer) || (isSameRun && isExplained(lead));
  const shownBy = block("shown by", hasCommand ? null : wrong?.command);
  return asDetails([wrongBlock(lead), shownBy, ...leadBlocks(lead)], isEncodingOrTransport(lead));
}

/** The first wrong byte after the wrong step, its runbook row, and the two commands. */
function shorterRunLines({ lead, exam }: Answer, look: RenderOptions): string[] {
  // Shorter runs compare hashes. If those aren't of the dump, they show nothing.
  if (exam.cases.some(({ dump_fault }) => dump_fault === "other-hash")) return [];
  if (isEncodingOrTransport(lead)) return [];
  const report = lead.wrong?.shorter_runs?.report;
  if (report === undefined) return linesOf(runBlocks(lead), look);
  const blocks = [...runbookBlocks(report, { cause: lead.causes[0] }), ...runBlocks(lead)];
  return [renderVerdict(report, look.paint).trimEnd(), ...indented(linesOf(blocks, look))];
}

/** A case in full, with its outcome above it, and below it the number of cases that fail the same way. */
export function titledCaseLines(
  one: SummarizedCase,
  { name, exam, hasOwnCause }: Answer,
  look: RenderOptions,
): string[] {
  const { paint = UNPAINTED } = look;
  const alike = exam.cases.filter((other) => isRepeatOf(other, one)).length - 1;
  const title = shownName(nameInProgram(name, one));
  return [
    `${paint("bad", one.outcome.toUpperCase())}  ${title}`,
    ...caseLines(one, { ...look, hidesCause: !hasOwnCause }),
    ...(alike > 0 ? [`  the same in ${plural(alike, "more case")}`] : []),
  ];
}

/** Whether two cases fail the same way: with the same message and stderr, or with the same cause in a file comparison. */
export function isRepeatOf(a: Case, b: Case): boolean {
  if (a === b) return true;
  if (a.outcome !== b.outcome) return false;
  if (a.cross && b.cross && describeGroups(a.cross) !== describeGroups(b.cross)) return false;
  const [cause, other] = [a.report?.files?.cause, b.report?.files?.cause];
  if (cause) return cause.kind === other?.kind && `${cause.fields}` === `${other.fields}`;
  if (a.trouble === null || b.trouble === null) return false;
  return a.trouble.message === b.trouble.message && a.trouble.stderr === b.trouble.stderr;
}

/** One line for all programs that failed, but may be correct by the course. It claims only what holds for each of them. */
function courseBlock(excused: readonly Answer[], all: readonly Answer[]): Block {
  const [first] = excused as [Answer];
  const differences = new Set(excused.map(({ lead }) => lead.causes[0]?.difference));
  const excuse = {
    who: joinList(excused.map(({ name }) => name || "Your program")),
    difference: differences.size === 1 ? first.lead.causes[0]?.difference : undefined,
    isOnlyDigests: excused.every(({ isOnlyDigests }) => isOnlyDigests),
  };
  return excuseBlock(
    excuse,
    first.exam,
    all.map(({ exam }) => exam.program),
  );
}
