import { useState } from "preact/hooks";
import type { CutSwitch, EditedScenario } from "../../../labs/parts/cut_plan.ts";
import type { Subject } from "../../../report/page_url.ts";
import { type EngineError, type JobResult, runJob } from "../../engine/client.ts";
import type { StepSpan } from "../../model/timeline.ts";
import type { ViewProps } from "../parts/props.ts";

type PlannedCuts = JobResult<"cuts">;

/** Clears the selected moment from the URL when switching to another run. */
export const NO_MOMENT = { at: null, tick: null, event: null, from: null, until: null };

/** Edits the network cuts of a scenario. Each edit opens the run of a new scenario. */
export interface CutEditor {
  /** Disconnects or reconnects a node or link, starting at a given step. */
  switchCut(change: CutSwitch): void;
  /** Drops all messages to a node through step `span.until`, in which its timer expires. */
  silence(node: number, span: StepSpan): void;
  /** Schedules another client command for step `at`. */
  request(at: number): void;
  /** Shows the parameters of the scenario, so that the user can change them. */
  open(): void;
  /** Why the last change failed. */
  readonly error: string | null;
}

export interface CutProps {
  /** The cuts of the scenario; null if they can't be read. */
  readonly cuts: PlannedCuts | null;
  readonly editor: CutEditor;
  /** Whether the displayed run is outdated, because a new scenario is being simulated. */
  readonly isStale: boolean;
}

export function useCutEditor(
  subject: Subject,
  unplugged: string | null,
  cuts: PlannedCuts | null,
  change: ViewProps["change"],
  setFolded: (isFolded: boolean) => void,
): CutEditor {
  const [error, setError] = useState<string | null>(null);
  const goTo = ({ parameters, unplugged }: EditedScenario, tick: number | null) => {
    const next = { lab: subject.lab, scenario: null, parameters, after: null };
    change({ subject: next, unplugged, ...NO_MOMENT, tick }, "push");
  };
  const show = (recut: EditedScenario, tick: number) => {
    setError(null);
    if (subject.scenario !== null) setFolded(true);
    goTo(recut, tick);
  };
  const recut = (pendingEdit: Promise<EditedScenario>, tick: number) =>
    pendingEdit.then(
      (recut) => show(recut, tick),
      ({ message }: EngineError) => setError(message),
    );
  return {
    switchCut: (to) => recut(runJob("switched", { subject, unplugged, change: to }), to.at),
    silence(node, { from, until }) {
      const retained = [...(cuts?.planned ?? []).keys()];
      const added = { node, other: null, way: "to", from, until: until + 1 } as const;
      recut(runJob("recut", { subject, unplugged, retained, added }), until);
    },
    request(at) {
      const request = [cuts?.parameters["request"] ?? [], at].flat().join();
      show({ parameters: { ...cuts?.parameters, request }, unplugged }, at);
    },
    open() {
      setFolded(false);
      // Focus the form to scroll it into view, since it is far above the button.
      document.querySelector<HTMLElement>(".explore .subject select")?.focus();
      if (cuts !== null) goTo({ parameters: cuts.parameters, unplugged }, null);
    },
    error,
  };
}
