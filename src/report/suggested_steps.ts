import { plural } from "../base/text/plural.ts";
import { AUTO } from "../labs/parts/auto_data.ts";
import type { CourseMarks } from "../labs/parts/course.ts";
import { type Cause, isEncodingOrTransport, isSure } from "./cause.ts";
import { IF_SPECIFICATION } from "./course/course_messages.ts";
import { withCourseVerdict } from "./course/may_follow_course.ts";
import { describeNeededFlags } from "./course/needed_flags.ts";
import { describeDecidingScenario } from "./diagnosis/diagnosis_messages.ts";
import { YOUR_PROGRAM } from "./dump/unknown_program.ts";
import {
  closestCauses,
  describeUntried,
  EMPTY_SUMMARY,
  isExplained,
  isWrongFromStart,
  type ReportSummary,
  type SuggestedStep,
  summarizeStall,
} from "./report_summary.ts";
import type { DiagnosisDocument, Report } from "./schema.ts";
import {
  type ProgramCommand,
  parameterOptions,
  quotedOption,
  type RunSettings,
  settingsFor,
  settingsOptions,
} from "./text_parts/local_commands.ts";

/** Suggests the user's next step. The step depends on the causes, its command on the front end. */

export function textStep(text: string): SuggestedStep {
  return { text, command: null };
}

export const CHECK_COMMAND = textStep("Check that this is the command that wrote the file.");

/** Suggests fixing a difference below the protocol level, such as wrong random numbers. */
export function suggestFoundation({ mayFollowCourse }: ReportSummary): SuggestedStep {
  const verb = mayFollowCourse ? `${IF_SPECIFICATION}, change` : "Fix";
  return textStep(`${verb} this first: all other rules depend on it.`);
}

/** Suggests supporting --events, if a wrong state was found without a usable event log. */
export function suggestEvents({ divergence }: ReportSummary): SuggestedStep | null {
  const { events_link: link, events_code_lines: lines, has_own_log } = divergence?.state_only ?? {};
  if (!link || isWrongFromStart(divergence)) return null;
  const effort = lines === undefined ? "" : ` (about ${lines} lines of code)`;
  const text = has_own_log
    ? "Your event log isn't in Assay's format, so only --cross reads it. Switch to that format to see the first wrong event and its rule:"
    : `Add --events to your program${effort} to see the first wrong event and its rule:`;
  return { text, command: link };
}

function fixOf({ causes: [first], mayFollowCourse }: ReportSummary): string {
  if (mayFollowCourse) return `${IF_SPECIFICATION}, match its rule`;
  return first !== undefined && isSure(first) ? "Fix it" : "If your code has this bug, fix it";
}

/**
 * After a match, suggests the scenario that catches the most known bugs that this one misses. Null
 * if there is no such data for this run, or if that scenario catches none that the course forbids.
 */
export function nextStepAfterMatch({
  unseen,
  scenario,
}: Pick<Report, "unseen" | "scenario">): SuggestedStep | null {
  if (unseen === null || unseen.next === null) return null;
  const { next } = unseen;
  // Older saved reports lack `forbidden`, so their counts include differences that the course
  // allows.
  const { bugs, sees } = unseen.forbidden ?? { bugs: unseen.bugs.length, sees: next.sees };
  if (sees === 0) return null;
  const verb = next.beyond_course ? `${IF_SPECIFICATION}, run` : "Run";
  const text = `${verb} scenario ${next.scenario} too: it catches ${sees} of the ${plural(bugs, "known bug")} that ${scenario} misses.${describeNeededFlags(next)}`;
  return { ...textStep(text), scenario: next.scenario };
}

/**
 * Suggests a scenario that tells the causes apart. Older saved reports have only `told_apart_by`.
 */
function suggestDecidingScenario(diagnosis: DiagnosisDocument): SuggestedStep | null {
  const scenario = diagnosis.decided_by ?? diagnosis.told_apart_by[0];
  if (scenario === undefined) return null;
  return { ...textStep(describeDecidingScenario(scenario, diagnosis)), scenario };
}

/** Asks the user to run the program and upload its digests, since the web UI can't run programs. */
export function suggestDigestsUpload(command: string, stepName: string): SuggestedStep {
  const text = `To find the first wrong ${stepName}, run this and drop the file here:`;
  return { text, command: `${command} --digests > digests.txt` };
}

export interface ProgramUnderTest extends RunSettings {
  readonly assay?: string | undefined;
  readonly lab: string;
  /** Empty if the program's output was posted to an oracle. */
  readonly program: string;
  readonly is_curl_job?: true | undefined;
}

type Options = Parameters<typeof parameterOptions>[0];

/**
 * Formats an `assay NAME` command for a built-in lab. Values in `options` must already be quoted.
 * `more` is appended after --program.
 */
export function formatAssayCommand(
  name: ProgramCommand,
  examined: ProgramUnderTest,
  options: Options,
  more = "",
): string {
  const { assay = "assay", lab, program } = examined;
  const subject = `${parameterOptions([["lab", lab], ...options])} ${quotedOption("program", program || YOUR_PROGRAM)}`;
  return `${assay} ${name} ${subject}${more}${settingsOptions(settingsFor(name, examined))}`;
}

export function suggestExplain(examined: ProgramUnderTest, run: Options = []): SuggestedStep {
  const text =
    "Look for the cause (takes a minute or two, and helps most if the program has several bugs):";
  return { text, command: formatAssayCommand("explain", examined, run) };
}

export function examCommand(
  examined: ProgramUnderTest,
  [program = "", ...others]: readonly string[],
  suite: string,
): string {
  const more = others.map((other) => ` ${quotedOption("program", other)}`).join("");
  return formatAssayCommand("exam", { ...examined, program }, [], `${more} --suite ${suite}`);
}

export function suggestFullExam(text: string, examined: ProgramUnderTest): SuggestedStep {
  return { text, command: examCommand(examined, [examined.program], AUTO) };
}

export function suggestRandomRuns(examined: ProgramUnderTest): SuggestedStep {
  const command = formatAssayCommand("random", examined, [], " --count 1000");
  return {
    text: "Look for rare differences from Assay's specification in random scenarios:",
    command,
  };
}

/**
 * Summarizes the diagnosis of several states or a whole exam. `hasAssay` is false if the user may
 * have only curl or the web UI. `weigh` lowers the certainty of causes with little evidence.
 */
export function summarizeDiagnosis(
  diagnosis: DiagnosisDocument | null,
  searchTarget: string,
  hasAssay: boolean,
  weigh = (causes: Cause[]) => causes,
): ReportSummary {
  if (diagnosis === null) return EMPTY_SUMMARY;
  const causes = weigh(closestCauses(diagnosis));
  const summary = {
    ...EMPTY_SUMMARY,
    searchTarget,
    causes,
    ...summarizeStall(diagnosis, causes),
    untried: describeUntried(diagnosis),
  };
  return isExplained(summary)
    ? { ...summary, next: suggestMoreEvidence(diagnosis, summary, hasAssay) }
    : summary;
}

/** Drops the advice to look for the first wrong step, for a report that already shows it. */
export function withoutStepSearch(
  summary: ReportSummary,
  diagnosis: DiagnosisDocument | null,
): ReportSummary {
  const isSearch = diagnosis?.next?.ask === "listing" && summary.next?.scenario === undefined;
  return isSearch ? { ...summary, next: null } : summary;
}

interface RunLogReport extends CourseMarks {
  readonly lab: string;
  readonly diagnosis: DiagnosisDocument | null;
  readonly reproduce: { readonly curl: string | null };
}

/** Summarizes a report on digests or an event log, including the next step. */
export function summarizeRunLog(
  { lab, diagnosis, reproduce, beyond_course }: RunLogReport,
  of: "digests" | "events",
  hasAssay = reproduce.curl === null,
  examined: ProgramUnderTest = { lab, program: YOUR_PROGRAM },
): ReportSummary {
  const summary = withCourseVerdict(summarizeDiagnosis(diagnosis, `these ${of}`, hasAssay), {
    beyond_course,
  });
  if (diagnosis === null || isExplained(summary)) return withoutStepSearch(summary, diagnosis);
  if (summary.causes.length > 0) {
    // Hint at a second cause only after a complete search; an untried bug may explain everything.
    const more = summary.untried === undefined ? " That may reveal another cause." : "";
    return { ...summary, next: textStep(`${fixOf(summary)} and check again.${more}`) };
  }
  if (hasAssay) return { ...summary, next: suggestExplain(examined) };
  const next = textStep("Submit the program's --events to see the first wrong event and its rule.");
  return of === "digests" ? { ...summary, next } : summary;
}

/** Suggests a run that would narrow down or prove the cause; null if more evidence isn't needed. */
function suggestMoreEvidence(
  diagnosis: DiagnosisDocument,
  summary: ReportSummary,
  hasAssay: boolean,
) {
  const { next } = diagnosis;
  const [first] = summary.causes;
  const isDone = first !== undefined && isSure(first) && next?.ask !== "events";
  if (isDone || isEncodingOrTransport(summary)) return null;
  const apart = suggestDecidingScenario(diagnosis);
  if (apart !== null || next === null) return apart;
  if (hasAssay) return textStep(next.why);
  if (next.ask === "listing")
    return textStep("Submit the program's --digests to find the first wrong step.");
  return next.ask === "fresh" ? null : textStep(next.why);
}
