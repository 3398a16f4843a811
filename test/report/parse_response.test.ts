import { describe, expect, test } from "vitest";
import type * as z from "zod";
import { checkBisection } from "../../src/diagnose/check/check_bisection.ts";
import { findLab } from "../../src/labs/index.ts";
import { computeVersions } from "../../src/labs/version.ts";
import { parseResponse } from "../../src/report/parse_response.ts";
import { bisectResponse, bisectResponseSchema } from "../../src/report/runs/bisect_response.ts";
import { digestsReportSchema } from "../../src/report/runs/digests_report.ts";
import { reportSchema } from "../../src/report/schema.ts";
import { mismatch } from "../exam/exams.ts";
import { published } from "../support/scenarios.ts";

type Json = Record<string, unknown>;

function objectsIn(value: unknown, path = ""): [string, Json][] {
  if (Array.isArray(value))
    return value.flatMap((element, i) => objectsIn(element, `${path}[${i}]`));
  if (typeof value !== "object" || value === null) return [];
  const inner = Object.entries(value).flatMap(([name, child]) =>
    objectsIn(child, `${path}.${name}`),
  );
  return [[path, value as Json], ...inner];
}

/** Whether the object at `path` is a map with arbitrary keys, rather than fixed fields. */
const isMap = (path: string): boolean => /\.(parameters|query)$/.test(path);

async function bisection() {
  const scenario = published(findLab("zab"), "D");
  const known = [{ step: 199, sha256: "0".repeat(64) }];
  const findings = await checkBisection(scenario, known, "dump", Number.POSITIVE_INFINITY);
  return bisectResponse(findings, await computeVersions(scenario.lab), "http://x");
}

describe.each<[string, z.ZodType, () => Promise<unknown>]>([
  ["a report", reportSchema, async () => mismatch],
  ["a bisect response", bisectResponseSchema, bisection],
])("%s", (_, schema, given) => {
  test("is parsed without its unknown fields", async () => {
    const answer = await given();
    const newer = structuredClone(answer);
    const objects = objectsIn(newer).filter(([path]) => !isMap(path));
    expect(objects.length).toBeGreaterThan(3);
    for (const [, object] of objects) object["added_later"] = { some: ["thing"] };
    expect(schema.safeParse(newer).success).toBe(false);
    expect(parseResponse(schema, newer)).toEqual({ isRead: true, value: answer });
  });

  test("is rejected if a required field is missing, and the error names it", {
    tags: "integration",
  }, async () => {
    const answer = await given();
    const count = objectsIn(answer).length;
    for (let i = 0; i < count; i++) {
      const [path, names] = ((): [string, string[]] => {
        const [where, object] = objectsIn(answer)[i] as [string, Json];
        return [where, Object.keys(object)];
      })();
      if (isMap(path)) continue;
      for (const name of names) {
        const older = structuredClone(answer);
        delete objectsIn(older)[i]?.[1][name];
        const strict = schema.safeParse(older).success;
        const parsed = parseResponse(schema, older);
        // Some members are optional.
        expect([path, name, parsed.isRead]).toEqual([path, name, strict]);
        if (!parsed.isRead) expect(parsed.parseError).toContain(name);
      }
    }
  });

  test("is rejected if it has another schema_version", async () => {
    const answer = { ...((await given()) as Json), schema_version: 2, verdict: 7 };
    expect(parseResponse(schema, answer)).toEqual({
      isRead: false,
      parseError: "its schema_version is 2; expected 1",
    });
  });

  test("is rejected if a value is invalid", async () => {
    const answer = (await given()) as { versions: Json };
    const wrong = { ...answer, versions: { ...answer.versions, suite_sha256: "00" } };
    expect(parseResponse(schema, wrong)).toMatchObject({ isRead: false });
  });
});

test.each([null, 7, "text", [], {}])("%j isn't accepted as a report", (answer) => {
  expect(parseResponse(reportSchema, answer)).toMatchObject({ isRead: false });
  expect(parseResponse(digestsReportSchema, answer)).toMatchObject({ isRead: false });
});

test("events keep their lab-specific fields", async () => {
  const kv = findLab("kv");
  const scenario = published(kv, "A");
  const known = [{ step: 0, sha256: "0".repeat(64) }];
  const findings = await checkBisection(scenario, known, "dump", Number.POSITIVE_INFINITY);
  const answer = bisectResponse(findings, await computeVersions(kv), "http://x");
  expect(answer.account?.events[0]).toHaveProperty("key");
  expect(parseResponse(bisectResponseSchema, answer)).toEqual({ isRead: true, value: answer });
});
