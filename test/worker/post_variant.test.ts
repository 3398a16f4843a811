import { describe, expect, test } from "vitest";
import { call, type ProblemBody, post } from "./client.ts";

const PATH = "/v1/labs/zab/expected";
const FORM = { "Content-Type": "application/x-www-form-urlencoded" };
const JSON_TYPE = { "Content-Type": "application/json" };
const QUERY = "seed=1&nodes=5&rounds=300&proposals=9&partition=0,1";

/** Every link in the largest cluster. Together with `OUTAGES`, this is too long for a URL. */
const LINKS = Array.from({ length: 64 * 64 }, (_, i) => [i >> 6, i & 63])
  .filter(([src, dst]) => src !== dst)
  .join();
const OUTAGES = Array.from({ length: 2_000 }, (_, i) => [i, i + 1, 0, 1]).join();

describe("a scenario sent in the body", () => {
  test.each([
    ["a form", FORM, QUERY],
    ["JSON", JSON_TYPE, JSON.stringify(Object.fromEntries(new URLSearchParams(QUERY)))],
    [
      "JSON with integers",
      JSON_TYPE,
      '{"seed":1,"nodes":5,"rounds":300,"proposals":9,"partition":"0,1"}',
    ],
  ])("as %s gets the same response as in a query, in each format", async (_, headers, body) => {
    for (const format of ["json", "text", "dump"]) {
      const right = await call(`${PATH}?${QUERY}&format=${format}`);
      const answer = await post(`${PATH}?format=${format}`, body, headers);
      expect(answer.status).toBe(200);
      expect(answer.headers.get("Cache-Control")).toBe("no-store");
      expect(new Uint8Array(await answer.arrayBuffer())).toEqual(
        new Uint8Array(await right.arrayBuffer()),
      );
    }
  });

  test.each([
    "expected/annotated?format=text",
    "digests?from=200&format=ndjson",
    "trace?until=170&events=1&format=ndjson",
    "trace.svg?from=160&until=180",
    "events?until=180",
    "episodes?format=json",
  ])("is accepted by every GET endpoint for runs: %s", async (asked) => {
    const right = await call(`/v1/labs/zab/${asked}&${QUERY}`);
    expect(right.status).toBe(200);
    const answer = await post(`/v1/labs/zab/${asked}`, QUERY, FORM);
    expect(answer.status).toBe(200);
    expect(answer.headers.get("Cache-Control")).toBe("no-store");
    expect(answer.headers.get("ETag")).toBeNull();
    expect(await answer.text()).toBe(await right.text());
  });

  test("can't be mixed with parameters in the query", async () => {
    const answer = await post(`${PATH}?seed=1`, QUERY, FORM);
    expect(answer.status).toBe(400);
    expect((await answer.json<ProblemBody>()).errors[0]).toMatchObject({ parameter: "seed" });
  });

  test("may be longer than a URL", async () => {
    const body = `seed=1&nodes=64&rounds=20&proposals=0&partition=${LINKS}&outage=${OUTAGES}`;
    expect((await post(PATH, body, FORM)).status).toBe(200);
    const escaped = new URLSearchParams(body).toString();
    expect((await post(PATH, escaped, FORM)).status).toBe(200);
  });

  test.each([
    ["an unknown parameter", FORM, `${QUERY}&colour=red`, "colour"],
    ["a duplicate parameter", FORM, `${QUERY}&seed=2`, "seed"],
    ["a wrong value", JSON_TYPE, '{"seed":"x","nodes":5,"rounds":3,"proposals":0}', "seed"],
    ["a null seed", JSON_TYPE, '{"seed":null,"nodes":5,"rounds":3,"proposals":0}', "seed"],
    [
      "half a link",
      JSON_TYPE,
      '{"seed":1,"nodes":5,"rounds":3,"proposals":0,"partition":[[0]]}',
      "partition",
    ],
    ["no parameters", FORM, "", "scenario"],
  ])(
    "with %s is rejected, and the error names the parameter",
    async (_, headers, body, parameter) => {
      const answer = await post(PATH, body, headers);
      expect(answer.status).toBe(400);
      expect((await answer.json<ProblemBody>()).errors[0]).toMatchObject({ parameter });
    },
  );

  test.each([
    "{}",
    "[]",
    '{"seed":9007199254740993}',
    '{"seed":1,"seed":2}',
    '{"seed":true}',
    '{"partition":[[[0,1]]]}',
    '{"partition":[0.5,1]}',
    "x",
  ])("must be an object of parameters if it is JSON, not %s", async (body) => {
    const answer = await post(PATH, body, JSON_TYPE);
    expect(await answer.json<ProblemBody>()).toMatchObject({ code: "invalid-body" });
  });
});
