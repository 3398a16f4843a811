import { joinList } from "../../base/text/lists.ts";
import { linkToManual } from "../../report/links/manual_address.ts";
import { namedCauseOf } from "../../report/report_summary.ts";
import type { Report } from "../../report/schema.ts";
import { formatAssayCommand } from "../../report/suggested_steps.ts";
import { block, prose } from "../../report/text_parts/block.ts";
import type { Answer } from "./answer.ts";

/**
 * Replaces an exam's next step with a trace of the program, if its published dump has the wrong
 * leaders and the log has nothing better. Only a dump from the program has `leaders` at the top
 * level, so the program supports --dump, which the trace needs.
 */
export function withLeaderStep(answer: Answer): Answer {
  const { exam, failure, isPublished } = answer;
  const report = failure?.report;
  if (!isPublished || !report?.leaders || report.scenario === null || hasFinding(answer))
    return answer;
  const { expected, actual } = report.leaders;
  const next = block(
    "next",
    prose(
      `Scenario ${report.scenario} ends with ${describeNodes(actual)} leading, expected ${describeNodes(expected)}. Trace your program's elections:`,
    ),
    formatAssayCommand("trace", exam, [["scenario", report.scenario]], " --changes"),
    prose(describeHelp(report)),
  );
  return { ...answer, next: [next] };
}

/** Whether the log has a cause, a `progress` or `wrong` line, or a fault to fix before any other. */
function hasFinding({ exam, lead, pattern }: Answer): boolean {
  const fault = exam.differing_runs ?? exam.ignored_flags;
  return (namedCauseOf(lead) ?? lead.progress ?? lead.divergence ?? pattern ?? fault) !== undefined;
}

function describeNodes(ids: readonly number[]): string {
  if (ids.length === 0) return "no node";
  return `${ids.length === 1 ? "node" : "nodes"} ${joinList(ids.map(String))}`;
}

function describeHelp({ leaders, reproduce: { origin } }: Report): string | null {
  if (leaders?.help === undefined) return null;
  const { page, section } = leaders.help;
  return `See "${section}" in the manual: ${linkToManual(page, section, origin)}`;
}
