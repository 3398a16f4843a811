import type { ComponentChild } from "preact";
import { useState } from "preact/hooks";
import { answerOf, type Next as NextAction } from "../../../report/answer.ts";
import { nextAction, type Together, wayOf } from "../../../report/diagnosis/dump_answer.ts";
import { runnableIn } from "../../../report/diagnosis/findings.ts";
import type { Subject } from "../../../report/page_url.ts";
import type { Report } from "../../../report/schema.ts";
import type { Given } from "../../engine/client.ts";
import type { Elsewhere } from "../../engine/elsewhere.ts";
import type { Departure, LabSummary } from "../../engine/protocol.ts";
import { useSettled } from "../explore/explore_hooks.ts";
import { CopyLine } from "../parts/copy.tsx";
import { useLoaded } from "../parts/lazy.ts";
import { saveScript } from "./several_dumps.tsx";

/** A wrong dump after the search for its causes. */
export interface Diagnosed {
  readonly report: Report;
  readonly subject: Subject;
  readonly lab: LabSummary;
  /** Other scenarios and steps that the dump fits. */
  readonly elsewhere: readonly Elsewhere[];
  /** Set if it came with dumps of other scenarios. */
  readonly together?: Together | undefined;
}

const loadReplay = () => import("./replay.tsx");

/** What the first cause of a dump does to the run. */
export function CauseReplay(all: Diagnosed) {
  const { report, lab, elsewhere } = all;
  const asked = askedRun(all);
  const headingOf = (found: Departure | null) => wayOf(report, elsewhere.length > 0, found);
  return <RunOfCause key={JSON.stringify(asked)} {...{ lab, asked, headingOf }} />;
}

/** Shows what a cause does to the run. `headingOf` gets null until both runs are compared. It returns null to show nothing. */
export function RunOfCause({
  lab,
  asked,
  headingOf,
}: {
  lab: LabSummary;
  asked: Given<"departure"> | null;
  headingOf(departure: Departure | null): string | null;
}) {
  const [unloaded, setUnloaded] = useState<string | null>(null);
  const { result, fault } = useSettled("departure", asked);
  const Loaded = useLoaded(asked !== null, loadReplay, setUnloaded);
  const heading = headingOf(result);
  const failed = fault ?? unloaded;
  if (failed !== null) return <p class="hint">Assay can't replay this cause ({failed}).</p>;
  if (asked !== null && (result === null || Loaded === null)) {
    return <p class="replay hint working">Comparing both runs…</p>;
  }
  if (heading === null) return null;
  if (asked && result?.parting && Loaded) {
    return <Loaded.Replay {...{ lab, heading }} subject={asked.subject} departure={result} />;
  }
  return (
    <p class="steps">
      <b>{heading}</b>
    </p>
  );
}

/** What to do next: one step, with its command or its buttons. */
export function NextStep({
  onSubject,
  onEvents,
  ...all
}: Diagnosed & { onSubject(subject: Subject): void; onEvents?(): void }) {
  const { lab, elsewhere } = all;
  const action = nextOf(all);
  return (
    <Next {...{ lab, action }}>
      {action.button === "events" && (
        <button type="button" class="primary" onClick={onEvents}>
          Check this run's events
        </button>
      )}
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
    </Next>
  );
}

/** Offers the command line, which gets further than the page because it can run the program. */
export function Explain({ lab: { id, program } }: { lab: LabSummary }) {
  return (
    <div class="next">
      <p>
        <b>Next:</b> Let Assay run your program, to find several bugs at once.
      </p>
      <CopyLine text={`assay explain --lab ${id} --program ./${program}`} label="assay explain" />
    </div>
  );
}

/** One step, with its command. `children` are buttons. */
export function Next({
  action: { text, command, button },
  lab,
  children,
}: {
  action: NextAction;
  lab: LabSummary;
  children?: ComponentChild;
}) {
  return (
    <div class="next next-step">
      <p>
        <b>Next:</b> {text}
      </p>
      {button === "script" && (
        <button type="button" onClick={() => saveScript(lab)}>
          Save dumps.sh
        </button>
      )}
      {command !== null && <CopyLine text={command} label="the command" />}
      {children}
    </div>
  );
}

export function nextOf({ report, lab, elsewhere, together }: Diagnosed): NextAction {
  if (elsewhere.length > 0) {
    const text = "This dump may be from another run. Check your scenario and parameters.";
    return { text, command: null };
  }
  return nextAction(report, answerOf(report), lab.program, together);
}

/** The run to compare with the right one: that of the first cause, or of another scenario; null if there is none. */
export function askedRun({ report, subject, elsewhere }: Diagnosed): Given<"departure"> | null {
  const finding = answerOf(report).causes[0]?.findings[0];
  const bug = finding && (elsewhere[0] === undefined ? runnableIn(finding) : elsewhere[0].bug);
  if (finding === undefined || bug == null) return null;
  const sha256 = finding.certainty === "consistent" ? null : report.actual.sha256;
  return { subject, bug, sha256 };
}
