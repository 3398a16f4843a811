import { plural } from "../../base/text/plural.ts";
import { shellWord } from "../../base/text/shell_word.ts";
import type { Lab } from "../../labs/lab.ts";
import { withoutStop } from "../../labs/parts/narration.ts";
import { isSure } from "../diagnosis/diagnosis_text.ts";
import { labelled, wrapped } from "../words/labelled.ts";
import { parameterOptions } from "../words/local_commands.ts";
import type { ExplainAnswer, ExplainedChange, ExplainReport } from "./explain_schema.ts";
import {
  asFinding,
  crashInWords,
  effortInWords,
  explainSections,
  headOf,
  LACKS,
  page,
  type Section,
  stoppedLines,
  surenessOf,
} from "./explain_text.ts";
import { faultAndRule, quotedRule } from "./quoted_rule.ts";

/** One screen on a program: what is wrong, the rule, the cause, the command that shows it, and what to do next. */

/** Columns behind a label, and lines of a cause. */
const WIDTH = 88;
const CAUSE_LINES = 3;
/** Causes that fit as well. */
const LISTED_OTHERS = 2;
const LISTED_FAULTS = 2;

export function renderExplainScreen(lab: Lab, report: ExplainReport): string {
  return page(screenSections(lab, report));
}

export function screenSections(lab: Lab, report: ExplainReport): Section[] {
  const { answer, faults, differing_runs } = report;
  const isWrong = faults.length > 0 || (answer?.first_wrong ?? null) !== null;
  if (answer === null || !isWrong || differing_runs !== null) {
    return explainSections(lab, report, false);
  }
  const [fault] = faults;
  return [
    {
      title: `${headOf(answer, report).title}${causeInTitle(answer)}`,
      lines: [
        // One line, however long: with the rule behind it, the first three lines lead to the bug.
        ...labelled("wrong", fault?.sentence ?? answer.first_wrong?.sentence ?? ""),
        ...quotedRule(report.rule),
        // The values are those of the fault's own rule.
        ...(report.rule?.place === fault?.rule?.place
          ? labelled("values", ...(fault?.values ?? []))
          : []),
        ...causeLines(answer, report),
        ...labelled("rerun", fault?.command ?? report.smallest?.command ?? report.program),
        ...otherFaults(answer, report),
        ...programLines(report),
        ...nextLines(lab, answer, report),
      ],
    },
  ];
}

/** The cause in a few words, if there is one alone. */
function causeInTitle(answer: ExplainAnswer): string {
  const { explanations, explanations_total: total } = answer;
  const [first] = explanations;
  if (first === undefined || total > 1) return "";
  const names = first.changes.map(({ bug, title, explanation }) =>
    bug === null ? explanation : title,
  );
  const how = isSure(asFinding(first), true) ? "" : `, ${surenessOf(answer)}`;
  return `${how}: ${withoutStop(names.join("; and "))}`;
}

/** The first fault, which is known before a cause is looked for. */
export function firstFaultLines({ faults: [fault] }: Pick<ExplainReport, "faults">): string[] {
  if (fault === undefined) return [];
  return [...faultAndRule(fault), ...labelled("rerun", fault.command)];
}

function told(label: string, text: string, most = Number.POSITIVE_INFINITY): string[] {
  return labelled(label, ...wrapped(text, WIDTH).slice(0, most));
}

function causeLines(answer: ExplainAnswer, report: ExplainReport): string[] {
  const { explanations, explanations_total: total, tried } = answer;
  const [first, ...others] = explanations;
  const stopped = report.is_ended ? stoppedLines(answer, report).slice(0, 1) : [];
  if (first === undefined) {
    if (answer.status !== "unexplained") return stopped;
    return [
      ...told("cause", `not found among ${effortInWords(tried)}`),
      ...(answer.closest?.has_other_events ? similarLines(answer.closest) : []),
      ...stopped,
    ];
  }
  const more = total - 1 - Math.min(others.length, LISTED_OTHERS);
  return [
    ...first.changes.flatMap((change, i) => [
      ...told(i > 0 ? "and" : surenessOf(answer), inShort(change), CAUSE_LINES),
      ...told("fix", change.fix, 2),
    ]),
    ...others
      .slice(0, LISTED_OTHERS)
      .flatMap(({ changes }) => told("or", changes.map(nameOf).join("; and "), 1)),
    ...(more > 0 ? labelled("", `or ${plural(more, "other")}: see --details`) : []),
    ...stopped,
  ];
}

function similarLines({ changes, sentence }: NonNullable<ExplainAnswer["closest"]>): string[] {
  return [
    ...changes.flatMap((change, i) => told(i > 0 ? "and" : "like", inShort(change), CAUSE_LINES)),
    ...told("", sentence),
  ];
}

function nameOf({ bug, title, explanation }: ExplainedChange): string {
  return bug === null ? explanation : `${bug}: ${title}`;
}

function inShort(change: ExplainedChange): string {
  return change.bug === null ? change.explanation : `${nameOf(change)}. ${change.explanation}`;
}

/** What else goes wrong first, unless one cause explains it all. */
function otherFaults(
  { explanations: [first] }: ExplainAnswer,
  { faults }: ExplainReport,
): string[] {
  if (first?.changes.length === 1 || faults[0]?.is_foundation) return [];
  return faults.slice(1, LISTED_FAULTS).flatMap(({ sentence }) => told("also", sentence, 2));
}

/** What else is wrong with the program, and what it lacks to show more. */
function programLines({ contract, crash, lacks, trouble }: ExplainReport): string[] {
  const [broken] = contract.broken;
  return [
    ...(crash === null ? [] : labelled("crash", crashInWords(crash), crash.command)),
    ...(crash === null && trouble[0] !== undefined ? told("trouble", trouble[0].message, 2) : []),
    ...(broken === undefined ? [] : told("broken", `${broken.id}: ${broken.message}`, 2)),
    ...lacks.flatMap((flag) => labelled("lacks", `${flag}: ${LACKS[flag] ?? "it is optional"}`)),
  ];
}

function nextLines(
  lab: Lab,
  { status, first_wrong: first }: ExplainAnswer,
  { assay = "assay", program, faults }: ExplainReport,
): string[] {
  const isFoundation = faults[0]?.is_foundation === true;
  const of = `--lab ${lab.id}`;
  if (isFoundation) {
    return [
      ...labelled("next", "Mend this, then run this command again."),
      ...labelled("more", "--details shows everything found"),
    ];
  }
  const exam = `${assay} exam ${of} --program ${shellWord(program)} --suite thorough`;
  const isTraced = status !== "explained" && first !== null && first.step !== null;
  const lines = isTraced ? [`${assay} trace ${of} ${tracedOptions(first)}`, exam] : [exam];
  return [...labelled("next", ...lines), ...labelled("more", "--details shows everything found")];
}

/** The options that show a right run around the first wrong step. */
function tracedOptions(first: NonNullable<ExplainAnswer["first_wrong"]>): string {
  const { scenario, step, query } = first;
  const named =
    scenario === null ? parameterOptions(Object.entries(query)) : `--scenario ${scenario}`;
  const around = ` --from ${Math.max(0, Number(step) - 2)} --until ${Number(step) + 1}`;
  return `${named}${around} --events`;
}
