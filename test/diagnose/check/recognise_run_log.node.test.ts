import { expect, test } from "vitest";
import { utf8Bytes } from "../../../src/base/utf8_bytes.ts";
import { recogniseRunLog } from "../../../src/diagnose/check/recognise_run_log.ts";
import { streamEventLog } from "../../../src/diagnose/events/events_of_run.ts";
import { computeDigests } from "../../../src/labs/digests/digests.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import type { Lab, Scenario } from "../../../src/labs/lab.ts";
import { raft } from "../../../src/labs/raft/index.ts";
import { REGISTRY } from "../../../src/labs/registry.ts";
import { zab } from "../../../src/labs/zab/index.ts";
import { published, scenarioOfArguments } from "../../support/scenarios.ts";

const reported = async (text: string, of: "digests" | "events") => {
  const recognition = await recogniseRunLog(utf8Bytes(text), of, REGISTRY);
  return recognition && `${recognition.lab.id} ${recognition.scenario?.id}`;
};

test.each<[Lab, string]>([
  [raft, "B"],
  [kv, "A"],
  [zab, "F"],
])(
  "%# digests are recognised by their first lines even if later ones are wrong",
  async (lab, id) => {
    const scenario = published(lab, id);
    const range = { from: 0, until: scenario.steps, stride: 1 };
    const digests: string[] = [];
    for await (const { step, sha256 } of computeDigests(scenario, range)) {
      digests.push(`${step} ${step > 180 ? "0".repeat(64) : sha256.toUpperCase()}\r\n`);
    }
    expect(await reported(digests.join(""), "digests")).toBe(`${lab.id} ${id}`);
    const events = [...streamEventLog(scenario, { from: 0, until: 200 })].join("");
    expect(await reported(events, "events")).toBe(`${lab.id} ${id}`);
  },
);

test("the lab, nodes and rounds of an unlisted scenario are inferred from its digests", async () => {
  const own = { seed: "11", nodes: "3", rounds: "600", proposals: "4" };
  const scenario = raft.scenario(new Map(Object.entries(own)));
  const recognition = await recogniseRunLog(await digestsTo(scenario, 600), "digests", REGISTRY);
  expect(recognition).toMatchObject({ lab: raft, scenario: null });
  expect(recognition?.shown.map(({ name, value }) => [name, value])).toEqual([
    ["nodes", 3],
    ["rounds", 600],
  ]);
});

test("truncated digests are recognised", async () => {
  const recognition = await recogniseRunLog(
    await digestsTo(published(raft, "B"), 700),
    "digests",
    REGISTRY,
  );
  expect(recognition?.scenario?.id).toBe("B");
});

test("a log without a correct line isn't recognised, even if its length fits", async () => {
  const only = [REGISTRY[0]] as const;
  const length = published(zab, "B").steps;
  const digests = Array.from({ length }, (_, step) => `${step} ${"0".repeat(64)}\n`).join("");
  expect(await recogniseRunLog(utf8Bytes(digests), "digests", only)).toBeNull();
  expect(await recogniseRunLog(utf8Bytes('{"kind":"sent"}\n'), "events", only)).toBeNull();
});

async function digestsTo(scenario: Scenario, until: number): Promise<Uint8Array> {
  let text = "";
  for await (const { step, sha256 } of computeDigests(scenario, { from: 0, until, stride: 1 })) {
    text += `${step} ${sha256}\n`;
  }
  return utf8Bytes(text);
}

test("a shared timer event doesn't identify a lab", async () => {
  const run = scenarioOfArguments(raft, "--seed 2 --nodes 3 --rounds 300 --proposals 3");
  const events = [...streamEventLog(run, { from: 0, until: 300 })].join("");
  expect(await reported(events.slice(0, events.indexOf("\n") + 1), "events")).toBeNull();
  expect((await reported(events, "events")) ?? "").not.toContain("paxos");
});

test("other text isn't recognised", async () => {
  expect(await reported('{"kind":"sent"}\n', "events")).toBeNull();
  expect(await reported(`0 ${"0".repeat(64)}\n`, "digests")).toBeNull();
});

test("events are recognised even if the first one is a tick late", async () => {
  const scenario = published(raft, "A");
  const late = [...streamEventLog(scenario, { from: 0, until: 300 })]
    .join("")
    .replace(/"tick":(\d+)/g, (_, tick) => `"tick":${Number(tick) + 1}`);
  expect(await reported(late, "events")).toBe("raft A");
});
