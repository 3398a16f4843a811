import type { Lab, Scenario } from "../../labs/lab.ts";
import { findScenario } from "../../labs/named_scenarios.ts";

/**
 * Prefixes the name of the cause "the program ran the wrong scenario": `scenario:B` for a suite
 * scenario, otherwise `scenario:seed=1;nodes=3`.
 */

const PREFIX = "scenario:";

export function nameOfScenario({ listed, query }: Pick<Scenario, "listed" | "query">): string {
  const text = listed?.id ?? query.map(([name, value]) => `${name}=${value}`).join(";");
  return PREFIX + text;
}

/** Parses a `scenario:` name; null for other names. Throws a Problem for an unknown scenario. */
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
