import { describe, expect, test } from "vitest";
import { hex } from "../../../src/base/hex.ts";
import { sha256Hex } from "../../../src/base/sha256.ts";
import { utf8Bytes } from "../../../src/base/utf8_bytes.ts";
import { recogniseWrongHash } from "../../../src/diagnose/check/recognise_wrong_hash.ts";
import { recogniseDump, recogniseHash } from "../../../src/diagnose/recognition/recognise.ts";
import { scenarioById } from "../../../src/labs/define.ts";
import { simulate } from "../../../src/labs/expected.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import type { Lab } from "../../../src/labs/lab.ts";
import { paxos } from "../../../src/labs/paxos/index.ts";
import { raft } from "../../../src/labs/raft/index.ts";
import { REGISTRY } from "../../../src/labs/registry.ts";
import { zab } from "../../../src/labs/zab/index.ts";
import { dumpWith } from "../../support/bugs.ts";
import { changedDump } from "../../support/changed_dump.ts";
import { testRows } from "../../support/deep.ts";
import { diagnosisOfDump, expectedOf } from "../../support/diagnoses.ts";
import { published } from "../../support/scenarios.ts";

const reported = async (dump: Uint8Array) => {
  const recognition = await recogniseDump(dump, REGISTRY);
  return (
    recognition && [
      recognition.lab.id,
      recognition.scenario?.id,
      recognition.is_certain,
      recognition.is_right,
    ]
  );
};
const rightOf = (lab: Lab, id: string): Uint8Array => simulate(published(lab, id)).slice();

describe("a dump is recognised", () => {
  testRows(1, [
    ["K02", "vote-ignores-log", 300, false],
    // Less than half of the dump remains, which is too little evidence, so the scenario is a guess.
    ["K03", "commit-any-term", 2200, true],
  ])("if it has a bug and is cut off too: %s, %s", async (id, bug, length, is_guess) => {
    const dump = dumpWith(scenarioById(raft, id), { bug, variant: 0 }).subarray(0, length);
    expect(await recogniseDump(dump, REGISTRY)).toMatchObject({ scenario: { id }, is_guess });
  });

  test.each([
    [zab, "B"],
    [kv, "A"],
    [raft, "F"],
    [paxos, "E"],
  ])("%# by its hash if it is correct", async (lab, id) => {
    expect(await reported(rightOf(lab, id))).toEqual([lab.id, id, true, true]);
  });

  test.each<[Lab, string, string]>([
    [raft, "B", "heartbeat-no-commit"],
    [raft, "F", "big-endian"],
    [raft, "A", "payload-unprefixed"],
    [paxos, "B", "lengths-u64"],
    [zab, "D", "role-u32"],
    [kv, "B", "commit-late"],
  ])("%# by its magic and contents if it is wrong", async (lab, id, bug) => {
    const dump = dumpWith(published(lab, id), { bug, variant: 0 });
    expect(await reported(dump)).toEqual([lab.id, id, true, false]);
  });

  test("with less certainty if its magic is damaged", async () => {
    const dump = rightOf(raft, "B");
    const magic = dump.slice(0, 8);
    dump[6] = 0;
    expect(await reported(dump)).toEqual(["raft", "B", false, false]);
    dump.set(magic.toReversed());
    expect(await reported(dump)).toEqual(["raft", "B", false, false]);
    dump.fill(0, 0, 8);
    expect(await reported(dump)).toEqual(["raft", "B", false, false]);
    dump[8] = 9;
    expect(await reported(dump)).toBeNull();
  });

  test("if it was converted to text", { tags: "deep" }, async () => {
    const dump = rightOf(raft, "B");
    dump[20] = 3;
    expect(await reported(utf8Bytes(hex(dump)))).toEqual(["raft", "B", true, false]);
    const text = `\ufeff${String.fromCharCode(...dump)}\r\n`;
    const wide = new Uint8Array(
      Uint16Array.from(text, (character) => character.charCodeAt(0)).buffer,
    );
    expect(await reported(wide)).toEqual(["raft", "B", true, false]);
  });
});

test("a scenario in which a known bug reproduces the dump beats a more similar one, and alternatives are listed", async () => {
  const dump = dumpWith(scenarioById(raft, "K02"), { bug: "vote-ignores-log", variant: 0 });
  expect(await recogniseDump(dump, REGISTRY)).toMatchObject({
    scenario: { id: "K02" },
    others: [{ id: "T17" }],
    is_guess: false,
  });
});

testRows(
  0,
  [
    ["raft", "K02", "simulation", /HEARTBEAT_TICKS/],
    ["raft", "K04", "simulation", /commit_index/],
    ["paxos", "K05", "misreading", /timer/],
  ] as const,
  { integration: 1 },
)(
  "%s scenario %s is recognised from a mutated run's dump: %s",
  async (id, listed, of, sentence) => {
    const scenario = scenarioById(id === "raft" ? raft : paxos, listed);
    const recognition = await recogniseDump(await changedDump(scenario, of, sentence), REGISTRY);
    expect(recognition).toMatchObject({ is_fitting: true, is_guess: true });
    expect([recognition?.scenario, ...(recognition?.others ?? [])]).toContain(scenario.listed);
  },
);

test("a published scenario is named even if the bug loses all of its commands", async () => {
  const dump = dumpWith(published(zab, "A"), { bug: "no-vote-reply", variant: 0 });
  const recognition = await recogniseDump(dump, REGISTRY);
  expect([recognition?.scenario?.id, recognition?.others?.[0]?.id]).toEqual(["A", "C"]);
});

test("a truncated dump is recognised by its beginning", async () => {
  const recognition = await recogniseDump(rightOf(raft, "B").subarray(0, 900), REGISTRY);
  expect([recognition?.scenario?.id, recognition?.is_guess]).toEqual(["B", false]);
});

test.each<[Lab, Record<string, string>, readonly (readonly [string, number])[]]>([
  [
    raft,
    { seed: "2024", nodes: "4", rounds: "900", proposals: "30" },
    [
      ["nodes", 4],
      ["proposals", 30],
    ],
  ],
  [
    kv,
    { seed: "5", ops: "4000", keys: "300", workload: "default" },
    [
      ["ops", 4000],
      ["keys", 300],
    ],
  ],
])(
  "%# some parameters of an unlisted scenario are inferred from its dump",
  async (lab, given, shown) => {
    const dump = dumpWith(lab.scenario(new Map(Object.entries(given))));
    const recognition = await recogniseDump(dump, REGISTRY);
    expect(recognition).toMatchObject({ lab, scenario: null, is_guess: true });
    expect(recognition?.shown.map(({ name, value }) => [name, value])).toEqual(shown);
  },
);

test.each([
  ["nothing", new Uint8Array()],
  ["zeros", new Uint8Array(400)],
  ["a text", utf8Bytes("DSE is no magic; nor is this a dump of any lab.")],
])("%s isn't recognised", async (_, bytes) => {
  expect(await reported(bytes)).toBeNull();
});

test("the hash of a listed scenario is recognised", async () => {
  const [, B] = raft.scenarios;
  expect((await recogniseHash(B?.sha256 ?? "", REGISTRY))?.scenario).toBe(B);
  expect(await recogniseHash("0".repeat(64), REGISTRY)).toBeNull();
});

test("the hash of a known bug in a published scenario is recognised", async () => {
  const dump = dumpWith(published(zab, "B"), { bug: "role-padded", variant: 0 });
  const recognition = await recogniseWrongHash(await sha256Hex(dump), REGISTRY);
  expect([recognition?.lab.id, recognition?.scenario?.id, recognition?.is_right]).toEqual([
    "zab",
    "B",
    false,
  ]);
});

test("a missing header is recognised", async () => {
  const dump = rightOf(raft, "B").fill(0, 0, 4);
  const { findings } = await diagnosisOfDump(await expectedOf(published(raft, "B")), dump);
  expect(JSON.stringify(findings)).toContain("its header was never written");
});

test("for a wrong dump of another lab, the report only names that lab", async () => {
  const dump = dumpWith(published(raft, "B"), { bug: "heartbeat-no-commit", variant: 0 });
  const { findings } = await diagnosisOfDump(await expectedOf(published(zab, "B")), dump);
  expect(findings).toMatchObject([
    {
      certainty: "likely",
      bug: "wrong-lab",
      explanation: "This is a dump of Raft, probably of scenario B, not of ZAB.",
      evidence: expect.stringContaining("it begins like a raft dump"),
    },
  ]);
});
