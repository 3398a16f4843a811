import { joinList } from "../../base/text/lists.ts";
import type { Subject } from "../../report/links/page_url.ts";
import type { JobError, LabSummary } from "../engine/protocol.ts";
import { parseSubject } from "./run_command.ts";

/** What the user has entered in the form for a run, exactly as entered. It may be invalid. */
export interface RunDraft {
  /** The selected lab's id. */
  readonly lab: string;
  /** The selected scenario, or the text of the parameter fields; null if nothing is selected. */
  readonly selected: Subject | null;
  /** The typed flags. Unless they are blank, they replace the selected scenario or parameters. */
  readonly flags: string;
  /** Placeholders by parameter name, from the submission that the fields started from. */
  readonly hints?: Readonly<Record<string, string>>;
  /** What the form held for the labs that were selected earlier, by their ids. */
  readonly earlier?: Readonly<Record<string, RunDraft>>;
}

/** A draft's run, or else the reason why it has none. The engine checks the values later. */
export interface ParsedDraft {
  readonly subject?: Subject;
  /** A sentence that says what the user still has to enter. */
  readonly missing?: string;
  readonly error?: JobError | null;
}

/** A selection clears the typed flags, so that the user's last choice wins. */
export function draftOfSelection(lab: string, selected: Subject | null): RunDraft {
  return { lab, selected, flags: "" };
}

export function hasFlags({ flags }: RunDraft): boolean {
  return flags.trim() !== "";
}

export interface FieldEdit {
  /** A parameter's name, or `after`. */
  readonly name: string;
  readonly text: string;
}

export function withField(subject: Subject, { name, text }: FieldEdit): Subject {
  if (name === "after") return { ...subject, after: text === "" ? null : text };
  const { [name]: _, ...others } = subject.parameters;
  return { ...subject, parameters: text === "" ? others : { ...others, [name]: text } };
}

export function parseDraft(draft: RunDraft, lab: LabSummary): ParsedDraft {
  const { selected, flags } = draft;
  if (hasFlags(draft)) {
    const { subject, errors } = parseSubject(flags, lab);
    const after = subject?.after ?? (selected && trimFields(selected).after);
    if (subject !== null) return requireParameters({ ...subject, after }, lab, "flag");
    return { error: { items: errors.map((detail) => ({ detail })) } };
  }
  if (selected === null) return { missing: "Choose a scenario, or enter your flags." };
  return requireParameters(trimFields(selected), lab, "name");
}

/** Removes the spaces around each field's text. A blank field counts as empty. */
export function trimFields(fields: Subject): Subject {
  const parameters = Object.entries(fields.parameters)
    .map(([name, text]) => [name, text.trim()])
    .filter(([, text]) => text !== "");
  const after = fields.after?.trim() || null;
  return { ...fields, parameters: Object.fromEntries(parameters), after };
}

/** `label` says whether the user knows a missing parameter by its flag or by its field's name. */
function requireParameters(subject: Subject, lab: LabSummary, label: "flag" | "name"): ParsedDraft {
  if (subject.scenario !== null) return { subject };
  const labels = lab.parameters
    .filter(({ name, required }) => required && !(name in subject.parameters))
    .map((parameter) => parameter[label]);
  if (labels.length === 0) return { subject: withScenarioId(subject, lab) };
  const verb = labels.length === 1 ? "is" : "are";
  return { missing: `Your run is incomplete: ${joinList(labels)} ${verb} missing.` };
}

/** Replaces parameters that match a listed scenario with that scenario's id. */
function withScenarioId(subject: Subject, { scenarios }: LabSummary): Subject {
  const textOf = ({ parameters }: Pick<Subject, "parameters">) =>
    JSON.stringify(Object.entries(parameters).sort());
  const id = scenarios.find((scenario) => textOf(scenario) === textOf(subject))?.id;
  return id === undefined ? subject : { ...subject, scenario: id, parameters: {} };
}
