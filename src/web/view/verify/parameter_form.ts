import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { missingParameter } from "../../../labs/parts/parameter_types.ts";
import { defaultSubject, isSameRun, namesRun, type Subject } from "../../../report/page_url.ts";
import type { JobError, LabSummary } from "../../engine/protocol.ts";

/** The parameters that the user is typing. Nothing is checked until they press "Check". */
export interface ParameterForm {
  /** The form's current values. */
  readonly subject: Subject;
  /** Whether the form has parameters that haven't been checked yet. If so, no verdict is shown. */
  readonly isTyping: boolean;
  /** Whether "Check" was pressed and the result is pending. */
  readonly isChecking: boolean;
  /** The missing parameters, if "Check" was pressed on an empty form. */
  readonly missing: JobError | null;
  edit(next: Subject): void;
  /** Discards the draft, and checks the submission against `next` immediately. */
  take(next: Subject): void;
  check(): void;
}

interface Draft {
  /** The submission that the parameters belong to. */
  readonly submitted: unknown;
  readonly subject: Subject;
  /** The `answer` when "Check" was pressed, to detect a newer one. Undefined until then. */
  readonly before?: object | null;
  readonly missing?: JobError | null;
}

export function useParameterForm({
  submitted,
  subject,
  asked,
  answer,
  lab,
  choose,
}: {
  /** The submission: a dump, a hash, digests or an event log. */
  submitted: unknown;
  /** The run that the submission is checked against. */
  subject: Subject;
  /** The known parameters, if the user is being asked for the rest; else null. */
  asked: Subject | null;
  /** The verdict on `subject`, or the errors in its parameters; null while pending. */
  answer: object | null;
  /** Typed parameters that match one of this lab's scenarios are replaced by its id. */
  lab: LabSummary;
  choose(subject: Subject): void;
}): ParameterForm {
  const [, redraw] = useState({});
  // Keep the draft in a ref: Enter both changes a field and submits the form before the next
  // render, so `check` would see stale state.
  const draftRef = useRef<Draft | null>(null);
  const typed = draftRef.current?.submitted === submitted ? draftRef.current : null;
  const put = (next: Draft | null) => {
    draftRef.current = next;
    redraw({});
  };
  const shown = asked ?? subject;
  const isTyping = typed !== null || asked !== null;
  const missing = typed?.missing ?? null;
  const isChecking = typed?.before !== undefined;
  const isAnswered = isChecking && answer !== null && answer !== typed.before;
  const isError = answer !== null && "items" in answer;
  useLayoutEffect(() => {
    if (isAnswered) put(isError ? { submitted, subject: typed.subject } : null);
  }, [isAnswered]);
  return {
    subject: typed?.subject ?? shown,
    isTyping,
    isChecking,
    missing,
    edit(next) {
      const before = typed?.subject ?? shown;
      if (next.lab !== before.lab) {
        const isTyped = isTyping || Object.keys(next.parameters).length > 0;
        put(isTyped ? { submitted, subject: next } : null);
        choose(defaultSubject(next.lab));
      } else if (next.scenario !== null && next.scenario !== before.scenario) {
        put(null);
        choose(next);
      } else put({ submitted, subject: next, missing });
    },
    take(next) {
      put(null);
      choose(next);
    },
    check() {
      const latest = draftRef.current?.submitted === submitted ? draftRef.current : null;
      const next = withScenarioId(latest?.subject ?? shown, lab.scenarios);
      // Reject an empty form, because an empty subject would select the lab's first scenario.
      if (!namesRun(next)) return put({ submitted, subject: next, missing: emptyFormError(lab) });
      put(
        asked === null && isSameRun(next, subject)
          ? null
          : { submitted, subject: next, before: answer },
      );
      choose(next);
    },
  };
}

function emptyFormError({ parameters }: LabSummary): JobError {
  const items = parameters
    .filter(({ required }) => required)
    .map(({ name, expected }) => missingParameter(name, expected));
  return { items };
}

function withScenarioId(subject: Subject, scenarios: LabSummary["scenarios"]): Subject {
  const textOf = ({ parameters }: Pick<Subject, "parameters">) =>
    JSON.stringify(Object.entries(parameters).sort());
  const same =
    subject.scenario ?? scenarios.find((scenario) => textOf(scenario) === textOf(subject))?.id;
  return same === undefined ? subject : { ...subject, scenario: same, parameters: {} };
}
