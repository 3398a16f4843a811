import { describe, expect, test } from "vitest";
import { LIMITS } from "../../src/base/limits.ts";
import { LABS } from "../../src/labs/index.ts";
import { eventsReportSchema } from "../../src/report/runs/events_report.ts";
import { integrationRows } from "../support/deep.ts";
import { call, getJson, type ProblemBody, post } from "./client.ts";

describe("the events of a run", () => {
  test.each(LABS.map(({ id }) => [id]))("of %s are NDJSON with an ETag", async (id) => {
    const path = `/v1/labs/${id}/events?scenario=A&from=100&until=400`;
    const response = await call(path);
    expect(response.headers.get("Content-Type")).toBe("application/x-ndjson");
    const text = await response.text();
    expect(text.endsWith("\n")).toBe(true);
    const lines = text
      .trimEnd()
      .split("\n")
      .map((line) => JSON.parse(line));
    expect(lines.length).toBeGreaterThan(10);
    for (const { kind, tick } of lines) {
      expect(typeof kind).toBe("string");
      expect(tick >= 100 && tick < 400).toBe(true);
    }
    const headers = { "If-None-Match": response.headers.get("ETag") ?? "" };
    expect((await call(path, { headers })).status).toBe(304);
  });

  test.each([
    ["scenario=A&until=1001", "until", "at most 1000"],
    ["scenario=A&from=3&until=2", "from", "from (3) must not be greater than until (2)"],
    ["scenario=A&stride=2", "stride", "not a parameter here"],
    ["scenario=A&after=3", "after", "not a parameter here"],
  ])("are rejected for %s", async (query, parameter, words) => {
    const { errors } = await getJson<ProblemBody>(`/v1/labs/zab/events?${query}`, 400);
    expect(errors[0]).toMatchObject({ parameter });
    expect(errors[0]?.detail).toContain(words);
  });

  test("are rejected if there are too many, with the next range to ask for", async () => {
    const query = "seed=1&ops=200000&keys=2&workload=default";
    const problem = await getJson<ProblemBody>(`/v1/labs/kv/events?${query}`, 400);
    expect(problem).toMatchObject({ code: "work-limit-exceeded" });
    expect(problem.detail).toContain("exceeds 100000 events");
    expect(problem.detail).toContain("set until to at most 100000");
    const rest = await call(`/v1/labs/kv/events?${query}&from=199999`);
    expect((await rest.text()).match(/\n/g)).toHaveLength(1);
  });
});

describe("a submitted event log", () => {
  const path = (id: string, query: string) => `/v1/labs/${id}/events/verify?${query}`;
  const eventsOf = async (id: string, query: string): Promise<string> =>
    (await call(`/v1/labs/${id}/events?${query}`)).text();

  test.each(LABS.map(({ id }) => [id]))(
    "matches if it is correct for %s, whole or in part",
    async (id) => {
      for (const query of ["scenario=A", "scenario=A&from=100&until=300"]) {
        const response = await post(path(id, query), await eventsOf(id, query));
        expect(response.headers.get("Assay-Verdict")).toBe("match");
        expect(response.headers.get("Cache-Control")).toBe("no-store");
        const report = eventsReportSchema.parse(await response.json());
        expect(report).toMatchObject({ lab: id, verdict: "match", first_difference: null });
      }
    },
  );

  integrationRows(
    1,
    LABS.map(({ id }) => [id]),
  )("of %s that lacks a line gets a report of that line, as JSON and as text", async (id) => {
    const lines = (await eventsOf(id, "scenario=B")).split("\n");
    const wrong = lines.toSpliced(50, 1).join("\n");
    const response = await post(path(id, "scenario=B&fail=0"), wrong);
    expect(response.status).toBe(200);
    const report = eventsReportSchema.parse(await response.json());
    expect(report).toMatchObject({
      verdict: "mismatch",
      listing: { agreeing_lines: 50 },
      first_difference: { line: 51, expected: JSON.parse(lines[50] as string) },
    });
    const failing = await post(path(id, "scenario=B&format=text"), wrong);
    expect(failing.status).toBe(422);
    expect(await failing.text()).toContain(`MISMATCH  ${id} scenario B: line 51`);
  });

  test("may be compressed", async () => {
    const text = await eventsOf("zab", "scenario=A");
    const gzip = new Response(text).body?.pipeThrough(new CompressionStream("gzip"));
    const body = await new Response(gzip).arrayBuffer();
    const response = await post(path("zab", "scenario=A"), body, { "Content-Encoding": "gzip" });
    expect(response.headers.get("Assay-Verdict")).toBe("match");
  });

  test.each([
    ["{}\n", 0, "line 1 has kind (none)"],
    ["x".repeat(10_000), 0, "line 1 has more than 4096 bytes"],
    ["\u00e9\n", 0, "line 1 has a non-ASCII byte"],
  ])("with an invalid line is rejected: %j", async (body, offset, words) => {
    const response = await post(path("zab", "scenario=A"), body);
    expect(response.status).toBe(400);
    const { code, errors } = await response.json<ProblemBody>();
    expect(code).toBe("invalid-body");
    expect(errors[0]).toMatchObject({ offset });
    expect(errors[0]?.detail).toContain(words);
  });

  // event_comparator.test.ts has a quick test of the same limit.
  test("with too many lines is rejected", { tags: "deep" }, async () => {
    const line = JSON.stringify({ kind: "timer", tick: 0, node: 0, timer: "election" });
    const body = `${line}\n`.repeat(LIMITS.verified_events + 1);
    const response = await post(path("zab", "scenario=A"), body);
    expect((await response.json<ProblemBody>()).detail).toContain("from and until");
  });

  test.each([
    ["scenario=A&stride=2", "stride"],
    ["scenario=A&until=1001", "until"],
    ["scenario=A&after=3", "after"],
  ])("is rejected for %s", async (query, parameter) => {
    const response = await post(path("zab", query), "");
    expect((await response.json<ProblemBody>()).errors[0]).toMatchObject({ parameter });
  });
});
