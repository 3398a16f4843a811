import { useState } from "preact/hooks";
import type { CutSwitch, NewCut, Recut } from "../../../labs/parts/cut_plan.ts";
import { spanned } from "../../../labs/parts/narration.ts";
import { specificationOf } from "../../../report/diagnosis/specification_address.ts";
import type { Subject } from "../../../report/page_url.ts";
import { ask, type EngineError, type Result } from "../../engine/client.ts";
import type { Span } from "../../model/timeline.ts";
import { CopyLine } from "../parts/copy.tsx";
import type { RunProps, ViewProps } from "../parts/props.ts";
import { type Fold, Folded } from "./explore_folded.tsx";

type PlannedCuts = Result<"cuts">;

/** The address of another run keeps nothing of the moment in this one. */
export const NO_MOMENT = {
  at: null,
  tick: null,
  event: null,
  from: null,
  until: null,
  follow: null,
};

/** Changes the cuts of a scenario. Each change shows the run of a new scenario. */
export interface CutEditor {
  /** Cuts off a node or a link from a step on, or connects it again. */
  turn(change: CutSwitch): void;
  /** Loses all messages to a node, up to and including the last step of the span. In that step its timer runs out. */
  silence(node: number, span: Span): void;
  /** Makes one more client command fall due in the step `at`. */
  request(at: number): void;
  /** Undoes a cut, and stays at the step `at`. */
  remove(place: number, at: number): void;
  /** Shows the parameters of the scenario, so that the user can change them. */
  open(): void;
  /** Why the last change failed. */
  readonly fault: string | null;
}

export interface CutProps {
  /** The cuts of the scenario; null if they can't be read. */
  readonly cuts: PlannedCuts | null;
  readonly editor: CutEditor;
  /** Whether the run of another scenario is being simulated. */
  readonly isStale: boolean;
}

export function useCutEditor(
  subject: Subject,
  unplugged: string | null,
  cuts: PlannedCuts | null,
  change: ViewProps["change"],
  setFolded: (isFolded: boolean) => void,
): CutEditor {
  const [fault, setFault] = useState<string | null>(null);
  const goTo = ({ parameters, unplugged }: Recut, tick: number | null) => {
    const next = { lab: subject.lab, scenario: null, parameters, after: null };
    change({ subject: next, unplugged, ...NO_MOMENT, tick }, "push");
  };
  const show = (recut: Recut, tick: number) => {
    setFault(null);
    if (subject.scenario !== null) setFolded(true);
    goTo(recut, tick);
  };
  const recut = (found: Promise<Recut>, tick: number) =>
    found.then(
      (recut) => show(recut, tick),
      ({ message }: EngineError) => setFault(message),
    );
  const changed = (removed: number | null, added: NewCut | null, tick: number) => {
    const kept = (cuts?.planned ?? []).flatMap((_, place) => (place === removed ? [] : [place]));
    return recut(ask("recut", { subject, unplugged, kept, added }), tick);
  };
  return {
    turn: (to) => recut(ask("switched", { subject, unplugged, change: to }), to.at),
    silence(node, { from, until }) {
      const cut = { node, other: null, way: "to", from, until: until + 1 } as const;
      changed(null, cut, until);
    },
    request(at) {
      const request = [cuts?.parameters["request"] ?? [], at].flat().join();
      show({ parameters: { ...cuts?.parameters, request }, unplugged }, at);
    },
    remove: (place, at) => changed(place, null, at),
    open() {
      setFolded(false);
      if (cuts !== null) goTo({ parameters: cuts.parameters, unplugged }, null);
    },
    fault,
  };
}

/** Sums up the scenario in one line, which opens to its command and its cuts. */
export function Cuts(props: RunProps & CutProps & { readonly fold: Fold }) {
  const { timeline, lab, tick, goTo, cuts, editor, isStale, fold } = props;
  if (cuts === null) return null;
  const { planned, command } = cuts;
  const { steps, messages, lost } = timeline;
  const cut = planned.map(
    ({ words, from, until }) => `${words} in ${spanned(lab.step_name, from, until)}`,
  );
  return (
    <div class="cuts">
      <Folded
        {...fold}
        title="The scenario"
        hint={
          <>
            {steps} {lab.step_name}s{lab.step_name === "tick" && " (rounds)"}
            {messages > 0 && `, ${messages} messages, ${lost} of them lost`}
            {cut.length > 0 && `; ${cut[0]}`}
            {cut.length > 1 && `, and ${cut.length - 1} more cut${cut.length > 2 ? "s" : ""}`}
            {isStale && ". Simulating…"}
          </>
        }
      >
        <CopyLine text={command} label="the command line" />
        {planned.length > 0 && (
          <ul>
            {planned.map(({ from, until, words }, place) => (
              <li key={`${from} ${words}`}>
                <button type="button" class="quiet" onClick={() => goTo(from)}>
                  <span class="when">{spanned(lab.step_name, from, until)}</span> {words}
                </button>
                <button type="button" class="quiet" onClick={() => editor.remove(place, tick)}>
                  Remove<span class="unseen"> {words}</span>
                </button>
              </li>
            ))}
          </ul>
        )}
        <div class="bar">
          <button type="button" onClick={editor.open}>
            Change its parameters
          </button>
          <a href={specificationOf(lab.id)}>Its rules</a>
        </div>
      </Folded>
    </div>
  );
}
