import {
  type Capabilities,
  type FlagSettings,
  lacks,
} from "../../../exam/executions/capabilities.ts";
import { changeScenario } from "../../../labs/define.ts";
import type { Lab, Scenario } from "../../../labs/lab.ts";
import type { FailoverPlan } from "../../../labs/parts/failover_plan.ts";
import type { ParameterChanges } from "../../../labs/parts/parameter_types.ts";
import { UsageError } from "../../arguments/usage.ts";

/** The parts of `assay random` that only --failovers needs. */

/** Throws a UsageError if the lab or --without rules out failovers. */
export function requireFailoverPlan(
  { id, failovers }: Lab,
  { without }: FlagSettings,
): FailoverPlan {
  if (failovers === undefined)
    throw new UsageError(`--failovers needs a lab that elects leaders, and ${id} doesn't`);
  if (without.includes(failovers.flag)) {
    throw new UsageError(
      `--failovers needs --${failovers.flag}, so it can't be used with --without ${failovers.flag}`,
    );
  }
  return failovers;
}

/** Throws a UsageError if the probes showed that `who` can't run the plan's scenarios. */
export function requireFailoverFlag(
  { flag }: FailoverPlan,
  capabilities: Capabilities,
  who: string,
): void {
  if (!lacks(capabilities, flag)) return;
  const reaction = capabilities[flag] === "ignored" ? "ignores" : "doesn't support";
  throw new UsageError(`--failovers needs --${flag}, which ${who} ${reaction}`);
}

/**
 * Ends a failing run after as few periods as possible, then drops each outage that the failure
 * doesn't need. Takes at most two attempts per period.
 */
export async function dropPeriods(
  plan: FailoverPlan,
  failing: Scenario,
  stillFails: (scenario: Scenario) => Promise<boolean>,
): Promise<Scenario> {
  let current = failing;
  const tryChanges = async (changes: ParameterChanges): Promise<boolean> => {
    const simpler = changeScenario(current.lab, new Map(current.query), changes);
    if (simpler === null || !(await stillFails(simpler))) return false;
    current = simpler;
    return true;
  };
  for (const step of plan.startsIn(current.values).slice(1))
    if (await tryChanges(plan.endAt(current.values, step))) break;
  for (const step of plan.startsIn(current.values).toReversed())
    await tryChanges(plan.withoutOutage(current.values, step));
  return current;
}
