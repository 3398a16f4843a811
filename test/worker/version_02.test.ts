import { expect, test } from "vitest";
import * as z from "zod";
import olderBisection from "../../fixtures/answers/0.2.0/bisect.json" with { type: "json" };
import olderDigestsReport from "../../fixtures/answers/0.2.0/digests_verify.json" with {
  type: "json",
};
import schemas from "../../fixtures/answers/0.2.0/schemas.json" with { type: "json" };
import olderReport from "../../fixtures/answers/0.2.0/verify.json" with { type: "json" };
import { simulate } from "../../src/labs/expected.ts";
import { findLab, LABS } from "../../src/labs/index.ts";
import { DOWNGRADES } from "../../src/report/downgrade_response.ts";
import { dumpWith, variants } from "../support/bugs.ts";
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
  ["verify?scenario=D&fail=0", () => wrongDump, olderReport],
  [
    "digests/verify?scenario=D&fail=0",
    async () => (await wrongDigests()).join("\n"),
    olderDigestsReport,
  ],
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
  const path = "/v1/labs/zab/verify?scenario=D&format=text";
  const dumps = { "Content-Type": "application/octet-stream" };
  const older = await post(`/0.2${path}`, "x", dumps);
  expect(older.status).toBe(422);
  expect(await older.text()).toBe(await (await post(path, "x", dumps)).text());
});

const SCHEMAS = Object.fromEntries(
  Object.entries(schemas).map(([route, schema]) => [route, z.fromJSONSchema(schema)]),
);
const NO_HASH = "0".repeat(64);

/** Adds a field to every object, except to those whose fields depend on the lab. */
function withNewFields(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withNewFields);
  if (typeof value !== "object" || value === null) return value;
  const entries = Object.entries(value).map(([name, field]) => [
    name,
    ["parameters", "contents"].includes(name) ? field : withNewFields(field),
  ]);
  return { ...Object.fromEntries(entries), added_later: 1 };
}

/** Validates a response with version 0.2.0's schema, and checks that no new field could break it. */
async function expectReadable(lab: string, route: string, query: string, body: BodyInit) {
  const path = `/0.2/v1/labs/${lab}/${route}?${query}`;
  const response = await (await post(path, body)).json();
  expect(SCHEMAS[route].safeParse(response).error, path).toBeUndefined();
  expect(DOWNGRADES[route](withNewFields(response))).toEqual(response);
}

test("reports on right and damaged dumps are readable", async () => {
  const dump = simulate(published(LABS[0], "A"));
  const damaged = [dump.subarray(0, 30), dump.toReversed(), Uint8Array.of(...dump, 10)];
  for (const body of [dump, ...damaged]) {
    await expectReadable(LABS[0].id, "verify", "scenario=A", body);
  }
});

test.each(LABS)(
  "reports on $id's known bugs are readable",
  { tags: "integration" },
  async (lab) => {
    for (const [i, variant] of variants(lab).entries()) {
      const { id } = lab.scenarios[i % lab.scenarios.length];
      const dump = dumpWith(published(lab, id), variant);
      await expectReadable(lab.id, "verify", `scenario=${id}`, dump);
    }
  },
);

test.each(LABS)(
  "$id's digests and bisections are readable",
  { tags: "integration" },
  async (lab) => {
    const query = `scenario=${lab.scenarios[0].id}`;
    const digests = await call(`/v1/labs/${lab.id}/digests?${query}`, {});
    const lines = (await digests.text()).trimEnd().split("\n");
    const shifted = lines.slice(1).map((line, step) => `${step} ${line.split(" ")[1]}`);
    const wrong = [1, 2, 3, 50, 170].map((step) => lines.with(step, `${step} ${NO_HASH}`));
    for (const list of [lines, lines.slice(0, 9), shifted, ...wrong]) {
      await expectReadable(lab.id, "digests/verify", query, list.join("\n"));
      await expectReadable(lab.id, "bisect", `${query}&of=digest`, list.slice(0, 4).join("\n"));
    }
  },
);

function diffForm(): FormData {
  const form = new FormData();
  form.set("expected", new Blob(['{"a":1}']), "a.json");
  form.set("actual", new Blob(['{"a":2}']), "b.json");
  return form;
}

test.each([
  ["/v1/diff?fail=0", () => ({ method: "POST", body: diffForm() })],
  ["/v1/verify?fail=0", () => ({ method: "POST", body: simulate(published(LABS[0], "A")) })],
  ["/v1/labs/zab/expected?scenario=A", () => ({})],
  ["/v1/labs/zab/suites/published", () => ({})],
])("%s loses no field under /0.2", async (path, init) => {
  const older = await call(`/0.2${path}`, init());
  const current = await call(path, init());
  expect([older.status, await older.json()]).toEqual([200, await current.json()]);
});
