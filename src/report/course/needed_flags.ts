import { joinList } from "../../base/text/lists.ts";
import { instantiateScenario, offeredScenarios } from "../../labs/define.ts";
import type { Lab } from "../../labs/lab.ts";
import { assayFlagsOf } from "../../labs/scenario_flags.ts";

/**
 * Programs based on the course lack Assay's own flags, so reports say which of them a suggested
 * scenario needs.
 */

export interface NeededFlags {
  readonly needs_flags?: string[] | undefined;
}

/** Builds the `needs_flags` field for a scenario. Empty if the published flags suffice. */
export function findNeededFlags(lab: Lab, id: string | undefined): NeededFlags {
  const listed =
    id === undefined ? id : offeredScenarios(lab).find((scenario) => scenario.id === id);
  const names = listed ? assayFlagsOf(instantiateScenario(lab, listed)) : [];
  return names.length === 0 ? {} : { needs_flags: names.map((name) => `--${name}`) };
}

export function describeNeededFlags({ needs_flags: flags }: NeededFlags): string {
  if (flags === undefined) return "";
  return ` It needs Assay's ${joinList(flags)} ${flags.length === 1 ? "flag" : "flags"}.`;
}
