import { joinList } from "../../base/text/lists.ts";
import { plural } from "../../base/text/plural.ts";
import { LARGE } from "../../labs/expand_scenario.ts";
import { errataListBlock } from "../../report/course/errata.ts";
import { describeTried } from "../../report/diagnosis/tried_messages.ts";
import {
  asDetails,
  type Block,
  block,
  prose,
  type RenderOptions,
  renderBlocks,
} from "../../report/text_parts/block.ts";
import { UNPAINTED } from "../../report/text_parts/labelled.ts";
import { visible } from "../../report/text_parts/visible.ts";
import { describeMissingFlags, remarkBlocks } from "../answer/advice/advice.ts";
import { excuseBlock } from "../answer/advice/next_exams.ts";
import type { Answer } from "../answer/answer.ts";
import { bisectionTextOf } from "../answer/case_choices.ts";
import { labelOfTrouble, type SummarizedCase } from "../answer/case_summary.ts";
import { hasPart } from "../answer/leads.ts";
import { adviceLines, buildCaseCommand, describeSharedFailures } from "../answer/programs_exam.ts";
import { formatName, idOfCase, isBad, isDigestsFailure } from "../case_facts.ts";
import { hasOneCause } from "../cause/conclusion.ts";
import { describeDisagreement } from "../cross/cross_conclusion.ts";
import { describeMatchingFolders } from "../folders/folder_messages.ts";
import { isOneComparison, isSingleReport } from "../verdict/exam_of.ts";
import { describeRandomRuns } from "../verdict/random_totals.ts";
import { scoreLine } from "../verdict/score.ts";
import { regressionsFirst } from "./case_order.ts";
import { renderTitledCase, rowLines } from "./case_text.ts";
import { renderCrossFindings } from "./cross_text.ts";
import { renderFindings } from "./finding_text.ts";
import { groupSameReports } from "./same_reports.ts";

/** Renders answers as lines of text, which every report format embeds. */

const LISTED_NAMES = 6;

/**
 * Renders each program's answer. It is empty if there is nothing to explain, or if an earlier
 * program has the same report, which then names both.
 */
export function renderAnswers(
  answers: readonly Answer[],
  requested: RenderOptions = {},
): string[][] {
  // The curl job has no setting for the details.
  const isCurlJob = answers.some(({ exam }) => exam.is_curl_job);
  const renderOptions = isCurlJob ? { ...requested, hidesDetailsHints: true } : requested;
  const groups = groupSameReports(answers, (answer) =>
    renderAnswer([answer], { all: [answer], printed: [answer] }, renderOptions),
  );
  const log = { all: answers, printed: groups.map(([first]) => first as Answer) };
  return answers.map((answer) => {
    const group = groups.find(([first]) => first === answer);
    return group ? renderAnswer(group, log, renderOptions) : [];
  });
}

/** The answers in a log. What several of them share is printed only once. */
interface Log {
  readonly all: readonly Answer[];
  /** The first answer of each group that has the same report. */
  readonly printed: readonly Answer[];
}

/**
 * Renders the report of a group's first program. The `course` line follows any cause, but precedes
 * mere debugging advice, which a correct program doesn't need.
 */
function renderAnswer(group: readonly Answer[], log: Log, renderOptions: RenderOptions): string[] {
  const answer = group[0] as Answer;
  const { paint = UNPAINTED } = renderOptions;
  const bisection = bisectionTextOf(answer.exam);
  if (bisection !== null) return bisection.trimEnd().split("\n").map(visible);
  if (isOneComparison(answer.exam)) return answer.rows.flatMap(rowLines);
  if (isSingleReport(answer.exam)) return [];
  const excused = log.all.filter(({ lead }) => lead.mayFollowCourse);
  const isCourseFirst = excused.every(({ lead }) => lead.causes.length === 0);
  const withCourse = excused.filter((other) => log.printed.includes(other));
  const course =
    answer === withCourse.at(isCourseFirst ? 0 : -1) ? [courseBlock(excused, log.all)] : [];
  const opening = [...sharedChangeBlocks(answer, log), ...(isCourseFirst ? course : [])];
  const { cross, trouble, next, changeNote = block("note") } = answer;
  const ending = [
    aloneBlock(answer),
    ...(isCourseFirst ? [] : course),
    ...errataBlocks(answer, log, renderOptions),
    ...(hasFailed(answer) ? [...next, changeNote] : []),
  ];
  const findings = cross
    ? renderCrossFindings(answer, cross, renderOptions)
    : renderFindings(answer, renderOptions);
  const troubleLines = trouble ? renderTitledCase(trouble, answer, renderOptions) : [];
  const names = joinList(group.map(({ name }) => formatName(name)));
  // No blank line after the count, so that the answer starts on the second line.
  return [
    ...countLine(answer, names).map((line) => paint("verdict", paint("prose", line))),
    ...joinParagraphs([
      renderBlocks(opening, renderOptions),
      ...findings,
      troubleLines,
      renderBlocks(ending, renderOptions),
    ]),
  ];
}

/** Gives the readings of a shared wrong hash above the first report of the programs that have it. */
function sharedChangeBlocks(answer: Answer, { printed }: Log): Block[] {
  const earlier = printed.slice(0, printed.indexOf(answer)).map(({ name }) => name);
  return (answer.sharedChanges ?? []).flatMap((change) =>
    change.names.some((name) => earlier.includes(name)) ? [] : change.block,
  );
}

/** Whether two files differ, so that the answer only repeats the failing case's report. */
export function repeatsFailure({ exam, rows }: Answer): boolean {
  return isOneComparison(exam) && rows.some(({ isFailing, cross }) => isFailing && !cross);
}

/** Renders the answers followed by the remarks, for formats that list the cases separately. */
export function renderOverview(
  answers: readonly Answer[],
  renderOptions: RenderOptions = {},
): string[] {
  return joinParagraphs([
    ...renderAnswers(answers, renderOptions),
    renderRemarks(answers, renderOptions),
  ]);
}

/**
 * Renders the remarks below the answers: notes, what was compared, and the next step after a pass.
 */
export function renderRemarks(
  answers: readonly Answer[],
  renderOptions: RenderOptions = {},
): string[] {
  const { paint = UNPAINTED } = renderOptions;
  const [answer] = answers;
  if (answer === undefined || answer.name !== "") {
    const changes = answers.flatMap(({ sharedChanges = [] }) => sharedChanges);
    const explained = changes.flatMap(({ names }) => names);
    const shared = describeSharedFailures(answers, explained).map((text) =>
      block("agree", prose(text)),
    );
    return [...renderBlocks(shared, { paint }), ...adviceLines(answers, paint)];
  }
  const { exam, status, leadKind, layout, lead, next } = answer;
  const { score, conclusion } = exam;
  // The score counts the bugs that passing cases rule out. That is meaningless if the program is
  // nondeterministic or follows different rules.
  const isScored =
    !hasPart(layout, "observation") && !hasOneCause(conclusion) && !lead.mayFollowCourse;
  const hasFlags = leadKind === "ignored-flag";
  const blocks = [
    ...remarkBlocks(exam),
    block("compared", exam.files && joinList(exam.files)),
    block("flags", prose(...(hasFlags ? [] : describeMissingFlags(exam)))),
    ...asDetails([
      block("tried", prose(conclusion?.diagnosis && describeTried(conclusion.diagnosis))),
    ]),
    ...(hasFailed(answer) ? [] : next),
  ];
  const largeRun = exam.cases.find(({ name }) => name === `${exam.lab}/${LARGE}`);
  const scoreLines =
    score !== null && status === "passed" && isScored ? scoreLine(score, largeRun) : [];
  return [
    ...scoreLines.map((line) => paint("prose", line)),
    ...renderBlocks(blocks, renderOptions),
  ];
}

/** Lists the course's errata once, below the last program that needs them. */
function errataBlocks(
  answer: Answer,
  { all, printed }: Log,
  { isDetailed }: RenderOptions,
): Block[] {
  const listing = all.filter(({ errata }) => errata && (isDetailed || !errata.isDetail));
  const names = listing.flatMap(({ name }) => (name === "" ? [] : formatName(name)));
  const errata =
    answer === listing.findLast((other) => printed.includes(other)) ? answer.errata : null;
  return errata === null ? [] : [errataListBlock(errata.lines, names)];
}

/** In a multi-program exam, the command that reruns the shown case for this program only. */
function aloneBlock({ name, exam, failure, trouble }: Answer): Block {
  const shownCase = failure ?? trouble;
  const command = shownCase && name !== "" ? buildCaseCommand(exam, shownCase) : null;
  return block("alone", command === shownCase?.rerun ? null : command);
}

/** Whether the program failed any case, even a known-failing one. */
function hasFailed(answer: Answer): boolean {
  return answer.exam.conclusion !== null || hasBadCase(answer);
}

export function hasBadCase({ exam }: Answer): boolean {
  return exam.cases.some(({ outcome }) => isBad(outcome));
}

function joinParagraphs(paragraphs: readonly (readonly string[])[]): string[] {
  return paragraphs
    .filter((lines) => lines.length > 0)
    .flatMap((lines, i) => (i === 0 ? lines : ["", ...lines]));
}

/**
 * For example, `5 of 6 cases failed: A, B, C, E, F`. It begins with the kind of failure that the log
 * explains first, and names every case that the log shows. Empty if an ordinary exam passed.
 */
function countLine(answer: Answer, names: string): string[] {
  const { exam, lead, isOnlyDigests, failure, shownCase, trouble } = answer;
  const { cases, totals, not_run, conclusion, random, files } = exam;
  const program = names && `${names}: `;
  if (random !== undefined) return [program + describeRandomRuns(random)];
  const total = Object.values(totals).reduce((sum, count) => sum + count, not_run);
  const badCases = cases
    .filter(({ outcome }) => isBad(outcome))
    .sort((a, b) => Number(lacksWrongOutput(a)) - Number(lacksWrongOutput(b)));
  if (badCases.length === 0) return files ? [visible(describeMatchingFolders(cases))] : [];
  const all = plural(total, files ? "file" : "case");
  const ordered = regressionsFirst(badCases, ({ outcome }) => [outcome]);
  const explained = failure ?? trouble;
  const firstOutcome = explained && describeBadOutcome(explained);
  const groups = [...Map.groupBy(ordered, describeBadOutcome)].sort(
    ([a], [b]) => Number(b === firstOutcome) - Number(a === firstOutcome),
  );
  const counts = groups.map(([outcome, group]) => {
    const listed = group.slice(0, LISTED_NAMES);
    const shown = group.find((testCase) => [shownCase, trouble?.name].includes(testCase.name));
    const ids = (shown && !listed.includes(shown) ? listed.with(-1, shown) : listed).map(
      (testCase) => idOfCase(exam, testCase),
    );
    const more = group.length > ids.length ? ` and ${group.length - ids.length} more` : "";
    return `${group.length} of ${all} ${outcome}: ${ids.join(", ")}${more}`;
  });
  const facts = [
    ...(isOnlyDigests ? ["only the digests differ"] : []),
    ...(lead.mayFollowCourse && conclusion?.has_published_hashes
      ? ["the published hashes match"]
      : []),
    ...describeDisagreement(exam).map(visible),
  ];
  return [program + [...counts, ...facts].join("; ")];
}

/** Whether a failure is only in the digests or the exit code. The log explains the others first. */
function lacksWrongOutput(testCase: SummarizedCase): boolean {
  return isDigestsFailure(testCase) || (testCase.outcome === "failed" && testCase.trouble !== null);
}

function describeBadOutcome(testCase: SummarizedCase): string {
  const { outcome, trouble } = testCase;
  const label = outcome === "trouble" ? "in trouble" : outcome.replace("-", " ");
  // A wrongly rejected or accepted input is counted with the other failures.
  return trouble === null || outcome === "failed"
    ? label
    : `${label} (${labelOfTrouble(testCase, trouble)})`;
}

/**
 * Builds one `course` line for all failing programs that may be correct under the course's rules.
 * It states only what is true of all of them.
 */
function courseBlock(excused: readonly Answer[], answers: readonly Answer[]): Block {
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
    answers.map(({ exam }) => exam.program),
  );
}
