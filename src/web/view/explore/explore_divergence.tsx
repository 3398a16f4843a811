import { useEffect, useRef } from "preact/hooks";
import { plural } from "../../../base/text/plural.ts";
import type { BugComparison, LabSummary } from "../../engine/protocol.ts";
import { jobKey } from "../../model/session/jobs.ts";
import { CopyLink } from "../parts/copy.tsx";
import { ruleOfCause } from "../parts/read_rule.tsx";
import { RuleText, SectionLink } from "../parts/rule_text.tsx";
import { useJob } from "../parts/session.ts";
import { isFocusFree } from "../parts/view_focus.ts";

/** Only `firstWrong` says anything about the state, because it is what `assay bisect` finds. */
function describeDivergence(
  { kind, noun, steps, divergence, firstWrong: { state } }: BugComparison,
  step_name: string,
): string {
  const run = kind === "scenario" ? "The other scenario's run" : `With this ${noun}, the run`;
  if (divergence !== null) {
    const { first, step } = divergence;
    if (kind === "scenario") return `${run} first differs in ${step_name} ${first}`;
    const effect =
      step > first
        ? `${run} recovers from earlier differences, but diverges for good in ${step_name} ${step}`
        : `The ${noun} takes effect in ${step_name} ${step}${step < first ? ", in hidden state" : ""}`;
    return state === null && steps === null ? `${effect}, but every state is correct` : effect;
  }
  if (kind === "written") return `With this ${noun}, the dump is written differently`;
  if (steps !== null)
    return `${run} has ${plural(steps.other, step_name)} instead of ${steps.right}`;
  if (state === null) return `${run} is correct in this scenario`;
  const earlier = state === undefined ? "" : `, but the dump after ${step_name} ${state} is wrong`;
  return `With this ${noun}, the final dump is correct${earlier}`;
}

/** Names the steps of the first wrong message and the first wrong state, if there are any. */
export function listFirstWrongSteps({ kind, firstWrong }: BugComparison) {
  const adjective = kind === "scenario" ? "different" : "wrong";
  return (["message", "state"] as const).flatMap((what) => {
    const step = firstWrong[what] ?? null;
    return step === null ? [] : [{ step, name: `First ${adjective} ${what}` }];
  });
}

/** Explains the bug, and names the first step in which its run differs. */
export function DivergenceHeader({
  comparison,
  lab,
  onEnd,
}: {
  comparison: BugComparison;
  lab: LabSummary;
  /** Closes the comparison, and shows only the correct run. */
  onEnd(): void;
}) {
  const { bug, title, explanation } = comparison;
  const id = bug.replace(/:\d+$/, "");
  // Only a known bug's name has a `:VARIANT` suffix.
  const isKnown = /^[\w-]+:\d+(\+|$)/.test(bug);
  const words = isKnown ? `${title}.` : explanation;
  const { step_name } = lab;
  // Prefer the known bug's rule, as Verify does, over the first wrong event's rule.
  const { result: marked, isPending } = useJob({
    key: jobKey("rule", lab.id, id),
    run: () => ruleOfCause(lab.id, { bug: id, changes: [] }),
  });
  const rule = isPending ? null : (marked?.section ?? comparison.divergence?.section ?? null);
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    // Focus the heading, because the link that led here had focus and is now gone.
    const isLost = isFocusFree();
    if (isLost && navigator.userActivation?.hasBeenActive) {
      heading.current?.focus({ preventScroll: true });
    }
  }, []);
  return (
    <section class="departure-head" aria-labelledby="departure">
      <div class="bar">
        <h2 id="departure" ref={heading} tabIndex={-1}>
          {describeDivergence(comparison, step_name)}
        </h2>
        <button type="button" class="quiet" onClick={onEnd}>
          Show only the correct run
        </button>
        <CopyLink />
      </div>
      <p>
        <RuleText>{words}</RuleText>
        {listFirstWrongSteps(comparison).map(({ name, step }) => ` ${name}: ${step_name} ${step}.`)}
      </p>
      <details>
        <summary>
          What the {comparison.noun} does, and its rule{" "}
          {isKnown && <code>{bug.replace(/:0(?=$|\+)/g, "")}</code>}
        </summary>
        <p>
          {isKnown && <RuleText>{explanation}</RuleText>}{" "}
          {rule !== null && (
            <>
              Rule: <SectionLink section={rule} />.{" "}
            </>
          )}
          {!isKnown && (
            <>
              <RuleText>{title}</RuleText> (<code>{bug}</code>).
            </>
          )}
        </p>
      </details>
    </section>
  );
}
