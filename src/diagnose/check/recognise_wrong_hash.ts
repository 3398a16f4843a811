import { instantiateScenario } from "../../labs/define.ts";
import { simulate, toExpected } from "../../labs/expected.ts";
import { loadLabs, type Registry } from "../../labs/lab_entry.ts";
import { isReproducing } from "../findings.ts";
import { matchHealedState } from "../recognition/healed_state.ts";
import type { Recognition } from "../recognition/recognise.ts";
import { checkSubmission } from "./check_submission.ts";

/**
 * Finds the published scenario, in any lab, in which a known bug produces this hash, or returns
 * null. This simulates the known bugs, which takes about a second per lab.
 */
export async function recogniseWrongHash(
  sha256: string,
  registry: Registry,
): Promise<Recognition | null> {
  for (const lab of await loadLabs(registry)) {
    for (const listed of lab.scenarios) {
      const scenario = instantiateScenario(lab, listed);
      const expected = await toExpected(scenario, simulate(scenario));
      const submission = { kind: "hash" as const, sha256 };
      const { diagnosis } = await checkSubmission(expected, submission, "bugs", registry);
      const isFound = diagnosis?.findings.some(isReproducing);
      const healed = await matchHealedState(lab, listed, sha256);
      const recognition = { lab, scenario: listed, shown: [], is_certain: true, is_right: false };
      if (healed !== null) return { ...recognition, is_guess: true, healed };
      if (isFound === true) return { ...recognition, is_guess: false };
    }
  }
  return null;
}
