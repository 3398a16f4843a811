import { type JobOutcome, jobKey } from "../../model/session/jobs.ts";
import { useJob } from "./session.ts";

/** Loads a module while it is needed. `name` must identify `load`. */
export function useLazyModule<T>(
  name: string,
  load: () => Promise<T>,
  isNeeded = true,
): JobOutcome<T> {
  return useJob(isNeeded ? { key: jobKey("module", name), run: load, isKept: true } : null);
}
