import type { JobInput } from "../../engine/client.ts";
import { describeJobError, engineJob } from "../../model/session/jobs.ts";
import { useLazyModule } from "../parts/lazy.ts";
import { useJob } from "../parts/session.ts";

const loadReplay = () => import("./replay.tsx");

/** Simulates a cause, and shows that run beside the correct run, unless they are identical. */
export function CauseReplay({ input }: { input: JobInput<"departure"> }) {
  const { result, error } = useJob(engineJob("departure", input));
  const { result: ReplayModule, error: loadError } = useLazyModule("replay", loadReplay);
  const failed = describeJobError(error ?? loadError);
  if (failed !== null) return <p class="hint">Assay can't replay this cause ({failed}).</p>;
  if (result === null || ReplayModule === null) {
    return <p class="replay hint working">Comparing both runs…</p>;
  }
  return <ReplayModule.Replay comparison={result} />;
}
