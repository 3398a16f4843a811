import { workBudgetOf } from "../../base/run_context.ts";
import type { AppContext, Bindings } from "./app_env.ts";

/** Returns the bindings, or none if the app is called outside a Worker. */
export function bindingsOf(c: AppContext): Bindings {
  return c.env ?? {};
}

/**
 * Reads the work budget for a diagnosis. A missing or invalid setting gives the default. Dashboard
 * variables arrive as strings.
 */
export function diagnosisWorkOf(c: AppContext): number {
  const work = Number(bindingsOf(c).DIAGNOSIS_WORK ?? Number.NaN);
  return workBudgetOf({ diagnosis_work: work >= 0 ? Math.floor(work) : undefined });
}

/** Returns the Durable Object namespace, or undefined if the Worker runs the app itself. */
export function durableObjectsIn({ ORACLE, USE_DURABLE_OBJECT }: Bindings): Bindings["ORACLE"] {
  return String(USE_DURABLE_OBJECT) === "false" ? undefined : ORACLE;
}

/** Whether the free plan's subrequest limit applies. Only that plan uses the Durable Object. */
export function hasFewSubrequests(c: AppContext): boolean {
  return durableObjectsIn(bindingsOf(c)) !== undefined;
}
