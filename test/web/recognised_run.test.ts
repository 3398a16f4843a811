import { expect, test } from "vitest";
import { listedScenarios, scenarioById } from "../../src/labs/define.ts";
import { raft } from "../../src/labs/raft/index.ts";
import { firstOf } from "../../src/report/page_url.ts";
import { recognisedRun } from "../../src/web/engine/recognised_run.ts";
import { dumpWith } from "../support/bugs.ts";
import { changedDump } from "../support/changed_dump.ts";

const listed = (scenario: string) => ({ ...firstOf("raft"), scenario });
const recognised = (dump: Uint8Array, likely: object | null, awaited: string | null) =>
  recognisedRun({ dump, sha256: null, listing: null, likely: likely as never, awaited });
/** No known bug gives this. */
const wrongIn = (id: string) => dumpWith(scenarioById(raft, id)).with(16, 7).with(24, 9);

test("a dump of an unknown run may be from every listed scenario with its number of nodes", async () => {
  const found = await recognised(wrongIn("C"), null, null);
  const three = listedScenarios(raft).filter(({ parameters }) => parameters.nodes === "3");
  expect(found).toMatchObject({ is_guess: true, possible: three.map(({ id }) => id) });
});

test("a dump is taken as that of the scenario that the page has asked for", async () => {
  const found = await recognised(wrongIn("C"), listed("A"), "E");
  expect(found).toMatchObject({ subject: { scenario: "E" }, is_guess: false, is_right: false });
});

test("of several scenarios in which a single change gives the dump, the asked one is taken", async () => {
  const dump = await changedDump(scenarioById(raft, "E"), "simulation", /out of `seed\.lo \^ id`/);
  const unasked = await recognised(dump, null, null);
  const [first, other = null] = [unasked?.subject.scenario ?? "", ...(unasked?.others ?? [])];
  expect([unasked?.is_fitting, other]).toEqual([true, expect.any(String)]);
  const found = await recognised(dump, listed(first), other);
  expect(found).toMatchObject({ subject: { scenario: other }, is_guess: false });
  expect(found?.others).toContain(first);
});

test("it isn't taken if it has other nodes, or is of the earlier run again", {
  tags: "deep",
}, async () => {
  const own = { seed: "5", nodes: "3", rounds: "700", proposals: "2" };
  const right = dumpWith(raft.scenario(new Map(Object.entries(own))));
  const found = [
    await recognised(wrongIn("C"), listed("A"), "B"),
    await recognised(wrongIn("C"), listed("C"), "E"),
    await recognised(right, { ...firstOf("raft"), parameters: own }, "A"),
  ];
  expect(found.map((one) => one?.is_guess)).toEqual([true, true, true]);
});
