import * as z from "zod";

const listedCase = z.strictObject({
  name: z.string(),
  title: z.string().describe("Empty if the case has none"),
  is_rejected: z.boolean().describe("Whether the program must reject the input"),
});

const input = z.strictObject({
  href: z.string(),
  size_bytes: z.int(),
  text: z.string().nullable().describe("Null if the input is binary or large"),
});

/** The result of searching a custom lab's cases, which the web UI shows. */
export const caseMatchesSchema = z
  .strictObject({
    total: z.int().describe("The number of matching cases"),
    cases: z.array(listedCase).describe("The first matching cases"),
    named: listedCase
      .extend({
        command: z.string().describe("Runs the case, and saves its output"),
        sha256: z.string().nullable().describe("Null if there is no expected output"),
        input: input.nullable(),
      })
      .nullable()
      .describe("The case whose name is exactly `search`"),
  })
  .meta({ id: "CaseMatches" });

export type CaseMatches = z.infer<typeof caseMatchesSchema>;
