import { capitalise } from "../../../base/text/sentences.ts";
import { isImpossibleDump } from "../../../report/dump/confirm_guess.ts";
import {
  describeAmbiguousScenario,
  describeHealedState,
  describeShownParameters,
} from "../../../report/runs/scenario_messages.ts";
import { listAnswers } from "../../model/run_answers.ts";
import { nameSubmission } from "../../model/session/check.ts";
import { useRun, useSession } from "../parts/session.ts";
import { AnswerButton } from "./answer_button.tsx";

const ENDS_EARLY = "This dump ends early, or has a wrong length field.";

/** The element id of the question, for the `aria-describedby` of its field. */
export const QUESTION_ID = "question";

/** Asks the user which run wrote the submission, when Assay can't tell. */
export function RunQuestion() {
  const { recognised } = useSession().check;
  const { lab } = useRun();
  const answers = recognised && recognised !== "unknown" ? listAnswers(recognised, lab) : [];
  return (
    <div class="question">
      <QuestionText />
      {answers.map((answer) => (
        <AnswerButton key={answer.label} {...answer} />
      ))}
      <p class="hint">
        {answers.length > 0 ? "Or choose" : "Choose"} a scenario above, or enter your flags.
      </p>
    </div>
  );
}

function QuestionText() {
  const { check } = useSession();
  const { recognised, guess } = check;
  const what = nameSubmission(check);
  const report = check.ofDump.verified?.report ?? null;
  const {
    shown = [],
    parseError = null,
    isTruncated = false,
    ambiguous_with = null,
    healed = null,
    named = null,
    is_fitting: isReproduced = false,
  } = recognised === "unknown" ? {} : (recognised ?? {});
  if (named !== null) {
    const { lab, scenario } = check.page.subject ?? named;
    return (
      <>
        <h2 id={QUESTION_ID}>Which run wrote this {what}?</h2>
        <p>
          Its name says {named.lab} {named.scenario}, but its content points to {lab}{" "}
          {scenario ?? "with other flags"}.
        </p>
      </>
    );
  }
  if (healed !== null && guess !== null) {
    return (
      <>
        <h2 id={QUESTION_ID}>Did your run stop when {healed.procedure} returned?</h2>
        <p>
          {describeHealedState(guess.id, healed)}. If your run went on to the end, check the final
          state to see the cause.
        </p>
      </>
    );
  }
  const heading = isReproduced
    ? `Did you run scenario ${guess?.id}?`
    : `Which run wrote this ${what}?`;
  const mayBeCorrect = parseError === null && (report === null || !isImpossibleDump(report));
  const advice =
    check.source?.kind === "listing"
      ? "Check that you pasted the whole listing."
      : "Check how your program writes lengths, that it flushes its output, and that the whole file was copied.";
  return (
    <>
      <h2 id={QUESTION_ID}>{isTruncated ? ENDS_EARLY : heading}</h2>
      {isReproduced && mayBeCorrect && (
        <p>
          If so, this dump is wrong, and Assay found a cause that reproduces it exactly. If you used
          other parameters, it may be correct.
        </p>
      )}
      {guess !== null && !isReproduced && mayBeCorrect && (
        <p>
          Scenario {guess.id} is the closest, but the {what} may be correct for other flags.
        </p>
      )}
      {ambiguous_with !== null && <p>{capitalise(describeAmbiguousScenario(ambiguous_with))}.</p>}
      {recognised === "unknown" && what !== "hash" && <p>Assay doesn't recognise its lab.</p>}
      {what === "hash" && ambiguous_with === null && (
        <p>It isn't the expected hash of any listed scenario.</p>
      )}
      {parseError !== null && (
        <p>
          {isTruncated
            ? `${parseError}. ${advice} To compare the part that is here, specify what you ran.`
            : `The dump can't be parsed: ${parseError}.`}
        </p>
      )}
      {shown.length > 0 && (
        <p class="hint">
          Your {what} shows {describeShownParameters(shown)}.
        </p>
      )}
    </>
  );
}
