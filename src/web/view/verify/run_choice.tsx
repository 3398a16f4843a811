import type { LabPreview } from "../../../report/exam/lab_previews.ts";
import type { GuessedScenario, Subject } from "../../../report/page_url.ts";
import type { LabSummary } from "../../engine/protocol.ts";
import { isGuess, parameterHints } from "../../model/unknown_run.ts";
import { SubjectForm } from "../parts/subject_form.tsx";
import { CommandField } from "./command_field.tsx";
import { QUESTION_ID, RunQuestion, ScenarioList, SubjectLine } from "./intake.tsx";
import type { RunForm } from "./run_form.ts";
import type { SubmissionState } from "./submission.ts";
import { needsGuessNote, type SubmissionCheck } from "./submission_check.ts";

/** Shows which run the submission is checked against, and lets the user choose another. */
export function RunChoice({
  labs,
  lab,
  subject,
  recognised,
  check,
  form,
}: Pick<SubmissionState, "recognised"> & {
  labs: readonly LabPreview[];
  lab: LabSummary;
  subject: Subject;
  check: SubmissionCheck;
  form: RunForm;
}) {
  const { what, guess, result, run } = check;
  const error = form.missing ?? check.error;
  const { isAsking, isTyping } = form;
  const recognition = recognised === "unknown" ? null : recognised;
  return (
    <SubjectLine
      {...{ lab, subject, recognised }}
      run={result?.run ?? null}
      isSought={run === "sought" || (isGuess(recognised) && result === null)}
      isAsking={isTyping}
      isGuess={needsGuessNote(check) && !recognition?.is_right}
      isOpen={error !== null || isTyping}
    >
      {isAsking && (
        <RunQuestion {...{ what, lab, recognised }} isListing={check.source?.kind === "listing"} />
      )}
      {isAsking && (recognition !== null || what === "hash") && (
        <LikelyScenarios {...{ lab, guess, recognised }} choose={form.takeCommand} />
      )}
      <SubjectForm
        {...{ labs, lab, error }}
        subject={form.subject}
        isBehindButton={isAsking}
        hints={parameterHints(recognised)}
        onCheck={form.check}
        onChange={form.edit}
      >
        <CommandField
          {...{ labs, lab }}
          sha256={typeof check.submitted === "string" ? check.submitted : null}
          question={isAsking ? QUESTION_ID : null}
          onSubject={form.takeCommand}
          onInvalid={form.setCommandInvalid}
        />
      </SubjectForm>
    </SubjectLine>
  );
}

/** Lists the scenarios that the submission may be from, with the guessed ones first. */
export function LikelyScenarios({
  lab,
  guess,
  recognised,
  choose,
}: Pick<SubmissionState, "recognised" | "choose"> & {
  lab: LabSummary;
  guess: GuessedScenario | null;
}) {
  const recognition = recognised === "unknown" ? null : recognised;
  const likely = guess === null ? [] : [guess.id, ...guess.others];
  return (
    <ScenarioList
      key={String(likely)}
      {...{ lab, likely }}
      possible={recognition?.possible ?? null}
      onSubject={choose}
    />
  );
}
