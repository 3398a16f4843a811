import { magicOf } from "../../dumps/layout/layout.ts";
import { instantiateScenario } from "../../labs/define.ts";
import type { Labs } from "../../labs/lab_entry.ts";
import { DEFAULT_EXAMPLE } from "../../labs/registry.ts";

/** The lab data for the web UI's first screen. It is embedded in the HTML, so that screen needs no further request. */
export interface LabPreview {
  readonly id: string;
  readonly name: string;
  readonly program: string;
  readonly magic: string | null;
  /** Whether a program written from the course may miss every hash but the published ones. */
  readonly departs: boolean;
  /** The example's scenario in the lab that a newcomer sees; null for other labs. */
  readonly example: string | null;
  /** Only the published scenarios; the others need the engine. */
  readonly scenarios: readonly ScenarioPreview[];
}

/** A lab with recorded dumps. The Worker adds these to the HTML, because the build doesn't know them. */
export interface ServedPreview extends Pick<LabPreview, "id" | "name" | "program"> {
  /** `command` gives the final state, or its hash if the lab has no more than that. */
  readonly scenarios: readonly (ScenarioPreview & { readonly command: string })[];
  /** The id of the built-in lab that it was exported from. */
  readonly replaces: string | null;
  readonly suite: string;
  /** The number of cases with a dump or hash. `scenarios` may have only the first of them. */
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
    id: lab.id,
    name: lab.name,
    program: lab.program,
    magic: magicOf(lab.layout),
    departs: lab.course?.fixes === "published-scenarios",
    example: lab.id === DEFAULT_EXAMPLE.lab ? DEFAULT_EXAMPLE.example : null,
    scenarios: lab.scenarios.map((scenario) => ({
      id: scenario.id,
      title: scenario.title,
      flags: instantiateScenario(lab, scenario).flags,
      sha256: scenario.sha256,
    })),
  }));
}
