import { useLayoutEffect, useMemo, useState } from "preact/hooks";
import { defaultSubject, isSameRun, type Subject } from "../../../report/links/page_url.ts";
import type { JobError, LabSummary } from "../../engine/protocol.ts";
import {
  askAbout,
  decideRun,
  draftOfSelection,
  hasFlags,
  initialDraft,
  labOfDraft,
  type Question,
  type RunDecision,
  type RunDraft,
} from "../../model/run_draft.ts";
import { labJob } from "../../model/session/jobs.ts";
import type { VerifyInputs } from "../../model/session/verify_inputs.ts";
import { prefilledSubject } from "../../model/unknown_run.ts";
import { choseRun, useJob, useSession } from "../parts/session.ts";
import { withScenario } from "../parts/subject_form.tsx";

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

/** Half-finished input. It applies only while Verify has the very same inputs. */
interface FormState extends VerifyInputs {
  readonly draft: RunDraft;
  /** Stored because choosing a run ends the question, even if the engine then rejects that run. */
  readonly question: Question | null;
  /** `submitted` lasts until the draft's lab has loaded. */
  readonly stage: "editing" | "submitted" | "rejected" | "sent";
  /** The run that was sent to the engine, in the `sent` stage. */
  readonly sent: Subject | null;
  readonly errors: JobError["items"];
}

const EDITING = { stage: "editing", sent: null, errors: [] } as const;

/** `subject` is the run that the submission is checked against, and `checkedLab` is its lab. */
export function useRunForm(checkedLab: LabSummary, subject: Subject): RunForm {
  const { session, check, dispatch } = useSession();
  const { labs } = session.site;
  const { hasSubmission, recognised, guess, sha256 } = check;
  const [stored, setStored] = useState<FormState | null>(null);
  const isAnswered = stored?.stage === "sent" && isSameRun(stored.sent, subject);
  const { run: currentRun, submission } = session;
  const isObsolete = stored?.run !== currentRun || stored.submission !== submission;
  const state = isObsolete || (isAnswered && check.result !== null) ? null : stored;
  const asked = check.run === "asked" ? askAbout(recognised, guess, labs) : null;
  const question = state?.question ?? asked;
  const draft = state?.draft ?? initialDraft(subject, question);
  const labId = labOfDraft(draft, labs);
  const loaded = useJob(labId === checkedLab.id ? null : labJob(labId));
  const lab = labId === checkedLab.id ? checkedLab : loaded.result;
  const loadError = loaded.error?.items;
  const decision = useMemo(
    () => lab && decideRun(draft, { labs, lab, question, sha256 }),
    [draft, lab, question, sha256],
  );

  const isChecked = state === null || namesCheckedRun(state, decision, subject);
  const engineErrors = isChecked ? check.error?.items : undefined;
  const parseErrors = decision?.kind === "unparsable" ? decision.errors : undefined;
  const errors: JobError["items"] = loadError ?? parseErrors ?? engineErrors ?? state?.errors ?? [];

  const current: FormState = { ...EDITING, ...state, draft, question, run: currentRun, submission };
  const edit = (next: RunDraft, changes: Partial<FormState> = {}) =>
    setStored({ ...current, ...EDITING, draft: next, ...changes });
  /** Checks a run, and keeps the form's state through the navigation that this causes. */
  const checkRun = (run: Subject, next: RunDraft, changes: Partial<FormState> = {}) => {
    const event = choseRun(run);
    edit(next, { ...changes, run: event.run });
    dispatch(event);
  };
  const send = (run: Subject) => checkRun(run, draft, { stage: "sent", sent: run });
  useLayoutEffect(() => {
    if (current.stage !== "submitted" || decision === null) return;
    if (decision.kind === "run") return send(decision.subject);
    edit(draft, { stage: "rejected", errors: decision.kind === "empty" ? [] : decision.errors });
  });

  // A file that is dropped meanwhile is checked against these flags, or waits for them.
  useLayoutEffect(() => {
    if (draft.flags !== session.typed.text)
      dispatch({ type: "typed", changes: { text: draft.flags, lab: labId } });
  }, [draft.flags, labId]);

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
