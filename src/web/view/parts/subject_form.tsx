import type { ComponentChildren } from "preact";
import { useId, useLayoutEffect, useRef, useState } from "preact/hooks";
import { defaultSubject, type Subject } from "../../../report/page_url.ts";
import type { JobError, LabName, LabSummary, ParameterSummary } from "../../engine/protocol.ts";
import { scenarioNamed } from "../../model/named_scenario.ts";

const BY_PARAMETERS = "";

/** A form for choosing a lab, and either a scenario or a run's parameters. */
export function SubjectForm({
  labs,
  lab,
  subject,
  error,
  hasAfter = true,
  hasCommand = true,
  hints = {},
  isFolded = false,
  isBehindButton = false,
  onCheck = null,
  onChange,
  children,
}: {
  labs: readonly LabName[];
  lab: LabSummary;
  subject: Subject;
  error: JobError | null;
  /** Whether the user can choose a step before the end of the run. */
  hasAfter?: boolean;
  /** Whether to show the command of a listed scenario. */
  hasCommand?: boolean;
  /** Placeholders by parameter name, shown instead of the example or default value. */
  hints?: Readonly<Record<string, string>>;
  /** Hides the parameter fields, unless there is an error. */
  isFolded?: boolean;
  /** Hides the fields behind a button, unless there is an error. `children` stay visible. */
  isBehindButton?: boolean;
  /** Handles the "Check" button. If null, there is no button and changes apply immediately. */
  onCheck?: (() => void) | null;
  onChange(subject: Subject): void;
  /** Shown before the fields. */
  children?: ComponentChildren;
}) {
  const form = useRef<HTMLFormElement>(null);
  // After "Check", focus the first invalid field.
  useLayoutEffect(() => {
    const { activeElement, body } = document;
    // Accept focus on the body too, because the button loses focus when the fields appear.
    const isHere = activeElement === body || form.current?.contains(activeElement);
    if (onCheck === null || !isHere) return;
    form.current?.querySelector<HTMLElement>("[aria-invalid=true]")?.focus();
  }, [error]);
  const [isUnfolded, setUnfolded] = useState(false);
  const isOpen = !isBehindButton || isUnfolded || error !== null;
  const check = onCheck !== null && (
    <button type="submit" class="primary">
      Check
    </button>
  );
  const chosen = scenarioNamed(lab, subject.scenario);
  const isOffered = lab.scenarios.some((scenario) => scenario === chosen);
  const values = chosen?.parameters ?? subject.parameters;
  const others = error?.items.filter(({ parameter }) => !isShown(lab, subject, parameter)) ?? [];
  return (
    <form
      ref={form}
      class="subject"
      aria-label="What to run"
      onSubmit={(event) => {
        event.preventDefault();
        onCheck?.();
      }}
    >
      {children}
      {isBehindButton && (
        <p class="actions pasted">
          {!isOpen && check}
          <button type="button" aria-expanded={isOpen} onClick={() => setUnfolded(!isUnfolded)}>
            Choose a lab, or fill in the flags
          </button>
        </p>
      )}
      {isOpen && (
        <>
          <LabSelect labs={labs} value={lab.id} onChange={onChange} />
          <label>
            <span>Scenario</span>
            <select
              value={subject.scenario ?? BY_PARAMETERS}
              onChange={({ currentTarget: { value } }) =>
                onChange({
                  ...subject,
                  scenario: value === BY_PARAMETERS ? null : value,
                  parameters: value === BY_PARAMETERS ? values : {},
                  after: null,
                })
              }
            >
              {subject.scenario !== null && !isOffered && (
                <option value={subject.scenario}>
                  {subject.scenario}
                  {chosen === undefined && ": unknown scenario"}
                </option>
              )}
              {[...Map.groupBy(lab.scenarios, ({ suite }) => suite)].map(
                ([suite, suiteScenarios]) => (
                  <optgroup key={suite} label={suite}>
                    {suiteScenarios.map(({ id, title }) => (
                      <option key={id} value={id}>
                        {id}: {title}
                      </option>
                    ))}
                  </optgroup>
                ),
              )}
              <option value={BY_PARAMETERS}>other flags…</option>
            </select>
          </label>
          {subject.scenario === null &&
            (!isFolded || error !== null) &&
            lab.parameters.map((parameter) => (
              <Field
                key={parameter.name}
                name={parameter.name}
                parameter={parameter}
                hint={hints[parameter.name] ?? hintOf(parameter)}
                value={subject.parameters[parameter.name] ?? ""}
                error={detailOf(error, parameter.name)}
                isLive={onCheck !== null}
                onChange={(text) => {
                  const { [parameter.name]: _, ...rest } = subject.parameters;
                  const parameters = text === "" ? rest : { ...rest, [parameter.name]: text };
                  onChange({ ...subject, parameters });
                }}
              />
            ))}
          {hasAfter && (
            <Field
              name={`after ${lab.step_name}`}
              hint="the end of the run"
              value={subject.after ?? ""}
              error={detailOf(error, "after")}
              isLive={onCheck !== null}
              onChange={(text) => onChange({ ...subject, after: text === "" ? null : text })}
            />
          )}
          {check}
        </>
      )}
      {hasCommand && chosen !== undefined && <code class="command">{chosen.command}</code>}
      {others.map(({ detail }) => (
        <p key={detail} class="error" role="alert">
          {detail}
        </p>
      ))}
    </form>
  );
}

function isShown(lab: LabSummary, { scenario }: Subject, parameter?: string): boolean {
  if (parameter === "after") return true;
  return scenario === null && lab.parameters.some(({ name }) => name === parameter);
}

function detailOf(error: JobError | null, name: string): string | null {
  return error?.items.find(({ parameter }) => parameter === name)?.detail ?? null;
}

function hintOf({ required, example, values, default: other }: ParameterSummary): string {
  if (required) return `e.g. ${example}`;
  // A dropdown already lists its values, so it needs no example.
  return values ? String(other) : `${other}; e.g. ${example}`;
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
  /** Whether to call `onChange` on every keystroke, not just when editing ends. */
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
    <div class={`field${error === null ? "" : " faulty"}`}>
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

/** A dropdown of the labs. Choosing a lab resets the scenario. */
export function LabSelect({
  labs,
  value,
  onChange,
}: {
  labs: readonly LabName[];
  value: string;
  onChange(subject: Subject): void;
}) {
  return (
    <label>
      <span>Lab</span>
      <select
        value={value}
        onChange={({ currentTarget }) => onChange(defaultSubject(currentTarget.value))}
      >
        {labs.map((lab) => (
          <option key={lab.id} value={lab.id}>
            {lab.name}
          </option>
        ))}
      </select>
    </label>
  );
}
