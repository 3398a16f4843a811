import { bytesOfHex } from "../../base/hex.ts";
import { isLogMessage } from "../../diagnose/transport/stray_text.ts";
import { AUTO } from "../../labs/parts/auto_data.ts";
import { isEncodingOrTransport, isSure } from "../cause.ts";
import { IF_SPECIFICATION } from "../course/course_messages.ts";
import { describeDecidingScenario } from "../diagnosis/diagnosis_messages.ts";
import { isPreviousRecording } from "../files/custom_lab.ts";
import {
  lacksExpectedDump,
  suggestComparingDump,
  suggestExpectedDump,
} from "../files/unknown_byte.ts";
import {
  isExplained,
  namesExplanation,
  namesUnfinishedWork,
  type ReportSummary,
  type SuggestedStep,
} from "../report_summary.ts";
import type { Report } from "../schema.ts";
import {
  formatAssayCommand,
  type ProgramUnderTest,
  suggestExplain,
  textStep,
} from "../suggested_steps.ts";
import { downloadJobCommand } from "../text_parts/curl_command.ts";
import { passedParameters } from "../text_parts/local_commands.ts";
import { suggestConfirmingGuess } from "./guessed_report.ts";
import { describePlaceholder, flagsOf, isFromBuiltInLab, YOUR_PROGRAM } from "./unknown_program.ts";

/**
 * Suggests a single next step after a wrong dump or hash. Assay doesn't know which flags the
 * program supports, so the step relies only on the published ones.
 */

/**
 * Where the report is shown. Outside the web UI and `bisect`, the report's commands indicate
 * whether the user has `assay` or only curl.
 */
export interface Reader {
  readonly isWeb?: boolean;
  /** The program, if the report is the result of `assay bisect`. */
  readonly bisected?: ProgramUnderTest | undefined;
  /** Whether the text goes into a format that ignores `--details`. */
  readonly hidesDetailsHints?: boolean;
}

/** Suggests the next step; null if none is needed, e.g. after a match or a clear fix. */
export function suggestAfterDump(
  report: Report,
  summary: ReportSummary,
  reader: Reader = {},
): SuggestedStep | null {
  const { verdict, first_divergence: divergence, diagnosis, files, provenance } = report;
  const [cause, ...others] = summary.causes;
  if (verdict === "match" || isPreviousRecording(report)) return null;
  if (report.guess?.is_unconfirmed) return suggestConfirmingGuess(report);
  // The advice about stderr applies only to labs, where the dump is a program's stdout.
  const isLabDump = files === undefined || provenance !== "given";
  const isUnexplained = !isExplained(summary) && !files?.elements && !files?.finding;
  const endsInText =
    verdict === "trailing-bytes" && isLogMessage(bytesOfHex(divergence?.actual_bytes ?? ""));
  if (endsInText && isLabDump && isUnexplained)
    return textStep("Write only the dump to stdout, and all other output to stderr.");
  if (lacksExpectedDump(report)) return suggestExpectedDump(report);
  if (!isFromBuiltInLab(report)) {
    const mayLocate =
      divergence === null && report.expected.size_bytes !== null && !reader.bisected;
    return mayLocate ? suggestComparingDump(report) : null;
  }

  // Suggest nothing after an encoding bug: it corrupts every dump, so it must be fixed first.
  const hasEncodingBug = !isExplained(summary) && cause?.kind === "encoding";
  const hasFix = (cause && isSure(cause)) || isEncodingOrTransport(summary) || hasEncodingBug;
  if (hasFix && !summary.isAmbiguous) return null;
  if (!isExplained(summary) && (divergence?.field_offset === 0 || cause?.id === "other-parameter"))
    return suggestCheckingRun(report);
  // Don't suggest an exam if no diagnosis was requested.
  if (diagnosis === null) return null;
  // Suggest a published scenario only if this one is published: bugs found elsewhere often pass
  // them all.
  const isPublished = provenance === "published";
  const scenario = diagnosis.decided_by_published;
  if (isPublished && scenario !== undefined && namesExplanation(summary) && others.length > 0) {
    const ifMatch = `A match there rules out some causes, but this ${divergence ? "dump" : "hash"} is still wrong.`;
    return { ...textStep(`${describeDecidingScenario(scenario, {})} ${ifMatch}`), scenario };
  }
  if (reader.bisected) return suggestExplain(reader.bisected, scenarioOptions(report));
  if (namesUnfinishedWork(summary)) return null;
  if (isPublished) return suggestExam("Run all published scenarios:", report, reader);
  const verb = report.beyond_course ? `${IF_SPECIFICATION}, run` : "Run";
  return suggestExam(`${verb} the ${AUTO} suite to narrow down the cause:`, report, reader, AUTO);
}

function scenarioOptions(report: Report): [string, string][] {
  return report.scenario === null ? passedParameters(report) : [["scenario", report.scenario]];
}

/** Asks the user to check the scenario, since the file may not be a dump of this run at all. */
function suggestCheckingRun(report: Report): SuggestedStep {
  const flags = flagsOf(report);
  return textStep(
    `Check that this is your program's dump for ${flags === null ? "this scenario" : `the flags ${flags}`}.`,
  );
}

/** Suggests the curl job if the user may have only curl, and otherwise `assay exam`. */
function suggestExam(
  text: string,
  { lab, reproduce }: Report,
  { isWeb }: Reader,
  suite?: string,
): SuggestedStep {
  const origin = isWeb ? undefined : reproduce.origin;
  const { assay, course_command } = reproduce.arguments ?? {};
  const examined = { assay, lab, program: YOUR_PROGRAM };
  const settings = `ORACLE=${origin} LAB=${lab}${suite ? ` SUITE=${suite}` : ""} PROGRAM=${YOUR_PROGRAM}`;
  const command =
    origin === undefined
      ? formatAssayCommand("exam", examined, [], suite && ` --suite ${suite}`)
      : `${downloadJobCommand(origin)} && ${settings} bash post_dumps.sh`;
  return { text, command, note: describePlaceholder(command, course_command) };
}
