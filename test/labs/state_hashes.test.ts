import { expect, test } from "vitest";
import { sha256Hex } from "../../src/base/sha256.ts";
import { instantiateScenario } from "../../src/labs/define.ts";
import { StateHashes } from "../../src/labs/digests/state_hashes.ts";
import { simulate } from "../../src/labs/expected.ts";
import { LABS } from "../../src/labs/index.ts";

test.each(LABS)(
  "hashing a run of $id frees every state but the last, however small",
  async (lab) => {
    const scenario = instantiateScenario(lab, lab.scenarios[0]);
    const states = new Set<Uint8Array>();
    const hashes = new StateHashes(scenario.start(), {
      runContext: undefined,
      bytesOf(run) {
        const state = run.dump();
        states.add(state);
        return state;
      },
    });
    const all = await hashes.between(0, scenario.steps);
    expect(all.at(-1)).toBe(await sha256Hex(simulate(scenario)));
    expect(states.size).toBeGreaterThan(1);
    expect([...states].filter(({ length }) => length > 0)).toEqual([[...states].at(-1)]);
  },
);
