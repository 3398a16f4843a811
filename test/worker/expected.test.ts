import { describe, expect, test } from "vitest";
import { expectedSchema } from "../../src/api/labs/documents.ts";
import { sha256Hex } from "../../src/base/sha256.ts";
import { LABS } from "../../src/labs/index.ts";
import { call, dumpOf, getJson, type ProblemBody } from "./client.ts";

const A = "16af5aa6dbd5ce09b259755f3339d6cf23966ce115b0e30d9c2990487783047d";
const SUBJECTS = LABS.flatMap((lab) =>
  lab.scenarios.map((scenario) => ({ lab: lab.id, ...scenario })),
);

test.each([
  ["A", "seed=42&ops=500&keys=32&scenario=default"],
  ["B", "seed=7&ops=2000&keys=128&scenario=partition"],
])("the published flags of kv %s work as a query", async (scenario, query) => {
  expect(await getJson(`/v1/labs/kv/expected?${query}`)).toMatchObject({ scenario });
});

describe.each(SUBJECTS)(
  "the expected dump of $lab $id",
  ({ lab, id, sha256, size_bytes, parameters }) => {
    test("is available as JSON, text and bytes, by id and by parameters", async () => {
      const json = await getJson(`/v1/labs/${lab}/expected?scenario=${id}`);
      expect(expectedSchema.parse(json)).toMatchObject({
        lab,
        scenario: id,
        sha256,
        size_bytes,
        provenance: "published",
      });
      const query = new URLSearchParams(parameters);
      expect(await getJson(`/v1/labs/${lab}/expected?${query}`)).toEqual(json);

      const text = await call(`/v1/labs/${lab}/expected?${query}&format=text`);
      expect(await text.text()).toBe(sha256);

      const dump = await dumpOf(lab, `scenario=${id}`);
      expect(dump.length).toBe(size_bytes);
      expect(await sha256Hex(dump)).toBe(sha256);
    });
  },
);

describe("the format", () => {
  const path = "/v1/labs/zab/expected?scenario=A";

  test.each([
    ["text/plain", "text/plain; charset=utf-8"],
    ["application/octet-stream", "application/octet-stream"],
    ["application/json", "application/json"],
    ["*/*", "application/json"],
    ["text/*", "text/plain; charset=utf-8"],
    ["text/html, text/plain;q=0.5, application/json;q=0.4", "text/plain; charset=utf-8"],
    ["application/json;q=0, */*;q=0.1", "text/plain; charset=utf-8"],
    ["", "application/json"],
  ])("for Accept: %s is %s", async (accept, contentType) => {
    const response = await call(path, { headers: { Accept: accept } });
    expect(response.status).toBe(200);
    expect(response.headers.get("Content-Type")).toBe(contentType);
    expect(response.headers.get("Vary")).toContain("Accept");
  });

  test("follows the format parameter rather than Accept", async () => {
    const response = await call(`${path}&format=hash`, { headers: { Accept: "application/json" } });
    expect(await response.text()).toBe(A);
  });

  test("negotiation fails with 406 and the supported types if Accept matches none", async () => {
    const response = await call(path, { headers: { Accept: "image/png" } });
    expect(response.status).toBe(406);
    const problem = await response.json<ProblemBody>();
    expect(problem.code).toBe("not-acceptable");
    expect(problem.detail).toContain("application/octet-stream");
  });

  test("for raw bytes has a Repr-Digest (RFC 9530) and a file name", async () => {
    const response = await call(`${path}&format=dump`);
    const base64 = btoa(
      String.fromCharCode(...(A.match(/../g) ?? []).map((pair) => Number.parseInt(pair, 16))),
    );
    expect(response.headers.get("Repr-Digest")).toBe(`sha-256=:${base64}:`);
    expect(response.headers.get("Content-Disposition")).toBe('attachment; filename="zab-A.bin"');
  });

  test("is the same for HEAD, without a body", async () => {
    const response = await call(`${path}&format=text`, { method: "HEAD" });
    expect(response.status).toBe(200);
    expect(response.headers.get("ETag")).not.toBeNull();
    expect(await response.text()).toBe("");
  });
});

describe("caching", () => {
  const path = "/v1/labs/zab/expected?seed=77&nodes=3&rounds=400&proposals=2";

  test("each format has a strong ETag, and a client that has it gets 304", async () => {
    const tags = new Set<string>();
    for (const format of ["json", "text", "dump"]) {
      const response = await call(`${path}&format=${format}`);
      const etag = response.headers.get("ETag") ?? "";
      expect(etag).toMatch(/^"[0-9a-f]{32}"$/);
      expect(response.headers.get("Cache-Control")).toBe("public, max-age=3600, must-revalidate");
      tags.add(etag);
      for (const condition of [etag, `W/${etag}`, `"other", ${etag}`, "*"]) {
        const again = await call(`${path}&format=${format}`, {
          headers: { "If-None-Match": condition },
        });
        expect(again.status).toBe(304);
        expect(again.headers.get("ETag")).toBe(etag);
        expect(await again.text()).toBe("");
      }
      const other = await call(`${path}&format=${format}`, {
        headers: { "If-None-Match": '"other"' },
      });
      expect(other.status).toBe(200);
    }
    expect(tags.size).toBe(3);
  });

  test("a second request gets the same response from the cache", async () => {
    const url = "/v1/labs/kv/expected?seed=12345&ops=100&keys=7&workload=default";
    const first = await call(url);
    expect(first.headers.get("Assay-Expected")).toBe("computed");
    const body = await first.text();
    await expect.poll(async () => (await call(url)).headers.get("Assay-Expected")).toBe("cached");
    expect(await (await call(url)).text()).toBe(body);
  });
});

test("an unpublished scenario is computed, and the response says so", async () => {
  const json = await getJson(
    "/v1/labs/zab/expected?seed=18446744073709551615&nodes=3&rounds=1&proposals=1",
  );
  expect(json).toMatchObject({
    scenario: null,
    provenance: "computed",
    parameters: { seed: "18446744073709551615", nodes: 3, partition: [], outage: [] },
    sha256: "9f92230dd14d4df4d93c508b64a078ebe277d8df3f033d3b6f4f665d1ac61044",
    command: "zabctl --seed 18446744073709551615 --nodes 3 --rounds 1 --proposals 1",
  });
});

test("the annotated dump has every field of the dump", async () => {
  const response = await call("/v1/labs/zab/expected/annotated?scenario=D");
  expect(response.headers.get("Content-Type")).toBe("text/plain; charset=utf-8");
  const lines = (await response.text()).trimEnd().split("\n");
  expect(lines).toHaveLength(11 + 5 * 4);
  expect(lines[0]).toBe('0x00  44 53 45 5a 41 42 30 31  magic = "DSEZAB01"');
  expect(lines[3]).toBe("0x10  02                       nodes[0].role = Leading (2)");
  expect(lines[14]).toBe('0x39  7a 61 62 2d 30           nodes[0].history[0].payload = "zab-0"');
});

test("an annotated dump that is too large is rejected, not cut off", async () => {
  const query = "seed=1&nodes=9&rounds=1000&proposals=10000";
  const response = await call(`/v1/labs/zab/expected/annotated?${query}`);
  expect(response.status).toBe(400);
  expect(await response.json()).toMatchObject({ code: "work-limit-exceeded" });
});

test("a scenario's name can be combined with replica and stop", async () => {
  const ask = (query: string) => call(`/v1/labs/kv/expected?${query}&format=text`);
  expect(await (await ask("scenario=B&replica=3&stop=heal")).text()).toMatch(/^0b1a11b8/);
  expect(await (await ask("scenario=B")).text()).toMatch(/^272af5b4/);
  expect((await ask("scenario=A&stop=heal")).status).toBe(400);
  expect((await ask("scenario=B&replica=3&ops=9")).status).toBe(400);
});
