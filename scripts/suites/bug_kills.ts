import { sha256Hex } from "../../src/base/sha256.ts";
import { instantiateScenario } from "../../src/labs/define.ts";
import { runScenarioSync } from "../../src/labs/expected.ts";
import type { Lab, Run, RunOptions, Scenario } from "../../src/labs/lab.ts";
import { type Bug, type BugVariant, variantsOf } from "../../src/labs/parts/bug.ts";
import { type Kills, SURVIVES, type SuiteScenario } from "../../src/labs/parts/suite.ts";

/** Measures which scenarios catch which known bugs by running each bug, without stored results. */

export interface VariantOfBug {
  readonly bug: Bug;
  readonly variant: BugVariant;
}

/** Every variant of a lab's bugs, in the order of its catalogue. */
export function bugVariantsOf({ bugs }: Lab): VariantOfBug[] {
  return bugs.flatMap((bug) => variantsOf(bug).map((variant) => ({ bug, variant })));
}

/** One character for each different wrong dump. No lab has more variants than this. */
const LABELS = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";

/**
 * The result of each variant in a scenario, one character each as in {@link Kills}. Throws a
 * WorkLimitError if a cluster with a bug sends more than `message_limit` messages.
 */
export function killColumn(
  correct: Run,
  scenario: Scenario,
  variants: readonly VariantOfBug[],
  limits: Pick<RunOptions, "message_limit"> = {},
): string {
  const labels = new Map([[keyOf(correct.dump()), SURVIVES]]);
  let column = "";
  for (const variant of variants) {
    const key = keyOf(dumpWithBug(correct, scenario, variant, limits));
    const label = labels.get(key) ?? LABELS[labels.size - 1];
    if (label === undefined) throw new Error("more wrong dumps than there are labels for them");
    labels.set(key, label);
    column += label;
  }
  return column;
}

function dumpWithBug(
  correct: Run,
  scenario: Scenario,
  { bug, variant }: VariantOfBug,
  limits: RunOptions = {},
): Uint8Array {
  return bug.kind === "protocol"
    ? runScenarioSync(scenario, { ...limits, bugs: [variant] }).dump()
    : correct.dump(variant);
}

/**
 * The ids of the scenarios whose expected dump is also a wrong dump of a published scenario: one
 * caused by a known bug, or written before the first step.
 */
export async function ambiguousScenarios(
  lab: Lab,
  scenarios: readonly SuiteScenario[],
): Promise<string[]> {
  const wrongHashes = new Set<string>();
  for (const published of lab.scenarios) {
    const scenario = instantiateScenario(lab, published);
    const correct = runScenarioSync(scenario);
    const expected = await sha256Hex(correct.dump());
    const add = async (dump: Uint8Array) => {
      const sha256 = await sha256Hex(dump);
      if (sha256 !== expected) wrongHashes.add(sha256);
    };
    await add(scenario.start().dump());
    for (const variant of bugVariantsOf(lab)) await add(dumpWithBug(correct, scenario, variant));
  }
  return scenarios.filter(({ sha256 }) => wrongHashes.has(sha256)).map(({ id }) => id);
}

/** The dump as a string, for use as a Map key. */
function keyOf(dump: Uint8Array): string {
  let key = "";
  for (const byte of dump) key += String.fromCharCode(byte);
  return key;
}

/** Converts the columns of a suite's scenarios to rows by bug. */
export function killsOf(variants: readonly VariantOfBug[], columns: readonly string[]): Kills {
  const kills: Record<string, string[]> = {};
  variants.forEach(({ bug }, index) => {
    kills[bug.id] ??= [];
    kills[bug.id]?.push(columns.map((column) => column[index]).join(""));
  });
  return kills;
}
