import type { Subject } from "../../../report/links/page_url.ts";
import type { EngineError, JobResult } from "../../engine/client.ts";
import type { BugComparison } from "../../engine/protocol.ts";
import type { Timeline } from "../../model/explore/timeline.ts";
import { type CallEngine, jobKey } from "../../model/session/jobs.ts";
import { useJob } from "../parts/session.ts";

/** The run that the URL and the form describe. */
export interface RequestedRun {
  readonly subject: Subject;
  readonly unplugged: string | null;
  readonly bug: string | null;
}

/** The run with a bug, and where it first differs from the correct run. */
interface BugRun {
  readonly comparison: BugComparison;
  /** Null if the buggy run is identical to the correct run. */
  readonly timeline: Timeline | null;
}

export interface LoadedRun extends RequestedRun {
  readonly timeline: Timeline;
  /** Loaded with the run, so that a cut link is never drawn as intact. Null if loading failed. */
  readonly cuts: JobResult<"cuts"> | null;
  /** Null if no bug is selected, or if simulating it failed with `bugError`. */
  readonly suspected: BugRun | null;
  readonly bugError: string | null;
}

async function loadRun(requested: RequestedRun, engine: CallEngine): Promise<LoadedRun> {
  const { subject, unplugged, bug } = requested;
  const [cuts, timeline] = await Promise.all([
    engine("cuts", { subject, unplugged }).catch(() => null),
    engine("timeline", { subject, bug: null }),
  ]);
  const run = { ...requested, cuts, timeline, suspected: null, bugError: null };
  if (bug === null) return run;
  try {
    const comparison = await engine("departure", { subject, bug, sha256: null });
    const other =
      comparison.divergence && (await engine("timeline", { subject, bug: comparison.bug }));
    return { ...run, suspected: { comparison, timeline: other } };
  } catch (error) {
    return { ...run, bugError: (error as EngineError).message };
  }
}

/**
 * Simulates a run. While it loads, or if it is invalid, `run` is the lab's previous run, so that
 * the controls stay in place, and `isStale` is set.
 */
export function useLoadedRun(requested: RequestedRun) {
  const { result, latest, error } = useJob({
    key: jobKey("explore", requested),
    run: (engine) => loadRun(requested, engine),
  });
  const run = latest?.subject.lab === requested.subject.lab ? latest : null;
  return { run, isStale: result === null, error };
}
