import { describe, expect, test } from "vitest";
import { reportSchema } from "../../src/report/schema.ts";
import { testRows } from "../support/deep.ts";
import { publishedDigests } from "../support/published_digests.ts";
import { call, dumpOf, getJson, type ProblemBody, post } from "./client.ts";

const OF_A = (await publishedDigests("zab", "A")).split("\n");

describe("the digests of a run", () => {
  testRows(1, [
    ["zab", "A"],
    ["kv", "B"],
  ])("are complete for %s %s", async (lab, id) => {
    const response = await call(`/v1/labs/${lab}/digests?scenario=${id}`);
    expect(response.headers.get("Content-Type")).toBe("text/plain; charset=utf-8");
    expect(await response.text()).toBe(await publishedDigests(lab, id));
  });

  test("may have a range, and are NDJSON by format or Accept", async () => {
    const path = "/v1/labs/zab/digests?scenario=A&from=10&until=20&stride=4";
    const expected = [10, 14, 18].map((step) => {
      const [, sha256] = (OF_A[step] as string).split(" ");
      return JSON.stringify({ step, sha256 });
    });
    for (const init of [{ headers: { Accept: "application/x-ndjson" } }, {}]) {
      const suffix = "headers" in init ? "" : "&format=ndjson";
      const response = await call(path + suffix, init);
      expect(response.headers.get("Content-Type")).toBe("application/x-ndjson");
      expect(await response.text()).toBe(`${expected.join("\n")}\n`);
    }
  });

  test("may be checked with a stride", async () => {
    const query = "scenario=A&from=3&until=90&stride=7";
    const digests = await call(`/v1/labs/zab/digests?${query}`);
    const response = await post(`/v1/labs/zab/digests/verify?${query}`, await digests.text());
    const { verdict, part } = await response.json();
    expect([verdict, part]).toEqual(["match", { from: 3, until: 90, stride: 7 }]);
  });

  test("are empty for an empty range, with an ETag", async () => {
    const response = await call("/v1/labs/zab/digests?scenario=A&from=7&until=7");
    expect(await response.text()).toBe("");
    const etag = response.headers.get("ETag") ?? "";
    const again = await call("/v1/labs/zab/digests?scenario=A&from=7&until=7", {
      headers: { "If-None-Match": etag },
    });
    expect(again.status).toBe(304);
  });

  test.each([
    ["scenario=A&until=1001", "until", "at most 1000"],
    ["scenario=A&from=9&until=8", "from", "must not be greater than until"],
    ["scenario=A&stride=0", "stride", "1 .. 4294967295"],
    ["scenario=A&stride=0", "stride", "1 .. 4294967295"],
    ["scenario=A&step=2", "step", "not a parameter here"],
    ["scenario=A&stride=2&stride=2", "stride", "2 times"],
    ["scenario=A&after=5", "after", "not a parameter here"],
    ["seed=1&nodes=3&rounds=20001&proposals=0", "until", "more than 20000 digests"],
  ])("are rejected for %s", async (query, parameter, words) => {
    const problem = await getJson<ProblemBody>(`/v1/labs/zab/digests?${query}`, 400);
    expect(problem.errors[0]).toMatchObject({ parameter });
    expect(problem.errors[0]?.detail).toContain(words);
  });

  test("are rejected if there are too many bytes to hash", { tags: "deep" }, async () => {
    const query = "seed=1&nodes=9&rounds=20000&proposals=2000";
    const problem = await getJson<ProblemBody>(`/v1/labs/zab/digests?${query}`, 400);
    expect(problem).toMatchObject({ code: "work-limit-exceeded" });
    expect(problem.detail).toContain("bytes to hash");
    expect(problem.errors[0]).toMatchObject({ parameter: "until" });
    const { detail } = problem.errors[0] as { detail: string };
    const until = /use until <= (\d+)/.exec(detail)?.[1];
    expect((await call(`/v1/labs/zab/digests?${query}&until=${until}`)).status).toBe(200);
  });
});

describe("the state after a step", () => {
  test("has that step's digest", async () => {
    for (const step of [0, 1, 400, 999]) {
      const response = await call(`/v1/labs/zab/expected?scenario=A&after=${step}&format=text`);
      expect(`${step} ${await response.text()}`).toBe(OF_A[step]);
    }
  });

  test("counts as computed, even after the last step of a published scenario", async () => {
    const whole = await getJson<{ sha256: string }>("/v1/labs/zab/expected?scenario=A");
    const last = await getJson("/v1/labs/zab/expected?scenario=A&after=999");
    expect(last).toMatchObject({
      after: 999,
      scenario: "A",
      provenance: "computed",
      sha256: whole.sha256,
    });
  });

  test("can be compared with a dump", async () => {
    const path = "/v1/labs/kv/verify?scenario=B&after=700";
    const dump = await dumpOf("kv", "scenario=B&after=700");
    const right = reportSchema.parse(await (await post(path, dump)).json());
    expect(right).toMatchObject({ verdict: "match", after: 700, scenario: "B" });
    const final = reportSchema.parse(
      await (await post(path, await dumpOf("kv", "scenario=B"))).json(),
    );
    expect(final.first_divergence).toMatchObject({ field: "commit_index", expected_value: "701" });
    expect(final.reproduce).toMatchObject({
      program:
        "kvctl --seed 7 --ops 2000 --keys 128 --scenario partition --dump-after 700 > dump.bin",
      curl: expect.stringContaining("verify?scenario=B&after=700&format=text"),
    });
    const text = await (await post(`${path}&format=text`, new Uint8Array(1))).text();
    expect(text).toContain(", after operation 700\n");
  });

  test.each([
    ["scenario=A&after=1000", "a tick in 0 .. 999"],
    ["scenario=A&after=-1", "a tick in 0 .. 999"],
    ["seed=1&nodes=1&rounds=0&proposals=0&after=0", "the run has no tick"],
    ["after=3", "missing scenario"],
  ])("is rejected for %s", async (query, words) => {
    const problem = await getJson<ProblemBody>(`/v1/labs/zab/expected?${query}`, 400);
    expect(problem.detail).toContain(words);
  });

  test("is rejected with the lab's term for a step, such as operation", async () => {
    const path = "/v1/labs/kv/expected?scenario=A&after=999999999";
    const { detail } = await getJson<ProblemBody>(path, 400);
    expect(detail).toContain("expected an operation in 0 .. ");
  });

  test("has an annotated dump", async () => {
    const response = await (
      await call("/v1/labs/zab/expected/annotated?scenario=D&after=40")
    ).text();
    expect(response).toContain("nodes[0].history_len = 1");
  });
});

test("the report on empty digests says that they are empty", async () => {
  const response = await call("/v1/labs/zab/digests/verify?scenario=A&format=text", {
    method: "POST",
    body: "",
  });
  expect(await response.text()).toMatch(/^TRUNCATED .*: the digests are empty\n/);
});
