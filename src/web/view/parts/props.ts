import type { Subject } from "../../../report/links/page_url.ts";
import type { LabSummary } from "../../engine/protocol.ts";
import type { Timeline } from "../../model/explore/timeline.ts";

/** Props for the Explore panels: a run with at least one step, and the selected step. */
export interface RunProps {
  readonly lab: LabSummary;
  readonly subject: Subject;
  readonly timeline: Timeline;
  readonly tick: number;
  /** Selects a step, or the nearest one that exists. */
  goTo(step: number, event?: number): void;
}
