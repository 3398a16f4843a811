import type { Parameter } from "../../labs/parts/parameter_types.ts";

/** Describes the parameters that an endpoint's path and `takes` imply, for the OpenAPI document and the manual. */

export const PATH_DESCRIPTIONS = {
  lab: "A lab that `GET /v1/labs` lists",
  suite: "A suite of the lab, such as `published`",
  id: "The id of a scenario in any suite of the lab",
  bug: "The id of a known bug of the lab",
} as const;

export const SCENARIO_DESCRIPTION =
  "The id of a scenario in any suite of the lab, such as `A`. It sets all parameters of the run, so add only those that choose a state within it.";

export function describeAfter(stepName: string): string {
  return `Use the state after this ${stepName}, counted from 0. Default: the final state.`;
}

export function describeDefault(parameter: Parameter<unknown>): string {
  return parameter.required
    ? "Required unless `scenario` is given."
    : `Default: ${parameter.default}.`;
}
