import { LIMITS } from "../../base/limits.ts";
import type { AppContext, Bindings } from "./app_env.ts";

/** `env` is missing if the app is called outside a Worker. */
export function bindingsOf(c: AppContext): Bindings {
  return c.env ?? {};
}

/** The configured work budget of a diagnosis; undefined if only LIMITS applies. Dashboard variables arrive as strings. */
export function diagnosisWorkIn(bindings: Bindings): number | undefined {
  const work = Number(bindings.DIAGNOSIS_WORK ?? Number.NaN);
  return work >= 0 && work < LIMITS.diagnosis_work ? Math.floor(work) : undefined;
}

export function diagnosisWorkOf(c: AppContext): number | undefined {
  return diagnosisWorkIn(bindingsOf(c));
}
