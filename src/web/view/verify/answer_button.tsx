import type { RunAnswer } from "../../model/run_answers.ts";
import { withoutFlagBreaks } from "../parts/marked_text.tsx";
import { choseRun, useSession } from "../parts/session.ts";
import { focusReport } from "./report_focus.ts";

/** A button with which the user confirms a run, followed by that run's command. */
export function AnswerButton({ label, subject, command }: RunAnswer) {
  const { dispatch } = useSession();
  const confirm = () => {
    dispatch({ ...choseRun(subject), isAnswer: true });
    focusReport();
  };
  return (
    <div class="actions run-answer">
      <button type="button" onClick={confirm}>
        {label}
      </button>
      {command !== undefined && <code>{withoutFlagBreaks(command)}</code>}
    </div>
  );
}
