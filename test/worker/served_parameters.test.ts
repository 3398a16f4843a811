import { describe, expect, test } from "vitest";
import { LIMITS } from "../../src/base/limits.ts";
import { LABS } from "../../src/labs/index.ts";
import { getJson, post } from "./client.ts";

/** The POST routes accept a scenario's `parameters` exactly as the oracle serves them. */

async function postJson(path: string, body: unknown) {
  const response = await post(path, JSON.stringify(body), { "Content-Type": "application/json" });
  const json = await response.json();
  expect(response.status, json.detail).toBe(200);
  return json;
}

describe.each(LABS)("$id", (lab) => {
  const base = `/v1/labs/${lab.id}`;

  for (const suite of lab.suites) {
    const tags = suite.is_published ? [] : ["deep"];
    test(`expected, verdicts and explain accept the ${suite.id} suite`, { tags }, async () => {
      const { scenarios } = await getJson(`${base}/suites/${suite.id}`);
      for (const { id, parameters, sha256 } of scenarios) {
        expect(await postJson(`${base}/expected`, parameters)).toMatchObject({
          scenario: id,
          sha256,
        });
        const cases = [{ parameters, hash: sha256 }];
        expect(await postJson(`${base}/verdicts`, { cases })).toMatchObject({
          verdicts: [{ hash: "match" }],
        });
      }
      const observations = scenarios
        .slice(0, LIMITS.evidence_cases)
        .map(({ id, parameters, sha256 }, i) => ({
          scenario: i % 2 ? id : null,
          parameters,
          sha256,
        }));
      expect(await postJson(`${base}/explain`, { observations })).toMatchObject({
        seen: { scenarios: observations.length, wrong_scenarios: 0 },
      });
    });
  }
});
