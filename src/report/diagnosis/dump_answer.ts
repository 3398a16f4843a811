import { dumpFileLine } from "../../labs/parts/dumping_line.ts";
import { capital } from "../../labs/parts/narration.ts";
import type { GuessedScenario, PageState } from "../page_url.ts";
import { alsoFitsInWords } from "../runs/asked_run.ts";
import type { Report } from "../schema.ts";
import { nextOfCause } from "../sentence.ts";
import { labelled } from "../words/labelled.ts";
import { plural } from "../words/plural.ts";
import { bugOf, nextStep } from "./diagnosis_text.ts";
import {
  type CausesLeft,
  causeOf,
  closestInWords,
  type DumpCause,
  isDamagedOnly,
  isNarrowing,
  labelOf,
  leftInWords,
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
  /** What the user's other dumps say. The report has only the causes that they leave. */
  readonly left?: CausesLeft | null;
}

const UNDECIDED = "Any of them may be your bug.";

export function answerOf(report: Report, beside: BesideReport = {}): Answer {
  const { effects, isImpossible, left = null } = beside;
  const others = isNarrowing(left) ? left?.passed.length : 0;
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
  // No cause gives all dumps that came together.
  const isPartial = left?.closest !== undefined;
  const isCause = hint !== null && !isOnlyHint(hint);
  const all = [
    ...(isCause ? [{ ...plain, label: "likely", title: hint.text, rows: [] }] : []),
    ...causesInRows(causes, { isOnly, isOneOfSeveral, others, effects }).map((cause) =>
      isPartial && cause.finding?.gives === "dump" && cause.name !== left.closest?.id
        ? { ...cause, label: "fits this dump" }
        : cause,
    ),
  ];
  const none = all.length > 0 ? null : isPartial ? "Assay found no cause." : NOTHING_FITS;
  return {
    heading: isOneOfSeveral
      ? `${severalInWords(causes, others ? "your dumps" : undefined)}${isPartial ? ", but none gives all your dumps." : `. ${UNDECIDED}`}`
      : none,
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

/** Answers for a listing of digests that no cause gives. `reason` says what is wrong in it. */
export function unknownAnswer(reason: string | null): Answer {
  if (reason === null) return { heading: "No cause was found.", causes: [] };
  const rows: AnswerRow[] = [
    ["", "This is read from your listing. No bug that was tried gives it."],
  ];
  const cause = { label: "likely", title: `${capital(reason)}.`, name: null, rows, finding: null };
  return { heading: null, causes: [cause] };
}

export function causeInRows(
  { title, finding, findings, example }: DumpCause,
  told: {
    readonly isOnly: boolean;
    readonly isOneOfSeveral?: boolean;
    /** How many other dumps it gives too. */
    readonly others?: number | undefined;
    readonly effects?: BesideReport["effects"] | undefined;
  },
): CauseInWords {
  const { isOnly, isOneOfSeveral = false, others = 0, effects = {} } = told;
  const { bug, explanation, evidence, fix } = finding;
  // The explanation of a single change speaks of the user's program.
  const isChange = bug === null && finding.gives !== null;
  const effect = bug === null ? undefined : effects[bug];
  const what = isOneOfSeveral
    ? bug !== null
      ? explanation
      : example && `${finding.detail === title ? "Or" : "For example"}: ${example}.`
    : explanation;
  // Listings may have come with the dumps, but only the dumps were compared.
  const gives = others > 0 ? `gives exactly your dump and ${plural(others, "other")}` : evidence;
  const ground = finding.gives === null ? capital(evidence) : `This ${gives}`;
  const sure = `${ground}.${whySoSure(finding, isOnly, others > 0)}`;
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
function whySoSure(
  { certainty, bug }: DumpCause["finding"],
  isOnly: boolean,
  isNarrowed: boolean,
): string {
  if (certainty !== "reproduces") return "";
  if (!isOnly) return " Other causes may do so too.";
  return bug === null
    ? " It is no known bug, so a similar mistake may do so too."
    : ` No other cause that was tried fits${isNarrowed ? " all your dumps" : ""}.`;
}

/** What to do after a wrong dump. `scenario` is the id of another one to run. */
export interface NextAction {
  readonly text: string;
  readonly command: string | null;
  readonly scenario?: string;
  /** Another way to get further. */
  readonly or?: NextAction | undefined;
  /** Whether the step is to open the listing that came with the dump. */
  readonly opensEvents?: boolean;
}

/** What came with a dump that `dumps.sh` wrote. */
export interface Together {
  readonly program: string;
  readonly events: { readonly name: string } | null;
}

/** What to do after a wrong dump that came with those of other scenarios; null if it is the same as for a single one. */
export function nextOfSet(
  { causes, isExplained, isOnly }: Why,
  { program, events }: Together,
): NextAction | null {
  const isSingle = isExplained && causes.length === 1;
  // Events can't show a fault in writing the dump.
  const isOfRun = causes.length === 0 || causes.some(({ finding }) => finding.kind === "protocol");
  const isKnown = isExplained && isFirstKnown(causes);
  if (events !== null && isOfRun && !isKnown) {
    const text = `Open ${events.name}. If an event is wrong, Assay shows the first one and its rule.`;
    return { text, command: null, opensEvents: true };
  }
  if (!isSingle && !isKnown) return null;
  const fix = isOnly ? "Fix it" : `If your code has ${isSingle ? "this" : "the first"} bug, fix it`;
  return {
    text: `${fix}. Then save new dumps, and drop them.`,
    command: `sh dumps.sh ./${program}`,
  };
}

/** `seen` has the scenarios of which the user has shown a dump already. */
export function nextAction(
  report: Report,
  { causes, isExplained, isOnly }: Why,
  scenarios: readonly { readonly id: string; readonly command: string }[],
  seen: readonly string[] = [],
): NextAction {
  const { diagnosis, first_divergence: first, after } = report;
  const { command } = report.reproduce;
  const again = command === undefined ? askedCommand(report) : dumpFileLine(command, after);
  if (report.actual.size_bytes === null && !(isExplained && causes.length === 1)) {
    const text =
      "Run the same command with --dump, and drop the file on the page. A hash can't show what is wrong.";
    return { text, command: again };
  }
  // A dump that is wrong from its first field on isn't from this run, whatever the step.
  const isOfRun = command !== undefined && after === null && (first?.field_offset ?? 0) > 0;
  const isOfProtocol = causes.some(({ finding }) => finding.kind === "protocol");
  const events = isOfRun && (isOfProtocol || !isExplained) ? eventsAction(command) : undefined;
  const [cause] = causes;
  if (isExplained && cause !== undefined && causes.length === 1) {
    const id = cause.finding.confirm.find((one) => !seen.includes(one));
    const other = scenarios.find((one) => one.id === id);
    const or = isOnly && cause.finding.bug !== null ? undefined : events;
    if (other === undefined) {
      const text = isOnly
        ? nextOfCause([])
        : "If your code has this bug, fix it and check the new dump.";
      return { text, command: again, or };
    }
    const text = isOnly
      ? nextOfCause([other.id])
      : `To test this, run scenario ${other.id} before any fix, and drop its dump.`;
    return { text, command: dumpFileLine(other.command), scenario: other.id };
  }
  // The run is right if the dump has all its values, so its events can't help.
  if (!isExplained && cause?.finding.certainty === "likely" && cause.finding.kind === "encoding") {
    return { text: nextOfCause([]), command: again };
  }
  const next = diagnosis && nextStep(diagnosis);
  const scenario = scenarios.find(({ id }) => next?.ask === "scenario" && id === next.id);
  if (isExplained && scenario !== undefined) {
    if (events !== undefined && seen.includes(scenario.id)) return events;
    const text = `Run scenario ${scenario.id}, and drop its dump on the page. It may narrow down the causes.`;
    return { text, command: dumpFileLine(scenario.command), scenario: scenario.id, or: events };
  }
  if (!isOfRun) return { text: "Is this the command that you ran?", command: again };
  const text = "Check each cause in your code: no scenario that was tried tells them apart.";
  return isExplained ? { text, command: null, or: events } : eventsAction(command);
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

/** Names a cause by its index. */
export function causeNamed(count: number, chosen: number): string {
  if (count <= 1) return "this cause";
  return chosen === 0 ? "the first cause" : `cause ${chosen + 1}`;
}

/** Tells what the chosen cause does to the run. It only says "your run" if no other cause is possible. */
export function wayOf(
  report: Report,
  isOtherRun: boolean,
  departure: {
    /** The first step that differs, and the lengths of both runs if they differ. */
    readonly step: number | null;
    readonly steps: { readonly right: number; readonly other: number } | null;
    readonly chain: readonly AnswerRow[];
  } | null,
  chosen = 0,
): WayToDump | null {
  const { step_name = "step" } = report;
  const { causes, isExplained, isOnly } = whyOf(report);
  const finding = causes[chosen]?.finding;
  if (finding === undefined) return null;
  const which = causeNamed(causes.length, chosen);
  const given = isOnly && causes.length === 1 ? "Your run" : `With ${which}, the run`;
  if (!isOtherRun && (finding.kind === "encoding" || isDamagedOnly(finding))) {
    const fault =
      finding.kind === "encoding"
        ? "has the right events; the fault is in how its state is kept or written"
        : "is right; only its dump was damaged";
    return { heading: `${given} ${fault}.`, rows: [] };
  }
  if (departure === null) return null;
  const { step, steps, chain } = departure;
  const run = isOtherRun ? "That run" : given;
  if (step !== null) {
    const own = isExplained
      ? `How ${which} ${causes.length > 1 ? "would give" : "gives"} your dump`
      : `What ${which} does to the run`;
    return {
      heading: isOtherRun ? `${run} first differs in ${step_name} ${step}.` : own,
      rows: chain,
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
    ...nextLines(next),
  ];
}

export function causeLines({ label, title, name, rows }: CauseInWords): string[] {
  return [
    `${label === null ? "" : `${label}: `}${title}${name === null ? "" : ` (${name})`}`,
    ...rows.map((row) => `  ${rowInWords(row)}`),
  ];
}

function nextLines(next: NextAction | null): string[] {
  const linesOf = (label: string, one: NextAction | null | undefined) =>
    one ? labelled(label, one.text, ...(one.command ? [one.command] : [])) : [];
  return [...linesOf("next", next), ...linesOf("or", next?.or)];
}

/** What a listing or a later dump says about the causes of an earlier dump. */
export interface EarlierAnswer {
  readonly heading: string;
  /** Those that are still possible. */
  readonly causes: readonly CauseInWords[];
  /** The titles of those that no longer fit. Another form of one may still be the bug. */
  readonly out: readonly string[];
  readonly hint: string | null;
  readonly next: NextAction | null;
}

/**
 * `verdict` is that on a later dump; null for a listing. `effects` is as in {@link BesideReport}. Unless `isAlone`, the submission has
 * causes of its own, so the earlier ones are only named.
 */
export function earlierAnswer(
  found: CausesLeft,
  verdict: Report["verdict"] | null,
  effects?: BesideReport["effects"],
  isAlone = verdict === "match",
): EarlierAnswer {
  const { left, out, earlier, passed } = found;
  // The dump's own causes are listed already.
  if (passed.length > 0) {
    return {
      heading: leftInWords(found),
      causes: [],
      out: left.length > 0 || found.closest !== undefined ? out : [],
      hint: found.closest ? closestInWords(found.closest) : null,
      next: null,
    };
  }
  // A wrong dump has its own next step.
  const next = isAlone || verdict === null ? found.next : null;
  const isUndecided = next === null && left.length > 1 && verdict === null;
  const isOpen = left.length === 0 && earlier !== null;
  const stillOpen = `Your dump of ${earlier} is still unexplained. Your bug may be another form of ${out.length === 1 ? "that cause" : "one of these causes"}.`;
  return {
    heading: leftInWords(found),
    causes: left.map((cause) => ({
      ...causeInRows(cause, { isOnly: false, isOneOfSeveral: true, effects }),
      label: verdict === null ? "fits both" : "still possible",
      ...(!isAlone && { label: "fits both", rows: [], finding: null }),
    })),
    out,
    hint: isUndecided ? "No scenario that was tried tells them apart." : isOpen ? stillOpen : null,
    next:
      isOpen && isAlone
        ? eventsAction(found.command)
        : next && {
            text: `Run scenario ${next.id}, and drop its dump to narrow them down.`,
            command: dumpFileLine(next.command),
            scenario: next.id,
          },
  };
}

/** Before a cause that no longer fits. Assay tries only some of the ways in which a rule can be broken. */
export const NO_LONGER = "doesn't fit in the forms that were tested";

/** What the page knows beside the submission itself. */
export interface Circumstances {
  readonly guess: GuessedScenario | null;
  readonly earlier: EarlierAnswer | null;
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
export function circumstanceLines({ guess, earlier }: Circumstances): string[] {
  const guessed = guess === null ? [] : labelled("scenario", guessInWords(guess));
  if (earlier === null) return guessed;
  const { heading, causes, out, hint, next } = earlier;
  const lines = [...causes.flatMap(causeLines), ...out.map((title) => `${NO_LONGER}: ${title}`)];
  return [
    ...guessed,
    ...labelled("earlier", heading, ...lines, ...(hint === null ? [] : [hint])),
    ...nextLines(next),
  ];
}
