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
            .describe("The id of a scenario, instead of parameters"),
          parameters: z
            .record(z.string(), z.union([z.string(), z.int()]))
            .default({})
            .describe("The scenario, as in a query"),
          hash: hashOf("The hash that the program printed"),
          dump: hashOf("The SHA-256 of the output of --dump"),
          digests: hashOf("The SHA-256 of the whole output of --digests"),
        }),
      )
      .max(LIMITS.verdict_cases),
  })
  .meta({ id: "VerdictsRequest" });

/** A client may leave out `scenario`, which older oracles refuse. */
export type HashedCase = Omit<
  z.infer<typeof verdictsRequestSchema>["cases"][number],
  "scenario"
> & {
  readonly scenario?: string | null;
};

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
