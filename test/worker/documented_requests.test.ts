import { expect, test } from "vitest";
import { call } from "./client.ts";

/** The requests that the manual shows, and what scripts read from them. Change both together. */

const ZAB = "/v1/labs/zab";
const HASH_OF_A = "16af5aa6dbd5ce09b259755f3339d6cf23966ce115b0e30d9c2990487783047d";
const HASH_OF_D = "d4dbb92f91f9a0adf0c4c0b91fa46b2a5145907450897cd6473a02a6279604fd";
const KV = "seed=7&ops=2000&keys=128&workload=partition&cut=1,2&replica=1";

async function bytesOf(path: string): Promise<Uint8Array<ArrayBuffer>> {
  return new Uint8Array(await (await call(path)).arrayBuffer());
}
async function linesOf(path: string): Promise<string[]> {
  return (await (await call(path)).text()).trimEnd().split("\n");
}
const dump = () => bytesOf(`${ZAB}/expected?scenario=D&format=dump`);
const digests = () => linesOf(`${ZAB}/digests?scenario=D`);
const events = () => linesOf(`${ZAB}/events?scenario=D`);
const WRONG_LINE = `100 ${"0".repeat(64)}`;

/** Request bodies by name. A body that isn't listed here is sent literally. */
const BODIES: Readonly<Record<string, () => Promise<BodyInit>>> = {
  "a right dump": dump,
  "a wrong dump": async () => (await dump()).fill(0, 33, 41),
  "a part of a dump": async () => (await dump()).slice(0, 60),
  "a dump and more": async () => new Blob([await dump(), "xx"]),
  "a listing": async () => (await digests()).join("\n"),
  "a wrong listing": async () => (await digests()).with(100, WRONG_LINE).join("\n"),
  "two states": async () => `${(await digests())[99]}\n${WRONG_LINE}\n`,
  "every tenth line": async () => (await digests()).filter((_, i) => i % 10 === 0).join("\n"),
  events: async () => (await events()).join("\n"),
  "events but one": async () => (await events()).toSpliced(2, 1).join("\n"),
  "right hashes": async () => {
    const suite = await linesOf(`${ZAB}/suites/published?format=text`);
    return suite.map((line) => `${line.split("\t")[3]} ${line.split("\t")[2]}\n`).join("");
  },
};

const OCTETS = "application/octet-stream";

/**
 * Each row has a request (`METHOD PATH [CONTENT_TYPE BODY]`), its status, and the expected
 * response: a prefix, a pattern, or a subset of its JSON fields.
 */
// biome-ignore format: a row is a line
const REQUESTS: readonly [string, number, string | RegExp | object][] = [
  ["GET /healthz", 200, { status: "ok" }],
  ["GET /", 200, /^Assay \d/],
  ["GET /llms.txt", 200, "# Assay\n"],
  ["GET /openapi.json", 200, { openapi: /^3\.1/ }],
  ["GET /v1/problems", 200, { problems: [{ code: "invalid-parameters", status: 400, exit: 2 }] }],
  ["GET /v1/labs", 200, { labs: [{ id: "zab" }] }],
  [`GET ${ZAB}`, 200, { id: "zab", program: "zabctl", parameters: [{ name: "seed", flag: "--seed" }] }],
  [`GET ${ZAB}/scenarios`, 200, { scenarios: [{ id: "A", sha256: HASH_OF_A }] }],
  [`GET ${ZAB}/scenarios/K01`, 200, { id: "K01", parameters: { seed: /^\d+$/ } }],
  [`GET ${ZAB}/suites`, 200, { suites: [{ id: "published" }, { id: "catalogue" }, { id: "thorough" }] }],
  [`GET ${ZAB}/suites/catalogue`, 200, { id: "catalogue", scenarios: [{ id: "K01" }] }],
  [`GET ${ZAB}/suites/published?format=text`, 200, `--seed 42 --nodes 3 --rounds 1000 --proposals 5\t366\t${HASH_OF_A}\tA\n`],
  [`GET ${ZAB}/suites/published?format=text&digests=1`, 200, /^[^\t]+\t366\t[0-9a-f]{64}\tA\t[0-9a-f]{64}\n/],
  [`GET ${ZAB}/bugs`, 200, { bugs: [{ id: "vigna-constant" }] }],
  [`GET ${ZAB}/bugs/no-vote-reply`, 200, { fix: /./, fails: [{ suite: "published", always: ["A", "C", "E"] }] }],

  [`GET ${ZAB}/expected?scenario=A&format=text`, 200, /^16af5aa6[0-9a-f]{56}$/],
  [`GET ${ZAB}/expected?scenario=A&format=hash`, 200, HASH_OF_A],
  [`GET ${ZAB}/expected?seed=42&nodes=3&rounds=1000&proposals=5`, 200, { scenario: "A", sha256: HASH_OF_A, size_bytes: 366, provenance: "published" }],
  [`GET ${ZAB}/expected?scenario=A&after=0`, 200, { after: 0, provenance: "computed" }],
  [`GET ${ZAB}/expected?scenario=D&format=dump`, 200, "DSEZAB01"],
  [`GET ${ZAB}/expected?scenario=D&format=binary`, 200, "DSEZAB01"],
  [`GET ${ZAB}/expected/annotated?scenario=D`, 200, '0x00  44 53 45 5a 41 42 30 31  magic = "DSEZAB01"\n0x08  01 00 00 00              node_count = 1\n'],
  [`GET /v1/labs/kv/expected?${KV}`, 200, { command: "kvctl --seed 7 --ops 2000 --keys 128 --scenario partition --cut 1,2 --replica 1", sha256: /^272af5b4/ }],
  [`POST ${ZAB}/expected?format=text application/x-www-form-urlencoded seed=1&nodes=1&rounds=200&proposals=5`, 200, HASH_OF_D],
  [`POST ${ZAB}/expected?format=text application/json {"seed":1,"nodes":1,"rounds":200,"proposals":5}`, 200, HASH_OF_D],

  [`POST ${ZAB}/verify?scenario=D ${OCTETS} a right dump`, 200, { schema_version: 1, verdict: "match", first_divergence: null }],
  [`POST ${ZAB}/verify?scenario=D ${OCTETS} a wrong dump`, 422, { verdict: "mismatch", first_divergence: { offset: 33, field: "nodes[0].last_committed.epoch", expected_value: 1, actual_value: 0 }, differences: { bytes: 2 }, diagnosis: { findings: [{ bug: "propose-no-try-commit", certainty: "reproduces" }] }, reproduce: { page: /#verify\?lab=zab&scenario=D&dump_bytes=130&dump=/ } }],
  [`POST ${ZAB}/verify?scenario=D&diagnosis=0&fail=0 ${OCTETS} a wrong dump`, 200, { diagnosis: null }],
  [`POST ${ZAB}/verify?scenario=D&diagnosis=bugs ${OCTETS} a wrong dump`, 422, { diagnosis: { tried: { changes: 0 } } }],
  [`POST ${ZAB}/verify?scenario=D&format=text&fail=1 ${OCTETS} a wrong dump`, 422, "MISMATCH  zab scenario D: first divergence at 0x21 (byte 33), nodes[0].last_committed.epoch"],
  [`POST ${ZAB}/verify?scenario=D&format=text&fail=1 ${OCTETS} a right dump`, 200, "MATCH  zab scenario D"],
  [`POST ${ZAB}/verify?scenario=D&format=text ${OCTETS} a part of a dump`, 422, "TRUNCATED  zab scenario D: first divergence at 0x3c"],
  [`POST ${ZAB}/verify?scenario=D&format=text ${OCTETS} a dump and more`, 422, "TRAILING-BYTES  zab scenario D: first divergence at 0x82"],
  [`POST ${ZAB}/verify?scenario=D&format=text application/x-www-form-urlencoded a right dump`, 200, "MATCH  zab scenario D"],
  [`POST ${ZAB}/verify?scenario=D application/json {"sha256": "${HASH_OF_D}"}`, 200, { verdict: "match" }],
  [`POST ${ZAB}/verify?scenario=D&format=markdown&diagnosis=0 ${OCTETS} a wrong dump`, 422, /^## Assay: .*`zab\/D`/s],
  [`POST ${ZAB}/verify?scenario=D&format=junit&diagnosis=0 ${OCTETS} a wrong dump`, 422, /^<\?xml .*<testcase name="zab\/D".*<failure /s],
  [`POST ${ZAB}/verify?scenario=D&format=sarif&diagnosis=0 ${OCTETS} a wrong dump`, 422, { version: "2.1.0", runs: [{ results: [{ level: "error" }] }] }],
  [`POST ${ZAB}/verify?scenario=D&format=github&diagnosis=0 ${OCTETS} a wrong dump`, 422, /^::error title=zab\/D%3A failed::mismatch at 0x21 \(byte 33\), nodes\[0\]\.last_committed\.epoch/],
  [`POST ${ZAB}/verify?scenario=D&format=tap&diagnosis=0 ${OCTETS} a wrong dump`, 422, "TAP version 13\n1..1\nnot ok 1 - zab/D\n"],

  [`GET ${ZAB}/digests?scenario=A&until=500&stride=100`, 200, /^0 [0-9a-f]{64}\n100 [0-9a-f]{64}\n200 /],
  [`GET ${ZAB}/digests?scenario=A&stride=500`, 200, /^0 [0-9a-f]{64}\n500 [0-9a-f]{64}\n$/],
  [`GET ${ZAB}/digests?scenario=A&from=7&until=8&format=ndjson`, 200, { step: 7, sha256: /^[0-9a-f]{64}$/ }],
  [`POST ${ZAB}/digests/verify?scenario=D text/plain a listing`, 200, { verdict: "match" }],
  [`POST ${ZAB}/digests/verify?scenario=D&stride=10 text/plain every tenth line`, 200, { verdict: "match", part: { stride: 10 } }],
  [`POST ${ZAB}/digests/verify?scenario=D text/plain every tenth line`, 422, { verdict: "partial" }],
  [`POST ${ZAB}/digests/verify?scenario=D&format=text&fail=1&diagnosis=0 text/plain a wrong listing`, 422, /^MISMATCH {2}zab scenario D: .*line 101\b.* tick 100\b/],
  [`POST ${ZAB}/bisect?scenario=A&format=text text/plain `, 200, /^ASK {2}zab scenario A: .*\n {2}append +999 /s],
  [`POST ${ZAB}/bisect?scenario=D&of=digest&format=text text/plain two states`, 200, /^DIVERGENCE {2}zab scenario D: .* tick 100\b/],
  [`POST ${ZAB}/bisect?scenario=A application/json {"digests": [], "of": "dump"}`, 200, { status: "ask", next: { step: 999, command: /--dump-after 999/ } }],

  [`GET ${ZAB}/trace?scenario=A&from=160&until=170&changes=1&format=text`, 200, /^tick +node +role .*\n +166 +0 +Following /],
  [`GET ${ZAB}/trace?scenario=A&from=166&until=167&events=1&fields=all&format=ndjson`, 200, { step: 166, nodes: [{ node: 0, role: "Following" }], events: [{ kind: "injected" }] }],
  [`GET ${ZAB}/trace/schema`, 200, { $defs: { TraceLine_zab: { type: "object" } } }],
  [`GET ${ZAB}/trace.svg?scenario=A&mark=169`, 200, /^<svg /],
  [`GET ${ZAB}/episodes?scenario=A`, 200, { episodes: [{ kind: "election", from: 0, until: 5 }] }],
  [`GET ${ZAB}/episodes?scenario=A&format=text`, 200, "ticks 0 to 4: "],
  [`GET ${ZAB}/events?scenario=A&until=1`, 200, '{"kind":"sent","tick":0,"seq":0,"from":0,"to":1,"type":"LookForLeader","contents":{'],
  [`POST ${ZAB}/events/verify?scenario=D application/x-ndjson events`, 200, { verdict: "match" }],
  [`POST ${ZAB}/events/verify?scenario=D&format=text&fail=1 text/plain events but one`, 422, /^MISMATCH {2}zab scenario D: line 3, tick \d/],

  [`POST ${ZAB}/suites/published/score?format=text&fail=1 text/plain right hashes`, 200, "PASSED  zab\nA  passed\n"],
  [`POST ${ZAB}/suites/published/score?format=text&fail=1 application/x-www-form-urlencoded A ${HASH_OF_A}`, 422, "FAILED  zab\nA  passed\nB  missing\n"],
  [`POST ${ZAB}/suites/published/score application/json {"hashes": {"A": "${HASH_OF_A}"}}`, 422, { score: { scenarios: { total: 6, passed: 1, failed: 0, missing: 5 } }, scenarios: [{ id: "A", verdict: "passed" }] }],
  [`POST ${ZAB}/explain application/json {"observations": []}`, 200, { status: "ask", next: { ask: "hashes" } }],

  [`GET ${ZAB}/expected?seed=42&nodes=3&round=1000&proposals=5`, 400, { code: "invalid-parameters", errors: [{ parameter: "round" }] }],
  ["GET /v1/labs/none", 404, { code: "not-found", type: "/v1/problems#not-found" }],
  [`DELETE ${ZAB}/expected`, 405, { code: "method-not-allowed" }],
  [`POST ${ZAB}/digests/verify?scenario=A image/png x`, 415, { code: "unsupported-media-type" }],
  [`POST ${ZAB}/verify?scenario=A application/json {"sha256": 1}`, 400, { code: "invalid-body", errors: [{ pointer: "/sha256" }] }],
  [`GET ${ZAB}/trace?seed=1&nodes=64&rounds=2000000&proposals=0`, 400, { code: "work-limit-exceeded" }],
];

test.each(REQUESTS)("%s", async (request, status, wanted) => {
  const [, method = "", path = "", type, given = ""] =
    /^(\S+) (\S+)(?: (\S+) (.*))?$/.exec(request) ?? [];
  const body = type === undefined ? null : ((await BODIES[given]?.()) ?? given);
  const headers = type === undefined ? {} : { "Content-Type": type };
  const response = await call(path, { method, body, headers });
  const text = await response.text();
  expect([response.status, text.slice(0, 300)]).toEqual([status, expect.anything()]);
  if (typeof wanted === "string") expect(text.slice(0, wanted.length)).toBe(wanted);
  else if (wanted instanceof RegExp) expect(text).toMatch(wanted);
  else expect(missingIn(JSON.parse(text), wanted)).toEqual([]);
});

const MCP = { Accept: "application/json, text/event-stream", "Content-Type": "application/json" };

test.each<[string, string, RegExp]>([
  ["expected?scenario=A", "ETag", /^"/],
  ["expected?scenario=A", "Access-Control-Allow-Origin", /^\*$/],
  ["expected?scenario=A", "Assay-Provenance", /^published$/],
  ["expected?scenario=A&format=dump", "Repr-Digest", /^sha-256=:/],
  ["expected?scenario=A&format=dump", "Content-Disposition", /filename="zab-A\.bin"/],
])("GET %s has the header %s", async (path, name, value) => {
  expect((await call(`${ZAB}/${path}`)).headers.get(name)).toMatch(value);
});

test("If-None-Match gets 304, and a gzipped dump gets an Assay-Verdict header", async () => {
  const path = `${ZAB}/expected?scenario=A`;
  const tag = (await call(path)).headers.get("ETag") ?? "";
  expect((await call(path, { headers: { "If-None-Match": tag } })).status).toBe(304);
  const gzip = new Response(await dump()).body?.pipeThrough(new CompressionStream("gzip"));
  const verified = await call(`${ZAB}/verify?scenario=D`, {
    method: "POST",
    body: await new Response(gzip).arrayBuffer(),
    headers: { "Content-Type": OCTETS, "Content-Encoding": "gzip" },
  });
  expect(verified.headers.get("Assay-Verdict")).toBe("match");
});

test("MCP lists its tools", async () => {
  const body = '{"jsonrpc": "2.0", "id": 1, "method": "tools/list"}';
  const text = await (await call("/mcp", { method: "POST", body, headers: MCP })).text();
  for (const name of ["list_labs", "expected", "verify", "explain", "trace"]) {
    expect(text).toContain(`"name":"${name}"`);
  }
});

/** Lists the paths in `wanted` that `value` doesn't match. Array elements may be in any order. */
function missingIn(value: unknown, wanted: unknown, path = ""): string[] {
  if (wanted instanceof RegExp) return wanted.test(String(value)) ? [] : [path];
  if (typeof wanted !== "object" || wanted === null) return value === wanted ? [] : [path];
  if (typeof value !== "object" || value === null) return [path];
  if (Array.isArray(wanted)) {
    const isIn = (element: unknown) =>
      Object.values(value).some((actual) => missingIn(actual, element).length === 0);
    return wanted.every(isIn) ? [] : [`${path}[]`];
  }
  return Object.entries(wanted).flatMap(([name, field]) =>
    missingIn((value as Record<string, unknown>)[name], field, `${path}.${name}`),
  );
}
