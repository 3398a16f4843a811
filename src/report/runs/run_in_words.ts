import type { Scenario } from "../../labs/lab.ts";
import { spanned } from "../../labs/parts/narration.ts";
import { plural } from "../words/plural.ts";

/** Cuts that are told one by one. */
const TOLD_CUTS = 2;

/** The parameters of a run: `seed 2024, 5 nodes, 900 rounds, 30 proposals, node 0 is cut off from all others in ticks 300 to 599`. */
export function runInWords(scenario: Scenario): string {
  const { lab, query, parameters, steps } = scenario;
  const cuts = lab.cuts?.cutsIn(scenario) ?? [];
  const told = cuts.map(({ words, from, until }) => {
    const isWhole = from === 0 && until === steps;
    return isWhole ? words : `${words} in ${spanned(lab.step_name, from, until)}`;
  });
  return [
    ...query
      .filter(([name]) => !lab.cuts?.parameters.includes(name))
      .map(([name, text]) => {
        const value = parameters[name];
        const isCount = typeof value === "number" && name.endsWith("s");
        return isCount ? plural(value, name.slice(0, -1)) : `${name.replaceAll("_", " ")} ${text}`;
      }),
    ...(told.length > TOLD_CUTS ? [`${told.length} cuts`] : told),
  ].join(", ");
}
