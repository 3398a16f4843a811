import { joinList } from "../../labs/parts/narration.ts";
import { suggestThoroughExam } from "../next_step.ts";
import { isEncodingOrTransport, type ReportSummary, summarizeReport } from "../report_summary.ts";
import type { Report } from "../schema.ts";
import { type Block, block } from "../words/block.ts";
import type { Case, Exam } from "./exam.ts";
import { examFailures, isBad } from "./summary.ts";

/** Advice on a program as a whole, which is the same in every format, for one program or several. */

export const ADD_DUMP = "Add --dump to your program, and Assay names the first wrong field.";

export function lacksDump(cases: readonly Case[]): boolean {
  return cases.some(({ dump_fault }) => dump_fault === "unsupported");
}

/** Whether the exam ran to its end and passed, perhaps with known failures. */
function isPass(exam: Exam): boolean {
  const { cases, not_run } = exam;
  return (
    not_run === 0 && examFailures(exam).length === 0 && !cases.some((one) => isBad(one.outcome))
  );
}

/** One line with the command that runs `thorough` on the programs that passed a smaller suite. */
export function largerSuiteBlocks(exams: readonly Exam[]): Block[] {
  const [first, ...others] = exams.filter(
    (exam) =>
      exam.program !== "" &&
      exam.score !== null &&
      exam.score.suite.id !== "thorough" &&
      isPass(exam),
  );
  if (first === undefined) return [];
  const more = others.map(({ program }) => program);
  const { text, command } = suggestThoroughExam(
    "Rule out more bugs with a larger suite:",
    first,
    more,
  );
  return [block("next", `${text} ${command}`)];
}

export function refusedFlagsBlocks(flags: readonly string[] = [], who = "your program"): Block[] {
  if (flags.length === 0) return [];
  const which = flags.length === 1 ? "it" : "one of them";
  const text = `These scenarios need ${joinList(flags)}: ${who} refused every scenario with ${which}.`;
  return [block("flags", text)];
}

/**
 * The cause that a dump's bytes show without a simulation, such as unsorted keys or a misread flag; null if there is none. It holds
 * even if the program is random, or no simulated bug gives all its output.
 */
export function summarizeDumpCause(report: Report | null = null): ReportSummary | null {
  if (report === null) return null;
  const summary = summarizeReport(report);
  const [first] = summary.causes;
  if (first?.findings[0]?.certainty !== "likely") return null;
  const seen = { ...summary, causes: [first] };
  return isEncodingOrTransport(seen) || first.id === "other-parameter" ? seen : null;
}

/** Puts the cause that a dump shows before the search's partial causes. Drops the first wrong event, which is only a consequence. */
export function withDumpCause(
  found: ReportSummary,
  dumpSummary: ReportSummary | null,
): ReportSummary {
  return dumpSummary === null
    ? found
    : { ...dumpSummary, causes: [...dumpSummary.causes, ...found.causes] };
}

/** The next step for a nondeterministic program whose dumps don't show the cause. */
export function nondeterminismAdvice(isHashOnly = false): Block {
  const text = "Look for a hash map that is iterated in its own order, and sort its keys.";
  return block("next", text, isHashOnly ? ADD_DUMP : null);
}
