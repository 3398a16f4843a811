import { env } from "cloudflare:test";
import { expect, test } from "vitest";
import { createApp } from "../../src/api/app.ts";
import { kv } from "../../src/labs/kv/index.ts";
import { zab } from "../../src/labs/zab/index.ts";
import { RECOGNISED_SCENARIO } from "../../src/report/dump/sentence.ts";
import { renderText } from "../../src/report/text.ts";
import { CHANGED_CASES, readChangedZab, sha256Of } from "../support/changed_zab.ts";

/** When a custom lab replaces ZAB, the oracle must never silently fall back to the built-in ZAB. */

const app = createApp();
const LABS = {
  async fetch({ url }: Request) {
    const content = await readChangedZab(new URL(url).pathname);
    return new Response(content, { status: content === null ? 404 : 200 });
  },
};

async function ask(path: string, body?: Uint8Array | string) {
  const init = body === undefined ? {} : { method: "POST", body: Buffer.from(body) };
  const response = await app.request(`https://oracle.test/v1/${path}`, init, { ...env, LABS });
  return { status: response.status, ...(await response.json<object>()) };
}

const [{ id, scenario, before, after }] = CHANGED_CASES;

test.for([
  ["the old dump", before],
  ["the old hash", sha256Of(before)],
  ["the old dump as base64", btoa(String.fromCharCode(...before))],
  ["a wrong new dump", after.with(20, 99)],
] as const)("%s is recognised in the served lab", async ([, body]) => {
  expect(await ask("verify", body)).toMatchObject({ status: 422, lab: "myzab", scenario: id });
});

test.for([
  ["dump", after],
  ["hash", sha256Of(after)],
] as const)("the new %s doesn't pass until its case is specified", async ([, body]) => {
  const confirming = `labs/myzab/verify?scenario=${id}`;
  const detail = expect.stringContaining(confirming);
  expect(await ask("verify", body)).toMatchObject({ status: 400, detail });
  expect(await ask(confirming, body)).toMatchObject({ status: 200, verdict: "match" });
});

test("a match says that its case was inferred", async () => {
  expect(renderText(await ask("verify?fail=0", after))).toContain(RECOGNISED_SCENARIO);
});

test("an old scenario that the served lab lacks gets no verdict", async () => {
  expect(await ask("verify", zab.scenarios[0].sha256)).toMatchObject({
    status: 400,
    detail: expect.stringContaining("can't infer the case in myzab"),
  });
});

test("other labs are still recognised, and the built-in ZAB is still available by its id", async () => {
  expect(await ask("verify?fail=0", kv.scenarios[0].sha256)).toMatchObject({
    lab: "kv",
    verdict: "match",
  });
  expect(await ask(`labs/zab/verify?scenario=${id}`, before)).toMatchObject({ verdict: "match" });
});

test("the custom lab serves the suite that it was exported from, but no stronger one", async () => {
  expect(await ask("labs/myzab/suites/catalogue")).toMatchObject({
    scenarios: CHANGED_CASES.map(({ id }) => ({ id })),
  });
  expect(await ask("labs/myzab/suites/thorough")).toMatchObject({ status: 404 });
});

test("the custom lab finds a case by its exact parameters, in any order", async () => {
  const expected = (more = {}) =>
    ask(
      `labs/myzab/expected?${new URLSearchParams({ ...Object.fromEntries(scenario.query.toReversed()), ...more })}`,
    );
  expect(await expected()).toMatchObject({ scenario: id, sha256: sha256Of(after) });
  for (const more of [{ seed: "987654" }, { scenario: id }, { nodes: "x" }]) {
    expect(await expected(more)).toMatchObject({ status: 400 });
  }
});
