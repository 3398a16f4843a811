import type { ComponentChild } from "preact";
import { useState } from "preact/hooks";
import {
  type NextAction,
  nextAction,
  nextOfSet,
  type Together,
  wayOf,
} from "../../../report/diagnosis/dump_answer.ts";
import { runnableIn, whyOf } from "../../../report/diagnosis/dump_causes.ts";
import type { Subject } from "../../../report/page_url.ts";
import type { Report } from "../../../report/schema.ts";
import type { Given } from "../../engine/client.ts";
import type { Elsewhere } from "../../engine/elsewhere.ts";
import type { Departure, LabSummary } from "../../engine/protocol.ts";
import { useSettled } from "../explore/explore_hooks.ts";
import { CopyLine } from "../parts/copy.tsx";
import { useLoaded } from "../parts/lazy.ts";
import { useAwaitedScenario } from "./submission.ts";
import { DUMPS } from "./verification.ts";

/** A wrong dump after the search for its causes. */
export interface Diagnosed {
  readonly report: Report;
  readonly subject: Subject;
  readonly lab: LabSummary;
  /** Other scenarios and steps that the dump fits. */
  readonly elsewhere: readonly Elsewhere[];
  /** The index of the cause that the user looks at. */
  readonly chosen?: number;
  /** Set if it came with dumps of other scenarios. */
  readonly together?: Together | undefined;
}

const loadReplay = () => import("./replay.tsx");

/** What the chosen cause of a dump does to the run. */
export function Way(all: Diagnosed) {
  const { report, lab, elsewhere, chosen } = all;
  const asked = askedRun(all);
  const headingOf = (found: Departure | null) =>
    wayOf(report, elsewhere.length > 0, found, chosen)?.heading ?? null;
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
  if (result?.parting && Loaded) return <Loaded.Replay {...{ lab, heading }} departure={result} />;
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
  children,
  ...all
}: Diagnosed & {
  onSubject(subject: Subject): void;
  onEvents?(): void;
  children?: ComponentChild;
}) {
  const { report, lab, elsewhere, together } = all;
  const action = nextOf(all);
  const { causes, isExplained, isOnly } = whyOf(report);
  const events = isOnly ? null : together?.events;
  // A cause that is only likely comes from the look of the bytes, and has its own advice.
  const isOpen = !isExplained && causes.every(({ finding }) => finding.certainty !== "likely");
  return (
    <>
      <Next action={action} isPrimary={askedRun(all) === null} other={children}>
        {events && (
          <button
            type="button"
            class={action.opensEvents ? "primary" : undefined}
            onClick={onEvents}
          >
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
      {elsewhere.length === 0 && isOpen && !events && <Explain lab={lab} label="Or" />}
    </>
  );
}

/** Offers the command line, which gets further than the page because it can run the program. */
export function Explain({ lab: { id, program }, label }: { lab: LabSummary; label: string }) {
  return (
    <div class="next">
      <p>
        <b>{label}:</b> Let Assay run your program, to find several bugs at once.
      </p>
      <CopyLine text={`assay explain --lab ${id} --program ./${program}`} label="assay explain" />
    </div>
  );
}

/** One step, with its command. `children` are buttons, and `other` does the same in another way. */
export function Next({
  action: { text, command, scenario, or },
  isPrimary = true,
  other,
  children,
}: {
  action: NextAction;
  isPrimary?: boolean;
  other?: ComponentChild;
  children?: ComponentChild;
}) {
  useAwaitedScenario(scenario ?? null);
  return (
    <div class="next next-step">
      <p>
        <b>Next:</b> {text}
      </p>
      {command !== null && <CopyLine text={command} label="the command" {...{ isPrimary }} />}
      {children}
      {other}
      {or && (
        <details class="or">
          <summary>Another way</summary>
          <p>{or.text}</p>
          {or.command && <CopyLine text={or.command} label="the other command" />}
        </details>
      )}
    </div>
  );
}

export function nextOf({ report, lab, elsewhere, together }: Diagnosed): NextAction {
  if (elsewhere.length > 0) {
    const text = "This dump may be from another run. Check your scenario and parameters.";
    return { text, command: null };
  }
  const why = whyOf(report);
  const ofSet = together && nextOfSet(why, together);
  return ofSet ?? nextAction(report, why, lab.scenarios, DUMPS.scenariosOf(lab.id));
}

/** The run to compare with the right one: that of the chosen cause, or of another scenario; null if there is none. */
export function askedRun(all: Diagnosed): Given<"departure"> | null {
  const { report, subject, elsewhere } = all;
  const finding = whyOf(report).causes[all.chosen ?? 0]?.finding;
  const bug = finding && (elsewhere[0] === undefined ? runnableIn(finding) : elsewhere[0].bug);
  if (finding === undefined || bug == null) return null;
  const sha256 = finding.certainty === "consistent" ? null : report.actual.sha256;
  return { subject, bug, sha256, field: report.first_divergence?.field ?? null };
}
