import { plural } from "../base/text/plural.ts";
import { AUTO } from "../labs/parts/auto_data.ts";
import type { CourseMarks } from "../labs/parts/course.ts";
import { type Cause, isEncodingOrTransport, isSure } from "./cause.ts";
import { IF_SPECIFICATION } from "./course/course_messages.ts";
import { withCourseVerdict } from "./course/course_verdict.ts";
import { describeNeededFlags } from "./course/needed_flags.ts";
import { describeDecidingScenario } from "./diagnosis/diagnosis_messages.ts";
import { YOUR_PROGRAM } from "./dump/unknown_program.ts";
import {
  closestCauses,
  describeUntried,
  EMPTY_SUMMARY,
  isExplained,
  type ReportSummary,
  type SuggestedStep,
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

/** Suggests the user's next step. The causes decide the step, and the front end decides its command. */

export function textStep(text: string): SuggestedStep {
  return { text, command: null };
}

export const CHECK_COMMAND = textStep("Check that this is the command that wrote the file.");

/** The step after a difference below the protocol, such as other random numbers. */
export function suggestFoundation({ mayFollowCourse }: ReportSummary): SuggestedStep {
  const verb = mayFollowCourse ? `${IF_SPECIFICATION}, change` : "Fix";
  return textStep(`${verb} this first: all other rules depend on it.`);
}

/** The step after a wrong state whose events are unknown; null after any other finding. */
export function suggestEvents({ divergence }: ReportSummary): SuggestedStep | null {
  const { events_link: link, has_own_log } = divergence?.state_only ?? {};
  if (!link) return null;
  const text = has_own_log
    ? "Your event log isn't in Assay's format, so only --cross reads it. Switch to that format to see the first wrong event and its rule:"
    : "Add --events to your program (about 40 lines of code) to see the first wrong event and its rule:";
  return { text, command: link };
}

function fixOf({ causes: [first], mayFollowCourse }: ReportSummary): string {
  if (mayFollowCourse) return `${IF_SPECIFICATION}, match its rule`;
  return first !== undefined && isSure(first) ? "Fix it" : "If your code has this bug, fix it";
}

/** Suggests a scenario to run after a match; null if none would catch more bugs. */
export function nextStepAfterMatch({
  unseen,
  scenario,
}: Pick<Report, "unseen" | "scenario">): SuggestedStep | null {
  if (unseen === null || unseen.next === null) return null;
  const { next } = unseen;
  // A saved report may count the readings of the course too.
  const { bugs, sees } = unseen.forbidden ?? { bugs: unseen.bugs.length, sees: next.sees };
  if (sees === 0) return null;
  const verb = next.beyond_course ? `${IF_SPECIFICATION}, run` : "Run";
  const text = `${verb} scenario ${next.scenario} too: it catches ${sees} of the ${plural(bugs, "known bug")} that ${scenario} misses.${describeNeededFlags(next)}`;
  return { ...textStep(text), scenario: next.scenario };
}

/** A saved report may have `told_apart_by` without `decided_by`. */
function suggestDecidingScenario(diagnosis: DiagnosisDocument): SuggestedStep | null {
  const scenario = diagnosis.decided_by ?? diagnosis.told_apart_by[0];
  if (scenario === undefined) return null;
  return { ...textStep(describeDecidingScenario(scenario, diagnosis)), scenario };
}

/** The web UI can't run a program, so it asks for the digests of a run. */
export function suggestDigestsUpload(command: string, stepName: string): SuggestedStep {
  const text = `To find the first wrong ${stepName}, run this and drop the file here:`;
  return { text, command: `${command} --digests > digests.txt` };
}

/** The program under test, its lab, and the command that starts Assay. */
export interface ProgramUnderTest extends RunSettings {
  readonly assay?: string | undefined;
  readonly lab: string;
  readonly program: string;
}

type Options = Parameters<typeof parameterOptions>[0];

/** The `assay NAME` command for a program in a built-in lab. `options` have quoted values, and `more` follows the program. */
export function formatAssayCommand(
  name: ProgramCommand,
  examined: ProgramUnderTest,
  options: Options,
  more = "",
): string {
  const { assay = "assay", lab, program } = examined;
  const subject = `${parameterOptions([["lab", lab], ...options])} ${quotedOption("program", program)}`;
  return `${assay} ${name} ${subject}${more}${settingsOptions(settingsFor(name, examined))}`;
}

export function suggestExplain(examined: ProgramUnderTest, run: Options = []): SuggestedStep {
  const text = "Look for the cause (takes a minute or two):";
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
 * Summarizes the diagnosis of several states or a whole exam. `hasAssay` is false if the user may have only curl or the web UI.
 * `weigh` lowers the certainty of causes that rest on little evidence.
 */
export function summarizeDiagnosis(
  diagnosis: DiagnosisDocument | null,
  searchTarget: string,
  hasAssay: boolean,
  weigh = (causes: Cause[]) => causes,
): ReportSummary {
  if (diagnosis === null) return EMPTY_SUMMARY;
  const summary = {
    ...EMPTY_SUMMARY,
    searchTarget,
    causes: weigh(closestCauses(diagnosis)),
    untried: describeUntried(diagnosis),
  };
  return isExplained(summary)
    ? { ...summary, next: suggestMoreEvidence(diagnosis, summary, hasAssay) }
    : summary;
}

/** The members shared by reports on digests and on event logs. */
interface RunLogReport extends CourseMarks {
  readonly lab: string;
  readonly diagnosis: DiagnosisDocument | null;
  readonly reproduce: { readonly curl: string | null };
}

/** Summarizes a report on digests or an event log. May suggest a next step even if no cause was found. */
export function summarizeRunLog(
  { lab, diagnosis, reproduce, beyond_course }: RunLogReport,
  of: "digests" | "events",
  hasAssay = reproduce.curl === null,
  examined: ProgramUnderTest = { lab, program: YOUR_PROGRAM },
): ReportSummary {
  const summary = withCourseVerdict(summarizeDiagnosis(diagnosis, `these ${of}`, hasAssay), {
    beyond_course,
  });
  if (diagnosis === null || isExplained(summary)) return summary;
  if (summary.causes.length > 0) {
    // Only a complete search shows that one bug isn't enough.
    const more = summary.untried === undefined ? " That may reveal another cause." : "";
    return { ...summary, next: textStep(`${fixOf(summary)} and check again.${more}`) };
  }
  if (hasAssay) return { ...summary, next: suggestExplain(examined) };
  const next = textStep("Submit the program's --events to see the first wrong event and its rule.");
  return of === "digests" ? { ...summary, next } : summary;
}

/** Suggests a run that would narrow down the causes or prove the only one; null if the bug just needs fixing. */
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
