import { defaultSubject, isSameRun, type Subject } from "../../../report/links/page_url.ts";
import type { LabSummary } from "../../engine/protocol.ts";
import { withScenario } from "../named_scenario.ts";
import {
  askAbout,
  decideRun,
  draftOfSelection,
  type EnteredRun,
  hasFlags,
  initialDraft,
  labOfDraft,
} from "../run_draft.ts";
import { prefilledSubject } from "../unknown_run.ts";
import type { SubmissionCheck } from "./check.ts";
import { jobKey, labJob, type Need } from "./jobs.ts";
import type { Site } from "./site.ts";

export type FormEvent =
  | { readonly type: "form/opened" | "form/closed" | "form/submitted" }
  | { readonly type: "form/lab"; readonly lab: string }
  /** Null selects "other flags…". Unless there is a question, `scenario` checks its run at once. */
  | { readonly type: "form/scenario" | "form/guess"; readonly id: string | null }
  | { readonly type: "form/field"; readonly subject: Subject; readonly parameter: string }
  | { readonly type: "form/flags"; readonly flags: string };

/** The form in which the user answers Assay's question about the run, or changes the run. */
export type RunForm = NonNullable<ReturnType<typeof deriveForm>>;

/** Returns null unless there is a submission in a built-in lab. */
export function deriveForm(
  stored: EnteredRun | null,
  check: SubmissionCheck,
  { labs }: Site,
  need: Need<FormEvent>,
) {
  const { subject, recognised, guess, sha256 } = check;
  if (subject === null) return null;
  const entered = stored?.stage === "sent" && check.result !== null ? null : stored;
  const { stage = "guessed" } = entered ?? {};
  const asked = check.run === "asked" ? askAbout(recognised, guess, labs) : null;
  const question = entered?.question ?? asked;
  const initial = initialDraft(subject, question);
  const draft = entered?.draft ?? initial;
  const { result: lab, error: loadError } = need(labJob(labOfDraft(draft, labs)));
  const decision = lab && decideRun(draft, { labs, lab, question, sha256 });
  if (stage === "submitted" && decision !== null) {
    const toEvent = () => ({ type: "form/submitted" }) as const;
    need({ key: jobKey("submit", draft), run: async () => null, toEvent });
  }
  const isChecked =
    stage === "guessed" ||
    stage === "sent" ||
    (!hasFlags(draft) && isSameRun(draft.selected, subject)) ||
    (decision?.kind === "run" && isSameRun(decision.subject, subject));
  const parseErrors = decision?.kind === "unparsable" ? decision.errors : undefined;
  const engineErrors = isChecked ? check.error?.items : undefined;
  const hasFailed = loadError !== null || (stage === "sent" && check.error !== null);
  return {
    ...{ entered, question, initial, draft, lab, decision },
    errors: loadError?.items ?? parseErrors ?? engineErrors ?? entered?.errors ?? [],
    isOpen: stage !== "guessed" || question !== null || check.error !== null,
    /** Whether the form has a run that hasn't been checked yet. If so, no verdict is shown. */
    isUnconfirmed: question !== null || !isChecked,
    /** Whether the button was pressed and the result is pending. */
    isChecking: (stage === "submitted" || stage === "sent") && !hasFailed,
    /** Whether the button was pressed, but the draft couldn't be checked. */
    isRejected: stage === "rejected" || (stage === "sent" && hasFailed),
  };
}

/** Returns what the form holds after an event, and any run that is to be checked now. */
export function stepForm(form: RunForm, event: FormEvent): [EnteredRun | null, Subject?] {
  const { draft, question, decision, errors } = form;
  const enter = (changes: Partial<EnteredRun>): EnteredRun => ({
    ...{ draft, question, stage: "editing", errors: [] },
    ...changes,
  });
  const select = (run: Subject, changes = {}) =>
    enter({ draft: draftOfSelection(run.lab, run), ...changes });
  switch (event.type) {
    case "form/opened":
      return [enter({})];
    case "form/closed":
      return [null];
    case "form/lab":
      return [enter({ draft: draftOfSelection(event.lab, null) })];
    case "form/flags": {
      const next = { ...draft, flags: event.flags };
      // Removing the flags again leaves the question unanswered.
      const isUnanswered = question && JSON.stringify(next) === JSON.stringify(form.initial);
      return [isUnanswered ? null : enter({ draft: next })];
    }
    case "form/field": {
      const others = errors.filter(({ parameter }) => parameter !== event.parameter);
      return [select(event.subject, { errors: others })];
    }
    case "form/guess":
    case "form/scenario": {
      const lab = form.lab as LabSummary;
      const run = withScenario(lab, draft.selected ?? defaultSubject(lab.id), event.id);
      if (event.type === "form/guess") return [select(run, { stage: "guessed" })];
      if (event.id !== null) return question ? [select(run)] : [select(run), run];
      // A guess's values aren't the user's, so start from what the submission reveals instead.
      return [select(question ? prefilledSubject(lab.id, question.recognised) : run)];
    }
    case "form/submitted":
      if (decision === null) return [enter({ stage: "submitted" })];
      if (decision.kind === "run") return [enter({ stage: "sent" }), decision.subject];
      return [enter({ stage: "rejected", errors: "errors" in decision ? decision.errors : [] })];
  }
}
