import { expect, test } from "vitest";
import olderBisection from "../../fixtures/answers/0.2.0/bisect.json" with { type: "json" };
import olderDigestsReport from "../../fixtures/answers/0.2.0/digests_verify.json" with {
  type: "json",
};
import olderReport from "../../fixtures/answers/0.2.0/verify.json" with { type: "json" };
import { findLab } from "../../src/labs/index.ts";
import { dumpWith } from "../support/bugs.ts";
import { published } from "../support/scenarios.ts";
import { call, getJson, type ProblemBody, post } from "./client.ts";

/** Responses under /0.2 keep the shape of version 0.2.0, whose CLI rejects unknown fields. */

const wrongDump = dumpWith(published(findLab("zab"), "D"), {
  bug: "propose-no-try-commit",
  variant: 0,
});

/** The expected digests, with the same wrong line as in the stored responses. */
async function wrongDigests(): Promise<string[]> {
  const { step, actual_sha256 } = olderDigestsReport.first_divergence;
  const right = await (await call("/v1/labs/zab/digests?scenario=D")).text();
  return right.split("\n").map((line, i) => (i === step ? `${step} ${actual_sha256}` : line));
}

/** Reduces a JSON value to its nested field names. An array keeps only its first element. */
function shapeOf(value: unknown): unknown {
  if (Array.isArray(value)) return value.slice(0, 1).map(shapeOf);
  if (typeof value !== "object" || value === null) return "value";
  return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, shapeOf(field)]));
}

test.each<[string, () => BodyInit | Promise<BodyInit>, object]>([
  ["verify?scenario=D", () => wrongDump, olderReport],
  ["digests/verify?scenario=D", async () => (await wrongDigests()).join("\n"), olderDigestsReport],
  [
    "bisect?scenario=D&of=digest",
    async () => (await wrongDigests()).slice(3, 5).join("\n"),
    olderBisection,
  ],
])("POST /0.2/…/%s responds with the same fields as version 0.2.0", async (path, body, older) => {
  const response = await post(`/0.2/v1/labs/zab/${path}`, await body());
  expect(response.status).toBe(200);
  expect(shapeOf(await response.json())).toEqual(shapeOf(older));
});

test("errors and text reports are the same under /0.2", async () => {
  const problem = await getJson<ProblemBody>("/0.2/v1/labs/none", 404);
  expect(problem.code).toBe("not-found");
  const path = "/v1/labs/zab/verify?scenario=D&format=text&fail=1";
  const dumps = { "Content-Type": "application/octet-stream" };
  const older = await post(`/0.2${path}`, "x", dumps);
  expect(older.status).toBe(422);
  expect(await older.text()).toBe(await (await post(path, "x", dumps)).text());
});
