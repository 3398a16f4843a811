import {
  defaultSubject,
  type GuessedScenario,
  type Subject,
} from "../../../report/links/page_url.ts";
import type { JobError, LabSummary } from "../../engine/protocol.ts";
import { scenarioNamed, withScenario } from "../../model/named_scenario.ts";
import { useSession } from "./session.ts";
import { SubjectFields } from "./subject_fields.tsx";

/** A form for choosing a lab, and either a scenario or a run's parameters. Changes apply at once. */
export function SubjectForm({
  lab,
  subject,
  error = null,
  hasAfter = true,
  isFolded = false,
  onChange,
}: {
  lab: LabSummary;
  subject: Subject;
  error?: JobError | null;
  /** Whether the user can choose a step before the end of the run. */
  hasAfter?: boolean;
  /** Hides the parameter fields, unless there is an error. */
  isFolded?: boolean;
  onChange(subject: Subject): void;
}) {
  const hasParameters = subject.scenario === null && (!isFolded || error !== null);
  return (
    <form class="subject" aria-label="What to run" onSubmit={(event) => event.preventDefault()}>
      <LabSelect value={lab.id} onChange={onChange} />
      <ScenarioSelect
        lab={lab}
        value={subject}
        onChange={(scenario) => onChange(withScenario(lab, subject, scenario))}
      />
      <SubjectFields
        {...{ lab, subject, hasParameters, hasAfter, onChange }}
        errors={error?.items ?? []}
      />
    </form>
  );
}

const OTHER_FLAGS = "";
/** The value of the option that is shown while nothing is selected. No scenario has this id. */
const NOTHING = "-";

/** A dropdown of a lab's scenarios, and of "other flags…", for which `onChange` gets null. */
export function ScenarioSelect({
  lab,
  label = "Scenario",
  value,
  guess = null,
  placeholder = "",
  isDisabled = false,
  onChange,
}: {
  lab: Pick<LabSummary, "scenarios" | "unlisted">;
  label?: string;
  /** Null if nothing is selected. */
  value: Pick<Subject, "scenario"> | null;
  /** The scenarios to list first. */
  guess?: GuessedScenario | null;
  /** Shown while nothing is selected. */
  placeholder?: string;
  isDisabled?: boolean;
  onChange(scenario: string | null): void;
}) {
  const closest = (guess === null ? [] : [guess.id, ...guess.others]).flatMap((id) =>
    lab.scenarios.filter((scenario) => scenario.id === id),
  );
  const others = lab.scenarios.filter((scenario) => !closest.includes(scenario));
  const groups = Map.groupBy([...closest, ...others], (scenario) =>
    closest.includes(scenario) ? "Closest" : scenario.suite,
  );
  const selectedId = value?.scenario ?? null;
  const isUnlisted = selectedId !== null && !lab.scenarios.some(({ id }) => id === selectedId);
  return (
    <label class="scenario">
      <span>{label}</span>{" "}
      <select
        disabled={isDisabled}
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
        <option value={OTHER_FLAGS}>other flags…</option>
      </select>
    </label>
  );
}

/** A dropdown of the labs. Choosing a lab resets the scenario. */
export function LabSelect({
  value,
  onChange,
}: {
  value: string;
  onChange(subject: Subject): void;
}) {
  const { labs } = useSession().session.site;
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
