import { useLayoutEffect, useMemo, useState } from "preact/hooks";
import type { LabPreview } from "../../../report/exam/lab_previews.ts";
import { defaultSubject, isSameRun, type Subject } from "../../../report/page_url.ts";
import { runJob } from "../../engine/client.ts";
import type { JobError, LabSummary } from "../../engine/protocol.ts";
import {
  decideRun,
  draftOfSelection,
  hasFlags,
  initialDraft,
  labOfDraft,
  type Question,
  type RunDecision,
  type RunDraft,
} from "../../model/run_draft.ts";
import { prefilledSubject } from "../../model/unknown_run.ts";
import { useCurrentResult } from "../parts/async_result.ts";
import { withScenario } from "../parts/subject_form.tsx";
import type { SubmissionState } from "./submission.ts";
import type { SubmissionCheck } from "./submission_check.ts";

/** The form in which the user answers Assay's question about the run, or changes the run. */
export interface RunForm {
  readonly isOpen: boolean;
  /** Null unless only the user can say which run wrote the submission. */
  readonly question: Question | null;
  readonly draft: RunDraft;
  /** The draft's lab. It and `decision` are null while that lab is loading. */
  readonly lab: LabSummary | null;
  readonly decision: RunDecision | null;
  readonly errors: JobError["items"];
  /** Whether the form has a run that hasn't been checked yet. If so, no verdict is shown. */
  readonly isUnconfirmed: boolean;
  /** Whether the button was pressed and the result is pending. */
  readonly isChecking: boolean;
  /** Whether the button was pressed, but the draft couldn't be checked. */
  readonly isRejected: boolean;
  open(): void;
  close(): void;
  selectLab(id: string): void;
  /** Null selects "other flags…". Unless there is a question, a scenario is checked at once. */
  selectScenario(id: string | null): void;
  setField(subject: Subject, parameter: string): void;
  setFlags(text: string): void;
  /** Checks the draft. */
  submit(): void;
  /** Checks a run other than the draft's. */
  send(subject: Subject): void;
}

interface FormState {
  readonly draft: RunDraft;
  /** Stored because choosing a run ends the question, even if the engine then rejects that run. */
  readonly question: Question | null;
  /** The state is discarded when the submission's `navigations` exceeds this. */
  readonly lastNavigation: number;
  /** `submitted` lasts until the draft's lab has loaded. */
  readonly stage: "editing" | "submitted" | "rejected" | "sent";
  /** The run that was sent to the engine, in the `sent` stage. */
  readonly sent: Subject | null;
  readonly errors: JobError["items"];
}

const EDITING = { stage: "editing", sent: null, errors: [] } as const;

export function useRunForm({
  labs,
  lab: checkedLab,
  subject,
  submission: { hasSubmission, recognised, navigations, choose },
  check,
}: {
  labs: readonly LabPreview[];
  /** The lab of `subject`. */
  lab: LabSummary;
  /** The run that the submission is checked against. */
  subject: Subject;
  submission: SubmissionState;
  check: SubmissionCheck;
}): RunForm {
  const [stored, setStored] = useState<FormState | null>(null);
  const isAnswered = stored?.stage === "sent" && isSameRun(stored.sent, subject);
  const isObsolete = stored !== null && navigations > stored.lastNavigation;
  const state = isObsolete || (isAnswered && check.result !== null) ? null : stored;
  const isAsked = hasSubmission && check.run === "asked";
  const question = state?.question ?? (isAsked ? { recognised, guess: check.guess } : null);
  const draft = state?.draft ?? initialDraft(subject, question);
  const { lab, loadError } = useLab(labOfDraft(draft, labs), checkedLab);
  const sha256 = typeof check.submitted === "string" ? check.submitted : null;
  const decision = useMemo(
    () => lab && decideRun(draft, { labs, lab, question, sha256 }),
    [draft, lab, question, sha256],
  );

  const isChecked = state === null || namesCheckedRun(state, decision, subject);
  const engineErrors = isChecked ? check.error?.items : undefined;
  const parseErrors = decision?.kind === "unparsable" ? decision.errors : undefined;
  const errors: JobError["items"] = loadError ?? parseErrors ?? engineErrors ?? state?.errors ?? [];

  const current: FormState = { ...EDITING, ...state, draft, question, lastNavigation: navigations };
  const edit = (next: RunDraft, changes: Partial<FormState> = {}) =>
    setStored({ ...current, ...EDITING, draft: next, ...changes });
  /** Checks a run, and keeps the form's state through the navigation that this causes. */
  const checkRun = (run: Subject, next: RunDraft, changes: Partial<FormState> = {}) => {
    edit(next, { ...changes, lastNavigation: navigations + 1 });
    choose(run);
  };
  const send = (run: Subject) => checkRun(run, draft, { stage: "sent", sent: run });
  useLayoutEffect(() => {
    if (current.stage !== "submitted" || decision === null) return;
    if (decision.kind === "run") return send(decision.subject);
    edit(draft, { stage: "rejected", errors: decision.kind === "empty" ? [] : decision.errors });
  });

  const { stage } = current;
  const hasFailed = loadError !== undefined || (isAnswered && check.error !== null);
  return {
    ...{ question, draft, lab, decision, errors, send },
    isOpen: hasSubmission && (state !== null || question !== null || check.error !== null),
    isUnconfirmed: question !== null || !isChecked,
    isChecking: (stage === "submitted" || stage === "sent") && !hasFailed,
    isRejected: stage === "rejected" || (stage === "sent" && hasFailed),
    open: () => edit(draft),
    close: () => setStored(null),
    selectLab: (id) => edit(draftOfSelection(id, null)),
    selectScenario(id) {
      if (lab === null) return;
      const run = withScenario(lab, draft.selected ?? defaultSubject(lab.id), id);
      if (question === null && id !== null) return checkRun(run, draftOfSelection(lab.id, run));
      // A guess's values aren't the user's, so start from what the submission reveals instead.
      const isPrefilled = question !== null && id === null;
      edit(
        draftOfSelection(lab.id, isPrefilled ? prefilledSubject(lab.id, question.recognised) : run),
      );
    },
    setField(run, name) {
      const otherErrors = errors.filter(({ parameter }) => parameter !== name);
      edit(draftOfSelection(run.lab, run), { errors: otherErrors });
    },
    setFlags: (flags) => edit({ ...draft, flags }),
    // Enter can change a field and submit the form before the next render, so keep that change.
    submit: () =>
      setStored((latest) => ({
        ...(latest === stored || latest === null ? current : latest),
        stage: "submitted",
      })),
  };
}

/** Whether the engine's result or error is about the run in the form. */
function namesCheckedRun(
  { draft, sent }: FormState,
  decision: RunDecision | null,
  subject: Subject,
): boolean {
  if (sent !== null) return isSameRun(sent, subject);
  if (!hasFlags(draft) && isSameRun(draft.selected, subject)) return true;
  return decision?.kind === "run" && isSameRun(decision.subject, subject);
}

/** Loads a lab, unless it is the `loaded` one. */
function useLab(id: string, loaded: LabSummary) {
  const key = id === loaded.id ? null : id;
  const { result, error } = useCurrentResult(key, () => runJob("lab", { lab: id }), 0);
  return {
    lab: key === null ? loaded : result,
    loadError: error === null ? undefined : [{ detail: error }],
  };
}
