import { splitWords } from "../../base/text/split_words.ts";
import { scenarioOfFlags } from "../../labs/define.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import type { CustomCase } from "../cases/read_cases.ts";
import type { LabWithSource } from "./lab_source.ts";

/** Selects an exported lab's cases by their parameters, like the built-in lab's scenarios. */

type Parameters = ReadonlyMap<string, string>;

/** Cached, because every request needs the parameter names. */
const namesByCases = new WeakMap<LabWithSource["cases"], string[]>();

/** Lists the built-in lab's parameters, plus any other flags in the custom lab's cases. */
export function parameterNames({ source, cases }: LabWithSource): string[] {
  if (source === null) return [];
  const known = namesByCases.get(cases);
  if (known !== undefined) return known;
  const caseParameterNames = cases.flatMap((testCase) => [
    ...(parametersOf(testCase)?.keys() ?? []),
  ]);
  const names = [...new Set([...Object.keys(source.lab.parameters), ...caseParameterNames])];
  namesByCases.set(cases, names);
  return names;
}

/** The case that runs with these parameters; null if there is none. */
export function caseOfParameters(
  { source, cases }: LabWithSource,
  requested: Parameters,
): CustomCase | null {
  if (source === null) return null;
  const literal = cases.find((testCase) => {
    const caseParameters = parametersOf(testCase);
    return (
      caseParameters?.size === requested.size &&
      [...caseParameters].every(([name, text]) => requested.get(name) === text)
    );
  });
  if (literal !== undefined) return literal;
  // Without a literal match, let the built-in lab apply defaults and normalise the values.
  const { lab } = source;
  if ([...requested.keys()].some((name) => !Object.hasOwn(lab.parameters, name))) return null;
  const wanted = scenarioOrNull(() => lab.scenario(requested));
  if (wanted === null) return null;
  return cases.find(({ flags }) => knownScenario(lab, flags)?.flags === wanted.flags) ?? null;
}

/**
 * Parses a case's flags as `--name VALUE` pairs. Returns null for any other form, or if a name
 * repeats.
 */
function parametersOf({ flags }: CustomCase): Parameters | null {
  const words = splitWords(flags);
  const parameters = new Map<string, string>();
  for (let i = 0; i + 1 < words.length; i += 2) {
    const name = /^--(\w[\w-]*)$/.exec(words[i] as string)?.[1];
    if (name !== undefined) parameters.set(name.replaceAll("-", "_"), words[i + 1] as string);
  }
  return 2 * parameters.size === words.length ? parameters : null;
}

/** Parses flags as a built-in scenario. Returns null if the built-in lab rejects them. */
export function knownScenario(lab: Lab, flags: string): Scenario | null {
  return scenarioOrNull(() => scenarioOfFlags(lab, flags));
}

function scenarioOrNull(read: () => Scenario): Scenario | null {
  try {
    return read();
  } catch {
    return null;
  }
}
