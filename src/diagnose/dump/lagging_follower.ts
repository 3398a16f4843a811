import type { Comparison } from "../../dumps/compare/comparator.ts";
import { isHealedFollower } from "../../labs/healed.ts";
import type { Scenario } from "../../labs/lab.ts";
import type { Finding } from "../findings.ts";

/**
 * A follower that lags behind after a heal has an earlier state of the correct run. Any change that commits less gives that state too, so
 * only the known bugs of the catch-up keep their weight.
 */
export function weighForLaggingFollower(
  findings: readonly Finding[],
  scenario: Scenario,
  comparison: Comparison | null | undefined,
): readonly Finding[] {
  const { catch_up: catchUp } = scenario.lab;
  if (!isHealedFollower(scenario) || comparison?.first?.leaf?.kind !== catchUp?.progress)
    return findings;
  const isByChance = ({ certainty, bugs, changes }: Finding): boolean =>
    certainty !== "likely" &&
    changes[0]?.of !== "layout" &&
    bugs.every(({ id, kind }) => kind === "protocol" && !catchUp?.bugs.includes(id));
  const [weak, strong] = [findings.filter(isByChance), findings.filter((one) => !isByChance(one))];
  return [...strong, ...weak.map((one): Finding => ({ ...one, isWeak: true }))];
}
