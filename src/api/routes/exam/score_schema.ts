import * as z from "zod";
import { LIMITS } from "../../../base/limits.ts";
import { conclusionSchema, scoreSchema } from "../../../exam/exam.ts";
import { diagnosisSchema, sha256Schema, versionsSchema } from "../../../report/schema.ts";

export const scoredSuiteSchema = z
  .strictObject({
    lab: z.string(),
    scenarios: z.array(
      z.strictObject({
        id: z.string(),
        title: z.string(),
        verdict: z.enum(["passed", "failed", "missing"]),
        expected: sha256Schema,
        actual: sha256Schema.nullable().describe("null if no hash was sent"),
        expected_digests: sha256Schema.describe("SHA-256 of the expected digests"),
        actual_digests: sha256Schema
          .nullable()
          .describe("null if none was sent, in which case only the dump's hash is checked"),
        diagnosis: diagnosisSchema
          .nullable()
          .describe(
            `The likely bug. Only the first ${LIMITS.diagnosed_cases} wrong hashes are diagnosed`,
          ),
      }),
    ),
    score: scoreSchema,
    conclusion: conclusionSchema.nullable().describe("null if no hash is wrong"),
    versions: versionsSchema,
  })
  .meta({ id: "ScoredSuite" });

export type ScoredSuite = z.infer<typeof scoredSuiteSchema>;
