import { useLayoutEffect, useRef } from "preact/hooks";
import { scenarioNamed } from "../../model/named_scenario.ts";
import { hasFlags } from "../../model/run_draft.ts";
import type { RunForm } from "../../model/session/run_form.ts";
import { RUN_STATUS_ID } from "../parts/run_status.tsx";
import { useSession } from "../parts/session.ts";
import { SubjectFields } from "../parts/subject_fields.tsx";
import { LabSelect, ScenarioSelect } from "../parts/subject_form.tsx";
import { isFocusFree } from "../parts/view_focus.ts";
import { QUESTION_ID } from "./question.tsx";

/**
 * The form for the run: a scenario, fields or flags. Each edit changes the run at once. Typing must
 * not move a control, so flags only disable the fields, and all messages go below the form.
 */
export function RunChoice({ form }: { form: RunForm }) {
  const { check, dispatch } = useSession();
  const { labId, lab, draft, errors } = form;
  const { selected } = draft;
  const element = useFormFocus(check.hasSubmission);
  const isTyped = hasFlags(draft);
  return (
    <form
      ref={element}
      class="subject run-choice"
      aria-label="What to run"
      onSubmit={(event) => event.preventDefault()}
    >
      <LabSelect value={labId} onChange={(id) => dispatch({ type: "form/lab", lab: id })} />
      <ScenarioSelect
        lab={lab}
        value={isTyped ? null : selected}
        placeholder={lab === null ? "Loading…" : isTyped ? "the flags below" : "Choose a scenario…"}
        onChange={(id) => dispatch({ type: "form/scenario", id })}
      />
      {selected !== null && form.selectedLab !== null && (
        <SubjectFields
          lab={form.selectedLab}
          subject={{ ...selected, after: form.afterInFlags ?? selected.after }}
          errors={errors.filter(({ parameter }) => !isTyped || parameter === "after")}
          hasAfter={form.isStated}
          hints={draft.hints}
          isDisabled={(name) => (name === "after" ? form.afterInFlags !== null : isTyped)}
          onInput={(edit) => dispatch({ type: "form/field", ...edit })}
        />
      )}
      <FlagsField {...form} />
    </form>
  );
}

function FlagsField({ lab, draft, errors }: RunForm) {
  const { check, dispatch } = useSession();
  const selected = lab && scenarioNamed(lab, draft.selected?.scenario ?? null);
  return (
    <div class="field pasted">
      <label for="run-flags">Or paste your program's flags</label>
      <textarea
        id="run-flags"
        rows={2}
        autocomplete="off"
        autocapitalize="off"
        spellcheck={false}
        value={draft.flags}
        placeholder={selected?.command}
        aria-invalid={hasFlags(draft) && errors.length > 0}
        aria-describedby={check.run === "asked" ? QUESTION_ID : RUN_STATUS_ID}
        onInput={({ currentTarget }) =>
          dispatch({ type: "form/flags", flags: currentTarget.value })
        }
      />
    </div>
  );
}

/** Focuses the form when it appears beside a submission. */
function useFormFocus(hasSubmission: boolean) {
  const form = useRef<HTMLFormElement>(null);
  const find = (selector: string) => form.current?.querySelector<HTMLElement>(selector);
  useLayoutEffect(() => {
    if (hasSubmission && isFocusFree()) (find("[aria-invalid=true]") ?? find("textarea"))?.focus();
  }, []);
  return form;
}
