import { plural } from "../../base/text/plural.ts";
import { dumpFileLine } from "../../labs/parts/dumping_line.ts";
import { capital } from "../../labs/parts/narration.ts";
import type { GuessedScenario, PageState } from "../page_url.ts";
import { alsoFitsInWords } from "../runs/asked_run.ts";
import type { Report } from "../schema.ts";
import { labelled } from "../words/labelled.ts";
import { bugOf, nextStep } from "./diagnosis_text.ts";
import {
  causeOf,
  type DumpCause,
  isDamagedOnly,
  labelOf,
  severalInWords,
  type Why,
  whyOf,
} from "./dump_causes.ts";
import { askedCommand, isOnlyHint, NOTHING_FITS } from "./field_hint.ts";

/** Why a dump is wrong, in words. The page, its saved report and its copied text all show this, so they agree. */

/** A text with its label, which may be empty, and the moment of a run with a bug that it tells of. */
export type AnswerRow = readonly [
  label: string,
  text: string,
  moment?: Pick<PageState, "subject" | "bug" | "tick">,
];

export interface CauseInWords {
  /** How sure it is, or that it is a known bug; null if there is nothing to say. */
  readonly label: string | null;
  readonly title: string;
  /** The id of a known bug. */
  readonly name: string | null;
  /** What it is, what harm it does, how to check it, and what speaks for it. Code stands between backticks. */
  readonly rows: readonly AnswerRow[];
  /** For a cause that is no known bug: changes of Assay's simulation that give the same, in the words of its code. */
  readonly edits?: readonly string[];
  /** null if it is no finding of the diagnosis. */
  readonly finding: DumpCause["finding"] | null;
}

export interface Answer {
  /** Says that there are several causes, or none. */
  readonly heading: string | null;
  readonly causes: readonly CauseInWords[];
}

/** What a report doesn't hold. */
export interface BesideReport {
  /** The effects of known protocol bugs, by id. */
  readonly effects?: Readonly<Record<string, AnswerRow>>;
  /** Whether the first wrong number contradicts the rest of the dump. No run gives that, whatever its parameters. */
  readonly isImpossible?: boolean;
}

const UNDECIDED = "Any of them may be your bug.";

export function answerOf(report: Report, beside: BesideReport = {}): Answer {
  const { effects, isImpossible } = beside;
  const { causes, isExplained, isOnly, hint } = whyOf(report);
  const first = report.first_divergence;
  const plain = { label: null, name: null, finding: null };
  if (isImpossible && !isExplained && first !== null) {
    const { field, actual_value, expected_value } = first;
    const rows: AnswerRow[] = [
      ["", `With ${actual_value}, the dump can't be read. With ${expected_value}, it can.`],
      ["Check", `The line that writes ${field}, and whether the file was changed afterwards.`],
    ];
    const title = `This ${field} is impossible.`;
    return { heading: null, causes: [{ ...plain, title, rows }] };
  }
  const isOneOfSeveral = isExplained && causes.length > 1;
  const isCause = hint !== null && !isOnlyHint(hint);
  const all = [
    ...(isCause ? [{ ...plain, label: "likely", title: hint.text, rows: [] }] : []),
    ...causesInRows(causes, { isOnly, isOneOfSeveral, effects }),
  ];
  const none = all.length > 0 ? null : NOTHING_FITS;
  return {
    heading: isOneOfSeveral ? `${severalInWords(causes)}. ${UNDECIDED}` : none,
    causes: all,
  };
}

/** Whether the first cause, and no other, is a known bug of a program. */
function isFirstKnown(causes: readonly DumpCause[]): boolean {
  return (
    causes.findLastIndex(({ finding }) => finding.bug !== null && finding.kind !== "transport") ===
    0
  );
}

function causesInRows(
  causes: readonly DumpCause[],
  told: Parameters<typeof causeInRows>[1],
): CauseInWords[] {
  // If several causes fit equally well and only the first is a known bug, it is called likely.
  const isFavourite = told.isOneOfSeveral && isFirstKnown(causes);
  return causes.map((cause, i) => ({
    ...causeInRows(cause, told),
    ...(isFavourite && i === 0 && { label: "likely" }),
  }));
}

/** Why a listing is wrong: the causes that give all of it, else one that gives its beginning. */
export function listingAnswer(
  told: Pick<Why, "causes" | "isOnly"> & { readonly partial: DumpCause["finding"] | null },
  effects: BesideReport["effects"],
): Answer {
  const { causes, isOnly, partial } = told;
  const isOneOfSeveral = causes.length > 1;
  const some = partial && causeInRows(causeOf(partial), { isOnly: false });
  return {
    heading: isOneOfSeveral ? `${severalInWords(causes, "this listing")}.` : null,
    causes: some ? [some] : causesInRows(causes, { isOnly, isOneOfSeveral, effects }),
  };
}

/** The answer for a listing that no cause gives. */
export const UNKNOWN_ANSWER: Answer = { heading: "No cause was found.", causes: [] };

export function causeInRows(
  { title, finding, findings, example }: DumpCause,
  told: {
    readonly isOnly: boolean;
    readonly isOneOfSeveral?: boolean;
    readonly effects?: BesideReport["effects"] | undefined;
  },
): CauseInWords {
  const { isOnly, isOneOfSeveral = false, effects = {} } = told;
  const { bug, explanation, evidence, fix } = finding;
  // The explanation of a single change speaks of the user's program.
  const isChange = bug === null && finding.gives !== null;
  const effect = bug === null ? undefined : effects[bug];
  const what = isOneOfSeveral
    ? bug !== null
      ? explanation
      : example && `${finding.detail === title ? "Or" : "For example"}: ${example}.`
    : explanation;
  const ground = finding.gives === null ? capital(evidence) : `This ${evidence}`;
  const sure = `${ground}.${whySoSure(finding, isOnly)}`;
  return {
    label: isOneOfSeveral
      ? bug && (finding.kind === "transport" ? null : "known bug")
      : labelOf(finding, isOnly),
    title: isOneOfSeveral ? title : `${title}.`,
    name: bugOf(finding),
    rows: [
      ...(what === null ? [] : [[isChange && !isOneOfSeveral ? "If so" : "", what] as const]),
      ...(effect === undefined ? [] : [effect]),
      [bug === null ? "" : isOnly && !isOneOfSeveral ? "Fix" : "Check", fix],
      ...(isOneOfSeveral ? [] : [["Evidence", sure] as const]),
    ],
    edits: bug === null ? editsOf(findings).filter((edit) => edit !== explanation) : [],
    finding,
  };
}

/** How many changes of the simulation a cause lists. */
const EDITS = 5;

/** The first change of each finding comes first, because those of one finding are much alike. */
function editsOf(findings: DumpCause["findings"]): string[] {
  const ranked = findings
    .flatMap(({ changes }) => [...changes.entries()])
    .sort(([a], [b]) => a - b);
  return ranked
    .filter(([, { of }]) => of === "simulation")
    .slice(0, EDITS)
    .map(([, change]) => change.sentence);
}

/** Why a cause that gives the dump is called found, or only likely. */
function whySoSure({ certainty, bug }: DumpCause["finding"], isOnly: boolean): string {
  if (certainty !== "reproduces") return "";
  if (!isOnly) return " Other causes may do so too.";
  return bug === null
    ? " It is no known bug, so a similar mistake may do so too."
    : " No other cause that was tried fits.";
}

/** What to do after a verdict. */
export interface NextAction {
  readonly text: string;
  readonly command: string | null;
  /** The button that goes with it: to save dumps.sh, or to open the listing that came with the dump. */
  readonly button?: "script" | "events";
}

/** The dumps that came together with the checked one. */
export interface Together {
  /** The listing of the checked run; null if none came. */
  readonly events: { readonly name: string } | null;
}

/** What to do after a wrong dump. `together` is null if it came alone. */
export function nextAction(
  report: Report,
  { causes, isExplained, isOnly }: Why,
  program: string,
  together: Together | null = null,
): NextAction {
  const { diagnosis, first_divergence: first, after } = report;
  const { command } = report.reproduce;
  const again = command === undefined ? askedCommand(report) : dumpFileLine(command, after);
  const isSingle = isExplained && causes.length === 1;
  if (report.actual.size_bytes === null && !isSingle) {
    const text =
      "Run the same command with --dump, and drop the file on the page. A hash can't show what is wrong.";
    return { text, command: again };
  }
  const isKnown = isExplained && isFirstKnown(causes);
  // Events can't show a fault in writing the dump.
  const isOfProtocol =
    causes.length === 0 || causes.some(({ finding }) => finding.kind === "protocol");
  if (together?.events && isOfProtocol && !isKnown) {
    const text = `Open ${together.events.name}. If an event is wrong, Assay shows the first one and its rule.`;
    return { text, command: null, button: "events" };
  }
  const fix = isOnly ? "Fix it" : "If your code has this bug, fix it";
  if (together !== null && (isSingle || isKnown)) {
    return { text: `${fix}. Then save new dumps, and drop them.`, command: scriptLine(program) };
  }
  // The run is right if the dump has all its values, so its events can't help.
  const finding = causes[0]?.finding;
  const isOfEncoding =
    !isExplained && finding?.certainty === "likely" && finding.kind === "encoding";
  if (isSingle || isOfEncoding) return { text: `${fix}, and check the new dump.`, command: again };
  if (isExplained && together === null && diagnosis && nextStep(diagnosis)?.ask === "scenario") {
    return allScenariosAction("To narrow down the causes", program);
  }
  // A dump that is wrong from its first field on isn't from this run, whatever the step.
  const isOfRun = command !== undefined && after === null && (first?.field_offset ?? 0) > 0;
  if (!isOfRun) return { text: "Is this the command that you ran?", command: again };
  const text = "Check each cause in your code: no scenario that was tried tells them apart.";
  return isExplained ? { text, command: null } : eventsAction(command);
}

/** What to run after a match. `isAll`: the dumps of all listed scenarios are right. */
export function afterMatch(
  { id, program }: { readonly id: string; readonly program: string },
  isAll: boolean,
): NextAction {
  if (!isAll) return allScenariosAction("To look for bugs that don't show here", program);
  return {
    text: "Some bugs pass every listed scenario. To look for them, let Assay run your program on random ones.",
    command: `assay random --lab ${id} --program ./${program} --count 1000`,
  };
}

function allScenariosAction(purpose: string, program: string): NextAction {
  return {
    text: `${purpose}, check all scenarios: save dumps.sh, run it, and drop the folder dumps/ on the page.`,
    command: scriptLine(program),
    button: "script",
  };
}

function scriptLine(program: string): string {
  return `sh dumps.sh ./${program}`;
}

/** Asks for the listing of a run, which shows what the program does and not only how it ends. */
function eventsAction(command: string): NextAction {
  return {
    text: "To look for a wrong event and its rule, run this and drop the file on the page. If your program has no --events, use --digests.",
    command: `${command} --events > listing.txt`,
  };
}

/** What to do if a cause gives only the beginning of a listing. */
export const AFTER_PARTIAL: NextAction = {
  text: "If your code has this bug, fix it and check again. Another bug may then show.",
  command: null,
};

/** What to do if a listing is right although the dump of the same run is wrong. */
export function afterRightListing(
  of: "events" | "digests",
  command: string | undefined,
): NextAction {
  if (of === "digests") {
    const text =
      "Every listed state is right. Check the code that writes the final dump, and how you saved the file.";
    return { text, command: null };
  }
  return {
    text: "Your events are right, so the bug is in a value that they don't show, or in how you write the dump. The digests show when the state first goes wrong: drop them on the page.",
    command: command === undefined ? null : `${command} --digests > listing.txt`,
  };
}

/** What the first cause does to the run: a heading, and the steps that lead to the dump. */
interface WayToDump {
  readonly heading: string;
  readonly rows: readonly AnswerRow[];
}

/** Names the first of `count` causes. */
export function causeNamed(count: number): string {
  return count <= 1 ? "this cause" : "the first cause";
}

/** Tells what the first cause does to the run. It only says "your run" if no other cause is possible. */
export function wayOf(
  report: Report,
  isOtherRun: boolean,
  departure: {
    /** Where the runs part, and the lengths of both if they differ. */
    readonly parting: { readonly first: number; readonly lines: readonly string[] } | null;
    readonly steps: { readonly right: number; readonly other: number } | null;
    readonly harm: { readonly sentence: string } | null;
  } | null,
): WayToDump | null {
  const { step_name = "step" } = report;
  const { causes, isExplained, isOnly } = whyOf(report);
  const finding = causes[0]?.finding;
  if (finding === undefined) return null;
  const which = causeNamed(causes.length);
  const given = isOnly && causes.length === 1 ? "Your run" : `With ${which}, the run`;
  if (!isOtherRun && (finding.kind === "encoding" || isDamagedOnly(finding))) {
    // A dump shows no events, so nothing is said about the user's run.
    const fault = finding.kind === "encoding" ? "how the state is written" : "the saved dump";
    return { heading: `${capital(which)} only changes ${fault}, not the run.`, rows: [] };
  }
  if (departure === null) return null;
  const { parting, steps, harm } = departure;
  const run = isOtherRun ? "That run" : given;
  if (parting !== null) {
    const own = isExplained
      ? `How ${which} ${causes.length > 1 ? "would give" : "gives"} your dump`
      : `What ${which} does to the run`;
    return {
      heading: isOtherRun ? `${run} first differs in ${step_name} ${parting.first}.` : own,
      rows: isOtherRun
        ? []
        : [...parting.lines, harm?.sentence ?? []].flat().map((line) => ["", line]),
    };
  }
  const length = steps && `${plural(steps.other, step_name)} instead of ${steps.right}`;
  return length === null ? null : { heading: `${run} is right, but has ${length}.`, rows: [] };
}

/** All that the page says below a verdict. */
export interface WholeAnswer extends Answer {
  readonly way: WayToDump | null;
  /** The rule that the first cause breaks, and its paragraphs. */
  readonly rule: { readonly title: string; readonly paragraphs: readonly string[] } | null;
  readonly next: NextAction | null;
}

export function rowInWords([label, text]: AnswerRow): string {
  return label === "" ? text : `${label}: ${text}`;
}

/** The answer as lines of a text report. */
export function answerLines({ heading, causes, way, next }: WholeAnswer): string[] {
  return [
    ...labelled("cause", ...(heading === null ? [] : [heading]), ...causes.flatMap(causeLines)),
    ...(way === null ? [] : labelled("run", way.heading, ...way.rows.map(rowInWords))),
    ...(next === null ? [] : labelled("next", next.text, ...(next.command ? [next.command] : []))),
  ];
}

function causeLines({ label, title, name, rows }: CauseInWords): string[] {
  return [
    `${label === null ? "" : `${label}: `}${title}${name === null ? "" : ` (${name})`}`,
    ...rows.map((row) => `  ${rowInWords(row)}`),
  ];
}

/** What the page knows beside the submission itself. */
export interface Circumstances {
  readonly guess: GuessedScenario | null;
  /** Says whether the causes also give the dumps that came with it; null if it came alone. */
  readonly ofSet: string | null;
}

export function guessInWords({ id, others }: GuessedScenario): string {
  const guess = `Scenario ${id} is a guess. This result holds only if you ran it.`;
  return others.length === 0 ? guess : `${guess} ${alsoFitsInWords(others)}`;
}

/** The scenario as headings name it: `K02 (guessed)`. */
export function scenarioAsKnown(
  scenario: string | null,
  guess: GuessedScenario | null,
): string | null {
  return guess === null ? scenario : `${guess.id} (guessed)`;
}

/** The same as lines of a text report, for right below its verdict. */
export function circumstanceLines({ guess, ofSet }: Circumstances): string[] {
  return [
    ...(guess === null ? [] : labelled("scenario", guessInWords(guess))),
    ...(ofSet === null ? [] : labelled("dumps", ofSet)),
  ];
}
