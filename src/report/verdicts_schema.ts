import * as z from "zod";
import { LIMITS } from "../base/limits.ts";
import { sentHashSchema, versionsSchema } from "./schema.ts";

const hashOf = (what: string) => sentHashSchema.nullable().default(null).describe(what);

export const verdictsRequestSchema = z
  .strictObject({
    cases: z
      .array(
        z.strictObject({
          scenario: z
            .string()
            .nullable()
            .default(null)
            .describe("A scenario id, as an alternative to `parameters`"),
          parameters: z
            .record(z.string(), z.union([z.string(), z.int()]))
            .default({})
            .describe(
              "The scenario's parameters, with the same names and values as in a query string",
            ),
          hash: hashOf("The hash that the program printed"),
          dump: hashOf("The SHA-256 of the --dump output"),
          digests: hashOf("The SHA-256 of the complete --digests output"),
        }),
      )
      .max(LIMITS.verdict_cases)
      .describe("The scenarios to check, with their hashes"),
  })
  .meta({ id: "VerdictsRequest" });

export type HashedCase = z.infer<typeof verdictsRequestSchema>["cases"][number];

const verdict = z
  .enum(["match", "mismatch"])
  .nullable()
  .describe("null if no hash was sent, or if the run exceeds the request limits");

export const verdictsSchema = z
  .strictObject({
    lab: z.string(),
    origin: z.string().describe("The oracle's URL, as it appears in reports"),
    verdicts: z
      .array(z.strictObject({ hash: verdict, dump: verdict, digests: verdict }))
      .describe(
        "The verdicts, in request order. If there are fewer verdicts than cases, resend the remaining cases",
      ),
    versions: versionsSchema,
  })
  .meta({ id: "Verdicts" });

export type Verdicts = z.infer<typeof verdictsSchema>;
export type OutputVerdicts = Verdicts["verdicts"][number];
