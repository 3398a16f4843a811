import * as z from "zod";
import { reportSchema } from "./schema.ts";

const ruleIdSchema = z.templateLiteral([z.string(), "#", z.string()]);

export const quotedRuleSchema = z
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
    rule: quotedRuleSchema.nullable().describe("The rule that the program breaks"),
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
    is_forbidden_by_course: z
      .literal(true)
      .optional()
      .describe("Present if this is a bug under the course's rules too"),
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

export type QuotedRule = z.infer<typeof quotedRuleSchema>;
export type RunDivergence = z.infer<typeof runDivergenceSchema>;
