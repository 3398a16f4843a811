import { joinList } from "../../base/text/lists.ts";
import { plural } from "../../base/text/plural.ts";
import { excuseBlock } from "../course/ways_on.ts";
import { describeTried } from "../diagnosis/tried_words.ts";
import { describeMissingFlags, remarkBlocks } from "../exam/advice.ts";
import { hasOneCause } from "../exam/conclusion.ts";
import { describeDisagreement } from "../exam/cross_conclusion.ts";
import type { Case } from "../exam/exam.ts";
import { isSingleReport } from "../exam/exam_of.ts";
import { adviceLines, commandOfCase, describeSharedFailures } from "../exam/programs_exam.ts";
import { scoreLine } from "../exam/score.ts";
import { idOfCase, isBad, isDigestsFailure, shownName } from "../exam/summary.ts";
import { asDetails, type Block, block, linesOf, type RenderOptions } from "../words/block.ts";
import { labelled } from "../words/labelled.ts";
import { visible } from "../words/visible.ts";
import type { Answer } from "./answer.ts";
import { titledCaseLines } from "./case_text.ts";
import { crossParagraphs } from "./cross_text.ts";
import { findingParagraphs } from "./finding_text.ts";
import { hasPart } from "./leads.ts";

/** Prints answers as lines, which every format then embeds. */

const LISTED_NAMES = 6;

/** The lines of each program's answer; none for one that has nothing to explain. The line on the course follows the last that it concerns. */
export function answerTexts(answers: readonly Answer[], look: RenderOptions = {}): string[][] {
  const excused = answers.filter(({ lead }) => lead.mayFollowCourse);
  return answers.map((answer) => {
    if (isSingleReport(answer.exam)) return [];
    const course = answer === excused.at(-1) ? [courseBlock(excused, answers)] : [];
    const ending = [aloneBlock(answer), ...course, ...(hasFailed(answer) ? answer.next : [])];
    const { cross, trouble } = answer;
    const findings = cross ? crossParagraphs(answer, cross, look) : findingParagraphs(answer, look);
    const troubled = trouble ? titledCaseLines(trouble, answer, look) : [];
    // No blank line after the count, so that the answer begins in the second line.
    return [...countLine(answer), ...separated([...findings, troubled, linesOf(ending, look)])];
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
  const { exam, leadKind, layout, lead, next } = answer;
  const { score, conclusion } = exam;
  // Passes rule out nothing if the program is nondeterministic, or has other rules.
  const isScored =
    !hasPart(layout, "observation") && !hasOneCause(conclusion) && !lead.mayFollowCourse;
  const hasFlags = leadKind === "ignored-flag";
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
  const { cases, totals, not_run, conclusion } = exam;
  const total = Object.values(totals).reduce((sum, count) => sum + count, not_run);
  const bad = cases
    .filter(({ outcome }) => isBad(outcome))
    // A case with the correct hash would be a confusing example.
    .sort((a, b) => Number(isDigestsFailure(a)) - Number(isDigestsFailure(b)));
  if (bad.length === 0) return [];
  const counts = [...Map.groupBy(bad, describeBadOutcome)].map(([outcome, group]) => {
    const names = group.slice(0, LISTED_NAMES).map((one) => idOfCase(exam, one));
    const more = group.length > names.length ? ` and ${group.length - names.length} more` : "";
    return `${group.length} of ${plural(total, "case")} ${outcome}: ${names.join(", ")}${more}`;
  });
  const facts = [
    ...(isOnlyDigests ? ["only the digests differ"] : []),
    ...(lead.mayFollowCourse && conclusion?.has_published_hashes
      ? ["the published hashes match"]
      : []),
    ...describeDisagreement(exam).map(visible),
  ];
  return [`${name && `${shownName(name)}: `}${[...counts, ...facts].join("; ")}`];
}

function describeBadOutcome({ outcome, trouble }: Case): string {
  const words = outcome === "trouble" ? "in trouble" : outcome.replace("-", " ");
  return trouble === null ? words : `${words} (${trouble.kind})`;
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
