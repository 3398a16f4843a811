import { Ajv2020 } from "ajv/dist/2020.js";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type * as z from "zod";
import type { BodyShape, ValidationIssue } from "../../../src/api/bodies/json_shape.ts";
import { submissionShape } from "../../../src/api/bodies/submission_json.ts";
import { suiteShape } from "../../../src/api/bodies/suite_json.ts";
import { bisectRequestShape } from "../../../src/api/routes/bisect.ts";
import { explainRequestShape } from "../../../src/api/routes/explain.ts";
import { labFilesRequestSchema, labFilesRequestShape } from "../../../src/api/routes/lab_files.ts";
import { builtDocuments } from "../../../src/api/routes/openapi_document.ts";
import { scenarioBodySchema, scenarioShape } from "../../../src/api/routes/post_variant.ts";
import { hashesSchema } from "../../../src/api/routes/score.ts";
import { hashesShape } from "../../../src/api/routes/score_response.ts";
import { postedSuiteSchema } from "../../../src/api/routes/suite_schema.ts";
import { verdictsRequestShape } from "../../../src/api/routes/verdicts.ts";
import { submissionSchema } from "../../../src/api/routes/verify.ts";
import { LIMITS } from "../../../src/base/limits.ts";
import { isObject } from "../../../src/base/text/input_text.ts";
import { LABS } from "../../../src/labs/index.ts";
import { explainRequestSchema } from "../../../src/report/explain/explain_schema.ts";
import { bisectRequestSchema } from "../../../src/report/runs/bisect_response.ts";
import { verdictsRequestSchema } from "../../../src/report/verdicts_schema.ts";
import { quickIf } from "../../support/deep.ts";

const HASH = "ab".repeat(32);

const text = fc.string({ maxLength: 5 });
const hash = fc.constantFrom(HASH, `${HASH.toUpperCase()}\n`, `${HASH}\r\n`);
const orNull = (value: fc.Arbitrary<unknown>) => fc.option(value, { freq: 3 });
const list = (entry: fc.Arbitrary<unknown>) => fc.array(entry, { maxLength: 2 });
const byName = (value: fc.Arbitrary<unknown>) =>
  fc.dictionary(fc.constantFrom("A", "seed"), value, { noNullPrototype: true });
const parameters = byName(fc.oneof(text, fc.maxSafeInteger()));

type Members = Record<string, fc.Arbitrary<unknown>>;

function object(required: Members, optional: Members = {}): fc.Arbitrary<unknown> {
  const requiredKeys = Object.keys(required);
  return fc.record({ ...required, ...optional }, { requiredKeys, noNullPrototype: true });
}

const observation = object(
  { sha256: orNull(hash) },
  {
    scenario: orNull(text),
    parameters: byName(text),
    digests_sha256: orNull(hash),
    digests: orNull(list(hash)),
    events_sha256: orNull(hash),
  },
);
const hashedCase = object(
  {},
  {
    scenario: orNull(text),
    parameters,
    hash: orNull(hash),
    dump: orNull(hash),
    digests: orNull(hash),
  },
);
const postedCase = object(
  { name: text },
  {
    dump: orNull(text),
    sha256: orNull(hash),
    hash: orNull(text),
    digests: orNull(text),
    events: orNull(text),
    exit: orNull(fc.maxSafeInteger()),
    stderr: orNull(text),
  },
);

/** Each row has a name, the Worker's validator, the zod schema, and a generator of valid bodies. */
const BODIES: readonly [string, BodyShape<unknown>, z.ZodType, fc.Arbitrary<unknown>][] = [
  [
    "a hash or a dump",
    submissionShape,
    submissionSchema,
    fc.oneof(
      object({ sha256: hash }, { dump: orNull(text) }),
      object({ dump: text }, { sha256: orNull(hash) }),
    ),
  ],
  [
    "the hashes of a suite",
    hashesShape,
    hashesSchema,
    object({ hashes: byName(hash) }, { digests: byName(hash) }),
  ],
  ["the results of a suite", suiteShape, postedSuiteSchema, object({ cases: list(postedCase) })],
  ["a scenario", scenarioShape, scenarioBodySchema, parameters],
  [
    "a bisection request",
    bisectRequestShape,
    bisectRequestSchema,
    object(
      { digests: list(object({ step: fc.maxSafeNat(), sha256: hash })) },
      { of: fc.constantFrom("dump", "digest") },
    ),
  ],
  [
    "cases for verdicts",
    verdictsRequestShape,
    verdictsRequestSchema,
    object({ cases: list(hashedCase) }),
  ],
  ["paths of a lab", labFilesRequestShape, labFilesRequestSchema, object({ paths: list(text) })],
  [
    "observations for explain",
    explainRequestShape,
    explainRequestSchema,
    object({ observations: list(observation) }, { timer_fits: list(text) }),
  ],
];

/** Values of every type, and some that are almost a hash or a safe integer. */
const STRAY_VALUES = [
  ...[HASH, HASH.slice(2), `${HASH} `, "xy".repeat(32), "", "digest"],
  ...[0, -1, 0.5, 2 ** 53, null, true, [], {}],
];

/** Lists every copy of `value` that has one value replaced, one field removed, or one added. */
function damaged(value: unknown): unknown[] {
  if (Array.isArray(value)) {
    const inner = value.flatMap((entry, i) => damaged(entry).map((copy) => value.with(i, copy)));
    return [...STRAY_VALUES, ...inner];
  }
  if (!isObject(value)) return STRAY_VALUES;
  const inner = Object.keys(value).flatMap((name) => {
    const { [name]: member, ...others } = value;
    return [others, ...damaged(member).map((copy) => ({ ...others, [name]: copy }))];
  });
  return [...STRAY_VALUES, { ...value, more: HASH }, ...inner];
}

/** The paths of all fields, such as `.cases[].name`. */
function memberPaths(value: unknown, path = ""): string[] {
  if (Array.isArray(value)) return value.flatMap((entry) => memberPaths(entry, `${path}[]`));
  return Object.entries(isObject(value) ? value : {}).flatMap(([name, member]) => [
    `${path}.${name}`,
    ...memberPaths(member, `${path}.${name}`),
  ]);
}

/** Drops null fields, because a validator reads a missing field as null, whereas zod omits it. */
function withoutNulls(value: unknown): unknown {
  return JSON.parse(JSON.stringify(value, (_, member) => member ?? undefined));
}

function validate(shape: BodyShape<unknown>, body: unknown) {
  const issues: ValidationIssue[] = [];
  const read = shape(body, [], issues);
  return { read, isAccepted: issues.length === 0 };
}

const { components } = JSON.parse((await builtDocuments(LABS)).get("/openapi.json") as string);
const ajv = new Ajv2020({ strict: false }).addSchema({ components }, "openapi");

/** Validates against the schema in openapi.json, since the conversion from zod may change it. */
function isPublishedAsValid(schema: z.ZodType, body: unknown): boolean {
  return ajv.validate(`openapi#/components/schemas/${schema.meta()?.id}`, body);
}

const RUNS = 2_000;

describe.each(BODIES)("%s", (_, shape, schema, valid) => {
  test(
    "the validator, the zod schema and the OpenAPI schema accept the same bodies",
    quickIf(shape === BODIES[0][1]),
    async () => {
      const changed = valid.chain((body) => fc.constantFrom(...damaged(body)));
      const counts = { accepted: 0, refused: 0 };
      await fc.assert(
        fc.property(fc.oneof(valid, changed), (body) => {
          const { read, isAccepted } = validate(shape, body);
          const parsed = schema.safeParse(body);
          const answers = { declared: parsed.success, published: isPublishedAsValid(schema, body) };
          expect(answers).toEqual({ declared: isAccepted, published: isAccepted });
          if (isAccepted) expect(withoutNulls(read)).toEqual(withoutNulls(parsed.data));
          counts[isAccepted ? "accepted" : "refused"]++;
        }),
        { numRuns: RUNS },
      );
      // Require plenty of both valid and invalid bodies, or the agreement would prove little.
      expect(counts.accepted).toBeGreaterThan(RUNS / 4);
      expect(counts.refused).toBeGreaterThan(RUNS / 4);
    },
  );

  test("the generated valid bodies are accepted, and cover every field", async () => {
    const bodies = await fc.sample(valid, 200);
    expect(bodies.filter((body) => !validate(shape, body).isAccepted)).toEqual([]);
    const read = bodies.flatMap((body) => [validate(shape, body).read, schema.parse(body)]);
    expect(new Set(memberPaths(read))).toEqual(new Set(memberPaths(bodies)));
  });
});

// biome-ignore format: a row is a line
const LISTS: readonly [string, BodyShape<unknown>, z.ZodType, unknown, number, object?][] = [
  ["cases", suiteShape, postedSuiteSchema, { name: "A" }, LIMITS.job_starts],
  ["digests", bisectRequestShape, bisectRequestSchema, { step: 0, sha256: HASH }, LIMITS.bisect_digests],
  ["cases", verdictsRequestShape, verdictsRequestSchema, {}, LIMITS.verdict_cases],
  ["paths", labFilesRequestShape, labFilesRequestSchema, "a", LIMITS.batch_files],
  ["observations", explainRequestShape, explainRequestSchema, { sha256: null }, LIMITS.evidence_cases],
  ["timer_fits", explainRequestShape, explainRequestSchema, "a", LIMITS.timer_fits, { observations: [] }],
];

test.each(LISTS)(
  "list %$, %s, has the same limit in the validator and the published schema",
  (name, shape, schema, entry, max, others = {}) => {
    const bodies = [max, max + 1].map((length) => ({
      ...others,
      [name]: Array(length).fill(entry),
    }));
    expect(bodies.map((body) => validate(shape, body).isAccepted)).toEqual([true, false]);
    expect(bodies.map((body) => isPublishedAsValid(schema, body))).toEqual([true, false]);
  },
);

test("a list that is too long is rejected with its length and the limit", () => {
  const digests = Array.from({ length: LIMITS.bisect_digests + 1 }, (_, step) => ({
    step,
    sha256: HASH,
  }));
  const issues: ValidationIssue[] = [];
  bisectRequestShape({ digests }, [], issues);
  const what = { entries: LIMITS.bisect_digests + 1, max: LIMITS.bisect_digests };
  expect(issues).toEqual([{ path: ["digests"], what }]);
});
