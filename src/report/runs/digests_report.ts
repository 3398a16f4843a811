import * as z from "zod";
import { plural } from "../../base/text/plural.ts";
import type { DigestsFindings } from "../../diagnose/check/check_digests.ts";
import type { DigestsComparison, ShiftCause } from "../../diagnose/digests/digests_comparator.ts";
import type { StepRange } from "../../labs/digests/digests.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import { courseMarkOfState } from "../../labs/parts/course.ts";
import type { StepSummary } from "../../labs/trace/step_summary.ts";
import { SCHEMA_VERSION, type Versions } from "../../labs/version.ts";
import { summaryBlocks } from "../blocks.ts";
import { formatScenarioQuery } from "../build.ts";
import { diagnosisDocument } from "../diagnosis/diagnosis_messages.ts";
import { describeTried } from "../diagnosis/tried_messages.ts";
import { isExplained, type ReportSummary } from "../report_summary.ts";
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
import { summarizeRunLog } from "../suggested_steps.ts";
import { asDetails, type Block, block, renderParagraphs } from "../text_parts/block.ts";
import { postCommand } from "../text_parts/curl_command.ts";
import { dataLabel } from "../text_parts/label.ts";
import { describeVersions } from "../text_parts/versions_messages.ts";
import { describeSubject, stepSummaryLines, subjectDocument } from "./trace_messages.ts";
import { stepSummaryDocument, stepSummarySchema } from "./trace_schema.ts";

export const digestsReportSchema = z
  .strictObject({
    schema_version: schemaVersion,
    verdict: z
      .enum(["match", "mismatch", "truncated", "partial", "trailing-lines"])
      .describe(
        "`truncated`: every line is correct, but the digests end too early. `partial`: every line is correct, but earlier or intermediate lines are missing. `trailing-lines`: every line for the run is correct, but extra lines follow",
      ),
    ...subjectFields,
    beyond_course: beyondCourseSchema,
    steps: z.int().describe("The number of ticks or operations in the run"),
    part: z
      .strictObject({
        from: step,
        until: z.int().min(0),
        stride: z.int().min(1),
      })
      .describe("The ticks that the query asks for; the whole run by default"),
    listing: z.strictObject({
      lines: z.int().describe("The number of lines for ticks within the run"),
      first_step: step.nullable(),
      last_step: step.nullable(),
      stride: z
        .int()
        .min(1)
        .describe("The number of ticks between consecutive lines, based on the first two"),
      missing_from: step.nullable().describe("The first tick that is missing at the end"),
      missing_lines: z.int().min(0).describe("The number of missing lines"),
      extra_lines: z.int().describe("The number of lines for ticks that weren't requested"),
    }),
    first_divergence: z
      .strictObject({
        step,
        line: z.int().min(1).describe("The line number, counting from 1"),
        is_exact: z
          .boolean()
          .describe(
            "True if the previous tick is known to be correct, which makes this the first wrong tick",
          ),
        expected_sha256: sha256Schema,
        actual_sha256: sha256Schema,
        last_agreeing_step: step.nullable(),
        differing_lines: z.int().min(1),
        agrees_again: step.nullable().describe("The first later tick that is correct again"),
        last_differing_step: step.optional().describe("The last wrong tick"),
        shift: z
          .strictObject({
            steps: z
              .union([z.literal(-1), z.literal(1)])
              .describe(
                "-1 if each line has the previous tick's hash, or 1 if it has the next tick's",
              ),
            from: step,
            lines: z.int(),
            cause: z
              .enum(["numbering", "run", "undecided"])
              .describe(
                "`numbering`: the lines are numbered from 1 instead of 0. `run`: the program is one tick behind or ahead. `undecided`: it could be either",
              ),
          })
          .nullable()
          .describe(
            "Set if the first wrong line and every line after it have the hash of a neighbouring tick",
          ),
      })
      .nullable(),
    account: stepSummarySchema
      .nullable()
      .describe(
        "What a correct run does in the first wrong tick; null if that tick is not known exactly",
      ),
    diagnosis: diagnosisSchema
      .nullable()
      .describe(
        "The known bugs and mutations that reproduce every line or, failing that, the known bug that reproduces " +
          "the most. null if no line is wrong, if only the numbering differs, or if no diagnosis was requested",
      ),
    versions: versionsSchema,
    reproduce: z.strictObject({
      origin: originSchema,
      program: z.string(),
      curl: z.string().nullable().describe("null if no oracle was contacted over HTTP"),
    }),
  })
  .meta({ id: "ListingReport" });

export type DigestsReport = z.infer<typeof digestsReportSchema>;

/** Builds the report on a program's digests. `origin` is the oracle's URL; null for a local run. */
export function digestsReport(
  { scenario, part, comparison, account, diagnosis }: DigestsFindings,
  versions: Versions,
  origin: string | null,
): DigestsReport {
  const { divergence } = comparison;
  // If the last state is wrong, judge by that state: after a heal the course specifies it, whatever
  // happened earlier.
  const endsWrong = divergence?.last_differing_step === scenario.steps - 1;
  const marks = divergence
    ? courseMarkOfState(scenario, endsWrong ? scenario.steps - 1 : divergence.step)
    : {};
  const query = `${formatScenarioQuery(scenario)}${partQuery(scenario, part)}`;
  const url = `${origin}/v1/labs/${scenario.lab.id}/digests/verify?${query}`;
  return {
    schema_version: SCHEMA_VERSION,
    ...comparisonFields(comparison, part),
    ...subjectDocument(scenario),
    ...(divergence?.shift?.cause !== "numbering" && marks),
    steps: scenario.steps,
    account: account && stepSummaryDocument(account),
    diagnosis: diagnosis && diagnosisDocument(scenario.lab, diagnosis),
    versions,
    reproduce: {
      ...(origin !== null && { origin }),
      program: `${scenario.command} --digests${partFilter(scenario, part)} > digests.txt`,
      curl: origin === null ? null : postCommand("digests.txt", url),
    },
  };
}

/** The fields that are the same for simulated and recorded digests. */
export function comparisonFields(
  { divergence, verdict, ...listing }: DigestsComparison,
  { from, until, stride }: StepRange,
): Pick<DigestsReport, "verdict" | "part" | "listing" | "first_divergence"> {
  return {
    verdict,
    part: { from, until, stride },
    listing,
    first_divergence: divergence && {
      ...divergence,
      shift: divergence.shift && { ...divergence.shift, from: divergence.step },
    },
  };
}

/** Formats a step range as query parameters, each with a leading `&`. Empty for the whole run. */
export function partQuery(
  { steps }: Pick<Scenario, "steps">,
  { from, until, stride }: StepRange,
): string {
  return [
    from === 0 ? "" : `&from=${from}`,
    until === steps ? "" : `&until=${until}`,
    stride === 1 ? "" : `&stride=${stride}`,
  ].join("");
}

/**
 * Builds a shell filter that selects a range of digests, because programs always print them all.
 */
export function partFilter(
  { steps }: Pick<Scenario, "steps">,
  { from, until, stride }: StepRange,
): string {
  const conditions = [
    ...(from === 0 ? [] : [`$1 >= ${from}`]),
    ...(until === steps ? [] : [`$1 < ${until}`]),
    ...(stride === 1 ? [] : [`($1 - ${from}) % ${stride} == 0`]),
  ];
  return conditions.length === 0 ? "" : ` | awk '${conditions.join(" && ")}'`;
}

/** Renders the report as text that ends with a newline. */
export function renderDigestsReport(
  scenario: Scenario,
  report: DigestsReport,
  isDetailed = false,
  summary = summarizeRunLog(report, "digests"),
): string {
  const head = `${report.verdict.toUpperCase()}  ${describeSubject(report)}: ${digestsVerdict(scenario.lab, report)}\n`;
  return (
    head +
    renderParagraphs(digestsBlocks(scenario, report, summary), {
      isDetailed,
      origin: report.reproduce.origin,
    })
  );
}

export function digestsBlocks(
  scenario: Scenario,
  report: DigestsReport,
  summary: ReportSummary,
): Block[][] {
  const { lab } = scenario;
  const { verdict, account, diagnosis, reproduce } = report;
  if (verdict === "match") return [];
  const step = account === null ? [] : stepSummaryLines(lab, account as StepSummary);
  return [
    [
      ...placeBlocks(lab, report),
      ...summaryBlocks(summary),
      block("next", partAdvice(scenario, report)),
      block("rerun", reproduce.program, reproduce.curl),
    ],
    // If the cause is known, only --details shows the step.
    asDetails(
      [block(dataLabel(lab.step_name), ...step.filter((line) => line !== ""))],
      isExplained(summary),
    ),
    asDetails([
      block("tried", diagnosis && describeTried(diagnosis)),
      block("versions", describeVersions(report.versions)),
    ]),
  ];
}

/** Renders the report for a custom lab, which has recorded digests but no simulation. */
export function customDigestsText(report: DigestsReport): string {
  const { verdict, lab, scenario, reproduce } = report;
  const words = { step_name: "step" };
  const groups = [[block("rerun", reproduce.program, reproduce.curl)], placeBlocks(words, report)];
  const below = verdict === "match" ? "" : renderParagraphs(groups, { isDetailed: true });
  return `${verdict.toUpperCase()}  ${lab} ${scenario}: ${digestsVerdict(words, report)}\n${below}`;
}

/** Names the first wrong line or, if none is wrong, says how much of the run the digests cover. */
export function digestsVerdict(
  { step_name }: Pick<Lab, "step_name">,
  { verdict, listing, first_divergence: first }: DigestsReport,
): string {
  const { lines, missing_from, missing_lines, extra_lines } = listing;
  if (first !== null) {
    return `the first wrong line is line ${first.line}, for ${step_name} ${first.step}`;
  }
  switch (verdict) {
    case "match":
      return lines === 1 ? "the only line is correct" : `all ${plural(lines, "line")} are correct`;
    case "truncated":
      if (lines === 0) return "the digests are empty";
      return `every line is correct, but ${step_name} ${missing_from} and all after it are missing`;
    case "partial":
      return `every line is correct, but ${missing_lines} of ${lines + missing_lines} are missing`;
    default:
      return `all expected lines are correct, but ${plural(extra_lines, "extra line")} ${extra_lines === 1 ? "follows" : "follow"}`;
  }
}

/** If lines are missing at the start or in between, says how to declare a step range. */
function partAdvice(scenario: Scenario, { verdict, part, listing }: DigestsReport): string | null {
  const { first_step, stride } = listing;
  if (verdict !== "partial" || first_step === null) return null;
  const meant = partQuery(scenario, { from: first_step, until: part.until, stride }).slice(1);
  return `To check only this range, add this to the query: ${meant}`;
}

function placeBlocks(
  { step_name }: Pick<Lab, "step_name">,
  { listing, first_divergence: first }: DigestsReport,
): Block[] {
  if (first === null) return [];
  const { last_agreeing_step: before, agrees_again, shift, differing_lines, step: at } = first;
  const again = agrees_again === null ? "" : `; ${step_name} ${agrees_again} is correct again`;
  const where = `the first wrong ${step_name} is one of ${(before ?? -1) + 1} .. ${at}: send all their lines to see which`;
  return [
    block("shifted", shift && describeDigestShift(shift, step_name)),
    block("where", first.is_exact ? null : where),
    // After a shift, a line is correct only if its step changes nothing, so a count would mislead.
    block("wrong", shift ? null : `${differing_lines} of ${plural(listing.lines, "line")}${again}`),
    ...asDetails([block("expected", first.expected_sha256), block("actual", first.actual_sha256)]),
  ];
}

/** Describes digests that match the previous or the next step. */
export function describeDigestShift(
  { steps, cause }: { readonly steps: -1 | 1; readonly cause: ShiftCause },
  stepName: string,
): string {
  const [other, is] = steps < 0 ? ["previous", "behind"] : ["next", "ahead"];
  if (cause === "numbering") {
    return `every line has the previous ${stepName}'s hash; number the lines from 0, not 1`;
  }
  const either = cause === "undecided" ? ", or numbers its lines from 1, not 0" : "";
  return `from there on, every line has the ${other} ${stepName}'s hash: the program is one ${stepName} ${is}${either}`;
}
