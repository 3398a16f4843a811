import * as z from "zod";

/** The fields with which an exam and `explain` say what correct output hasn't tested. */
export const untestedFields = {
  untested_heal: z
    .strictObject({
      procedure: z.string(),
      followers_seen: z
        .enum(["never", "later", "unknown"])
        .describe(
          "`later`: followers were only compared after a further proposal. `unknown`: the program ignores unknown flags, so it may have printed the leader's snapshot",
        ),
      flag_names: z.array(z.string()).optional().describe("`needs_flags` without their values"),
      needs_flags: z
        .array(z.string())
        .describe(
          "The flags that the `auto` suite needs to test a heal, and that the program isn't known to support",
        ),
    })
    .optional()
    .describe(
      "Present in labs that have a heal, unless a follower was compared at the moment of a heal",
    ),
  untested_partition: z
    .literal(true)
    .optional()
    .describe(
      "Present in labs that have a heal, unless a correct output showed a follower falling behind",
    ),
};

export type Untested = z.infer<z.ZodObject<typeof untestedFields>>;
