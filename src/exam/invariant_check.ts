import * as z from "zod";

const findingFields = {
  detail: z.string().describe("Describes the violation, or why the dump is unusable"),
  command: z.string().describe("The command that writes the dump"),
  fails_case: z
    .literal(true)
    .optional()
    .describe("Present if this fails the case; for `bad-dump`, only with --invariants"),
};

const excused = z
  .array(z.string())
  .optional()
  .describe(
    "The ids of violated invariants that don't affect `result`, because a port that follows the course can violate them. Absent if there are none",
  );

/** The result of checking the dump that all programs in a cross exam agree on. */
export const invariantCheckSchema = z
  .discriminatedUnion("result", [
    z.strictObject({ result: z.literal("held"), excused }),
    z.strictObject({
      result: z.literal("broken"),
      excused,
      invariant: z.string(),
      steps: z.int().describe("The length of the run"),
      ...findingFields,
    }),
    z
      .strictObject({ result: z.literal("bad-dump"), ...findingFields })
      .describe("The run with --dump failed, or its dump contradicts the hash or can't be parsed"),
    z.strictObject({
      result: z.literal("skipped"),
      why: z
        .enum(["other-flags", "no-dump", "too-large", "stopped"])
        .describe(
          "`other-flags`: the case uses unpublished flags. `stopped`: a signal or too many timeouts ended the check",
        ),
    }),
  ])
  .meta({ id: "InvariantCheck" });

export type InvariantCheck = z.infer<typeof invariantCheckSchema>;
