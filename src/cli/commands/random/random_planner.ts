import { joinList } from "../../../base/text/lists.ts";
import {
  type Capabilities,
  type FlagSettings,
  missingFlags,
} from "../../../exam/executions/capabilities.ts";
import { loadProbes } from "../../../exam/plan/auto_suite.ts";
import { planProbes, takesParameters } from "../../../exam/plan/plan_suite.ts";
import type { Draws } from "../../../labs/kernel/draws.ts";
import type { Lab } from "../../../labs/lab.ts";
import type { FailoverPlan } from "../../../labs/parts/failover_plan.ts";
import { failoverCases, randomCases, type SuiteCase } from "../../examiner/cases.ts";
import { type Planner, withEveryOutput } from "../../examiner/planned_runs.ts";

/**
 * Creates a planner that draws `count` scenarios: those of `failovers`, or else ordinary ones that
 * use only flags that the probes show to work.
 */
export async function randomPlanner(
  lab: Lab,
  draws: Draws,
  count: number,
  settings: FlagSettings,
  failovers: FailoverPlan | null,
): Promise<Planner<SuiteCase>> {
  return {
    settings,
    probes: planProbes({ ...settings, probes: await loadProbes(lab) }),
    limitsTimeouts: true,
    plan: (capabilities) =>
      withEveryOutput(
        failovers
          ? failoverCases(lab, failovers, draws, count)
          : randomCases(lab, draws, count, (parameters) =>
              takesParameters(lab, parameters, capabilities),
            ),
      ),
  };
}

/** Notes which flags were never drawn because `who` doesn't support them. */
export function notesOnUndrawnFlags(
  capabilities: Capabilities,
  { without }: FlagSettings,
  who: string,
): string[] {
  const flags = missingFlags(capabilities, without).refused_flags ?? [];
  return flags.length === 0
    ? []
    : [`the scenarios omit ${joinList(flags)}, which ${who} doesn't support`];
}
