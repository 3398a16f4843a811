import * as fc from "fast-check";
import { expect, test } from "vitest";
import { LABS } from "../../src/labs/index.ts";
import { sampled } from "../support/deep.ts";
import { checkEveryStep } from "../support/invariants.ts";
import { anyScenario } from "../support/random.ts";
import { published } from "../support/scenarios.ts";

for (const lab of LABS) {
  sampled(`the invariants of ${lab.id} hold after every step of random scenarios`, 300, (samples) =>
    fc.assert(
      fc.property(anyScenario(lab), (scenario) => void checkEveryStep(scenario)),
      samples,
    ),
  );
}

test.each(LABS)("every violation in $id names an existing invariant", (lab) => {
  const ids = lab.invariants.map(({ id }) => id);
  expect(ids.length).toBeGreaterThan(0);
  const reported = new Set<string>();
  for (const { id } of lab.scenarios) {
    for (const bug of lab.bugs) {
      if (bug.kind !== "protocol") continue;
      const scenario = published(lab, id);
      const run = scenario.start({ bugs: [{ bug: bug.id, variant: 0 }], message_limit: 100_000 });
      for (let step = 0; step < Math.min(run.steps, 300); step++) {
        run.step();
        for (const [broken] of run.violations()) reported.add(broken);
      }
    }
  }
  expect([...reported].filter((id) => !ids.includes(id))).toEqual([]);
});
