import { defaultSubject, isSameRun, type Subject } from "../../../report/links/page_url.ts";
import type { JobError, LabSummary } from "../../engine/protocol.ts";
import { scenarioNamed, withScenario } from "../../model/named_scenario.ts";
import { type FieldEdit, trimFields, withField } from "../../model/run_draft.ts";
import { RunStatusNote } from "./run_status.tsx";
import { useSession, useStateOf } from "./session.ts";
import { SubjectFields } from "./subject_fields.tsx";

/** A form for a lab, and a scenario or parameters. A field applies when the user leaves it. */
export function SubjectForm({
  lab,
  subject,
  error = null,
  isFolded = false,
  onChange,
}: {
  lab: LabSummary;
  subject: Subject;
  error?: JobError | null;
  /** Hides the parameter fields, unless there is an error. */
  isFolded?: boolean;
  onChange(subject: Subject): void;
}) {
  const [edited, setEdited] = useStateOf<Subject>(subject);
  const errors = error?.items ?? [];
  const onInput = (edit: FieldEdit) => setEdited(withField(subject, edit));
  const onCommit = (edit: FieldEdit) => {
    const next = trimFields(withField(subject, edit));
    setEdited(null);
    if (!isSameRun(next, subject)) onChange(next);
  };
  return (
    <form
      class="subject"
      aria-label="What to run"
      data-edited={!isSameRun(edited ?? subject, subject)}
      onSubmit={(event) => event.preventDefault()}
    >
      <LabSelect value={lab.id} onChange={(id) => onChange(defaultSubject(id))} />
      <ScenarioSelect
        lab={lab}
        value={subject}
        onChange={(scenario) => onChange(withScenario(lab, subject, scenario))}
      />
      {(!isFolded || error !== null) && (
        <SubjectFields {...{ lab, errors, onInput, onCommit }} subject={edited ?? subject} />
      )}
      <RunStatusNote errors={errors} />
    </form>
  );
}

const OTHER_FLAGS = "";
/** The value of the option that is shown while nothing is selected. No scenario has this id. */
const NOTHING = "-";

/** A dropdown of a lab's scenarios, and of "other flags…", for which `onChange` gets null. */
export function ScenarioSelect({
  lab,
  value,
  placeholder = "",
  onChange,
}: {
  /** Null while it is loading. */
  lab: LabSummary | null;
  value: Subject | null;
  /** Shown while `value` is null. */
  placeholder?: string;
  onChange(scenario: string | null): void;
}) {
  const groups = Map.groupBy(lab?.scenarios ?? [], ({ suite }) => suite);
  const selectedId = value?.scenario ?? null;
  const isUnlisted =
    lab && selectedId !== null && !lab.scenarios.some(({ id }) => id === selectedId);
  return (
    <label class="scenario">
      <span>Scenario</span>{" "}
      <select
        value={value === null ? NOTHING : (selectedId ?? OTHER_FLAGS)}
        onChange={({ currentTarget: { value: id } }) => onChange(id === OTHER_FLAGS ? null : id)}
      >
        {value === null && (
          <option value={NOTHING} disabled>
            {placeholder}
          </option>
        )}
        {isUnlisted && (
          <option value={selectedId}>
            {selectedId}
            {scenarioNamed(lab, selectedId) === undefined && ": unknown scenario"}
          </option>
        )}
        {[...groups].map(([group, scenarios]) => (
          <optgroup key={group} label={group}>
            {scenarios.map(({ id, title }) => (
              <option key={id} value={id}>
                {id}: {title}
              </option>
            ))}
          </optgroup>
        ))}
        {lab !== null && <option value={OTHER_FLAGS}>other flags…</option>}
      </select>
    </label>
  );
}

export function LabSelect({ value, onChange }: { value: string; onChange(lab: string): void }) {
  const { labs } = useSession().session.site;
  return (
    <label>
      <span>Lab</span>
      <select value={value} onChange={({ currentTarget }) => onChange(currentTarget.value)}>
        {labs.map((lab) => (
          <option key={lab.id} value={lab.id}>
            {lab.name}
          </option>
        ))}
      </select>
    </label>
  );
}
