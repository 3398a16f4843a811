import { expect, test } from "vitest";
import { scenarioSchema } from "../../src/api/labs/documents.ts";
import { sha256Hex } from "../../src/base/sha256.ts";
import { loadAutoSuite } from "../../src/exam/plan/auto_suite.ts";
import { raft } from "../../src/labs/raft/index.ts";
import { call, dumpOf, getJson, post } from "./client.ts";

const { listed, scenario } = (await loadAutoSuite(raft)).cases.find(
  ({ name }) => name === "raft/R042",
);
const { sha256, size_bytes } = listed;
const PARAMETERS = new URLSearchParams(scenario.query);
const JSON_BODY = { "Content-Type": "application/json" };

test.each(["expected", "digests", "events", "trace", "episodes"])(
  "%s gives the same response for a case name as for its parameters",
  async (route) => {
    const answers = [];
    for (const query of [PARAMETERS, "scenario=R042", "scenario=raft/R042"]) {
      const response = await call(`/v1/labs/raft/${route}?${query}`);
      answers.push([response.status, await sha256Hex(await response.bytes())]);
    }
    expect(answers).toEqual(Array(3).fill([200, answers[0][1]]));
  },
);

test("verify accepts a case name from the auto suite, and tells correct dumps from wrong ones", async () => {
  const dump = await dumpOf("raft", "scenario=R042");
  const verdictOn = async (body) =>
    (await (await post("/v1/labs/raft/verify?scenario=R042", body)).json()).verdict;
  expect([await verdictOn(dump), await verdictOn(dump.with(16, 99))]).toEqual([
    "match",
    "mismatch",
  ]);
});

test("explain accepts a case name in an observation", async () => {
  const body = JSON.stringify({ observations: [{ scenario: "R042", sha256 }] });
  const response = await post("/v1/labs/raft/explain", body, JSON_BODY);
  expect(await response.json()).toMatchObject({ seen: { scenarios: 1, wrong_scenarios: 0 } });
});

test("/scenarios/ID describes a case in the auto suite, and is 404 for an unknown name", async () => {
  expect(scenarioSchema.parse(await getJson("/v1/labs/raft/scenarios/R042"))).toMatchObject({
    id: "R042",
    command: scenario.command,
    sha256,
    size_bytes,
    digests_sha256: null,
  });
  expect(await getJson("/v1/labs/raft/scenarios/R061", 404)).toMatchObject({ code: "not-found" });
});

test("MCP's expected tool accepts a case name", async () => {
  const params = { name: "expected", arguments: { lab: "raft", scenario: "R042" } };
  const body = JSON.stringify({ jsonrpc: "2.0", id: 1, method: "tools/call", params });
  const headers = { ...JSON_BODY, Accept: "application/json, text/event-stream" };
  expect(await (await post("/mcp", body, headers)).text()).toContain(sha256);
});
