import { expect, test } from "vitest";
import type { Verdicts } from "../../src/exam/verdict/verdicts_schema.ts";
import { getJson, type ProblemBody, post } from "./client.ts";

const ask = (...cases: object[]) => post("/v1/labs/zab/verdicts", JSON.stringify({ cases }));

test("a case names its scenario by id or by parameters, which may be numbers", async () => {
  const { sha256 } = await getJson<{ sha256: string }>("/v1/labs/zab/expected?scenario=A");
  const response = await ask(
    { scenario: "A", hash: `${sha256}\n` },
    { scenario: "B", hash: sha256 },
    { parameters: { scenario: "A" }, hash: sha256 },
    { parameters: { seed: 42, nodes: "3", rounds: 1000, proposals: 5 }, hash: sha256 },
  );
  const { verdicts } = await response.json<Verdicts>();
  expect(verdicts.map(({ hash }) => hash)).toEqual(["match", "mismatch", "match", "match"]);
});

test.each([
  [{ scenario: "nowhere" }, "/cases/0/scenario"],
  [{ scenario: "A", parameters: { seed: 1 } }, "/cases/0/scenario"],
  [{ parameters: { seed: 2 ** 53 } }, "/cases/0/parameters/seed"],
  [{}, "/cases/0/parameters"],
])("the case %j is rejected with the pointer %s", async (testCase, pointer) => {
  const problem = await (await ask(testCase)).json<ProblemBody>();
  expect(problem).toMatchObject({ code: "invalid-body", errors: [{ pointer }] });
});
