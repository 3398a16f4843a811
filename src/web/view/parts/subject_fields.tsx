import { useId, useState } from "preact/hooks";
import type { Subject } from "../../../report/links/page_url.ts";
import type { JobError, LabSummary, ParameterSummary } from "../../engine/protocol.ts";
import { useSession } from "./session.ts";

/** The fields for a run's parameters and last step, followed by the errors that fit no field. */
export function SubjectFields({
  lab,
  subject,
  errors,
  errorsId,
  hasParameters,
  hasAfter,
  hints = {},
  isLive = false,
  onChange,
}: {
  /** Null while it is loading. Only the errors are shown until then. */
  lab: LabSummary | null;
  subject: Subject;
  errors: JobError["items"];
  /** The element id for the errors that fit no field. */
  errorsId?: string;
  hasParameters: boolean;
  /** Whether the user can choose a step before the end of the run. */
  hasAfter: boolean;
  /** Placeholders by parameter name, shown instead of the example or default value. */
  hints?: Readonly<Record<string, string>>;
  /** Whether to call `onChange` on every keystroke, not just when editing ends. */
  isLive?: boolean;
  onChange(subject: Subject, parameter: string): void;
}) {
  // As part of a key, this discards half-typed text on Back and Forward.
  const { visit } = useSession().session;
  const parameters = hasParameters && lab !== null ? lab.parameters : [];
  const hasField = (name?: string) =>
    name === "after" ? hasAfter : parameters.some((parameter) => parameter.name === name);
  const otherErrors = errors.filter(({ parameter }) => !hasField(parameter));
  const errorOf = (name: string) =>
    errors.find(({ parameter }) => parameter === name)?.detail ?? null;
  const setParameter = (name: string, text: string) => {
    const { [name]: _, ...rest } = subject.parameters;
    onChange({ ...subject, parameters: text === "" ? rest : { ...rest, [name]: text } }, name);
  };
  return (
    <>
      {parameters.map((parameter) => (
        <Field
          key={`${visit} ${parameter.name}`}
          {...{ parameter, isLive }}
          name={parameter.name}
          hint={hints[parameter.name] ?? hintOf(parameter)}
          value={subject.parameters[parameter.name] ?? ""}
          error={errorOf(parameter.name)}
          onChange={(text) => setParameter(parameter.name, text)}
        />
      ))}
      {hasAfter && lab !== null && (
        <Field
          key={visit}
          name={`after ${lab.step_name}`}
          hint="the end of the run"
          value={subject.after ?? ""}
          error={errorOf("after")}
          isLive={isLive}
          onChange={(text) => onChange({ ...subject, after: text === "" ? null : text }, "after")}
        />
      )}
      {otherErrors.length > 0 && (
        <div id={errorsId} class="error" role="alert">
          {otherErrors.map(({ detail }) => (
            <p key={detail}>{detail}</p>
          ))}
        </div>
      )}
    </>
  );
}

function hintOf({ required, example, values, default: fallback }: ParameterSummary): string {
  if (required) return `e.g. ${example}`;
  // A dropdown already lists its values, so it needs no example.
  if (values) return String(fallback);
  return fallback === example ? `default: ${fallback}` : `${fallback}; e.g. ${example}`;
}

function Field({
  name,
  parameter,
  hint,
  value,
  error,
  isLive,
  onChange,
}: {
  name: string;
  parameter?: ParameterSummary;
  /** Shown while the field is empty. */
  hint: string;
  value: string;
  error: string | null;
  isLive: boolean;
  onChange(text: string): void;
}) {
  const id = useId();
  const control = `${id}-control`;
  const [draft, setDraft] = useState<string | null>(null);
  const commit = (text: string) => {
    setDraft(null);
    if (text !== value) onChange(text.trim());
  };
  return (
    <div class={`field${error === null ? "" : " faulty"}`} data-edited={(draft ?? value) !== value}>
      <label for={control}>{name}</label>
      {parameter?.values ? (
        <select
          id={control}
          value={value}
          onChange={({ currentTarget }) => commit(currentTarget.value)}
        >
          {!parameter.required && <option value="">{hint}</option>}
          {parameter.values.map((choice) => (
            <option key={choice}>{choice}</option>
          ))}
        </select>
      ) : (
        <input
          id={control}
          type="text"
          inputMode={parameter ? undefined : "numeric"}
          autocomplete="off"
          spellcheck={false}
          value={draft ?? value}
          placeholder={hint}
          size={hint.length}
          title={parameter && `${parameter.description} Expected: ${parameter.expected}.`}
          aria-invalid={error !== null}
          aria-describedby={error === null ? undefined : id}
          onInput={({ currentTarget }) => {
            setDraft(currentTarget.value);
            if (isLive) onChange(currentTarget.value);
          }}
          onChange={({ currentTarget }) => commit(currentTarget.value)}
        />
      )}
      {error !== null && (
        <small id={id} role="alert">
          {error}
        </small>
      )}
    </div>
  );
}
