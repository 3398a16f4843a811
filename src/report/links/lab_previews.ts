import { magicOf } from "../../dumps/layout/layout.ts";
import { instantiateScenario } from "../../labs/define.ts";
import type { Labs } from "../../labs/lab_entry.ts";
import { DEFAULT_EXAMPLE, labIdsOf } from "../../labs/registry.ts";
import type { LabIds } from "../../labs/usual_names.ts";

/**
 * The lab data for the web UI's first screen. It is embedded in the HTML, so that screen needs no
 * further request.
 */
export interface LabPreview extends LabIds {
  readonly name: string;
  readonly program: string;
  readonly magic: string | null;
  /** The scenario of the web UI's default example; null unless the example is from this lab. */
  readonly example: string | null;
  /** Only the published scenarios. Listing the others requires loading the engine. */
  readonly scenarios: readonly ScenarioPreview[];
}

/** A custom lab. The Worker adds these to the HTML, because they aren't known at build time. */
export interface ServedPreview extends Pick<LabPreview, "id" | "name" | "program" | "scenarios"> {
  /** The id of the built-in lab that this lab was exported from. */
  readonly replaces: string | null;
  readonly suite: string;
  /** The number of cases with a dump or hash. `scenarios` may list only the first few. */
  readonly total: number;
  /** Why the lab can't be used. */
  readonly error: string | null;
}

export interface ScenarioPreview {
  readonly id: string;
  readonly title: string;
  readonly flags: string;
  readonly sha256: string;
}

export function labPreviews(labs: Labs): LabPreview[] {
  return labs.map((lab) => ({
    ...labIdsOf(lab),
    name: lab.name,
    program: lab.program,
    magic: magicOf(lab.layout),
    example: lab.id === DEFAULT_EXAMPLE.lab ? DEFAULT_EXAMPLE.example : null,
    scenarios: lab.scenarios.map((scenario) => ({
      id: scenario.id,
      title: scenario.title,
      flags: instantiateScenario(lab, scenario).flags,
      sha256: scenario.sha256,
    })),
  }));
}
