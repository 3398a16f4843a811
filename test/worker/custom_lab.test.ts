import { env } from "cloudflare:test";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { createApp } from "../../src/api/app.ts";
import { LIMITS } from "../../src/base/limits.ts";
import { textSha256 } from "../../src/base/sha256.ts";
import { fileOfAsset, indexText, LAB_INDEX } from "../../src/custom_labs/lab_files.ts";
import type { Report } from "../../src/report/schema.ts";
import { orchardDump, orchardFiles } from "../support/orchard.ts";
import type { ProblemBody } from "./client.ts";

/** Tests a custom lab over HTTP, as `assay serve --lab orchard` serves it. */

const app = createApp();

function bindingsOf(files: ReadonlyMap<string, string | Uint8Array>, version: string) {
  const read = (path: string) =>
    path === LAB_INDEX
      ? indexText([{ id: "orchard", version }])
      : files.get(fileOfAsset(path)?.path ?? "");
  const fetch = async (request: Request): Promise<Response> => {
    const content = read(decodeURIComponent(new URL(request.url).pathname));
    return new Response(content as BodyInit | undefined, {
      status: content === undefined ? 404 : 200,
    });
  };
  return { ...env, LABS: { fetch } };
}

const DIGESTS = "0 aa\n1 bb\n2 cc\n3 dd\n";
const files = orchardFiles().set("golden/spring.digests", DIGESTS);
const bindings = bindingsOf(files, "1");

const ask = async (path: string, init: RequestInit = {}, served = bindings): Promise<Response> =>
  app.request(`https://oracle.test/v1/labs${path}`, init, served);
const textOf = async (path: string, init?: RequestInit) => (await ask(path, init)).text();
const post = (path: string, body: BodyInit) => textOf(path, { method: "POST", body });

test("a custom lab is listed with the other labs, with its cases and fields", async () => {
  const { labs } = JSON.parse(await textOf(""));
  expect(labs.at(-1)).toMatchObject({ id: "orchard", kind: "recorded", scenarios: ["spring"] });
  const lab = JSON.parse(await textOf("/orchard"));
  expect(lab.layout.map(({ field }: { field: string }) => field)).toContain("trees[].height");
  expect(lab.runbook).toMatchObject([{ where: "trees[].height" }]);
});

const OTHER_SITE = "https://other.test";
const LOCAL_PAGE = "http://localhost:3000";

test.each([
  ["GET /", OTHER_SITE, null],
  ["GET /llms.txt", OTHER_SITE, null],
  ["GET /v1/labs", OTHER_SITE, null],
  ["GET /v1/labs", "null", null],
  ["GET /v1/labs", LOCAL_PAGE, LOCAL_PAGE],
  ["GET /v1/labs/orchard/expected?scenario=spring", OTHER_SITE, null],
  ["POST /v1/labs/orchard/expected", OTHER_SITE, null],
  ["GET /v1/labs/orchad", OTHER_SITE, null],
  ["GET /v1/lab-files?lab=none", OTHER_SITE, null],
  ["GET /v1/lab-cases?lab=orchard", OTHER_SITE, null],
  ["POST /v1/lab-files?lab=orchard", OTHER_SITE, null],
  ["GET /v1/labs/zab/expected?scenario=D", OTHER_SITE, "*"],
  ["GET /post_dumps.sh", OTHER_SITE, "*"],
  ["GET /specification/zab.txt", OTHER_SITE, "*"],
])("with a custom lab, %s from %s is readable by %s", async (request, Origin, allowed) => {
  const [method, path] = request.split(" ");
  const init = { method, headers: { Origin }, body: method === "POST" ? "{}" : null };
  const { headers } = await app.request(`https://oracle.test${path}`, init, bindings);
  expect(headers.get("Access-Control-Allow-Origin")).toBe(allowed);
  expect(/Origin/.test(headers.get("Vary") ?? "")).toBe(allowed !== "*");
});

test.each([
  "/docs/..%5Clabs%5Cindex.json",
  "/assets/..%5Clabs%5Cindex.json",
  "/docs/.%09./labs/index.json",
])("%s doesn't reach a deployment's custom labs", async (path) => {
  const deployed = { ...env, ASSETS: bindings.LABS };
  expect((await app.request(`https://oracle.test${path}`, {}, deployed)).status).toBe(404);
});

const LOCAL_SERVER = { ...bindings, LOCAL_HOSTS_ONLY: true };

test.each([
  ["localhost:8787", "a local server", 200, LOCAL_SERVER],
  ["[::1]", "a local server", 200, LOCAL_SERVER],
  ["localhost.other.test", "a local server", 400, LOCAL_SERVER],
  ["other.test", "a local server without custom labs", 200, { ...env, LOCAL_HOSTS_ONLY: true }],
  ["other.test", "a deployment", 200, bindings],
])("under the name %s, %s responds with %i", async (host, _, status, served) => {
  const response = await app.request(`http://${host}/v1/labs`, {}, served);
  expect(response.status).toBe(status);
  expect((await response.text()).includes("--host")).toBe(status === 400);
});

const BROKEN = bindingsOf(orchardFiles().set("lab.yaml", "assay: ["), "broken");

test.each([
  ["/v1/labs/orchard", bindings, "orchard", null],
  ["/v1/labs/orchard/expected?scenario=none", bindings, "orchard", "invalid-parameters"],
  ["/v1/labs/orchard", BROKEN, "orchard", "lab-file"],
  ["/v1/lab-files?lab=orchard&path=cases.tsv", bindings, "orchard", null],
  ["/v1/labs/secret", bindings, null, "not-found"],
  ["/v1/lab-files?lab=secret&path=cases.tsv", bindings, null, "not-found"],
])("the log names the lab of %s only if it is served", async (path, served, lab, code) => {
  const log = vi.spyOn(console, "log").mockImplementation(() => undefined);
  onTestFinished(() => log.mockRestore());
  await (await app.request(path, {}, { ...served, REQUEST_LOG: true })).arrayBuffer();
  expect(log.mock.calls.map(([line]) => JSON.parse(line))).toMatchObject([{ lab, code }]);
});

test("a custom lab's expected dumps can be cached until it is recorded again", async () => {
  const path = "/orchard/expected?scenario=spring";
  const dump = await ask(`${path}&format=dump`);
  expect(new Uint8Array(await dump.arrayBuffer())).toEqual(new Uint8Array(orchardDump(7, 40, 12)));
  const hash = await ask(`${path}&format=text`);
  expect([
    await hash.text(),
    hash.headers.get("Cache-Control"),
    hash.headers.get("Assay-Ignored"),
  ]).toEqual([expect.stringMatching(/^[0-9a-f]{64}$/), "no-cache", "saved_at"]);
  const headers = { "If-None-Match": hash.headers.get("ETag") ?? "" };
  expect((await ask(`${path}&format=text`, { headers })).status).toBe(304);
  const later = await ask(`${path}&format=text`, { headers }, bindingsOf(changedFiles(), "2"));
  expect(later.status).toBe(200);
  expect(await textOf("/orchard/expected/annotated?scenario=spring")).toContain(
    "trees[1].height = 12",
  );
});

function changedFiles() {
  return orchardFiles().set("cases.tsv", "--days 90\tspring\n--days 180\tautumn\n");
}

test("a custom lab verifies dumps and hashes", async () => {
  const path = "/orchard/verify?scenario=spring&format=text";
  expect(await post(path, new Uint8Array(orchardDump(9, 40, 12)))).toMatch(
    /^MATCH {2}orchard spring/,
  );
  const wrong = await ask(path, {
    method: "POST",
    body: new Uint8Array(orchardDump(9, 40, 13)),
  });
  expect([wrong.status, wrong.headers.get("Assay-Verdict")]).toEqual([422, "mismatch"]);
  const lines = (await wrong.text()).split("\n");
  expect([lines[0], ...lines.slice(-3, -1)]).toEqual([
    "MISMATCH  orchard spring, byte 9: trees[1].height is 13, expected 12",
    '  runbook   Row "trees[].height": The tree grows before the frost.',
    "  ignored   saved_at differs (the host's clock)",
  ]);
  const detailed = await post(`${path}&details=1`, new Uint8Array(orchardDump(9, 40, 13)));
  expect(detailed.match(/ {2}rerun.*\n.*/)?.[0].split("\n")).toEqual([
    "  rerun     PROGRAM --days 90 --dump > dump.bin",
    "            curl -sS --fail-with-body -L --max-redirs 0 --data-binary @dump.bin 'https://oracle.test/v1/labs/orchard/verify?scenario=spring&format=text'",
  ]);
  const sha256 = await textOf("/orchard/expected?scenario=spring&format=text");
  const init = { method: "POST", headers: { "Content-Type": "application/json" } };
  const byHash = await ask("/orchard/verify?scenario=spring", {
    ...init,
    body: JSON.stringify({ sha256 }),
  });
  expect((await byHash.json<Report>()).verdict).toBe("match");
  const postText = (text: string) => post(path, Uint8Array.from(new TextEncoder().encode(text)));
  expect(await postText(`${sha256}\n`)).toMatch(/^MATCH/);
  expect(await postText("dump.bin")).toContain("--data-binary @FILE");
});

test("a custom lab's suite is available as text for shell scripts", async () => {
  const whole = bindingsOf(orchardFiles().set("cases.tsv", "--days 90\tspring\n"), "whole");
  const suite = await ask("/orchard/suites/published?format=text", {}, whole);
  expect(await suite.text()).toMatch(/^--days 90\t11\t[0-9a-f]{64}\tspring\n$/);
});

test.each(["suites/published", "suites/published?format=text", "scenarios"])(
  "%s fails if some cases aren't recorded, instead of omitting them",
  async (path) => {
    const answer = await ask(`/orchard/${path}`);
    expect([answer.status, await answer.text()]).toEqual([
      500,
      expect.stringContaining("1 of 2 cases (bare)"),
    ]);
  },
);

test.each([
  [DIGESTS, "MATCH  orchard spring: all 4 lines are correct"],
  [
    "0 aa\n1 xx\n2 cc\n3 xx\n",
    "MISMATCH  orchard spring: the first wrong line is line 2, for step 1",
  ],
  [
    "0 aa\n1 bb\n",
    "TRUNCATED  orchard spring: every line is correct, but step 2 and all after it are missing",
  ],
  ["1 bb\n2 cc\n3 dd\n", "PARTIAL  orchard spring: every line is correct, but 1 of 4 are missing"],
  [
    `${DIGESTS}4 ee\n`,
    "TRAILING-LINES  orchard spring: all expected lines are correct, but 1 extra line follows",
  ],
])("a custom lab compares digests, which may be any string: %j", async (body, first) => {
  const text = await post("/orchard/digests/verify?scenario=spring&format=text", body);
  expect(text.split("\n")[0]).toBe(first);
});

test.each([
  ["from=1&until=3", "1 bb\n2 cc\n", { verdict: "match", part: { from: 1, until: 3 } }],
  ["from=1&stride=2", "1 bb\n3 dd\n", { verdict: "match", listing: { last_step: 3 } }],
  ["stride=2", "0 aa\n2 xx\n", { first_divergence: { step: 2, line: 2, is_exact: false } }],
  ["stride=2", "0 aa\n", { verdict: "truncated", listing: { missing_from: 2 } }],
  ["until=2", DIGESTS, { verdict: "trailing-lines", listing: { extra_lines: 2 } }],
  ["stride=2", DIGESTS, { code: "invalid-body" }],
  ["from=1", DIGESTS, { code: "invalid-body" }],
  ["from=2&until=2", "2 cc\n", { code: "invalid-body" }],
  ["until=5", DIGESTS, { code: "invalid-parameters" }],
])("a custom lab checks a range of digests: %s with %j", async (part, body, answer) => {
  const text = await post(`/orchard/digests/verify?scenario=spring&${part}`, body);
  expect(JSON.parse(text)).toMatchObject(answer);
});

test("GET /v1/lab-files returns the lab's files, and rejects other paths", async () => {
  const of = (path: string) =>
    app.request(`https://oracle.test/v1/lab-files?lab=orchard&path=${path}`, {}, bindings);
  expect(await (await of("cases.tsv")).text()).toContain("--days 90\tspring");
  expect((await of("golden/spring.bin")).status).toBe(200);
  for (const path of ["../orchard/cases.tsv", "%2e%2e/index.json", "golden/other.bin"]) {
    const { errors } = await (await of(path)).json<ProblemBody>();
    expect(errors[0]?.parameter).toBe("path");
  }
});

test.each([
  ["orchard/spring", 1, "spring"],
  ["SPR ing", 1, undefined],
  ["xylophone", 0, undefined],
])("GET /v1/lab-cases?search=%s finds %i cases", async (search, total, named) => {
  const query = new URLSearchParams({ lab: "orchard", search });
  const response = await app.request(`https://oracle.test/v1/lab-cases?${query}`, {}, bindings);
  const found = await response.json();
  expect([found.total, found.cases.length, found.named?.name]).toEqual([total, total, named]);
});

describe("POST /v1/lab-files", () => {
  const filesAt = (paths: unknown, served = bindings) =>
    app.request(
      "https://oracle.test/v1/lab-files?lab=orchard",
      { method: "POST", body: JSON.stringify({ paths }) },
      served,
    );
  const withDump = (size: number) =>
    bindingsOf(orchardFiles().set("golden/spring.bin", "x".repeat(size)), `dump of ${size}`);

  test("returns null for a file that is private, missing or too large", async () => {
    const served = bindingsOf(new Map(files).set("notes.txt", "private"), "with notes");
    const paths = ["notes.txt", "golden/spring.digests", "lab.yaml"];
    expect(await (await filesAt(paths, served)).json()).toEqual({
      files: [null, btoa(DIGESTS), null],
    });
    const large = await filesAt(["golden/spring.bin"], withDump(LIMITS.batch_file_bytes + 1));
    expect(await large.json()).toEqual({ files: [null] });
  });

  test("stops adding files at the response size limit", async () => {
    const paths = Array(LIMITS.batch_files).fill("golden/spring.bin");
    const response = await filesAt(paths, withDump(LIMITS.batch_file_bytes));
    const answer = await response.json<{ files: string[] }>();
    expect(answer.files.map((file) => atob(file).length)).toEqual(
      Array(LIMITS.batch_answer_bytes / LIMITS.batch_file_bytes).fill(LIMITS.batch_file_bytes),
    );
  });

  test("rejects too many paths", async () => {
    const response = await filesAt(Array(LIMITS.batch_files + 1).fill("cases.tsv"));
    const { errors } = await response.json<ProblemBody>();
    expect([response.status, errors[0]?.pointer]).toEqual([400, "/paths"]);
  });
});

describe("an error names the cause", () => {
  test.each([
    [
      "/orchard/trace?scenario=spring",
      404,
      "needs-simulation",
      "this route needs a simulation, but orchard is a custom lab",
    ],
    ["/orchard/bugs", 404, "needs-simulation", "orchard is a custom lab"],
    [
      "/orchard/expected?scenario=spring&after=3",
      404,
      "needs-simulation",
      "orchard has only final dumps, so it doesn't support after=",
    ],
    [
      "/orchard/expected?scenario=../../openapi",
      400,
      "invalid-parameters",
      'scenario is "../../openapi"; expected one of spring, bare',
    ],
    ["/orchard/expected?days=90", 400, "invalid-parameters", '"days" is not a parameter here'],
    ["/orchard/expected", 400, "invalid-parameters", "missing scenario"],
    [
      "/orchard/expected?scenario=bare",
      500,
      "lab-file",
      "orchard/golden/bare.bin: not recorded yet",
    ],
    [
      "/..%2Fopenapi.json/expected?scenario=x",
      404,
      "not-found",
      "expected one of zab, kv, raft, paxos, orchard",
    ],
  ])("%s", async (path, status, code, detail) => {
    const problem = await (await ask(path)).json<ProblemBody>();
    expect([problem.status, problem.code]).toEqual([status, code]);
    expect(problem.detail).toContain(detail);
  });

  test("when a score is requested for a lab without known bugs", async () => {
    const answer = await post("/orchard/suites/published/score", "spring\n");
    expect(answer).toContain(
      "orchard has no known bugs to score against; send each dump to orchard/verify",
    );
  });

  test("if the lab's files are damaged, and the other labs still work", async () => {
    const damaged = bindingsOf(orchardFiles().set("layout.ksy", "seq: 3"), "damaged");
    const problem = await (await ask("/orchard", {}, damaged)).json<ProblemBody>();
    expect(problem.detail).toBe("orchard/layout.ksy:1: seq must be a list (- …)");
    const { labs } = await (await ask("", {}, damaged)).json<{ labs: { summary: string }[] }>();
    expect(labs.at(-1)?.summary).toContain("Can't be used: layout.ksy:1");
  });
});

test.each(["index.json", "lab.yaml", "layout.ksy"])(
  "a failed read of %s is a 503, and the failure isn't cached",
  async (name) => {
    const healthy = bindingsOf(files, name);
    const fetch = async (request: Request) =>
      request.url.endsWith(name)
        ? new Response(null, { status: 500 })
        : healthy.LABS.fetch(request);
    const path = "/orchard/expected?scenario=spring";
    expect((await ask(path, {}, { ...healthy, LABS: { fetch } })).status).toBe(503);
    expect((await ask(path, {}, healthy)).headers.get("Assay-Ignored")).toBe("saved_at");
  },
);

test("a lab that records only hashes verifies hashes and dumps, but can't return a dump", async () => {
  const sha256 = await textSha256("new");
  const cases = { a: { flags: "-n", size_bytes: null, sha256 } };
  const own = {
    "lab.yaml": "assay: 1\noutput: hash",
    "cases.tsv": "-n\ta",
    "golden/manifest.json": JSON.stringify({ assay: 2, cases }),
  };
  const served = bindingsOf(new Map(Object.entries(own)), "hashes");
  const verdicts = [sha256, "new", await textSha256("old"), "old"].map(async (text) => {
    const body = new TextEncoder().encode(text);
    const answer = await ask(
      "/orchard/verify?scenario=a&format=json",
      { method: "POST", body },
      served,
    );
    return (await answer.json<Report>()).verdict;
  });
  expect(await Promise.all(verdicts)).toEqual(["match", "match", "mismatch", "mismatch"]);
  expect((await ask("/orchard/expected?format=dump", {}, served)).status).toBe(404);
});
