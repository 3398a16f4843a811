import * as z from "zod";
import { LIMITS } from "../base/limits.ts";
import { quotedRuleSchema, runDivergenceSchema } from "../report/divergence_schema.ts";
import { stepSummarySchema } from "../report/runs/trace_schema.ts";
import {
  changeSchema,
  courseDifferenceSchema,
  courseFields,
  effectFields,
  parametersSchema,
  predictionsSchema,
  reportSchema,
  schemaVersion,
  versionsSchema,
} from "../report/schema.ts";
import { untestedFields } from "./untested_schema.ts";

export const refusedFlagsSchema = z
  .array(z.string())
  .optional()
  .describe(
    "Optional scenario flags, listed if the program rejected every scenario that uses one of them. A published flag is omitted if Assay's flags explain those rejections",
  );

export const ignoredFlagsSchema = z
  .array(z.string())
  .optional()
  .describe(
    "Optional scenario flags, listed if every hash the program printed is the hash of the same scenario without them",
  );

export const differingRunsSchema = z.strictObject({
  message: z.string(),
  command: z.string(),
  is_uninitialised: z
    .boolean()
    .optional()
    .describe(
      "Present if setting MALLOC_PERTURB_ changes the output. In that case, `command` runs the program both without and with it",
    ),
  may_share_file: z
    .boolean()
    .optional()
    .describe(
      "Present if only a run in parallel with others gave a different output. In that case, `command` may not reproduce it",
    ),
});

const requestedScenarioSchema = z.strictObject({
  scenario: z.string().nullable(),
  parameters: parametersSchema,
  query: z
    .record(z.string(), z.string())
    .describe("The parameters, in the form that an observation uses"),
  command: z.string().describe("The program's command line, without an output flag"),
});

const setMemberSchema = z
  .strictObject({
    bug: z.string().nullable().describe("The id of the known bug; null for other mutations"),
    difference: courseDifferenceSchema,
    title: z.string(),
    explanation: z.string().describe("What the program does differently"),
    fix: z.string(),
    section: z
      .string()
      .nullable()
      .describe("The specification section that contains the rule; null if unknown"),
    changes: z
      .array(changeSchema)
      .describe(
        `Up to ${LIMITS.listed_members} mutations that behave identically in every suite scenario, most likely first`,
      ),
    changes_total: z.int(),
  })
  .meta({ id: "ExplainedChange" });

export const explainResponseSchema = z
  .strictObject({
    schema_version: schemaVersion,
    status: z
      .enum(["ask", "right", "explained", "unexplained"])
      .describe(
        "`ask`: more output is needed. `right`: all the observed output is correct; `untested_heal` and `untested_partition` say what it didn't test. `explained`: a cause reproduces all the observed output, or all published hashes if the program may follow the course. `unexplained`: no cause does",
      ),
    message: z.string().describe("The status, as a sentence"),
    lab: z.string(),
    ...courseFields,
    seen: z.strictObject({
      scenarios: z.int(),
      wrong_scenarios: z.int(),
      whole: z.int().describe("The number of scenarios in which every state was observed"),
    }),
    first_wrong: z
      .strictObject({
        scenario: z.string().nullable(),
        parameters: parametersSchema,
        query: z
          .record(z.string(), z.string())
          .describe("The same parameters as strings, without defaults"),
        command: z.string(),
        step: z.int().nullable().describe("The first wrong step; null if no states were seen"),
        sentence: z.string(),
        account: stepSummarySchema.nullable().describe("What a correct run does in that step"),
        rules: z
          .array(
            z.strictObject({
              where: z.string().describe("A function or constant in the rules"),
              section: z.string().nullable(),
              is_new: z.boolean().describe("True if the previous step doesn't apply this rule"),
            }),
          )
          .describe("The rules that a correct run applies in that step, new ones first"),
      })
      .nullable()
      .describe("The failing scenario that is cheapest to run; null if nothing is wrong"),
    explanations: z
      .array(
        z.strictObject({
          certainty: z
            .enum(["proven", "reproduces"])
            .describe(
              "`proven`: of the candidates tried, only this one reproduces every state and event in every suite scenario. " +
                "In addition, all of its changes are necessary, the search was complete, and it predicted the program's output " +
                "in new random scenarios. `reproduces`: it matches all the observed output (or all published hashes, if the program may follow the course), but other candidates may too",
            ),
          foretold: predictionsSchema.describe(
            "The program behaviour that this cause has predicted since it was found",
          ),
          changes: z
            .array(setMemberSchema)
            .describe("A single change, or several that only explain the output in combination"),
          ...effectFields,
        }),
      )
      .describe(
        `Up to ${LIMITS.listed_classes} causes that reproduce all the observed output with the fewest changes`,
      ),
    explanations_total: z.int(),
    closest: z
      .strictObject({
        changes: z.array(setMemberSchema),
        sentence: z.string().describe("How much they explain"),
        has_other_events: z
          .boolean()
          .describe("Whether they reproduce every state, but not the messages or events"),
      })
      .nullable()
      .describe("The closest partial explanation, if none reproduces everything"),
    tried: z.strictObject({
      bugs: z.int().describe("Known causes, tried individually"),
      changes: z.int().describe("Mutations, tried individually"),
      sets: z.int().describe("Combinations of changes"),
    }),
    left_out: z.array(z.strictObject({ what: z.string(), why: z.string() })),
    next: z
      .strictObject({
        ask: z
          .enum(["hashes", "listings"])
          .describe(
            "`hashes`: send `sha256`, `digests_sha256` and `events_sha256` for each scenario. `listings`: also send `digests`",
          ),
        scenarios: z.array(requestedScenarioSchema),
        why: z.string(),
        is_only_proof: z
          .literal(true)
          .optional()
          .describe("Present if these scenarios only serve to prove the cause that was found"),
      })
      .nullable()
      .describe(
        "What to send next, along with everything sent so far; null if nothing more would help",
      ),
    ...untestedFields,
    versions: versionsSchema,
    page: z
      .string()
      .nullable()
      .describe(
        "The URL of the web UI page that shows the first wrong step, or just its path if no oracle was contacted; null if nothing is wrong",
      ),
  })
  .meta({ id: "ExplainAnswer" });

export type ExplainResponse = z.infer<typeof explainResponseSchema>;
export type ExplainedChange = z.infer<typeof setMemberSchema>;

/** What `assay explain` prints as JSON. */
export const explainReportSchema = z
  .strictObject({
    schema_version: schemaVersion,
    program: z.string(),
    contract: z.strictObject({
      kept: z.int(),
      broken: z.array(z.strictObject({ id: z.string(), message: z.string(), command: z.string() })),
    }),
    lacks: z.array(z.string()).describe("Optional flags that the program rejected"),
    without: z
      .array(z.string())
      .optional()
      .describe("Any flags that were skipped because of --without"),
    timeout_seconds: z.int().optional().describe("The value of --timeout, if set"),
    dump_file: z
      .string()
      .optional()
      .describe("The file that commands save a dump to, if a program or case names dump.bin"),
    is_ended: z.boolean().describe("True if the search was stopped before it had tried everything"),
    spent_budget: z
      .int()
      .nullable()
      .describe("The --budget value in seconds, if the budget ran out"),
    trouble: z.array(z.strictObject({ command: z.string(), message: z.string() })),
    differing_runs: differingRunsSchema
      .nullable()
      .describe(
        "Set if repeated runs of the same command differ. The program is nondeterministic, so only `dump` is diagnosed",
      ),
    dump: reportSchema
      .optional()
      .describe("The report for one wrong dump, if it reveals more than the program's hashes do"),
    refused_flags: refusedFlagsSchema,
    ignored_flags: ignoredFlagsSchema,
    crash: z
      .strictObject({
        scenarios: z.int().describe("Scenarios in which the program crashed"),
        of: z.int().describe("Scenarios in which it was run"),
        message: z.string().describe("How the program terminated"),
        last_words: z
          .string()
          .describe("The program's own one-line error message; empty if it didn't print one"),
        stderr: z.string(),
        command: z.string().describe("The smallest command found that ends the same way"),
      })
      .nullable()
      .describe("null if no run crashed. `trouble` lists every command that crashed"),
    smallest: z
      .strictObject({
        command: z.string().describe("The smallest scenario found that fails the same way"),
        shrunk_from: z.string().nullable().describe("The scenario that it was shrunk from"),
      })
      .nullable(),
    beyond_suites: z
      .int()
      .describe(
        "Random scenarios that were run because all the suites passed, stopping at the first failures",
      ),
    faults: z
      .array(runDivergenceSchema)
      .describe(
        "The first things to go wrong according to the program's own output, regardless of cause. Faults that appear in the most scenarios come first",
      ),
    rule: quotedRuleSchema
      .nullable()
      .describe(
        "The rule that the program breaks. It comes from the cause if one was found, and otherwise from the first wrong state or event",
      ),
    assay: z
      .string()
      .optional()
      .describe("How Assay was invoked, such as `npx assay`. Printed commands start with this"),
    answer: explainResponseSchema.nullable().describe("null if the program could not be run"),
  })
  .meta({ id: "ExplainReport" });

export type ExplainReport = z.infer<typeof explainReportSchema>;
