/**
 * `node scripts/measure/held_out.ts [LAB]` compares the `basic` suite with random scenarios that
 * its search hasn't seen. Both use only published flags and final hashes. It lists every wrong
 * program that only the random scenarios catch. A program that crashes or hits the work limit
 * counts as caught. Options:
 *   --count N: how many scenarios (5000).
 *   --seed N: draws other scenarios (1).
 *   --alone: runs each mutation alone, so that none can mask another. Much slower.
 */
import { parseArgs } from "node:util";
import { buildMutants } from "../../src/build/build_mutants.ts";
import { basicScenarios, instantiateScenario } from "../../src/labs/define.ts";
import { LABS } from "../../src/labs/index.ts";
import { compareWithRandom } from "../suites/basic/held_out.ts";
import { TARGET_KINDS, type Target } from "../suites/basic/targets.ts";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    count: { type: "string", default: "5000" },
    seed: { type: "string", default: "1" },
    alone: { type: "boolean" },
  },
});
const labs = LABS.filter(({ id }) => positionals.every((name) => name === id));
if (labs.length === 0 || ![values.count, values.seed].every((text) => /^\d{1,9}$/.test(text))) {
  const ids = LABS.map(({ id }) => id).join("|");
  console.error(
    `usage: node scripts/measure/held_out.ts [${ids}] [--count N] [--seed N] [--alone]`,
  );
  process.exit(2);
}

function describeCounts(targets: readonly Target[]): string {
  return TARGET_KINDS.map(
    (kind) => `${targets.filter((target) => target.kind === kind).length} ${kind}s`,
  ).join(", ");
}

await buildMutants();
for (const lab of labs) {
  const suite = basicScenarios(lab).map((listed) => instantiateScenario(lab, listed));
  const { caught, missed } = await compareWithRandom(lab, suite, {
    count: Number(values.count),
    seed: Number(values.seed),
    ...(values.alone && { groupSize: 1 }),
  });
  console.log(`${lab.id}: basic catches ${describeCounts(caught)}`);
  console.log(`${lab.id}: ${values.count} random scenarios catch ${missed.size} more`);
  for (const [{ id }, scenarios] of missed) {
    console.log(`  ${id}, in ${scenarios.length} of them: ${scenarios[0]?.flags}`);
  }
}
