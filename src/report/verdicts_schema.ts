import * as z from "zod";
import { SHA256_DIGITS } from "../base/hash_text.ts";
import { LIMITS } from "../base/limits.ts";
import { versionsSchema } from "./schema.ts";

const hashOf = (what: string) =>
  z.string().regex(SHA256_DIGITS).nullable().default(null).describe(what);

export const verdictsRequestSchema = z
  .strictObject({
    cases: z
      .array(
        z.strictObject({
          parameters: z.record(z.string(), z.string()).describe("The scenario, as in a query"),
          hash: hashOf("The hash that the program printed"),
          dump: hashOf("The SHA-256 of the output of --dump"),
          digests: hashOf("The SHA-256 of the whole output of --digests"),
        }),
      )
      .max(LIMITS.verdict_cases),
  })
  .meta({ id: "VerdictsRequest" });

export type HashedCase = z.infer<typeof verdictsRequestSchema>["cases"][number];

const verdict = z
  .enum(["match", "mismatch"])
  .nullable()
  .describe("null if no hash was sent, or if the run is beyond the limits of a request");

export const verdictsSchema = z
  .strictObject({
    lab: z.string(),
    origin: z.string().describe("The oracle's address, as its reports have it"),
    verdicts: z
      .array(z.strictObject({ hash: verdict, dump: verdict, digests: verdict }))
      .describe("In the order of the cases. If there are fewer, send the other cases again"),
    versions: versionsSchema,
  })
  .meta({ id: "Verdicts" });

export type Verdicts = z.infer<typeof verdictsSchema>;
export type OutputVerdicts = Verdicts["verdicts"][number];
