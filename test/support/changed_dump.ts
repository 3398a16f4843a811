import { areEqual } from "../../src/base/bytes.ts";
import {
  hypothesesOf,
  type MutationDescription,
} from "../../src/diagnose/hypotheses/hypotheses.ts";
import type { Scenario } from "../../src/labs/lab.ts";
import { dumpWith } from "./bugs.ts";

/**
 * The wrong dump of the first mutation of kind `of` whose description matches `sentence`. Skips
 * mutations that equal a known bug.
 */
export async function changedDump(
  scenario: Scenario,
  of: MutationDescription["of"],
  sentence: RegExp,
): Promise<Uint8Array> {
  const expected = dumpWith(scenario);
  for (const change of (await hypothesesOf(scenario.lab)).changes) {
    if (change.part.of !== of || change.bugs.length > 0) continue;
    if (of === "simulation" && change.precomputedOutcome(scenario.listed?.id ?? "") !== "d")
      continue;
    if (!(await change.describe()).some((mutation) => sentence.test(mutation.sentence))) continue;
    const run = change.start(scenario);
    if (run === null) continue;
    while (run.step_index < run.steps) run.step();
    if (!areEqual(run.dump(), expected)) return run.dump();
  }
  throw new Error(`no change of the ${of} matches ${sentence}`);
}
