import { expect, test } from "vitest";
import { findHypothesis, programWith } from "../../../scripts/support/evidence.ts";
import { withPartialCause } from "../../../src/diagnose/digests/partial_cause.ts";
import { scenarioOfFlags } from "../../../src/labs/define.ts";
import { StateHashes } from "../../../src/labs/digests/state_hashes.ts";
import { paxos } from "../../../src/labs/paxos/index.ts";

const digestsOf = (run) =>
  new StateHashes(run, { runContext: undefined, bytesOf: () => run.digestInput() }).between(0, 400);

/** The bugs named for digests that have Vigna's multiplier until `later` steps after it shows. */
async function findBugs(later: number) {
  const scenario = scenarioOfFlags(paxos, "--seed 4 --nodes 3 --rounds 400 --proposals 20");
  const program = programWith(await findHypothesis(paxos, "bug:vigna-constant/0"));
  const [expected, actual] = [
    await digestsOf(scenario.start()),
    await digestsOf(program(scenario)),
  ];
  const end = actual.findIndex((sha256, step) => sha256 !== expected[step]) + later;
  const states = [...actual.slice(0, end), "0".repeat(64)].map((sha256, step) => ({
    step,
    sha256,
    of: "digest",
    agrees: sha256 === expected[step],
  }));
  const { findings } = await withPartialCause(
    { findings: [], left_out: [], tried: {} },
    scenario,
    states,
  );
  return findings.flatMap(({ bugs }) => bugs.map(({ id }) => id));
}

test("a partial cause needs digests that no other cause reproduces", async () => {
  expect([await findBugs(1), await findBugs(150)]).toEqual([[], ["vigna-constant"]]);
});
