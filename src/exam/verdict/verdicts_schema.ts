import * as z from "zod";
import { versionsSchema } from "../../report/schema.ts";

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
