import * as fc from "fast-check";
import { expect, test } from "vitest";
import type * as z from "zod";
import type { BodyShape, ValidationIssue } from "../../../src/api/http/json_shape.ts";
import { submissionShape } from "../../../src/api/http/submission_json.ts";
import { bisectRequestShape } from "../../../src/api/routes/bisect.ts";
import { explainRequestShape } from "../../../src/api/routes/explain.ts";
import { labFilesRequestSchema, labFilesRequestShape } from "../../../src/api/routes/lab_files.ts";
import { scenarioBodySchema, scenarioShape } from "../../../src/api/routes/post_variant.ts";
import { hashesSchema } from "../../../src/api/routes/score.ts";
import { hashesShape } from "../../../src/api/routes/score_response.ts";
import { verdictsRequestShape } from "../../../src/api/routes/verdicts.ts";
import { submissionSchema } from "../../../src/api/routes/verify.ts";
import { LIMITS } from "../../../src/base/limits.ts";
import { explainRequestSchema } from "../../../src/report/explain/explain_schema.ts";
import { bisectRequestSchema } from "../../../src/report/runs/bisect_response.ts";
import { verdictsRequestSchema } from "../../../src/report/verdicts_schema.ts";

/** The shapes that the Worker checks, and their schemas in the OpenAPI document. */
const BODIES: readonly [string, BodyShape<unknown>, z.ZodType][] = [
  ["a hash or a dump", submissionShape, submissionSchema],
  ["the hashes of a suite", hashesShape, hashesSchema],
  ["a scenario", scenarioShape, scenarioBodySchema],
  ["a bisection request", bisectRequestShape, bisectRequestSchema],
  ["cases for verdicts", verdictsRequestShape, verdictsRequestSchema],
  ["paths of a lab", labFilesRequestShape, labFilesRequestSchema],
  ["observations for explain", explainRequestShape, explainRequestSchema],
];

const HASHES = ["ab".repeat(32), `${"AB".repeat(32)}\n`, "ab".repeat(31), "xy".repeat(32), ""];
const leaf = fc.oneof(
  fc.constantFrom<unknown>(...HASHES, "dump", "digest", null, true, 0, -1, 7, 0.5, 2 ** 53, 1e300),
  fc.string({ maxLength: 5 }),
);
const entry = fc.oneof(
  leaf,
  fc.record({ step: leaf, sha256: leaf, more: leaf }, { requiredKeys: [] }),
);
const body = fc.oneof(
  leaf,
  fc.array(entry, { maxLength: 3 }),
  fc.record(
    {
      sha256: leaf,
      hashes: fc.oneof(leaf, fc.dictionary(fc.constantFrom("A", "B"), leaf)),
      digests: fc.oneof(leaf, fc.array(entry, { maxLength: 3 })),
      of: leaf,
      cases: fc.array(
        fc.record(
          { scenario: leaf, parameters: fc.record({ seed: leaf }), hash: leaf },
          { requiredKeys: [] },
        ),
        { maxLength: 1 },
      ),
      paths: fc.oneof(leaf, fc.array(leaf, { maxLength: 3 })),
      seed: leaf,
    },
    { requiredKeys: [] },
  ),
);

test.each(BODIES)(
  "%s is valid exactly if its documented schema accepts it",
  async (_, shape, schema) => {
    await fc.assert(
      fc.property(body, (value) => {
        const issues: ValidationIssue[] = [];
        const read = shape(value, [], issues);
        const parsed = schema.safeParse(value);
        expect([value, issues.length === 0]).toEqual([value, parsed.success]);
        if (parsed.success) expect(read).toEqual(parsed.data);
      }),
      { numRuns: 2_000 },
    );
  },
);

test("a list that is too long is rejected with its length and the limit", () => {
  const digests = Array.from({ length: LIMITS.bisect_digests + 1 }, (_, step) => ({
    step,
    sha256: HASHES[0],
  }));
  const issues: ValidationIssue[] = [];
  bisectRequestShape({ digests }, [], issues);
  const what = { entries: LIMITS.bisect_digests + 1, max: LIMITS.bisect_digests };
  expect(issues).toEqual([{ path: ["digests"], what }]);
});
