import type { ServedPreview } from "../../../report/exam/lab_previews.ts";
import type { PageState, Subject } from "../../../report/page_url.ts";
import type { LabName, LabSummary } from "../../engine/protocol.ts";
import type { ChangeKind } from "../../model/session.ts";
import type { Timeline } from "../../model/timeline.ts";

export interface ViewProps {
  readonly labs: readonly LabName[];
  readonly served: readonly ServedPreview[];
  readonly lab: LabSummary;
  readonly state: PageState;
  readonly subject: Subject;
  readonly change: ChangeState;
}

/** Updates the open tab's state in the URL. */
export type ChangeState = (changes: Partial<PageState>, how?: ChangeKind) => void;

/** Props for the Explore panels: a run with at least one step, and the selected step. */
export interface RunProps {
  readonly lab: LabSummary;
  readonly subject: Subject;
  readonly timeline: Timeline;
  readonly tick: number;
  /** Selects a step, or the nearest one that exists. */
  goTo(step: number, event?: number): void;
}
