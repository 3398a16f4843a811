import * as z from "zod";
import type { BisectionFindings } from "../../diagnose/check/check_bisection.ts";
import type { BisectionFinding, StateKind } from "../../labs/digests/search.ts";
import type { Scenario } from "../../labs/lab.ts";
import { courseMarkOfState } from "../../labs/parts/course.ts";
import type { StepSummary } from "../../labs/trace/step_summary.ts";
import { SCHEMA_VERSION, type Versions } from "../../labs/version.ts";
import { summaryBlocks } from "../blocks.ts";
import { formatScenarioQuery } from "../build.ts";
import { withCourseVerdict } from "../course/may_follow_course.ts";
import { diagnosisDocument } from "../diagnosis/diagnosis_messages.ts";
import { describeTried } from "../diagnosis/tried_messages.ts";
import { isExplained } from "../report_summary.ts";
import {
  beyondCourseSchema,
  diagnosisSchema,
  originSchema,
  schemaVersion,
  sha256Schema,
  stepSchema as step,
  subjectFields,
  versionsSchema,
} from "../schema.ts";
import { summarizeDiagnosis, withoutStepSearch } from "../suggested_steps.ts";
import { asDetails, block, renderParagraphs } from "../text_parts/block.ts";
import { postCommand } from "../text_parts/curl_command.ts";
import { dataLabel } from "../text_parts/label.ts";
import { describeVersions } from "../text_parts/versions_messages.ts";
import { describeSubject, stepSummaryLines, subjectDocument } from "./trace_messages.ts";
import { stepSummaryDocument, stepSummarySchema } from "./trace_schema.ts";

export const bisectResponseSchema = z
  .strictObject({
    schema_version: schemaVersion,
    status: z.enum(["ask", "divergence", "match"]),
    message: z.string().describe("The status, as a sentence"),
    ...subjectFields,
    beyond_course: beyondCourseSchema,
    steps: z.int().describe("The number of ticks or operations in the run"),
    of: z.enum(["dump", "digest"]),
    known: z
      .array(z.strictObject({ step, agrees: z.boolean() }))
      .describe("The ticks that were sent, and whether they are correct"),
    next: z
      .strictObject({
        step: step.describe("The next tick to send a hash for, along with all the previous hashes"),
        at_most: z.int().describe("The maximum number of hashes left to send, including this one"),
        command: z
          .string()
          .describe("The command that prints the hash, as the first word of its output"),
      })
      .nullable(),
    first_divergence: z
      .strictObject({
        step,
        expected_sha256: sha256Schema,
        actual_sha256: sha256Schema,
        agrees_again: step
          .nullable()
          .describe(
            "A later tick that is correct again. If there is one, an earlier tick may also be wrong",
          ),
        is_first: z.boolean().describe("Whether every tick before it is known to be correct"),
      })
      .nullable(),
    account: stepSummarySchema
      .nullable()
      .describe("What a correct run does in the first wrong tick"),
    diagnosis: diagnosisSchema
      .nullable()
      .describe(
        "Which known bugs and mutations reproduce every hash that was sent; null until the search ends",
      ),
    versions: versionsSchema,
    reproduce: z.strictObject({
      origin: originSchema,
      program: z.string().nullable().describe("The command that prints the wrong state"),
      curl: z
        .string()
        .nullable()
        .describe("The command that compares that state field by field, if it is a dump"),
    }),
  })
  .meta({ id: "BisectAnswer" });

export type BisectResponse = z.infer<typeof bisectResponseSchema>;

/** Builds the response to one round of a bisection. `origin` is the oracle's URL. */
export function bisectResponse(
  { scenario, of, checked, finding, divergent, diagnosis }: BisectionFindings,
  versions: Versions,
  origin: string | null,
): BisectResponse {
  const divergence = finding.kind === "divergence" ? finding : null;
  const marks = divergence ? courseMarkOfState(scenario, divergence.step) : {};
  return {
    schema_version: SCHEMA_VERSION,
    status: finding.kind === "agreement" ? "match" : finding.kind,
    message: describeFinding(scenario, finding),
    ...subjectDocument(scenario),
    ...marks,
    steps: scenario.steps,
    of,
    known: checked.map(({ step: at, agrees }) => ({ step: at, agrees })),
    next:
      finding.kind === "ask"
        ? {
            step: finding.step,
            at_most: finding.at_most,
            command: hashCommand(scenario, finding.step, of),
          }
        : null,
    first_divergence: divergence &&
      divergent && {
        step: divergence.step,
        expected_sha256: divergent.state.expected,
        actual_sha256: divergent.state.sha256,
        agrees_again: divergence.agrees_again,
        is_first: divergence.is_first,
      },
    account: divergent && stepSummaryDocument(divergent.account),
    diagnosis: diagnosis && diagnosisDocument(scenario.lab, diagnosis),
    versions,
    reproduce: {
      ...(origin !== null && { origin }),
      program: divergence && stateCommand(scenario, divergence.step, of),
      curl:
        divergence && of === "dump" && origin !== null
          ? postCommand(
              "dump.bin",
              `${origin}/v1/labs/${scenario.lab.id}/verify?${formatScenarioQuery({ ...scenario, after: divergence.step })}`,
            )
          : null,
    },
  };
}

function hashCommand({ command }: Scenario, step: number, of: StateKind): string {
  return of === "dump"
    ? `${command} --dump-after ${step} | sha256sum`
    : `${command} --digests | sed -n 's/^${step} //p'`;
}

function stateCommand(scenario: Scenario, step: number, of: StateKind): string {
  return of === "dump"
    ? `${scenario.command} --dump-after ${step} > dump.bin`
    : hashCommand(scenario, step, of);
}

function describeFinding(
  { lab: { step_name }, steps }: Scenario,
  finding: BisectionFinding,
): string {
  switch (finding.kind) {
    case "ask":
      return `send the hash of the state after ${step_name} ${finding.step} too (at most ${finding.at_most} to go)`;
    case "agreement":
      return finding.is_complete
        ? `the states after all ${steps} ${step_name}s are correct`
        : `the state after the last ${step_name} is correct, as are all the others you sent`;
    case "divergence": {
      const sentence = `the first wrong state is the one after ${step_name} ${finding.step}`;
      // Unless all earlier steps were checked, bisection assumes that a wrong state stays wrong.
      const first = finding.is_first ? sentence : `${sentence}, assuming a wrong state stays wrong`;
      if (finding.agrees_again === null) return first;
      const doubt = finding.is_first ? "" : `, so an earlier ${step_name} may be wrong too`;
      return `${first}; ${step_name} ${finding.agrees_again} is correct again${doubt}`;
    }
  }
}

/** Renders the response as text that ends with a newline. */
export function renderBisectResponse(
  { lab }: Scenario,
  response: BisectResponse,
  isDetailed = false,
): string {
  const { status, message, next, diagnosis, account, reproduce } = response;
  const { first_divergence: first, versions } = response;
  const diagnosed = withCourseVerdict(
    summarizeDiagnosis(diagnosis, "these states", false),
    response,
  );
  const summary = first?.is_first ? withoutStepSearch(diagnosed, diagnosis) : diagnosed;
  const step = account === null ? [] : stepSummaryLines(lab, account as StepSummary);
  const groups = [
    [
      block("run", next?.command),
      block(
        "append",
        next && `${next.step} <the 64 hex digits>  to your lines, and send them all again`,
      ),
      ...summaryBlocks(summary),
      block("rerun", reproduce.program, reproduce.curl),
    ],
    asDetails(
      [block(dataLabel(lab.step_name), ...step.filter((line) => line !== ""))],
      isExplained(summary),
    ),
    asDetails([
      block("expected", first?.expected_sha256),
      block("actual", first?.actual_sha256),
      block("tried", diagnosis && describeTried(diagnosis)),
      block("versions", first && describeVersions(versions)),
    ]),
  ];
  const below = renderParagraphs(groups, { isDetailed, origin: reproduce.origin });
  return `${status.toUpperCase()}  ${describeSubject(response)}: ${message}\n${below}`;
}
