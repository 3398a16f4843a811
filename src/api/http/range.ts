import { Problem } from "../../base/errors.ts";
import type { StepRange } from "../../labs/digests/digests.ts";
import type { Lab } from "../../labs/lab.ts";
import { u32 } from "../../labs/parts/parameter_types.ts";
import type { QueryParameter } from "./query.ts";

export const FROM: QueryParameter<number> = {
  type: u32(),
  description: "Start at this tick or operation. Default: 0",
};
export const UNTIL: QueryParameter<number> = {
  type: u32(),
  description: "Stop before this tick or operation. Default: the end of the run",
};
export const STRIDE: QueryParameter<number> = {
  type: u32(1),
  description: "Include only every nth tick or operation. Default: 1",
};

export interface RangeQuery {
  readonly from: number | undefined;
  readonly until: number | undefined;
  readonly stride?: number | undefined;
}

/**
 * Resolves a query's step range, with defaults from `fallback`. Throws a Problem if the range isn't
 * within the run.
 */
export function resolveStepRange(
  { steps, lab }: { readonly steps: number; readonly lab: Pick<Lab, "step_name"> },
  query: RangeQuery,
  fallback: { readonly from?: number; readonly until?: number } = {},
): StepRange {
  const from = query.from ?? fallback.from ?? 0;
  const until = query.until ?? fallback.until ?? steps;
  const stride = query.stride ?? 1;
  if (until > steps) {
    throw invalidQueryParameter(
      "until",
      `until is ${until}; expected at most ${steps}, the number of ${lab.step_name}s`,
    );
  }
  if (from > until) {
    throw invalidQueryParameter("from", `from (${from}) must not be greater than until (${until})`);
  }
  return { from, until, stride };
}

export function invalidQueryParameter(parameter: string, detail: string): Problem {
  return new Problem("invalid-parameters", [{ parameter, detail }]);
}
