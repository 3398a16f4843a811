import { capitalise } from "../../../base/text/sentences.ts";
import { isImpossibleDump } from "../../../report/dump/confirm_guess.ts";
import {
  describeAmbiguousScenario,
  describeHealedState,
  describeShownParameters,
} from "../../../report/runs/scenario_messages.ts";
import type { Question } from "../../model/run_draft.ts";
import { nameSubmission } from "../../model/session/check.ts";
import { isReproducedGuess } from "../../model/unknown_run.ts";
import { useSession } from "../parts/session.ts";

const ENDS_EARLY = "This dump ends early, or has a wrong length field.";

/** The element id of the question, for the `aria-describedby` of its field. */
export const QUESTION_ID = "question";

/** Asks the user which run wrote the submission, when Assay can't tell. */
export function RunQuestion({ recognised, guess }: Question) {
  const { check } = useSession();
  const what = nameSubmission(check);
  const report = check.ofDump.verified?.report ?? null;
  const {
    shown = [],
    parseError = null,
    isTruncated = false,
    ambiguous_with = null,
    healed = null,
    named = null,
  } = recognised === "unknown" ? {} : (recognised ?? {});
  if (named !== null) {
    const { lab, scenario } = check.page.subject ?? named;
    return (
      <div class="question">
        <h2 id={QUESTION_ID}>Which run wrote this {what}?</h2>
        <p>
          Its name says {named.lab} {named.scenario}, but its content points to {lab}{" "}
          {scenario ?? "with other flags"}.
        </p>
      </div>
    );
  }
  if (healed !== null && guess !== null) {
    return (
      <div class="question">
        <h2 id={QUESTION_ID}>Did your run stop when {healed.procedure} returned?</h2>
        <p>
          {describeHealedState(guess.id, healed)}. If your run went on to the end, check the final
          state to see the cause.
        </p>
      </div>
    );
  }
  const isReproduced = isReproducedGuess(recognised);
  const heading = isReproduced
    ? `Did you run scenario ${recognised.subject.scenario}?`
    : `Which run wrote this ${what}?`;
  const mayBeCorrect = parseError === null && (report === null || !isImpossibleDump(report));
  const advice =
    check.source?.kind === "listing"
      ? "Check that you pasted the whole listing."
      : "Check how your program writes lengths, that it flushes its output, and that the whole file was copied.";
  return (
    <div class="question">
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
    </div>
  );
}
