import type { Parameter } from "../../labs/parts/parameter_types.ts";

/** Descriptions of path and scenario parameters, shared by the OpenAPI document and the manual. */

export const PATH_DESCRIPTIONS = {
  lab: "A lab id, as listed by `GET /v1/labs`. For a built-in lab, any letter case works, and so does the course's name, unless a custom lab has exactly that name",
  suite: "One of the lab's suites, such as `published`",
  id: "A scenario id from any of the lab's suites",
  bug: "The id of one of the lab's known bugs",
} as const;

export const SCENARIO_DESCRIPTION =
  "A scenario id from any of the lab's suites, such as `A`. The id determines the whole run, so you can only combine it with parameters that select a state within that run.";

export function describeAfter(stepName: string): string {
  return `Use the state after this ${stepName}, counting from 0. Default: the final state.`;
}

export function describeDefault(parameter: Parameter<unknown>): string {
  return parameter.required
    ? "Required unless you set `scenario`."
    : `Default: ${parameter.default}.`;
}
