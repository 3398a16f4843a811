import { nextStep } from "../../../report/diagnosis/diagnosis_text.ts";
import { askedCommand } from "../../../report/diagnosis/field_hint.ts";
import { EMPTY_STATE, fragmentOf, type Subject } from "../../../report/page_url.ts";
import type { FindingDocument, Report } from "../../../report/schema.ts";
import { nextOfCause } from "../../../report/sentence.ts";
import { plural } from "../../../report/words/plural.ts";
import type { Elsewhere } from "../../engine/elsewhere.ts";
import type { LabSummary } from "../../engine/protocol.ts";
import { isDamagedOnly, runnableIn, type Why, whyOf } from "../../model/dump_causes.ts";
import { useSettled } from "../explore/explore_hooks.ts";
import { CopyLine } from "../parts/copy.tsx";

/** What to do next after a wrong dump: one step, with its command or its buttons. */
export function NextStep({
  report,
  subject,
  lab,
  elsewhere,
  onSubject,
}: {
  report: Report;
  subject: Subject;
  lab: LabSummary;
  /** Other scenarios and steps that the dump fits. */
  elsewhere: readonly Elsewhere[];
  onSubject(subject: Subject): void;
}) {
  const why = whyOf(report);
  const [first] = why.causes;
  const { text, command } = elsewhere.length > 0 ? FITS_ANOTHER : stepAfter(report, why, lab);
  return (
    <>
      {first !== undefined && (
        <WayToRun
          finding={first.finding}
          other={elsewhere[0] ?? null}
          {...{ report, subject, lab }}
          isOneOfSeveral={why.causes.length > 1}
        />
      )}
      <section class="next" aria-label="What next">
        <p>
          <b>Next:</b> {text}
        </p>
        {elsewhere.length > 0 && (
          <div class="actions">
            {elsewhere.map(({ subject: other, title }, i) => (
              <button
                key={title}
                type="button"
                class={i === 0 ? "primary" : undefined}
                onClick={() => onSubject(other)}
              >
                Verify against {title}
              </button>
            ))}
          </div>
        )}
        {command !== null && <CopyLine text={command} label="the command" isPrimary />}
      </section>
    </>
  );
}

interface Step {
  readonly text: string;
  readonly command: string | null;
}

const FITS_ANOTHER: Step = {
  text: "This may be from another run. Is it the one you ran?",
  command: null,
};

function stepAfter(report: Report, { causes, isExplained }: Why, lab: LabSummary): Step {
  const { diagnosis, first_divergence: first } = report;
  const [cause] = causes;
  if (isExplained && cause !== undefined && causes.length === 1) {
    return { text: nextOfCause(cause.finding.confirm), command: null };
  }
  const next = diagnosis && nextStep(diagnosis);
  const scenario = lab.scenarios.find(({ id }) => next?.ask === "scenario" && id === next.id);
  if (isExplained && scenario !== undefined) {
    const text = `Run scenario ${scenario.id} and drop its dump here: it tells them apart.`;
    return { text, command: `${scenario.command} --dump > dump.bin` };
  }
  // A dump that is wrong from its first field on isn't from this run, whatever the step.
  if (report.after !== null || (first?.field_offset ?? 0) === 0) {
    return { text: "Is this the command that you ran?", command: askedCommand(report) };
  }
  const left = isExplained ? ", and which causes are left" : "";
  return {
    text: `Run this, and drop digests.txt here. You see the first wrong ${lab.step_name}${left}.`,
    command: report.reproduce.program.replace(/ --dump .*/, " --digests > digests.txt"),
  };
}

/**
 * Says what the run with a cause first does wrong, and links to both runs there. If the bug doesn't change the run, says so.
 */
function WayToRun({
  finding,
  other,
  report,
  subject,
  lab: { step_name },
  isOneOfSeveral,
}: {
  finding: FindingDocument;
  /** Another scenario or step that the dump fits; null if there is none. */
  other: Elsewhere | null;
  report: Report;
  subject: Subject;
  lab: LabSummary;
  /** Whether other causes fit as well. */
  isOneOfSeveral: boolean;
}) {
  const bug = other === null ? runnableIn(finding) : other.bug;
  const isExplained = finding.certainty !== "consistent";
  const sha256 = isExplained ? report.actual.sha256 : null;
  const { result } = useSettled("departure", bug === null ? null : { subject, bug, sha256 });
  if (other === null && (finding.kind === "encoding" || isDamagedOnly(finding))) {
    const fault = finding.kind === "encoding" ? "written wrongly" : "damaged";
    return <p class="next">The run is right; only its dump was {fault}.</p>;
  }
  if (bug === null) return null;
  // Keeps the place of the link, so that nothing moves when it appears.
  if (result === null) return <p class="next hint">Comparing both runs…</p>;
  const { step, steps, sentence, sides } = result;
  if (step === null) {
    if (steps === null) return null;
    return (
      <p class="next">
        The run is right, but has {plural(steps.other, step_name)} instead of {steps.right}.
      </p>
    );
  }
  const own = { ...subject, after: null };
  const state = { ...EMPTY_STATE, tab: "explore" as const, subject: own, tick: step };
  const run =
    other !== null ? "In that run" : isOneOfSeveral ? "With the first cause" : "With this bug";
  return (
    <div class="next">
      <p>
        <b>
          {run}, {step_name} {step} is the first that differs.
        </b>{" "}
        {sentence} {sides?.right && sides.other && `In the right run: ${sides.right}`}
      </p>
      <a
        class={`way button${other === null && !isOneOfSeveral ? " primary" : ""}`}
        href={fragmentOf({ ...state, bug: result.bug })}
      >
        See both runs in {step_name} {step}
      </a>
    </div>
  );
}
