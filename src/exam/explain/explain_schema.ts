import * as z from "zod";
import { LIMITS } from "../../base/limits.ts";
import { stepSummarySchema } from "../../report/runs/trace_schema.ts";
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
} from "../../report/schema.ts";
import { untestedFields } from "../untested_schema.ts";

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

const ruleIdSchema = z.templateLiteral([z.string(), "#", z.string()]);

const ruleSchema = z
  .strictObject({
    id: ruleIdSchema.optional().describe("The rule's page and anchor under /specification"),
    section: z.string().describe("The specification section that contains the rule"),
    place: z
      .string()
      .describe("The section, followed by the procedures that lead from it to the rule"),
    path: z
      .array(z.string())
      .describe("The components of `place`: the starting section, then each procedure"),
    lines: z.array(z.string()).describe("The relevant lines of the rule"),
    unseen: z
      .strictObject({
        names: z.array(z.string()).describe("Their names in the specification"),
        lines: z
          .array(z.string())
          .describe(
            "Some of the steps that set these values, each prefixed with the names of its rules",
          ),
        set_by: z.array(z.string()).describe("The rules that set these values"),
      })
      .optional()
      .describe(
        "Values that the rule reads but that don't appear in any dump. One of them may have gone wrong earlier",
      ),
  })
  .meta({ id: "QuotedRule" });

export const runDivergenceSchema = z
  .strictObject({
    sentence: z.string().describe("What goes wrong first"),
    section: z
      .string()
      .nullable()
      .describe("The specification section that contains the broken rule; null for a wrong state"),
    rule: ruleSchema.nullable().describe("The rule that the program breaks"),
    values: z
      .array(z.string())
      .describe(
        "The values that the rule reads, from the message and the node's state before that step",
      ),
    lines: z.array(z.string()).describe("What the program printed, and what was expected"),
    around: z.array(z.string()).describe("For a wrong event, the preceding state and events"),
    command: z.string().describe("The shortest run that shows it"),
    is_foundation: z
      .boolean()
      .describe(
        "True if the fault is below the protocol level, such as wrong random numbers. Such a fault explains all the other failures",
      ),
    is_final: z
      .literal(true)
      .optional()
      .describe("Present if only the final dump is known to be wrong"),
    is_digest: z
      .literal(true)
      .optional()
      .describe("Present if the dump after that step is correct and only its digest is wrong"),
    digest_shift: z
      .union([z.literal(-1), z.literal(1)])
      .optional()
      .describe(
        "Present with `is_digest` if every digest from that point on belongs to the previous step (-1) or the next step (1)",
      ),
    is_fixed_by_course: z
      .literal(true)
      .optional()
      .describe(
        "Present if the course determines the expected state, not only Assay's specification",
      ),
    scenarios: z.int().describe("The number of scenarios in which this goes wrong first"),
    case: z.string().optional().describe("The exam case that `command` runs, if any"),
    deadline: z
      .string()
      .optional()
      .describe(
        "Where a correct run last sets the timer's deadline, and what has arrived since. Applies to a wrong timer whose `rule` is likely but not certain",
      ),
    state_only: z
      .strictObject({
        place: z
          .string()
          .nullable()
          .describe(
            "The rule where the fault becomes visible; null if it is unknown or no rule runs there",
          ),
        link: z.string().nullable().describe("Where to read that rule"),
        suspects: z.array(z.string()).describe("What may have gone wrong before it"),
        suspected_rule: ruleIdSchema.optional().describe("The first rule that `suspects` cite"),
        events_link: z
          .string()
          .nullable()
          .describe(
            "Where to read about Assay's --events format; null if the program already supports it, or if events can't show the fault",
          ),
        events_code_lines: z
          .int()
          .optional()
          .describe("About how many lines of code --events takes in this lab, if that is known"),
        has_own_log: z
          .literal(true)
          .optional()
          .describe("Present if the program supports --events but uses a different format"),
      })
      .optional()
      .describe(
        "Present unless the events show everything that the step reads. When present, a state or timer only indicates where the bug becomes visible, so `rule` may not be the broken rule",
      ),
    shorter_runs: z
      .strictObject({
        step: z
          .int()
          .nullable()
          .describe(
            "The step in which the run goes wrong; null if it is wrong before any step has run",
          ),
        step_name: z.string(),
        is_first: z.boolean().describe("Whether all earlier steps were checked"),
        is_first_election: z
          .literal(true)
          .optional()
          .describe(
            "Present if the run goes wrong in the first election, which the course runs differently",
          ),
        right: z
          .string()
          .nullable()
          .describe("The command that stops one step earlier and produces correct output"),
        wrong: z.string().describe("The command that ends with that step"),
        expected_sha256: z.string().describe("The hash that this command should produce"),
        events: z
          .array(z.string())
          .describe("The events of a correct run in that step, and their rules"),
        event_rule: ruleIdSchema.optional().describe("The first rule that `events` cite"),
        report: reportSchema
          .optional()
          .describe("The report on the state after that step, if its bytes are known"),
      })
      .optional()
      .describe("Present if the fault was found by running the program with fewer steps"),
    broken: z
      .strictObject({
        invariant: z.string(),
        detail: z.string(),
        state: z.string().describe("A description of which dump this is"),
        command: z.string(),
      })
      .optional()
      .describe(
        "An invariant that one of the dumps examined in the search violates, and that also holds under the course's rules. Only present on the first fault",
      ),
  })
  .meta({ id: "Fault" });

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
    unweighed: z
      .int()
      .describe("Scenarios that ran after the cause was found and were not compared with it"),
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
    rule: ruleSchema
      .nullable()
      .describe(
        "The rule that the program breaks. It comes from the cause if one was found, and otherwise from the first wrong state or event",
      ),
    has_other_events: z
      .boolean()
      .describe(
        "True if the cause reproduces the program's states but not its messages or events, which means that the real bug is similar but not identical",
      ),
    rules: z
      .record(z.string(), z.array(z.string()))
      .describe(
        "The lines of each specification section that this report cites. Long sections are omitted",
      ),
    first_event: z
      .strictObject({
        sentence: z.string().describe("What is wrong"),
        section: z
          .string()
          .nullable()
          .describe("The specification section that contains the broken rule"),
        lines: z.array(z.string()).describe("The event and its context"),
      })
      .nullable()
      .describe("The first wrong event; null if the program doesn't support --events"),
    assay: z
      .string()
      .optional()
      .describe("How Assay was invoked, such as `npx assay`. Printed commands start with this"),
    answer: explainResponseSchema.nullable().describe("null if the program could not be run"),
  })
  .meta({ id: "ExplainReport" });

export type QuotedRule = z.infer<typeof ruleSchema>;
export type RunDivergence = z.infer<typeof runDivergenceSchema>;
export type ExplainReport = z.infer<typeof explainReportSchema>;
