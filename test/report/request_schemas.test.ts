import { expect, test } from "vitest";
import type * as z from "zod/mini";
import { parseJson } from "../../src/api/bodies/json_body.ts";
import type { Problem } from "../../src/base/errors.ts";
import { LIMITS } from "../../src/base/limits.ts";
import { REQUEST_SCHEMAS } from "../../src/report/request_schemas.ts";

const {
  BisectRequest: bisect,
  ExplainRequest: explain,
  HashSubmission: submission,
  LabFilesRequest: labFiles,
  McpMessages: mcp,
  PostedSuite: suite,
  ScenarioSubmission: scenario,
  SuiteHashes: hashes,
  VerdictsRequest: verdicts,
} = REQUEST_SCHEMAS;

const HASH = "ab".repeat(32);

/** Lists a body's errors, each as its pointer and message. */
function errorsOf(schema: z.ZodMiniType, body: unknown): string[] {
  try {
    parseJson(JSON.stringify(body), schema, "X");
    return [];
  } catch (error) {
    const { items } = error as Problem;
    return items.map(({ pointer, detail }) => `${pointer}: ${detail.replace("; expected X", "")}`);
  }
}

// biome-ignore format: a row is a line
test.each<[unknown, z.ZodMiniType, string[]]>([
  [{ sha256: HASH, dump: null }, submission, []],
  [{ sha256: null, dump: "" }, submission, []],
  [{}, submission, ["/sha256: sha256 is missing"]],
  [{ sha256: "ab" }, submission, ['/sha256: sha256 is "ab"']],
  [{ dump: 5 }, submission, ["/dump: dump is 5"]],
  [{ dump: "", lab: 1 }, submission, [': the body has unknown field "lab"']],
  [[], submission, [": the body is []"]],
  [{ seed: 1, constructor: "2" }, scenario, []],
  [{ seed: true, nodes: 0.5 }, scenario, ["/seed: seed is true", "/nodes: nodes is 0.5"]],
  [{ hashes: { A: `${HASH} ` } }, hashes, [`/hashes/A: hashes.A is "${HASH} "`]],
  [{ cases: [{ name: "A", exit: null }, {}] }, suite, ["/cases/1/name: cases.1.name is missing"]],
  [{ cases: "x".repeat(2000) }, verdicts, [`/cases: cases is "${"x".repeat(79)}`]],
  [{ digests: [{ step: -1, sha256: HASH }] }, bisect, ["/digests/0/step: digests.0.step is -1"]],
  [{ observations: [{ sha256: null, digests: [HASH, 1] }] }, explain, ["/observations/0/digests/1: observations.0.digests.1 is 1"]],
  [[{}, 1], mcp, ["/1: 1 is 1"]],
])("body %$ is valid, or each error names its field", (body, schema, errors) => {
  expect(errorsOf(schema, body)).toEqual(errors);
});

test("a hash is normalised, and missing fields get their defaults", () => {
  expect(verdicts.parse({ cases: [{ hash: `${HASH.toUpperCase()}\r\n` }] }).cases).toEqual([
    { scenario: null, parameters: {}, hash: HASH, dump: null, digests: null },
  ]);
});

// biome-ignore format: a row is a line
test.each<[string, z.ZodMiniType, number, (list: unknown[]) => unknown]>([
  ["a suite's cases", suite, LIMITS.job_starts, (cases) => ({ cases })],
  ["hashed cases", verdicts, LIMITS.verdict_cases, (cases) => ({ cases })],
  ["known states", bisect, LIMITS.bisect_digests, (digests) => ({ digests })],
  ["paths", labFiles, LIMITS.batch_files, (paths) => ({ paths })],
  ["observations", explain, LIMITS.evidence_cases, (observations) => ({ observations })],
  ["timer constants", explain, LIMITS.timer_fits, (timer_fits) => ({ observations: [], timer_fits })],
  ["digests", explain, LIMITS.explain_body_bytes / 64, (digests) => ({ observations: [{ sha256: null, digests }] })],
  ["MCP messages", mcp, LIMITS.mcp_batch_messages, (messages) => messages],
])("too long a list of %s is rejected before its entries are checked", (_, schema, max, bodyOf) => {
  // Every entry is invalid, so each one that is checked adds an error.
  expect(errorsOf(schema, bodyOf(Array(max + 1).fill(0)))).toEqual([
    expect.stringContaining(` has ${max + 1} entries, more than the limit of ${max}`),
  ]);
});

test.each([0, ""])("checking a large body stops at the first invalid hash, %j", (entry) => {
  const observations = Array(2).fill({ sha256: null, digests: Array(10_000).fill(entry) });
  expect(errorsOf(explain, { observations })).toHaveLength(1);
});

test("a list at its limit is accepted", () => {
  expect(errorsOf(labFiles, { paths: Array(LIMITS.batch_files).fill("a") })).toEqual([]);
});
