import { useEffect, useState } from "preact/hooks";
import type { CutSwitch, EditedScenario } from "../../../labs/parts/cut_plan.ts";
import { type EngineError, type JobResult, runJob } from "../../engine/client.ts";
import type { StepSpan } from "../../model/explore/timeline.ts";
import { useSession, useStateOf } from "../parts/session.ts";
import type { RequestedRun } from "./loaded_run.ts";

type PlannedCuts = JobResult<"cuts">;

/** Clears the selected moment from the URL when switching to another run. */
export const NO_MOMENT = { at: null, tick: null, event: null, from: null, until: null };

/**
 * Edits the network cuts of a scenario. Each edit opens the run of a new scenario. It applies to
 * the requested run, which the picture may not show yet.
 */
export interface CutEditor {
  /** Disconnects or reconnects a node or link, starting at a given step. */
  switchCut(change: CutSwitch): void;
  /** Removes the run's first cut, and stays at step `tick`. */
  removeCut(tick: number): void;
  /** Drops all messages to a node through step `span.until`, in which its timer expires. */
  silence(node: number, span: StepSpan): void;
  /** Schedules another client command for step `at`. */
  request(at: number): void;
  /** Shows the parameters of the scenario, so that the user can change them. */
  open(tick: number): void;
  /** Why the last change to this run failed. */
  readonly error: string | null;
}

export interface CutProps {
  /** The cuts of the scenario; null if they can't be read. */
  readonly cuts: PlannedCuts | null;
  readonly editor: CutEditor;
  /** Whether the displayed run is outdated, because a new scenario is being simulated. */
  readonly isStale: boolean;
}

type EditedRun = Pick<RequestedRun, "subject" | "unplugged">;

interface Edit {
  /** The step at which the edited run opens. */
  readonly tick: number;
  apply(run: EditedRun): Promise<EditedScenario>;
}

export function useCutEditor(
  { subject, unplugged }: EditedRun,
  setFolded: (isFolded: boolean) => void,
): CutEditor {
  const { change } = useSession();
  // Edits queue up, so that each applies to the result of the one before.
  const [edits, setEdits] = useState<readonly Edit[]>([]);
  const [error, setError] = useStateOf<string>(subject);
  const [edit] = edits;
  useEffect(() => {
    if (edit === undefined) return;
    let isPending = true;
    const finish = (show: () => void) => {
      if (!isPending) return;
      isPending = false;
      show();
      setEdits((all) => all.slice(1));
    };
    const open = ({ parameters, unplugged }: EditedScenario) => {
      const next = { lab: subject.lab, scenario: null, parameters, after: null };
      change({ subject: next, unplugged, ...NO_MOMENT, tick: edit.tick }, "experiment");
    };
    edit.apply({ subject, unplugged }).then(
      (edited) => finish(() => open(edited)),
      ({ message }: EngineError) => finish(() => setError(message)),
    );
    return () => {
      // The user has opened another run, which these edits weren't meant for.
      if (isPending) setEdits([]);
      isPending = false;
    };
  }, [edit, subject]);
  const add = (tick: number, apply: Edit["apply"], isFolded = subject.scenario !== null) => {
    if (isFolded) setFolded(true);
    setEdits((all) => [...all, { tick, apply }]);
  };
  return {
    switchCut: (to) => add(to.at, (run) => runJob("switched", { ...run, change: to })),
    removeCut: (tick) =>
      add(tick, (run) => runJob("switched", { ...run, change: { place: 0, at: 0 } })),
    silence: (node, { from, until }) =>
      add(until, (run) => runJob("silenced", { ...run, node, from, until: until + 1 })),
    request: (at) =>
      add(at, async (run) => {
        const { parameters } = await runJob("cuts", run);
        const request = [parameters["request"] ?? [], at].flat().join();
        return { parameters: { ...parameters, request }, unplugged: run.unplugged };
      }),
    open(tick) {
      setFolded(false);
      // Focus the form to scroll it into view, since it is far above the button.
      document.querySelector<HTMLElement>(".explore .subject select")?.focus();
      const unchanged = async (run: EditedRun) => {
        const { parameters } = await runJob("cuts", run);
        return { parameters, unplugged: run.unplugged };
      };
      add(tick, unchanged, false);
    },
    error,
  };
}
