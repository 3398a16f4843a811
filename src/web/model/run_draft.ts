import { joinList } from "../../base/text/lists.ts";
import type { HealedState } from "../../diagnose/recognition/healed_state.ts";
import { missingParameter } from "../../labs/parts/parameter_types.ts";
import type { LabPreview } from "../../report/links/lab_previews.ts";
import {
  defaultSubject,
  type GuessedScenario,
  isSameRun,
  type Subject,
} from "../../report/links/page_url.ts";
import { parameterOptions } from "../../report/text_parts/local_commands.ts";
import type { JobError, LabSummary, RecognisedSubject } from "../engine/protocol.ts";
import { expandRun, scenarioNamed } from "./named_scenario.ts";
import { readPaste } from "./paste/read_paste.ts";
import { labOfCommand, parseSubject } from "./run_command.ts";
import { prefilledSubject } from "./unknown_run.ts";

/** What Assay knows about a submission when it asks which run wrote it. */
export interface Question {
  readonly recognised: RecognisedSubject | "unknown" | null;
  readonly guess: GuessedScenario | null;
  /** Whether the user's own flags are likelier than the guess, and are asked for first. */
  readonly leadsWithFlags?: boolean;
}

/** Few users have run a scenario that isn't published, so merely being the closest says little. */
export function askAbout(
  recognised: Question["recognised"],
  guess: GuessedScenario | null,
  labs: readonly LabPreview[],
): Question {
  if (guess === null || recognised === null || recognised === "unknown")
    return { recognised, guess };
  const { subject, is_fitting, healed, named } = recognised;
  const published = labs.find(({ id }) => id === subject.lab)?.scenarios ?? [];
  const leadsWithFlags =
    !is_fitting && !healed && !named && !published.some(({ id }) => id === guess.id);
  return { recognised, guess, leadsWithFlags };
}

/** What the user has entered in the form for a run. */
export interface RunDraft {
  /** The selected lab's id. */
  readonly lab: string;
  /** The selected scenario, or the values of the parameter fields; null if nothing is selected. */
  readonly selected: Subject | null;
  /** The typed flags. Unless they are blank, they replace the selection. */
  readonly flags: string;
}

/** The state of that form, once the user has used it. New inputs for Verify discard it. */
export interface EnteredRun {
  readonly draft: RunDraft;
  /** Stored because choosing a run ends the question, even if the engine then rejects that run. */
  readonly question: Question | null;
  /** `guessed` is a choice in the report's dropdown. `submitted` lasts until the lab has loaded. */
  readonly stage: "guessed" | "editing" | "submitted" | "rejected" | "sent";
  readonly errors: JobError["items"];
}

/** What the form's primary button does with a draft. */
export type RunDecision =
  | { readonly kind: "empty" }
  | { readonly kind: "unparsable" | "incomplete"; readonly errors: JobError["items"] }
  | {
      readonly kind: "run";
      readonly subject: Subject;
      /** The button's text. */
      readonly label: string;
      /** The other choice, if `subject` is a scenario's state right after a heal. */
      readonly finalState?: Subject;
    };

interface DraftContext {
  readonly labs: readonly LabPreview[];
  /** The lab that {@link labOfDraft} returns. */
  readonly lab: LabSummary;
  /** Null if the user opened the form to change the run. */
  readonly question: Question | null;
  /** The hash being checked, which the user may paste again below its command. */
  readonly sha256: string | null;
}

/** Preselects a likely guess if there is a question, and otherwise the run that is being checked. */
export function initialDraft(subject: Subject, question: Question | null): RunDraft {
  const named = question?.recognised === "unknown" ? undefined : question?.recognised?.named;
  if (named !== undefined) return draftOfSelection(named.lab, named);
  const isSelected = question === null || (question.guess !== null && !question.leadsWithFlags);
  return draftOfSelection(subject.lab, isSelected ? subject : null);
}

/** A selection clears the typed flags, so that the user's last choice wins. */
export function draftOfSelection(lab: string, selected: Subject | null): RunDraft {
  return { lab, selected, flags: "" };
}

export function hasFlags({ flags }: RunDraft): boolean {
  return flags.trim() !== "";
}

/** The id of the selected lab, unless the typed command runs another lab's program. */
export function labOfDraft({ lab, flags }: RunDraft, labs: readonly LabPreview[]): string {
  return labOfCommand(flags, labs)?.id ?? lab;
}

export function decideRun(draft: RunDraft, context: DraftContext): RunDecision {
  if (hasFlags(draft)) return decideFlags(draft.flags, context);
  const { selected } = draft;
  const { lab, question } = context;
  if (selected === null) return { kind: "empty" };
  if (selected.scenario !== null) {
    return decideHealedRun(selected, context) ?? decideCompleteRun(selected, lab);
  }
  const missing = missingParameters(selected, lab);
  if (missing.length === 0) return decideCompleteRun(selected, lab);
  // Values that Assay filled in aren't the user's input, so they cause no errors.
  if (isSameRun(selected, prefilledSubject(lab.id, question?.recognised ?? null))) {
    return { kind: "empty" };
  }
  const errors = missing.map(({ name, expected }) => missingParameter(name, expected));
  return { kind: "incomplete", errors };
}

function decideFlags(text: string, { labs, lab, sha256 }: DraftContext): RunDecision {
  const paste = readPaste(text, labs);
  const command = paste.kind === "hash" && paste.sha256 === sha256 ? paste.command : null;
  const { subject, errors } = parseSubject(command ?? text, lab);
  if (subject === null) return { kind: "unparsable", errors: errors.map((detail) => ({ detail })) };
  const missing = missingParameters(subject, lab).map(({ flag }) => flag);
  if (missing.length === 0) return decideCompleteRun(subject, lab);
  const detail = `${joinList(missing)} ${missing.length === 1 ? "is" : "are"} missing.`;
  return { kind: "incomplete", errors: [{ detail }] };
}

function missingParameters({ scenario, parameters }: Subject, lab: LabSummary) {
  if (scenario !== null) return [];
  return lab.parameters.filter(({ name, required }) => required && !(name in parameters));
}

/** The selected scenario's command; null if no scenario is selected. */
export function commandOfSelection(
  { selected }: RunDraft,
  lab: LabSummary,
  question: Question | null,
): string | null {
  const command = scenarioNamed(lab, selected?.scenario ?? null)?.command ?? null;
  const healed = healedStateOf(selected, question);
  if (healed === null) return command;
  return `${command} ${parameterOptions(Object.entries(healed.parameters))}`;
}

/** The selected scenario's state right after its heal, if the submission is that state. */
function healedStateOf(selected: Subject | null, question: Question | null): HealedState | null {
  const recognised = question?.recognised ?? "unknown";
  if (recognised === "unknown" || !isSameRun(selected, recognised.subject)) return null;
  return recognised.healed ?? null;
}

function decideHealedRun(selected: Subject, { lab, question }: DraftContext): RunDecision | null {
  const healed = healedStateOf(selected, question);
  if (healed === null) return null;
  const { procedure, parameters: stop } = healed;
  const { parameters } = expandRun(lab, { scenario: selected.scenario, parameters: stop });
  return {
    kind: "run",
    subject: { ...defaultSubject(lab.id), parameters },
    label: `Check as scenario ${selected.scenario} when ${procedure} returns`,
    finalState: selected,
  };
}

function decideCompleteRun(run: Subject, lab: LabSummary): RunDecision {
  const subject = withScenarioId(run, lab);
  const name = subject.scenario === null ? "with these flags" : `as scenario ${subject.scenario}`;
  const step = subject.after === null ? "" : `, after ${lab.step_name} ${subject.after}`;
  return { kind: "run", subject, label: `Check ${name}${step}` };
}

/** Replaces parameters that match a listed scenario with that scenario's id. */
function withScenarioId(subject: Subject, { scenarios }: LabSummary): Subject {
  const textOf = ({ parameters }: Pick<Subject, "parameters">) =>
    JSON.stringify(Object.entries(parameters).sort());
  const id =
    subject.scenario ?? scenarios.find((scenario) => textOf(scenario) === textOf(subject))?.id;
  return id === undefined ? subject : { ...subject, scenario: id, parameters: {} };
}
