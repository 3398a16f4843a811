import { once } from "node:events";
import { globSync, readFileSync } from "node:fs";
import { type IncomingMessage, request } from "node:http";
import { buffer } from "node:stream/consumers";
import { gunzipSync } from "node:zlib";
import type { Browser } from "playwright-core";
import { describe, expect, test } from "vitest";
import { compareTwoFiles, trafficOf, verifyWrongDump } from "../../scripts/bench/web_requests.ts";
import { LABS } from "../../src/labs/index.ts";
import { testRows } from "../support/deep.ts";
import { context, ORACLE } from "./pages.ts";

testRows(1, [
  ...LABS.map((lab) => [`a wrong dump of ${lab.id}`, 15, verifyWrongDump(lab)] as const),
  ["two files", 18, compareTwoFiles] as const,
])("the first verdict on %s takes at most %i rounds and 650 kB", async (_, maxRounds, visit) => {
  const { rounds, bytes } = await trafficOf(visit, context.browser() as Browser, ORACLE);
  expect(rounds.length, rounds.join("\n")).toBeLessThanOrEqual(maxRounds);
  expect(bytes).toBeLessThanOrEqual(650_000);
});

/** Unlike `fetch`, adds no Accept-Encoding, and returns the body as it was sent. */
async function download(path: string, headers: Record<string, string>, method = "GET") {
  const sent = request(ORACLE + path, { method, headers: { Accept: "text/html", ...headers } });
  const [response] = (await once(sent.end(), "response")) as [IncomingMessage];
  return { status: response.statusCode, headers: response.headers, body: await buffer(response) };
}

const GZIP = { "Accept-Encoding": "gzip, deflate, br" };
const SCRIPT = `/${globSync("assets/index-*.js", { cwd: "build/web" })[0]}`;

describe.each([
  ["the home page", "/", "/index.html"],
  ["a script", SCRIPT, SCRIPT],
  ["a page of the manual", "/docs/ci", "/docs/ci.html"],
  ["a specification's source", "/specification/zab.txt", "/specification/zab.txt"],
])("%s", (_, path, file) => {
  const content = readFileSync(`build/web${file}`, "utf8");

  test("is compressed once, and HEAD gives the same headers", async () => {
    const { headers, body } = await download(path, GZIP);
    expect(gunzipSync(body).toString()).toBe(content);
    expect([headers["content-encoding"], headers.vary]).toEqual([
      "gzip",
      expect.stringContaining("Accept-Encoding"),
    ]);
    const head = await download(path, GZIP, "HEAD");
    const { etag, vary } = headers;
    expect(head.headers).toMatchObject({ "content-encoding": "gzip", etag, vary });
    expect([head.headers["content-length"], head.body.length]).toEqual([undefined, 0]);
  });

  test.each([
    {},
    { "Accept-Encoding": "identity" },
    { "Accept-Encoding": "gzip;q=0" },
    { "Accept-Encoding": "br, gzip;q=0.0, *" },
  ])("is plain for %j", async (accepted) => {
    const { headers, body } = await download(path, accepted);
    expect([headers["content-encoding"], body.toString()]).toEqual([undefined, content]);
    expect(headers.vary).toContain("Accept-Encoding");
  });

  test("has another ETag when compressed, and both revalidate", async () => {
    const [plain, packed] = [await download(path, {}), await download(path, GZIP)];
    expect(packed.headers.etag).toBe(`W/${plain.headers.etag}`);
    for (const [accepted, { headers }] of [
      [{}, plain],
      [GZIP, packed],
    ] as const) {
      const again = await download(path, { ...accepted, "If-None-Match": String(headers.etag) });
      expect([again.status, again.body.length]).toEqual([304, 0]);
      expect(again.headers.vary).toBe(headers.vary);
    }
  });
});

test.each([
  ["/", "text/plain", 200],
  ["/docs/images/departure.png", "*/*", 200],
  ["/docs/nothing", "*/*", 404],
  ["/v1/labs", "*/*", 200],
  ["/v1/labs/zab/expected?scenario=B&format=dump", "*/*", 200],
])("%s isn't compressed as %s", async (path, Accept, code) => {
  const { status, headers } = await download(path, { ...GZIP, Accept });
  expect([status, headers["content-encoding"]]).toEqual([code, undefined]);
});
