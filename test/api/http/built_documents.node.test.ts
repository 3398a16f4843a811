import { expect, test } from "vitest";
import { builtDocuments } from "../../../src/api/routes/docs/openapi_document.ts";
import { LABS } from "../../../src/labs/index.ts";
import type { Lab } from "../../../src/labs/lab.ts";
import { ring } from "../../support/ring/index.ts";

test("the OpenAPI document only has the labs that it is built for", async () => {
  const only = LABS.at(-1) as Lab;
  const document = (await builtDocuments([only])).get("/openapi.json") as string;
  expect(document).toMatch(new RegExp(`_${only.id}\\b`));
  for (const { id } of LABS.slice(0, -1)) {
    expect(document).not.toMatch(new RegExp(`(\\b|_)${id}\\b`));
  }
});

test("any lab's trace lines and events are documented", async () => {
  const documents = await builtDocuments([ring]);
  expect(documents.get("/openapi.json")).toContain("TraceLine_ring");
  expect(documents.get("/schemas/trace-ring.json")).toContain('"passed"');
});

test("schemas allow additional fields in responses, but not in requests", async () => {
  const { components } = JSON.parse((await builtDocuments(LABS)).get("/openapi.json") as string);
  const { Report, Exam, BisectRequest } = components.schemas;
  expect(JSON.stringify([Report, Exam])).not.toContain('"additionalProperties":false');
  expect(BisectRequest.additionalProperties).toBe(false);
  expect((await builtDocuments(LABS)).get("/schemas/trace-zab.json")).not.toContain(
    '"additionalProperties": false',
  );
});

test("no boolean is a constant, which a generated Rust client would read as a string", async () => {
  const document = (await builtDocuments(LABS)).get("/openapi.json") as string;
  expect(document).not.toMatch(/"(const|enum)":[\s[]*(true|false)/);
  const { Report } = JSON.parse(document).components.schemas;
  expect(Report.properties.beyond_course.type).toBe("boolean");
});

test("every number is a double, because a generated Go client would round it to a float32", async () => {
  const formats = new Set();
  JSON.parse((await builtDocuments(LABS)).get("/openapi.json") as string, (_, schema) => {
    if ([schema?.type].flat().includes("number")) formats.add(schema.format);
    return schema;
  });
  expect(formats).toEqual(new Set(["double"]));
});

test("alternatives are a oneOf, which a generated Rust client needs, unless they overlap", async () => {
  const { components } = JSON.parse((await builtDocuments(LABS)).get("/openapi.json") as string);
  const { ScenarioSubmission, HashSubmission } = components.schemas;
  expect(ScenarioSubmission.additionalProperties.anyOf).toMatchObject([
    { oneOf: [{ type: "string" }, { type: "integer" }, { type: "array" }] },
    { type: "null" },
  ]);
  // A body with both a hash and a dump matches two alternatives.
  expect(HashSubmission.anyOf).toHaveLength(2);
});

test("no documented header is one that OpenAPI tools ignore", async () => {
  const { paths } = JSON.parse((await builtDocuments(LABS)).get("/openapi.json") as string);
  type Operation = { parameters?: { in: string; name: string }[] };
  const operations = Object.values(paths).flatMap((path) => Object.values(path as object));
  const headers = (operations as Operation[])
    .flatMap(({ parameters = [] }) => parameters)
    .flatMap(({ in: place, name }) => (place === "header" ? [name.toLowerCase()] : []));
  expect(headers).toContain("origin");
  // OpenAPI 3.1.1 ("Parameter Object") tells tools to ignore these three headers.
  for (const ignored of ["accept", "authorization", "content-type"]) {
    expect(headers).not.toContain(ignored);
  }
});

test("a generated client can post a dump to a custom lab, and read the report", async () => {
  const { paths, components } = JSON.parse(
    (await builtDocuments(LABS)).get("/openapi.json") as string,
  );
  const { parameters, requestBody, responses } = paths["/v1/labs/{lab}/verify"].post;
  expect(parameters.filter(({ required }) => required)).toMatchObject([
    { name: "lab", in: "path" },
    { name: "scenario", in: "query" },
  ]);
  // Client generators use the first media type.
  expect(Object.entries(requestBody.content)[0]).toEqual([
    "application/octet-stream",
    { schema: { type: "string", format: "binary" } },
  ]);
  expect(requestBody.content).not.toHaveProperty("application/json");
  expect(Object.keys(responses[200].content)[0]).toBe("application/json");
  expect(components.schemas.Report.properties.schema_version.type).toBe("integer");
  expect(JSON.stringify(components)).not.toContain('"type":["number","string"');
  expect(paths["/v1/labs/{lab}/trace"]).toBeUndefined();
});

test("a generated client posts digests and events as bytes", async () => {
  const { paths } = JSON.parse((await builtDocuments(LABS)).get("/openapi.json") as string);
  for (const path of ["{lab}/digests", "zab/events"]) {
    const { content } = paths[`/v1/labs/${path}/verify`].post.requestBody;
    expect(Object.keys(content)[0]).toBe("application/octet-stream");
  }
});

interface Body {
  readonly content?: Record<string, { schema?: object }>;
}
interface OperationWithBodies {
  readonly operationId: string;
  readonly requestBody?: Body;
  readonly responses: Record<string, Body>;
}

test("every media type of every request and response has a schema", async () => {
  const { paths } = JSON.parse((await builtDocuments(LABS)).get("/openapi.json") as string);
  const operations: OperationWithBodies[] = Object.values(paths).flatMap((path) =>
    Object.values(path as object),
  );
  const bodies = operations.flatMap(({ operationId, requestBody = {}, responses }) =>
    [requestBody, ...Object.values(responses)].flatMap(({ content = {} }) =>
      Object.entries(content).map(([type, { schema = {} }]) => ({ operationId, type, schema })),
    ),
  );
  expect(bodies.length).toBeGreaterThan(operations.length);
  expect(bodies.filter(({ schema }) => Object.keys(schema).length === 0)).toEqual([]);
});

test("a generated client posts a scenario and a suite as JSON", async () => {
  const { paths } = JSON.parse((await builtDocuments(LABS)).get("/openapi.json") as string);
  for (const path of ["expected", "suites/{suite}/verify"]) {
    const { content } = paths[`/v1/labs/zab/${path}`].post.requestBody;
    expect(Object.keys(content)[0]).toBe("application/json");
  }
});

test("the OpenAPI document says that no route needs a key", async () => {
  const { security } = JSON.parse((await builtDocuments(LABS)).get("/openapi.json") as string);
  expect(security).toEqual([]);
});
