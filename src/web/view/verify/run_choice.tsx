import { useId, useLayoutEffect, useRef } from "preact/hooks";
import { defaultSubject } from "../../../report/links/page_url.ts";
import { commandOfSelection, hasFlags, labOfDraft } from "../../model/run_draft.ts";
import type { RunForm } from "../../model/session/run_form.ts";
import { parameterHints } from "../../model/unknown_run.ts";
import { withoutFlagBreaks } from "../parts/marked_text.tsx";
import { choseRun, useSession } from "../parts/session.ts";
import { SubjectFields } from "../parts/subject_fields.tsx";
import { LabSelect, ScenarioSelect } from "../parts/subject_form.tsx";
import { isFocusFree } from "../parts/view_focus.ts";
import { QUESTION_ID, RunQuestion } from "./question.tsx";
import { WaitingFiles } from "./waiting_files.tsx";

const NO_SCENARIOS = { scenarios: [], unlisted: [] };
const ERRORS_ID = "run-errors";

/** Lets the user choose the run to check against: as a scenario, as flags or field by field. */
export function RunChoice({ form }: { form: RunForm }) {
  const { session, check, dispatch } = useSession();
  const { question, draft, lab, decision, errors } = form;
  const element = useFormFocus(form.isRejected);
  const isTyped = hasFlags(draft);
  const selected = isTyped ? null : draft.selected;
  const labId = labOfDraft(draft, session.site.labs);
  const recognition = question?.recognised === "unknown" ? null : question?.recognised;
  const isRecognisedLab = recognition?.subject.lab === labId;
  // Only a dump's magic leaves no doubt about the lab.
  const isLabCertain = isRecognisedLab && recognition.is_certain && check.dump !== null;
  const command = lab && commandOfSelection(draft, lab, question);
  const hasParameters = selected?.scenario === null;
  const run = decision?.kind === "run" ? decision : null;
  const finalState = run?.finalState;
  const leadsWithFlags = question?.leadsWithFlags === true;
  const isOffered = recognition?.named || (leadsWithFlags && isRecognisedLab && selected === null);
  const closest = isOffered && recognition?.subject.scenario ? recognition.subject : null;
  const flagsField = <FlagsField {...form} />;
  const typedPlaceholder = `the flags ${leadsWithFlags ? "above" : "below"}`;
  return (
    <form
      ref={element}
      class="subject run-choice column"
      aria-label="What to run"
      onKeyDown={submitOnEnter}
      onSubmit={(event) => {
        event.preventDefault();
        dispatch({ type: "form/submitted" });
      }}
    >
      {question !== null && <RunQuestion {...question} />}
      {leadsWithFlags && flagsField}
      {!isLabCertain && (
        <LabSelect value={labId} onChange={({ lab }) => dispatch({ type: "form/lab", lab })} />
      )}
      <ScenarioSelect
        lab={lab ?? NO_SCENARIOS}
        value={selected}
        guess={isRecognisedLab ? (question?.guess ?? null) : null}
        placeholder={lab === null ? "Loading…" : isTyped ? typedPlaceholder : "Choose a scenario…"}
        isDisabled={lab === null}
        onChange={(id) => dispatch({ type: "form/scenario", id })}
      />
      {command && (
        <code class={isTyped ? "command replaced" : "command"}>{withoutFlagBreaks(command)}</code>
      )}
      {!leadsWithFlags && flagsField}
      <SubjectFields
        {...{ errors, hasParameters }}
        lab={lab}
        subject={selected ?? defaultSubject(labId)}
        hasAfter={hasParameters || (selected !== null && question === null)}
        hints={parameterHints(question?.recognised ?? null)}
        errorsId={ERRORS_ID}
        isLive
        onChange={(subject, parameter) => dispatch({ type: "form/field", subject, parameter })}
      />
      <WaitingFiles />
      <p class="choices">
        <button type="submit" class="primary">
          {run?.label ?? (isTyped || hasParameters || closest ? "Check with these flags" : "Check")}
        </button>
        {closest !== null && (
          <button type="button" onClick={() => dispatch(choseRun(closest))}>
            Check as {isRecognisedLab ? "scenario" : closest.lab} {closest.scenario}
          </button>
        )}
        {finalState !== undefined && (
          <button type="button" onClick={() => dispatch(choseRun(finalState))}>
            Check the final state
          </button>
        )}
        <span class="hint" role="status">
          {form.isRejected &&
            decision?.kind === "empty" &&
            "Choose a scenario, or enter your flags."}
        </span>
      </p>
    </form>
  );
}

function FlagsField({ question, draft, errors }: RunForm) {
  const { dispatch } = useSession();
  const isInvalid = hasFlags(draft) && errors.length > 0;
  const id = useId();
  return (
    <div class="field pasted">
      <label for={id}>{question?.leadsWithFlags ? "Paste" : "Or paste"} your program's flags</label>
      <textarea
        id={id}
        rows={2}
        autocomplete="off"
        autocapitalize="off"
        spellcheck={false}
        value={draft.flags}
        aria-invalid={isInvalid}
        aria-describedby={isInvalid ? ERRORS_ID : question ? QUESTION_ID : undefined}
        onInput={({ currentTarget }) =>
          dispatch({ type: "form/flags", flags: currentTarget.value })
        }
      />
    </div>
  );
}

/** Browsers submit a form on Enter only from its single-line fields and buttons. */
function submitOnEnter(event: KeyboardEvent): void {
  if (event.key !== "Enter" || event.shiftKey || event.isComposing) return;
  const { target } = event;
  if (!(target instanceof HTMLTextAreaElement || target instanceof HTMLSelectElement)) return;
  event.preventDefault();
  target.form?.requestSubmit();
}

/** Focuses the form when it appears, and the control to correct when its draft is rejected. */
function useFormFocus(isRejected: boolean) {
  const form = useRef<HTMLFormElement>(null);
  const find = (selector: string) => form.current?.querySelector<HTMLElement>(selector);
  useLayoutEffect(() => {
    if (isFocusFree()) (find("[aria-invalid=true]") ?? find("textarea"))?.focus();
  }, []);
  useLayoutEffect(() => {
    if (isRejected) (find("[aria-invalid=true]") ?? find(".scenario select"))?.focus();
  }, [isRejected]);
  return form;
}
