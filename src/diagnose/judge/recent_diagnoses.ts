import type { Expected } from "../../labs/expected.ts";
import { type Diagnosis, isReproducing } from "../findings.ts";

const MAX_PER_SCENARIO = 8;

const recent = new WeakMap<Expected, Map<string, Diagnosis>>();

/**
 * A CI job posts the same wrong dumps until its bug is fixed, and a bug's effects take far longer to simulate than to look the bug up.
 * So the latest diagnoses that found a cause in a listed scenario are kept. `key` has everything else that they depend on.
 */
export async function recentDiagnosis(
  expected: Expected,
  key: string,
  diagnose: () => Promise<Diagnosis>,
): Promise<Diagnosis> {
  const diagnosis = recent.get(expected)?.get(key) ?? (await diagnose());
  const { listed, after } = expected.scenario;
  if (listed === null || after !== null || !diagnosis.findings.some(isReproducing))
    return diagnosis;
  const others = [...(recent.get(expected) ?? [])].filter(([other]) => other !== key);
  recent.set(expected, new Map([...others.slice(1 - MAX_PER_SCENARIO), [key, diagnosis]]));
  return diagnosis;
}
