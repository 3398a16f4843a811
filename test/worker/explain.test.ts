import { describe, expect, test } from "vitest";
import { finalHashOf, hashRun } from "../../scripts/support/evidence.ts";
import { type ExplainResponse, explainResponseSchema } from "../../src/exam/explain_schema.ts";
import { instantiateScenario, listedScenarios } from "../../src/labs/define.ts";
import { findLab, LABS } from "../../src/labs/index.ts";
import type { RunOptions } from "../../src/labs/lab.ts";
import { type ProblemBody, post } from "./client.ts";

const JSON_TYPE = { "Content-Type": "application/json" };
const ZERO = "0".repeat(64);

async function explained(lab: string, observations: unknown): Promise<ExplainResponse> {
  const body = JSON.stringify({ observations });
  const response = await post(`/v1/labs/${lab}/explain`, body, JSON_TYPE);
  expect(response.status).toBe(200);
  return explainResponseSchema.parse(await response.json());
}

/** Acts as a client: runs the scenarios that /explain asks for, and resends all results so far. */
async function conversation(labId: string, options: RunOptions): Promise<ExplainResponse> {
  const lab = findLab(labId);
  const seen = new Map<string, object>();
  let answer = await explained(labId, []);
  for (let i = 0; i < 6 && answer.next !== null; i++) {
    const { ask, scenarios } = answer.next;
    for (const { scenario: id, query } of scenarios) {
      const scenario = lab.scenario(new Map(Object.entries(query)));
      const { dump_sha256, digests_sha256, digests } = await hashRun(scenario.start(options));
      seen.set(scenario.flags, {
        ...(id === null ? { parameters: query } : { scenario: id }),
        sha256: dump_sha256,
        digests_sha256,
        digests: ask === "listings" ? digests : null,
      });
    }
    answer = await explained(labId, [...seen.values()]);
  }
  return answer;
}

describe("explain", () => {
  test.each(LABS)("asks for every scenario of the suites of $id first", async (lab) => {
    const { status, next } = await explained(lab.id, []);
    expect(status).toBe("ask");
    expect(next?.ask).toBe("hashes");
    const ids = listedScenarios(lab).map(({ id }) => id);
    expect(next?.scenarios.map(({ scenario }) => scenario)).toEqual(ids);
  });

  test("finds two bugs in a program", {
    tags: "deep",
  }, async () => {
    const bugs = ["kind-two-deletes", "draws-on-demand"].map((bug) => ({ bug, variant: 0 }));
    const { status, explanations, first_wrong, page } = await conversation("kv", { bugs });
    expect(status).toBe("explained");
    const named = explanations.map(({ changes }) => changes.map(({ bug }) => bug).sort());
    expect(named).toContainEqual(["draws-on-demand", "kind-two-deletes"]);
    expect(first_wrong?.account).not.toBeNull();
    expect(page).toMatch(/^https:\/\/oracle\.test\/#explore\?lab=kv&/);
  });

  test("asks only for the new scenarios, given observations saved before a suite grew", {
    tags: "deep",
  }, async () => {
    const kv = findLab("kv");
    const suite = kv.suites.at(-1);
    const bugs = [{ bug: "kind-two-deletes", variant: 0 }];
    const saved = suite?.scenarios.slice(0, -2).map(async (listed) => {
      const run = instantiateScenario(kv, listed).start({ bugs });
      return { scenario: listed.id, sha256: await finalHashOf(run) };
    });
    const body = JSON.stringify({ observations: await Promise.all(saved ?? []) });
    const response = await post("/v1/labs/kv/explain", body, JSON_TYPE);
    const scenarios = suite?.scenarios.slice(-2).map(({ id }) => ({ scenario: id }));
    expect(await response.json()).toMatchObject({ next: { scenarios } });
  });

  test("tries the timer constants that an event log suggested", { tags: "deep" }, async () => {
    const raft = findLab("raft");
    const misreading = "timers-50-200-200";
    const seen = listedScenarios(raft).map(async (listed) => {
      const run = instantiateScenario(raft, listed).start({ misreading });
      return { scenario: listed.id, sha256: await finalHashOf(run) };
    });
    const timer_fits = ["timers-50-200-150", misreading];
    const body = JSON.stringify({ observations: await Promise.all(seen), timer_fits });
    const response = await post("/v1/labs/raft/explain", body, JSON_TYPE);
    expect(await response.json()).toMatchObject({
      explanations: [{ changes: [{ changes: [{ id: misreading }] }] }],
    });
  });

  test("rejects impossible timer constants", async () => {
    const body = JSON.stringify({ observations: [], timer_fits: ["timers-50-150-0"] });
    const response = await post("/v1/labs/raft/explain", body, JSON_TYPE);
    expect(response.status).toBe(400);
    expect(await response.text()).toContain("/timer_fits/0");
  });

  test("finds nothing wrong in a correct program", async () => {
    const { status, first_wrong, next } = await conversation("kv", {});
    expect({ status, first_wrong, next }).toEqual({
      status: "right",
      first_wrong: null,
      next: null,
    });
  });

  test("leaves the scenarios that only prove a cause to the details", {
    tags: "integration",
  }, async () => {
    const kv = findLab("kv");
    const observations = [];
    for (const listed of listedScenarios(kv)) {
      const run = instantiateScenario(kv, listed).start({
        bugs: [{ bug: "kind-two-deletes", variant: 0 }],
      });
      observations.push({ scenario: listed.id, sha256: (await hashRun(run)).dump_sha256 });
    }
    const { next } = await explained("kv", observations);
    const render = async (query: string) =>
      (
        await post(
          `/v1/labs/kv/explain?format=text${query}`,
          JSON.stringify({ observations }),
          JSON_TYPE,
        )
      ).text();
    const [{ query, command }] = next.scenarios;
    const short = await render("");
    expect(short).toContain(`Proving the cause takes ${next.scenarios.length} new scenarios`);
    expect(short).toContain("assay explain --lab kv --program ./YOUR_PROGRAM\n");
    expect(short).not.toContain(command);
    expect(await render("&details=1")).toContain(`${JSON.stringify(query)}  ${command}\n`);
  });

  test("says that correct hashes haven't tested the heal, until a run stops at it", async () => {
    const kv = findLab("kv");
    const observations = listedScenarios(kv).map(({ id, sha256 }) => ({ scenario: id, sha256 }));
    const body = JSON.stringify({ observations });
    const text = await (await post("/v1/labs/kv/explain?format=text", body, JSON_TYPE)).text();
    expect(text).toMatch(/^ +untested +heal\(\) was only partly tested/m);
    expect(text).toContain(
      "To test heal(), also send a follower's output (--replica) from a run with --stop heal.",
    );
    expect(await explained("kv", observations)).toMatchObject({
      status: "right",
      untested_heal: { followers_seen: "later", needs_flags: ["--stop heal"] },
    });

    const parameters = { seed: "1", ops: "40", keys: "4", workload: "partition" };
    const stopped = { ...parameters, replica: "3", stop: "heal" };
    const run = kv.scenario(new Map(Object.entries(stopped))).start({});
    const follower = { parameters: stopped, sha256: (await hashRun(run)).dump_sha256 };
    const tested = await explained("kv", [...observations, follower]);
    expect([tested.status, tested.untested_heal]).toEqual(["right", undefined]);
    expect((await explained("kv", [])).untested_heal).toBeUndefined();
  });

  test.each([
    ["text", "text/plain; charset=utf-8", /^OPEN {2}more output is needed/],
    ["markdown", "text/markdown; charset=utf-8", /^## OPEN {2}more output is needed/],
  ])("answers as %s", async (format, type, begin) => {
    const response = await post(`/v1/labs/zab/explain?format=${format}`, '{"observations":[]}');
    expect(response.headers.get("Content-Type")).toBe(type);
    expect(await response.text()).toMatch(begin);
  });

  test.each([
    [[{ scenario: "NOSUCH", sha256: ZERO }], "/observations/0", "expected one of A, "],
    [[{ scenario: "A", sha256: "zz" }], "/observations/0/sha256", "expected"],
    [
      [{ scenario: "A", parameters: { ops: "1" }, sha256: null }],
      "/observations/0",
      "ops can't be combined",
    ],
    [
      [{ scenario: "A", sha256: null, digests: [ZERO] }],
      "/observations/0",
      "for each of the 500 operations",
    ],
    [
      [
        { scenario: "A", sha256: null },
        { scenario: "A", sha256: null },
      ],
      "/observations/1",
      "send each scenario once",
    ],
  ])("rejects %j, with a pointer to it", async (observations, pointer, why) => {
    const response = await post("/v1/labs/kv/explain", JSON.stringify({ observations }), JSON_TYPE);
    const { code, errors } = await response.json<ProblemBody>();
    expect(code).toBe("invalid-body");
    expect(errors[0]?.pointer).toBe(pointer);
    expect(errors[0]?.detail).toContain(why);
  });

  test("rejects observations that exceed the simulation limit", async () => {
    const parameters = { seed: "1", nodes: "3", proposals: "1" };
    const observations = ["1999998", "1999999"].map((rounds) => ({
      parameters: { ...parameters, rounds },
      sha256: ZERO,
    }));
    const response = await post(
      "/v1/labs/zab/explain",
      JSON.stringify({ observations }),
      JSON_TYPE,
    );
    expect((await response.json<ProblemBody>()).code).toBe("work-limit-exceeded");
  });

  test("rejects observations that exceed the hashing limit", { tags: "deep" }, async () => {
    const parameters = { seed: "1", ops: "1000000", keys: "4294967295", workload: "default" };
    const body = JSON.stringify({
      observations: [{ parameters, sha256: null, digests_sha256: ZERO }],
    });
    const response = await post("/v1/labs/kv/explain", body, JSON_TYPE);
    const { code, errors } = await response.json<ProblemBody>();
    expect(code).toBe("work-limit-exceeded");
    expect(errors[0]?.detail).toContain("bytes to hash");
  });

  test("also accepts the parameters of a scenario in a suite", async () => {
    const [first] = listedScenarios(findLab("kv"));
    if (first === undefined) throw new Error("the lab has no suite");
    const scenario = instantiateScenario(findLab("kv"), first);
    const parameters = Object.fromEntries(scenario.query);
    const { seen } = await explained("kv", [{ parameters, sha256: ZERO }]);
    expect(seen).toEqual({ scenarios: 1, wrong_scenarios: 1, whole: 0 });
  });
});
