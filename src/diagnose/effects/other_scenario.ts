import type { Lab, Scenario } from "../../labs/lab.ts";
import { findScenario } from "../../labs/named_scenarios.ts";

/**
 * A program may run another scenario than it was asked for. This cause is named `scenario:B` if a suite has that scenario, and
 * `scenario:seed=1;nodes=3` if not.
 */

const PREFIX = "scenario:";

export function nameOfScenario({ listed, query }: Pick<Scenario, "listed" | "query">): string {
  const text = listed?.id ?? query.map(([name, value]) => `${name}=${value}`).join(";");
  return PREFIX + text;
}

/** Parses a `scenario:` name; null for other names. Throws a Problem if the lab has no such scenario. */
export async function scenarioOfName(lab: Lab, name: string): Promise<Scenario | null> {
  if (!name.startsWith(PREFIX)) return null;
  const text = name.slice(PREFIX.length);
  if (!text.includes("=")) return findScenario(lab, text);
  const pairs = text.split(";").map((pair) => {
    const at = pair.indexOf("=");
    return [pair.slice(0, at), pair.slice(at + 1)] as const;
  });
  return lab.scenario(new Map(pairs));
}
