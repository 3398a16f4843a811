import { plural } from "../../base/text/plural.ts";
import { dumpFileLine } from "../../labs/parts/dumping_line.ts";
import { capital } from "../../labs/parts/narration.ts";
import { type Answer, answerOf, isExplained, type Next } from "../answer.ts";
import { fixInWords, needOf, nextOfDump } from "../next_step.ts";
import type { GuessedScenario } from "../page_url.ts";
import { alsoFitsInWords } from "../runs/asked_run.ts";
import type { Report } from "../schema.ts";
import { type Block, block } from "../words/block.ts";
import { askedCommand } from "./field_hint.ts";
import { isDamagedOnly } from "./findings.ts";

/** What the web UI adds to an answer: steps that end in dropping a file, and what it knows beside the dump. */

/** The dumps that came together with the checked one. */
export interface Together {
  /** The listing of the checked run; null if none came. */
  readonly events: { readonly name: string } | null;
}

/** What to do after a wrong dump. `together` is null if it came alone. */
export function nextAction(
  report: Report,
  answer: Answer,
  program: string,
  together: Together | null = null,
): Next {
  const { command } = report.reproduce;
  const again = command === undefined ? askedCommand(report) : dumpFileLine(command, report.after);
  const need = needOf(report, answer);
  const [first] = answer.causes;
  const isKnown = isExplained(answer) && first?.bug != null;
  // Events can't show a fault in writing the dump.
  const isOfProtocol = first === undefined || answer.causes.some(({ kind }) => kind === "protocol");
  if (need === "dump") {
    const text =
      "Run the same command with --dump, and drop the file on the page. A hash can't show what is wrong.";
    return { text, command: again };
  }
  if (together?.events && isOfProtocol && !isKnown) {
    const text = `Open ${together.events.name}. If an event is wrong, Assay shows the first one and its rule.`;
    return { text, command: null, button: "events" };
  }
  if (together !== null && (need === "fix" || isKnown)) {
    const text = `${fixInWords(answer)}. Then save new dumps, and drop them.`;
    return { text, command: scriptLine(program) };
  }
  if (need === "scenario" && together === null) {
    return allScenariosAction("To narrow down the causes", program);
  }
  if ((need === "step" || need === "scenario") && command !== undefined)
    return eventsAction(command);
  return { text: nextOfDump(report, answer)?.text ?? "Check the new dump.", command: again };
}

/** What to run after a match. `isAll`: the dumps of all listed scenarios are right. */
export function afterMatch(
  { id, program }: { readonly id: string; readonly program: string },
  isAll: boolean,
): Next {
  if (!isAll) return allScenariosAction("To look for bugs that don't show here", program);
  return {
    text: "Some bugs pass every listed scenario. To look for them, let Assay run your program on random ones.",
    command: `assay random --lab ${id} --program ./${program} --count 1000`,
  };
}

function allScenariosAction(purpose: string, program: string): Next {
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
function eventsAction(command: string): Next {
  return {
    text: "To look for a wrong event and its rule, run this and drop the file on the page. If your program has no --events, use --digests.",
    command: `${command} --events > listing.txt`,
  };
}

/** What to do if a cause gives only the beginning of a listing. */
export const AFTER_PARTIAL: Next = {
  text: "If your code has this bug, fix it and check again. Another bug may then show.",
  command: null,
};

/** What to do if a listing is right although the dump of the same run is wrong. */
export function afterRightListing(of: "events" | "digests", command: string | undefined): Next {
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

/** Names the first of `count` causes. */
export function causeNamed(count: number): string {
  return count <= 1 ? "this cause" : "the first cause";
}

/** A heading for what the first cause does to the run. Nobody has seen the run of the user's program. */
export function wayOf(
  report: Report,
  isOtherRun: boolean,
  departure: {
    /** Where the runs part, and the lengths of both if they differ. */
    readonly parting: { readonly first: number } | null;
    readonly steps: { readonly right: number; readonly other: number } | null;
  } | null,
): string | null {
  const { step_name = "step" } = report;
  const { causes } = answerOf(report);
  const finding = causes[0]?.findings[0];
  if (finding === undefined) return null;
  const which = causeNamed(causes.length);
  const given = `With ${which}, the run`;
  if (!isOtherRun && (finding.kind === "encoding" || isDamagedOnly(finding))) {
    // A dump shows no events, so nothing is said about the user's run.
    const fault = finding.kind === "encoding" ? "how the state is written" : "the saved dump";
    return `${capital(which)} only changes ${fault}, not the run.`;
  }
  if (departure === null) return null;
  const { parting, steps } = departure;
  const run = isOtherRun ? "That run" : given;
  if (parting !== null) {
    const own = isExplained({ causes })
      ? `How ${which} ${causes.length > 1 ? "would give" : "gives"} your dump`
      : `What ${which} does to the run`;
    return isOtherRun ? `${run} first differs in ${step_name} ${parting.first}.` : own;
  }
  const length = steps && `${plural(steps.other, step_name)} instead of ${steps.right}`;
  return length === null ? null : `${run} is right, but has ${length}.`;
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

/** The same as blocks, for right below the verdict. */
export function circumstanceBlocks({ guess, ofSet }: Circumstances): Block[] {
  return [block("scenario", guess && guessInWords(guess)), block("dumps", ofSet)];
}
