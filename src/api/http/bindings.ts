/// <reference path="./worker_env.d.ts" />
import type { Context } from "hono";
import { LIMITS } from "../../base/limits.ts";

/** The bindings of wrangler.toml. Any of them may be missing: a local start has fewer, and tests have none. */
export type Bindings = Partial<Env> & {
  /** The labs of `assay serve --lab FOLDER`. If present, they replace the labs among the assets. */
  readonly LABS?: Pick<Fetcher, "fetch">;
};

export function bindingsOf(c: Context): Bindings {
  return (c.env as Bindings | undefined) ?? {};
}

/** The configured work budget of a diagnosis; undefined if only LIMITS applies. Dashboard variables arrive as strings. */
export function diagnosisWorkIn(bindings: Bindings): number | undefined {
  const work = Number(bindings.DIAGNOSIS_WORK ?? Number.NaN);
  return work >= 0 && work < LIMITS.diagnosis_work ? Math.floor(work) : undefined;
}

export function diagnosisWorkOf(c: Context): number | undefined {
  return diagnosisWorkIn(bindingsOf(c));
}
