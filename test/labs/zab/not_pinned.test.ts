import { expect, test } from "vitest";
import { simulate, toExpected } from "../../../src/labs/expected.ts";
import { zab } from "../../../src/labs/zab/index.ts";
import { published } from "../../support/scenarios.ts";

/** Checks what the lab's documentation says about gaps in the published hashes (not_pinned). */

test("most seeds give the same dump as a published zab scenario, so the hashes don't pin the seed", async () => {
  for (const { id, parameters } of zab.scenarios) {
    const right = (await toExpected(published(zab, id), simulate(published(zab, id)))).sha256;
    let same = 0;
    for (let seed = 0; seed < 40; seed++) {
      const other = zab.scenario(new Map(Object.entries({ ...parameters, seed: String(seed) })));
      if ((await toExpected(other, simulate(other))).sha256 === right) same++;
    }
    expect(same, id).toBeGreaterThan(20);
  }
});
