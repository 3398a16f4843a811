import type { Subject } from "../../../report/links/page_url.ts";
import type { JobError, LabSummary, ParameterSummary } from "../../engine/protocol.ts";
import type { FieldEdit, RunDraft } from "../../model/run_draft.ts";
import { RUN_STATUS_ID } from "./run_status.tsx";

interface FieldsProps {
  readonly lab: LabSummary;
  readonly subject: Subject;
  /** They only mark their fields. Messages between the fields would move them during typing. */
  readonly errors: JobError["items"];
  /** Whether the user can choose a step before the end of the run. */
  readonly hasAfter?: boolean;
  readonly hints?: RunDraft["hints"];
  isDisabled?(name: string): boolean;
  /** Called for every keystroke. */
  onInput(edit: FieldEdit): void;
  /** Called when the user has finished an edit. */
  onCommit?(edit: FieldEdit): void;
}

/** The fields for a run's parameters, unless it is a named scenario, and for its last step. */
export function SubjectFields(props: FieldsProps) {
  const { lab, subject, errors, hasAfter, hints, isDisabled, onInput, onCommit } = props;
  const controlOf = (name: string, value: string | null | undefined) => {
    const isInvalid = errors.some(({ parameter }) => parameter === name);
    const editOf = ({ target }: Event) => ({ name, text: (target as HTMLInputElement).value });
    return {
      id: `field-${name}`,
      value: value ?? "",
      disabled: isDisabled?.(name),
      "aria-invalid": isInvalid,
      "aria-describedby": isInvalid ? RUN_STATUS_ID : undefined,
      onInput: (event: Event) => onInput(editOf(event)),
      onChange: (event: Event) => onCommit?.(editOf(event)),
    };
  };
  const fieldOf = (parameter: ParameterSummary) => {
    const { name, values, description, expected } = parameter;
    const control = controlOf(name, subject.parameters[name]);
    const hint = hints?.[name] ?? hintOf(parameter);
    return (
      <div class="field" key={name}>
        <label for={control.id}>{name}</label>
        {values ? (
          <select {...control}>
            {(!parameter.required || control.value === "") && <option value="">{hint}</option>}
            {values.map((choice) => (
              <option key={choice}>{choice}</option>
            ))}
          </select>
        ) : (
          <input {...control} {...inputOf(hint)} title={`${description} Expected: ${expected}.`} />
        )}
      </div>
    );
  };
  const after = controlOf("after", subject.after);
  return (
    <>
      {subject.scenario === null && lab.parameters.map(fieldOf)}
      {hasAfter && (
        <div class="field">
          <label for={after.id}>after {lab.step_name}</label>
          <input {...after} {...inputOf("the end of the run")} inputMode="numeric" />
        </div>
      )}
    </>
  );
}

function inputOf(placeholder: string) {
  const size = placeholder.length;
  return { type: "text", autocomplete: "off", spellcheck: false, placeholder, size } as const;
}

function hintOf({ required, example, values, default: fallback }: ParameterSummary): string {
  if (required) return `e.g. ${example}`;
  // A dropdown already lists its values, so it needs no example.
  if (values) return String(fallback);
  return fallback === example ? `default: ${fallback}` : `${fallback}; e.g. ${example}`;
}
