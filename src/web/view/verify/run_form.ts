import { useState } from "preact/hooks";
import type { Subject } from "../../../report/page_url.ts";
import type { LabSummary } from "../../engine/protocol.ts";
import { prefilledSubject } from "../../model/unknown_run.ts";
import { type ParameterForm, useParameterForm } from "./parameter_form.ts";
import type { SubmissionState } from "./submission.ts";
import type { SubmissionCheck } from "./submission_check.ts";

/** The form for specifying a run, by its parameters or by a pasted command. */
export interface RunForm extends Omit<ParameterForm, "take"> {
  /** Whether only the user can say which run wrote the submission. */
  readonly isAsking: boolean;
  /** Fills the form from a pasted command. A listed scenario is checked immediately. */
  takeCommand(next: Subject): void;
  setCommandInvalid(isInvalid: boolean): void;
}

export function useRunForm(
  lab: LabSummary,
  subject: Subject,
  {
    hasSubmission,
    recognised,
    choose,
  }: Pick<SubmissionState, "hasSubmission" | "recognised" | "choose">,
  {
    submitted,
    run,
    result,
    error,
  }: Pick<SubmissionCheck, "submitted" | "run" | "result" | "error">,
): RunForm {
  const isAsking = hasSubmission && run === "asked";
  const { edit, take, check, ...parameters } = useParameterForm({
    submitted,
    subject,
    asked: isAsking ? prefilledSubject(lab.id, recognised) : null,
    answer: result ?? error,
    lab,
    choose,
  });
  const [isCommandInvalid, setCommandInvalid] = useState(false);
  return {
    ...parameters,
    isAsking,
    setCommandInvalid,
    takeCommand: (next) => (next.scenario === null ? edit : take)(next),
    edit(next) {
      setCommandInvalid(false);
      (hasSubmission ? edit : choose)(next);
    },
    check() {
      // Don't check while the command is invalid: that would use the default scenario.
      if (isCommandInvalid) document.querySelector<HTMLElement>(".pasted textarea")?.focus();
      else check();
    },
  };
}
